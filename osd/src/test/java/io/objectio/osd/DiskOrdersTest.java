package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.osd.report.FakeMeta;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.SpaceLedger;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.DiskAction;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.DiskControlled;
import io.objectio.protocol.rpc.RpcPeer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** S13 to S16 as one OSD does them: real stores on real directories. */
@Timeout(60)
class DiskOrdersTest {
    private static final OsdId OSD = new OsdId("osd1");
    private static final ClusterId CLUSTER = new ClusterId(1, 1);
    private static final Incarnation NEXT = Incarnation.of(1, 7);

    @TempDir
    Path dir;

    private final ManualTime time = new ManualTime();
    private final FakeMeta meta = new FakeMeta();
    private final IndexMemory memory = new IndexMemory(8 << 20);
    private final SwitchedDiskIo files = new SwitchedDiskIo(new FileDiskIo());
    private final List<Path> kept = new ArrayList<>();
    private boolean keeperFails;
    private boolean faultSwitches = true;
    private Ticker ticker = Ticker.system();
    private DiskId first = new DiskId(0, 0);
    private DiskId second = new DiskId(0, 0);

    @BeforeEach
    void format() throws Exception {
        first = format("a", CLUSTER, OSD);
        second = format("b", CLUSTER, OSD);
    }

    private DiskId format(String name, ClusterId cluster, OsdId osd) throws Exception {
        return new DiskFormatter(files, Clock.system(), RandomSource.secure()).format(disk(name), cluster, osd, Incarnation.of(1, 1));
    }

    @AfterEach
    void end() { memory.close(); }

    private Path disk(String name) { return dir.resolve(name); }

    private OsdNode start(String... names) throws InterruptedException {
        return start((osd, path) -> {
            if (keeperFails) {
                throw new IOException("no room for the list");
            }
            kept.add(path);
        }, names);
    }

    private OsdNode start(OsdNode.PathKeeper keeper, String... names) throws InterruptedException {
        DiskStoreOpener opener = new DiskStoreOpener(files, path -> new RocksShardIndex(path, memory), Clock.system(), ticker,
                RandomSource.secure(), ReadMemory.standard(), new SpaceLedger());
        List<Path> paths = java.util.Arrays.stream(names).map(this::disk).toList();
        OsdNode node = new OsdNode(
                OsdSettings.of(OSD, CLUSTER, "local:osd1", FailureDomain.ofHost("h"), paths, List.of("local:meta1")), meta, opener,
                OsdNodeFixture.HEALING, time, time,
                new OsdNode.Orders(keeper, faultSwitches ? Optional.of(files) : Optional.empty()));
        node.start();
        return node;
    }

    private DiskControlled order(OsdNode node, DiskId disk, String path, DiskAction action, boolean force, boolean dryRun) {
        return (DiskControlled) node.handler().handle(new OsdRequest.ControlDisk(disk, path, action, NEXT, force, dryRun),
                new RpcPeer(RpcPeer.Role.META, "meta1", 1)).toCompletableFuture().join();
    }

    private DiskControlled init(OsdNode node, String name, boolean force) {
        return order(node, OsdRequest.NO_DISK, disk(name).toString(), DiskAction.INIT, force, false);
    }

    private DiskControlled add(OsdNode node, String name) {
        return order(node, OsdRequest.NO_DISK, disk(name).toString(), DiskAction.ADD, false, false);
    }

    private static DiskState state(OsdNode node, int place) { return node.disks().get(place).state(); }

    @Test
    @DisplayName("S15, S16: an empty directory becomes a disk that waits, and serves when it is added, at once and with a new life")
    void makesAndAddsADiskWhileItRuns() throws Exception {
        try (OsdNode node = start("a", "b")) {
            DiskControlled made = init(node, "new", false);
            assertThat(made.done()).as(made.message()).isTrue();
            time.advance(Duration.ofSeconds(60));
            assertThat(node.disks()).as("nobody added it").hasSize(2);

            DiskControlled added = add(node, "new");
            assertThat(added.done()).as(added.message()).isTrue();
            assertThat(added.disk()).isEqualTo(made.disk());
            assertThat(kept).containsExactly(disk("new"));
            assertThat(state(node, 2)).isEqualTo(DiskState.HEALTHY);
            assertThat(node.disks().get(2).identity().orElseThrow().incarnation()).isEqualTo(NEXT);
            assertThat(meta.told(Mutation.RegisterOsd.class).getLast().disks()).anyMatch(report -> report.disk().equals(made.disk()));
            assertThat(add(node, "new").message()).as("again").contains("already");
        }
        try (OsdNode node = start("a", "b", "new")) {
            assertThat(state(node, 2)).isEqualTo(DiskState.HEALTHY);
        }
    }

