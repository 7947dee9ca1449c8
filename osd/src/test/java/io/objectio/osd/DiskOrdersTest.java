package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskState;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.DiskAction;
import io.objectio.protocol.osd.OsdResponse.DiskControlled;
import io.objectio.protocol.rpc.RpcPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** S13 to S16 as one OSD does them: real stores on real directories. */
class DiskOrdersTest extends OsdNodeFixture {
    private static final Incarnation NEXT = Incarnation.of(1, 7);

    private final List<Path> kept = new ArrayList<>();
    private boolean keeperFails;

    private DiskId format(String name, ClusterId cluster, OsdId osd) throws Exception {
        return new DiskFormatter(files, Clock.system(), RandomSource.secure()).format(disk(name), cluster, osd, Incarnation.of(1, 1));
    }

    private OsdNode start(String... names) throws InterruptedException {
        return start((osd, path) -> {
            if (keeperFails) {
                throw new IOException("no room for the list");
            }
            kept.add(path);
        }, names);
    }

    private OsdNode start(OsdNode.PathKeeper keeper, String... names) throws InterruptedException {
        return start(new OsdNode.Orders(keeper, Optional.empty()), Stream.of(names).map(this::disk).toList());
    }

    private DiskControlled order(OsdNode node, DiskId disk, String path, DiskAction action, boolean force, boolean dryRun) {
        return (DiskControlled) node.handler().handle(new OsdRequest.ControlDisk(disk, path, action, NEXT, force, dryRun),
                new RpcPeer(RpcPeer.Role.META, "meta1", 1)).toCompletableFuture().join();
    }

    private DiskControlled init(OsdNode node, String name, boolean force) {
        DiskId found = order(node, OsdRequest.NO_DISK, disk(name).toString(), DiskAction.INIT, force, true).disk();
        return order(node, found, disk(name).toString(), DiskAction.INIT, force, false);
    }

    private DiskControlled add(OsdNode node, String name) {
        return order(node, OsdRequest.NO_DISK, disk(name).toString(), DiskAction.ADD, false, false);
    }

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
            assertThat(add(node, "a")).as("the same disk").matches(answer -> !answer.done() && answer.message().contains("is FAILED"));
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
    @DisplayName("S15: the plan names the disk that lies at a path, and no other is wiped")
    void wipesOnlyTheDiskThatWasJudged() throws Exception {
        try (OsdNode node = start("b")) {
            String path = disk("a").toString();
            assertThat(order(node, OsdRequest.NO_DISK, path, DiskAction.INIT, true, true).disk()).isEqualTo(first);
            assertThat(order(node, OsdRequest.NO_DISK, path, DiskAction.INIT, true, false).message()).contains("holds another disk");
            assertThat(add(node, "a").disk()).isEqualTo(first);
        }
    }

    @Test
    @DisplayName("S15: a log folder of somebody else is not wiped by force; a wipe that was cut short goes on")
    void wipesOnlyWhatWasADisk() throws Exception {
        Path foreign = Files.writeString(Files.createDirectories(disk("app").resolve("log")).resolve("app.log"), "dear");
        Files.delete(disk("a").resolve("superblock.a"));
        Files.delete(disk("a").resolve("superblock.b"));
        Files.writeString(disk("a").resolve("log/0000000000000001.seg"), "old");
        try (OsdNode node = start("b")) {
            assertThat(init(node, "app", true).done()).isFalse();
            assertThat(foreign).exists();
            assertThat(init(node, "a", true).done()).isTrue();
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
                    .matches(answer -> !answer.done() && answer.message().contains("sees no " + device));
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