    @Test
    @DisplayName("a daemon says who has to see to it that the next start has the disk, already in the plan")
    void saysWhetherTheNextStartHasTheDisk() throws Exception {
        try (OsdNode node = start(OsdNode.PathKeeper.CONFIGURATION, "a", "b")) {
            init(node, "new", false);
            String reminder = "; add it to `disks` in osd.toml, or the next start does without it";
            assertThat(order(node, OsdRequest.NO_DISK, disk("new").toString(), DiskAction.ADD, false, true).message())
                    .isEqualTo("can be taken into service" + reminder);
            assertThat(add(node, "new").message()).isEqualTo("in service" + reminder);
            assertThat(add(node, "new").message()).isEqualTo("is in service already" + reminder);
            assertThat(add(node, "a").message()).isEqualTo("is in service already, now and at every later start");
        }
        try (OsdNode node = start("a", "b")) {
            assertThat(add(node, "new").message()).as("remembered").isEqualTo("in service, now and at every later start");
        }
    }

    @Test
    void adding_what_cannot_be_remembered_is_refused_and_changes_nothing() throws Exception {
        try (OsdNode node = start("a", "b")) {
            init(node, "new", false);
            keeperFails = true;
            assertThat(add(node, "new")).matches(answer -> !answer.done() && answer.message().contains("no room for the list"));
            assertThat(node.disks()).hasSize(2);
            keeperFails = false;
            assertThat(add(node, "new").done()).isTrue();
        }
    }

    @Test
    @DisplayName("S14, S15: a disk is failed, pulled, replaced by an empty one, made and added at the same path; the other disk never notices")
    void replacesADiskAtItsPath() throws Exception {
        try (OsdNode node = start("a", "b")) {
            order(node, first, disk("a").toString(), DiskAction.FAIL, false, false);
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
            Files.move(disk("a"), disk("pulled"));
            Files.createDirectory(disk("a"));

            assertThat(add(node, "a")).matches(answer -> !answer.done() && answer.message().contains("first osd disk-init"));
            DiskControlled made = init(node, "a", false);
            assertThat(made.done()).as(made.message()).isTrue();
            assertThat(made.disk()).isNotEqualTo(first);
            await().until(() -> {
                time.advance(Duration.ofSeconds(1));
                return node.disks().getFirst().state() == DiskState.AWAY;
            });
            for (int i = 0; i < 40; i++) {
                time.advance(Duration.ofSeconds(1));
            }
            assertThat(node.disks().getFirst().state()).as("made, not added").isEqualTo(DiskState.AWAY);
            assertThat(add(node, "a").done()).isTrue();
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
            assertThat(node.disks().getFirst().identity().orElseThrow().disk()).isEqualTo(made.disk());
            assertThat(kept).as("the path was known").isEmpty();
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
            assertThat(node.disks().get(1).identity().orElseThrow().mount().openings()).as("opened once").hasSize(1);
        }
    }

    @Test
    @DisplayName("S15: a live disk is not made anew, also not by force; a FAILED one only by force")
    void refusesALiveSuperblock() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(init(node, "a", false)).matches(answer -> !answer.done() && answer.message().contains("in service"));
            assertThat(init(node, "a", true)).matches(answer -> !answer.done() && answer.message().contains("disk-fail osd1"));
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);

            order(node, first, disk("a").toString(), DiskAction.FAIL, false, false);
            assertThat(init(node, "a", false)).matches(answer -> !answer.done() && answer.message().contains("--force"));
            assertThat(Files.exists(disk("a").resolve("superblock.a"))).isTrue();
            DiskControlled forced = init(node, "a", true);
            assertThat(forced.done()).as(forced.message()).isTrue();
            assertThat(add(node, "a").done()).isTrue();
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
            assertThat(node.disks().getFirst().identity().orElseThrow().disk()).isNotEqualTo(first).isNotEqualTo(second);
        }
    }

    @Test
    @DisplayName("S15: by force a disk is made anew whatever it held: files of large shards, an index that was put aside")
    void makesADiskAnewWhateverItHeld() throws Exception {
        for (String held : List.of("log/0000000000000001.seg", "large/0a/a shard", "large/ff/a shard", "quarantine/a shard",
                "quarantine/index-1797811200000/CURRENT")) {
            Files.createDirectories(disk("a").resolve(held).getParent());
            Files.writeString(disk("a").resolve(held), "old");
        }
        try (OsdNode node = start("b")) {
            DiskControlled forced = init(node, "a", true);
            assertThat(forced.done()).as(forced.message()).isTrue();
            assertThat(add(node, "a").done()).isTrue();
            try (Stream<Path> left = Files.walk(disk("a").resolve("large"))) {
                assertThat(left).containsExactly(disk("a").resolve("large"));
            }
        }
    }

    @Test
    void refusesDirectoriesThatHoldAnythingOfOthers() throws Exception {
        format("elsewhere", new ClusterId(9, 9), OSD);
        format("osd2s", CLUSTER, new OsdId("osd2"));
        Files.createDirectory(disk("full"));
        Files.writeString(disk("full").resolve("diary.txt"), "dear");
        Files.writeString(disk("file"), "a file");
        try (OsdNode node = start("a", "b")) {
            for (boolean force : new boolean[]{false, true}) {
                assertThat(init(node, "elsewhere", force))
                        .matches(answer -> !answer.done() && answer.message().contains("another cluster"));
                assertThat(init(node, "osd2s", force)).matches(answer -> !answer.done() && answer.message().contains("osd2"));
                assertThat(init(node, "full", force)).matches(answer -> !answer.done() && answer.message().contains("diary.txt"));
                assertThat(init(node, "file", force)).matches(answer -> !answer.done() && answer.message().contains("is a file"));
                assertThat(init(node, "a/log", force)).matches(answer -> !answer.done() && answer.message().contains("inside one another"));
            }
            assertThat(add(node, "elsewhere")).matches(answer -> !answer.done() && answer.message().contains("another cluster"));
            assertThat(add(node, "osd2s")).matches(answer -> !answer.done() && answer.message().contains("Name that OSD"));
            assertThat(order(node, OsdRequest.NO_DISK, "relative/x", DiskAction.INIT, false, false).message()).contains("absolute");
            assertThat(Files.readString(disk("full").resolve("diary.txt"))).isEqualTo("dear");
        }
    }

    @Test
    @DisplayName("S15: a device that is not there does not become a directory in memory")
    void makesNoDirectoriesAmongDevices() throws Exception {
        try (OsdNode node = start("a", "b")) {
            Path device = Path.of("/dev/objectio-none");
            assertThat(order(node, OsdRequest.NO_DISK, device.toString(), DiskAction.INIT, false, false))
                    .matches(answer -> !answer.done() && answer.message().contains("there is no " + device));
            assertThat(device).doesNotExist();
            assertThat(order(node, OsdRequest.NO_DISK, "/dev/null", DiskAction.INIT, false, false))
                    .matches(answer -> !answer.done() && answer.message().contains("/dev/null is not mounted"));
        }
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(order(node, OsdRequest.NO_DISK, disk("new").toString(), DiskAction.INIT, false, true).done()).isTrue();
            assertThat(disk("new")).doesNotExist();
            assertThat(order(node, OsdRequest.NO_DISK, disk("new").toString(), DiskAction.ADD, false, true).done()).isFalse();
            order(node, first, disk("a").toString(), DiskAction.FAIL, false, true);
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
            assertThat(kept).isEmpty();
        }
    }

    private DiskControlled fault(OsdNode node, DiskId disk, long millis) { return fault(node, disk, DiskFault.VANISH, millis); }

    private DiskControlled fault(OsdNode node, DiskId disk, DiskFault fault, long millis) {
        return (DiskControlled) node.handler()
                .handle(new OsdRequest.ArmFault(disk, fault, millis), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                .toCompletableFuture().join();
    }

    private void passUntil(BooleanSupplier condition) {
        for (int i = 0; i < 400 && !condition.getAsBoolean(); i++) {
            time.advance(Duration.ofSeconds(1));
            LockSupport.parkNanos(20_000_000);
        }
        assertThat(condition.getAsBoolean()).isTrue();
    }

    @Test
    @DisplayName("S78: a disk behaves as gone for its time and comes back by itself; asked again, the time begins anew")
    void armsAFault() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, first, 300_000)).matches(DiskControlled::done);
            assertThat(node.disks().getFirst())
                    .matches(disk -> disk.state() == DiskState.AWAY && disk.cause().equals("by order: failed by test"));
            assertThat(meta.told(Mutation.DiskChanged.class)).anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.AWAY && change.cause().equals("by order: failed by test"));
            time.advance(Duration.ofSeconds(200));
            assertThat(fault(node, first, 300_000)).matches(DiskControlled::done);
            time.advance(Duration.ofSeconds(299));
            LockSupport.parkNanos(50_000_000);
            assertThat(state(node, 0)).as("the first time is not the one that counts").isEqualTo(DiskState.AWAY);
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(node.disks().getFirst().identity().orElseThrow().disk()).isEqualTo(first);
        }
    }

    @Test
    @DisplayName("S78: a disk is FAILED for its time, comes back by itself, and is compared before it counts")
    void armsAFailure() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(write(node, 1)).isEqualTo(new OsdResponse.ShardDurable());
            assertThat(fault(node, first, DiskFault.DEAD, 300_000)).matches(DiskControlled::done);
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
            assertThat(meta.told(Mutation.DiskChanged.class)).anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.FAILED && change.cause().equals("by order: failed by test"));
            assertThat(write(node, 2)).isInstanceOf(OsdResponse.Refused.class);
            time.advance(Duration.ofSeconds(299));
            LockSupport.parkNanos(50_000_000);
            assertThat(state(node, 0)).as("it does not come back before its time").isEqualTo(DiskState.FAILED);

            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.DiskCompared.class)).anyMatch(one -> one.disk().equals(first));
            assertThat(write(node, 2)).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("S5, S78: I/O errors fail the disk; when they are over it works again by itself, and is compared before it counts")
    void armsIoErrors() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, first, DiskFault.EIO, 300_000)).matches(DiskControlled::done);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            assertThat(node.disks().getFirst().cause()).contains("Input/output error");
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
            assertThat(fault(node, first, DiskFault.SLOW, 1000))
                    .matches(answer -> !answer.done() && answer.message().contains("EIO already"));

            time.advance(Duration.ofMinutes(5));

            passUntil(() -> meta.told(Mutation.DiskCompared.class).stream().anyMatch(one -> one.disk().equals(first)));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }

    @ParameterizedTest
    @EnumSource(value = DiskFault.class, names = {"ENOSPC", "SLOW", "HANG"})
    @DisplayName("S78: a disk that is full, slow or stuck for its time serves again when it is over")
    void armsWhatPasses(DiskFault fault) throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, first, fault, 5_000)).matches(DiskControlled::done);
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);

            time.advance(Duration.ofSeconds(5));

            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(fault(node, first, fault, 1)).as("the one before has ended").matches(DiskControlled::done);
        }
    }

    @Test
    @DisplayName("S5, S78: calls that hang past their deadline fail the disk; when they come back it is compared and serves again")
    void armsAHangPastTheDeadline() throws Exception {
        ticker = time;
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, first, DiskFault.HANG, 90_000)).matches(DiskControlled::done);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            assertThat(node.disks().getFirst().cause()).contains("hangs for more than 30 s");
            passUntil(() -> meta.lastReport(first).filter(report -> report.errorText().equals("I/O timeout")).isPresent());
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);

            passUntil(() -> meta.told(Mutation.DiskCompared.class).stream().anyMatch(one -> one.disk().equals(first)));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }

    @Test
    @DisplayName("S78, R49: a disk without space is FULL for as long as it has none, and not FAILED")
    void showsADiskWithoutSpaceAsFull() throws Exception {
        try (OsdNode node = start("a", "b")) {
            assertThat(write(node, 1)).isEqualTo(new OsdResponse.ShardDurable());
            assertThat(fault(node, first, DiskFault.ENOSPC, 60_000)).matches(DiskControlled::done);
            assertThat(write(node, 2)).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(OsdResponse.Reason.DISK_FULL));
            for (int second = 0; second < 10; second++) {
                assertThat(state(node, 0)).as("after " + second + " s").isEqualTo(DiskState.FULL);
                time.advance(Duration.ofSeconds(1));
                LockSupport.parkNanos(20_000_000);
            }
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(write(node, 2)).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    private OsdResponse write(OsdNode node, long number) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(64);
        ShardId shard = new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 5), number), 0);
        OsdRequest request = new OsdRequest.WriteCell(first, shard, Epoch.of(1, 1), 64, 0, CrcList.of(Crc.granules(shard, 0, bytes)),
                Optional.of(new OsdRequest.Seal(Crc.of(bytes.duplicate()), Bytes.empty())), CountedPayload.unpooled(bytes));
        return (OsdResponse) node.handler().handle(request, new RpcPeer(RpcPeer.Role.GATEWAY, "gateway1", 1)).toCompletableFuture().join();
    }

    @Test
    @DisplayName("S80: faults are refused where the switches are off, and for disks that are not there")
    void refusesFaults() throws Exception {
        faultSwitches = false;
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, first, 1000)).matches(answer -> !answer.done() && answer.message().contains("[test] enabled"));
        }
        faultSwitches = true;
        try (OsdNode node = start("a", "b")) {
            assertThat(fault(node, new DiskId(9, 9), 1000)).matches(answer -> !answer.done() && answer.message().contains("not open here"));
            assertThat(fault(node, first, 0)).matches(answer -> !answer.done());
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
        }
    }

    @ParameterizedTest
    @EnumSource(value = RpcPeer.Role.class, names = {"META"}, mode = EnumSource.Mode.EXCLUDE)
    void takesOrdersFromMetaAlone(RpcPeer.Role role) throws Exception {
        try (OsdNode node = start("a")) {
            var answer = node.handler().handle(new OsdRequest.ControlDisk(first, "", DiskAction.FAIL, NEXT, false, false),
                    new RpcPeer(role, "x", 1)).toCompletableFuture();
            Assertions.assertThatThrownBy(answer::join).isInstanceOf(CompletionException.class).hasMessageContaining("not for " + role);
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
        }
    }
}
