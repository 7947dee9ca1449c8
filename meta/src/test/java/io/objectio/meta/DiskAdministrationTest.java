package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.ControlDisk;
import io.objectio.protocol.osd.OsdRequest.DiskAction;
import io.objectio.protocol.osd.OsdResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Six disks of one OSD, one object on all of them: what the orders of an operator mean for it, and what the OSD is told. */
@Timeout(60)
class DiskAdministrationTest {
    private static final OsdId OSD = new OsdId("osd1");
    private static final Incarnation LIFE = Incarnation.of(1, 1);

    @TempDir
    Path directory;
    private final NodeFixture fixture = new NodeFixture();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<ControlDisk> orders = new CopyOnWriteArrayList<>();
    private OsdResponse.DiskControlled answer = new OsdResponse.DiskControlled(new DiskId(7, 7), true, "made");
    private volatile OsdId atItsAddress = OSD;
    private String meta = "";

    @BeforeEach
    void start() throws Exception {
        NodeFixture.Node node = fixture.startAlone(directory);
        resources.add(node);
        meta = node.address();
        resources.add(fixture.network.serve("osd1", (request, _) -> {
            if (request instanceof OsdRequest.Glance) {
                return CompletableFuture.completedFuture(new OsdResponse.Glanced(atItsAddress, List.of()));
            }
            if (request instanceof ControlDisk order && !order.dryRun()) {
                orders.add(order);
            }
            return CompletableFuture.completedFuture(answer);
        }, Runnable::run, 1000));
        register(IntStream.range(0, 6).mapToObj(i -> report(new DiskId(1, i), "/mnt/disk" + i, LIFE)).toList());
        putObject(fixture.awaitGroups(meta).pgs().getFirst());
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
        assertThat(fixture.faults).isEmpty();
        fixture.close();
    }

    private static DiskReport report(DiskId disk, String path, Incarnation life) {
        return new DiskReport(disk, path, life, DiskState.HEALTHY, 1L << 40, 0, 1L << 40, 5, 0, "");
    }

    private void register(List<DiskReport> disks) throws Exception {
        fixture.submit(meta, SessionId.NONE, 0, new Mutation.RegisterOsd(OSD, "local:osd1", FailureDomain.ofHost("h"), disks));
    }

    private ClusterMap map() throws Exception {
        long end = Ticker.system().nanos() + Duration.ofSeconds(20).toNanos();
        while (true) {
            if (fixture.ask(meta, new MetaRequest.GetMap(Optional.empty(), 0)) instanceof MetaResponse.MapIs(var map)) {
                return map;
            }
            // a busy machine may have the member look for its leadership again
            assertThat(Ticker.system().nanos()).as("a map is told").isLessThan(end);
            LockSupport.parkNanos(50_000_000);
        }
    }

    private void putObject(PgRow pg) throws Exception {
        SessionId session = fixture.openSession(meta);
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        BlobId blob = new BlobId(session, 1);
        List<WrittenBlob.Place> places = IntStream.range(0, 6)
                .mapToObj(i -> new WrittenBlob.Place(i, pg.slots().get(i).current(), LIFE)).toList();
        WrittenBody body = new WrittenBody(new InstanceId(session.value(), 1), List.of(new Extent(0, pg.id(), blob, 0, 40)),
                List.of(new WrittenBlob(pg.id(), blob, 40, 99, CrcList.of(11, 12, 13, 14, 15, 16), places)));
        ObjectHead head = new ObjectHead(40, "abc", Map.of(), Map.of(), Optional.empty(), "STANDARD", 0);
        fixture.submit(meta, session, 2, new Mutation.CommitObject(bucket, new ObjectKey("key"), head, body, Condition.NONE));
    }

    private DiskFailPlan fail(String disk, boolean dryRun, boolean acceptLoss) throws Exception {
        return (DiskFailPlan) fixture.ask(meta, new AdminRequest.FailDisk(OSD, disk, dryRun, acceptLoss));
    }

    private DiskChangePlan init(String path, boolean dryRun, boolean force) throws Exception {
        return (DiskChangePlan) fixture.ask(meta, new AdminRequest.InitDisk(OSD, path, dryRun, force));
    }

    private List<AdminResponse.Disk> disks() throws Exception {
        return ((AdminResponse.DisksAre) fixture.ask(meta, new AdminRequest.ListDisks(Optional.of(OSD)))).disks();
    }

    @Test
    void anotherOsdAtItsAddressIsToldNothing() throws Exception {
        atItsAddress = new OsdId("osd2");

        assertThat(init("/mnt/new", false, true).refusal()).contains("osd1 does not answer at local:osd1, or another OSD does");
        assertThat(orders).isEmpty();
    }

    @Test
    @DisplayName("S13: the plan has the consequences in numbers, and changes nothing; the deed marks the disk and tells the OSD")
    void failsADisk() throws Exception {
        DiskFailPlan plan = fail("disk2", true, false);
        assertThat(plan.disk().path()).isEqualTo("/mnt/disk2");
        assertThat(plan.before()).containsExactly(1L, 0L, 0L);
        assertThat(plan.after()).containsExactly(0L, 1L, 0L);
        assertThat(plan.refusal()).isEmpty();
        assertThat(plan.done()).isFalse();
        assertThat(plan.groups()).isEqualTo(plan.groupsInAll()).isPositive();
        assertThat(map().disk(new DiskId(1, 2)).orElseThrow().state()).isEqualTo(DiskState.HEALTHY);
        assertThat(orders).isEmpty();

        assertThat(fail("/mnt/disk2", false, false).done()).isTrue();
        assertThat(map().disk(new DiskId(1, 2)).orElseThrow().state()).isEqualTo(DiskState.FAILED);
        assertThat(orders).extracting(ControlDisk::action, ControlDisk::disk)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(DiskAction.FAIL, new DiskId(1, 2)));
        assertThat(disks().get(2)).matches(disk -> disk.state() == DiskState.FAILED && disk.errorText().equals("failed by operator"));
        assertThat(fail("disk2", false, false).done()).as("again").isTrue();

        // what its OSD says of it later changes nothing
        fixture.submit(meta, SessionId.NONE, 0, new Mutation.DiskChanged(new DiskId(1, 2), LIFE, DiskState.HEALTHY, "opened"));
        register(IntStream.range(0, 6).mapToObj(i -> report(new DiskId(1, i), "/mnt/disk" + i, LIFE)).toList());
        assertThat(map().disk(new DiskId(1, 2)).orElseThrow().state()).isEqualTo(DiskState.FAILED);
    }

    @Test
    void refusesWhatWouldLoseDataUnlessItIsAccepted() throws Exception {
        fail("disk0", false, false);
        assertThat(fail("disk1", false, false)).matches(plan -> plan.done() && plan.groupsReadOnly() == plan.groupsInAll());
        DiskFailPlan third = fail("disk2", false, false);
        assertThat(third.done()).isFalse();
        assertThat(third.lostAfter()).isEqualTo(1);
        assertThat(third.refusal()).contains("1 objects would be left with fewer shards");
        assertThat(map().disk(new DiskId(1, 2)).orElseThrow().state()).isEqualTo(DiskState.HEALTHY);

        assertThat(fail("disk2", false, true).done()).isTrue();
        assertThat(map().disk(new DiskId(1, 2)).orElseThrow().state()).isEqualTo(DiskState.FAILED);
    }

    @Test
    @DisplayName("An OSD that was stopped a moment ago, and is still UP, does not count as there when the next is to be stopped")
    void asksWhoIsThere() throws Exception {
        AdminRequest check = new AdminRequest.CheckStop(List.of("osd1"));
        assertThat(((AdminResponse.StopCheck) fixture.ask(meta, check)).effects()).noneMatch(effect -> effect.contains("does not answer"));
        resources.removeLast().close();

        assertThat(((AdminResponse.StopCheck) fixture.ask(meta, check)).effects())
                .contains("osd1 does not answer, and is counted as stopped");
    }

    @Test
    void namesWhatThereIsWhenTheDiskIsNotFound() throws Exception {
        assertThat(fixture.ask(meta, new AdminRequest.FailDisk(OSD, "disk9", true, false)))
                .isInstanceOfSatisfying(MetaResponse.Failed.class, failed -> {
                    assertThat(failed.error()).isEqualTo(MetaError.NO_SUCH_DISK);
                    assertThat(failed.message()).contains("/mnt/disk0, /mnt/disk1");
                });
        assertThat(fixture.ask(meta, new AdminRequest.AddDisk(new OsdId("osd9"), "/x", true)))
                .isEqualTo(new MetaResponse.Failed(MetaError.NO_SUCH_OSD, "no OSD osd9 in this cluster"));
    }

    @Test
    @DisplayName("S13, S78: a device names the disk that is mounted under its name; to disk-init it is no directory")
    void findsADiskByItsDevice() throws Exception {
        assertThat(fail("/dev/disk2", true, false).disk().path()).isEqualTo("/mnt/disk2");
        assertThat(fixture.ask(meta, new AdminRequest.FailDisk(OSD, "/srv/disk2", true, false))).as("another directory")
                .isInstanceOf(MetaResponse.Failed.class);
        init("/dev/disk2", false, false);
        assertThat(orders).extracting(ControlDisk::path).containsExactly("/dev/disk2");
    }

    @Test
    void refusesANameThatSeveralDisksHave() throws Exception {
        register(List.of(report(new DiskId(2, 2), "/srv/disk2", LIFE)));
        for (String name : List.of("disk2", "/dev/disk2")) {
            assertThat(fixture.ask(meta, new AdminRequest.FailDisk(OSD, name, true, false)))
                    .isInstanceOfSatisfying(MetaResponse.Failed.class, failed -> assertThat(failed.message())
                            .isEqualTo("osd1 has several disks '" + name + "': /mnt/disk2, /srv/disk2"));
        }
        assertThat(fail("/srv/disk2", true, false).disk().id()).isEqualTo(new DiskId(2, 2));
    }

    /** Disks 1 to 5 as they were, and these. */
    private void registerWith(DiskReport... more) throws Exception {
        register(Stream.concat(IntStream.range(1, 6).mapToObj(i -> report(new DiskId(1, i), "/mnt/disk" + i, LIFE)), Stream.of(more))
                .toList());
    }

    @Test
    @DisplayName("S13: after a host was set up anew, the path of a disk that is AWAY does not give up the good one that is there now")
    void refusesAPathThatTwoDisksHave() throws Exception {
        DiskId fresh = new DiskId(0, 7);
        registerWith(report(fresh, "/mnt/disk0", LIFE));

        assertThat(fixture.ask(meta, new AdminRequest.FailDisk(OSD, "/mnt/disk0", false, false))).isInstanceOfSatisfying(
                MetaResponse.Failed.class,
                failed -> assertThat(failed.message()).contains(fresh + " is HEALTHY", new DiskId(1, 0) + " is AWAY"));
        assertThat(init("/mnt/disk0", true, false).refusal()).as("what is advised can be typed").endsWith("osd disk-fail osd1 " + fresh);

        assertThat(fail(fresh.toString(), false, false).done()).isTrue();
        assertThat(disks()).as("nor does the old one hide its failure").anyMatch(disk -> disk.id().equals(fresh));
    }

    @Test
    @DisplayName("S16: the row of a replaced disk goes once nothing names it, and the disk is closed should it ever be back")
    void aReplacedDiskIsForgotten() throws Exception {
        DiskReport first = report(new DiskId(1, 0), "/mnt/disk0", LIFE);
        DiskReport old = report(new DiskId(1, 6), "/mnt/disk6", LIFE);
        registerWith(first, new DiskReport(old.disk(), old.path(), LIFE, DiskState.FAILED, 1L << 40, 0, 1L << 40, 0, 0, ""));
        fail("disk0", false, false);
        orders.clear();

        registerWith(report(new DiskId(7, 0), "/mnt/disk0", Incarnation.of(1, 2)),
                report(new DiskId(7, 6), "/mnt/disk6", Incarnation.of(1, 2)));

        await().until(() -> map().disk(old.disk()).isEmpty());
        assertThat(map().disk(first.disk())).as("it has a shard that is nowhere else").isPresent();
        assertThat(orders).isEmpty();

        registerWith(old);
        registerWith(report(old.disk(), "/mnt/found", LIFE));
        await().untilAsserted(() -> assertThat(orders).singleElement()
                .matches(order -> order.action() == DiskAction.REMOVE && order.path().equals("/mnt/found")));

        orders.clear();
        fixture.ask(meta, new MetaRequest.Heartbeat(OSD, List.of(report(old.disk(), "/mnt/cut-off", LIFE))));
        await().untilAsserted(() -> assertThat(orders).extracting(ControlDisk::path).containsExactly("/mnt/cut-off"));
    }

    @Test
    @DisplayName("S15: a disk in service is not made anew, and what may be a last source is not wiped by force")
    void guardsWhatADiskStillHolds() throws Exception {
        assertThat(init("disk0", false, true)).matches(plan -> !plan.done() && plan.refusal().contains("first: osd disk-fail osd1"));
        for (String disk : List.of("disk0", "disk1")) {
            fail(disk, false, false);
        }
        orders.clear();
        assertThat(init("disk0", true, true)).matches(plan -> plan.refusal().isEmpty() && !plan.done());
        fail("disk2", false, true);
        orders.clear();
        assertThat(init("disk0", false, true)).matches(plan -> !plan.done() && plan.refusal().contains("may be their last source"));
        for (String path : List.of("/mnt/disk0/", "/mnt//disk0", "/mnt/disk1/../disk0")) {
            assertThat(init(path, false, true).refusal()).as(path).contains("may be their last source");
        }
        assertThat(orders).isEmpty();
        assertThat(init("disk0", false, false).done()).as("nothing is wiped without force").isTrue();

        register(List.of(
                new DiskReport(new DiskId(0, 7), "/mnt/disk0", Incarnation.of(1, 5), DiskState.FAILED, 1L << 40, 0, 1L << 40, 0, 0, "")));
        assertThat(init("disk0", false, true).refusal()).as("though an empty one has the same path").contains("may be their last source");
    }

    @Test
    @DisplayName("S15, S16: a disk at another path is judged by what it is")
    void guardsADiskWhereverItIsMounted() throws Exception {
        DiskId moved = new DiskId(1, 0);
        answer = new OsdResponse.DiskControlled(moved, true, "can be wiped");
        assertThat(init("/mnt/new", true, true).refusal()).as("a copy of one that serves").isEmpty();
        registerWith();
        assertThat(init("/mnt/new", false, true).refusal()).contains("/mnt/new is disk " + moved, "is AWAY");
        assertThat(orders).isEmpty();

        fail("disk0", false, false);
        orders.clear();
        assertThat(((DiskChangePlan) fixture.ask(meta, new AdminRequest.AddDisk(OSD, "/mnt/new", false))).refusal()).contains("given up");
        assertThat(init("/mnt/new", false, true).done()).isTrue();
        assertThat(orders).extracting(ControlDisk::disk).containsExactly(moved);

        fail("disk1", false, false);
        fail("disk2", false, true);
        assertThat((DiskChangePlan) fixture.ask(meta, new AdminRequest.AddDisk(OSD, "/mnt/new", false))).as("a last source")
                .matches(plan -> plan.done() && plan.steps().getLast().contains("stays FAILED"));
    }

    @Test
    @DisplayName("S13: of six disks that are given up at once, two are")
    void judgesOneDiskAfterTheOther() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(IntStream.range(0, 6).<Callable<DiskFailPlan>>mapToObj(i -> () -> fail("disk" + i, false, false)).toList());
        }
        assertThat(map().disks()).filteredOn(disk -> disk.state() == DiskState.FAILED).hasSize(2);
    }

    @Test
    @DisplayName("S13: a disk that is away is not given up in the hope that two FAILED ones come back")
    void countsOnNoFailedDisk() throws Exception {
        for (int i = 0; i < 3; i++) {
            fixture.submit(meta, SessionId.NONE, 0,
                    new Mutation.DiskChanged(new DiskId(1, i), LIFE, i < 2 ? DiskState.FAILED : DiskState.AWAY, "gone"));
        }
        assertThat(fail("disk2", false, false).refusal()).contains("1 objects would be left with fewer shards");
    }

    @ParameterizedTest
    @EnumSource(value = DiskState.class, names = {"AWAY", "FAILED"})
    @DisplayName("S13: what cannot be read while its disks are out, which may come back, is not given up without a word")
    void refusesToMakeAnOutageLast(DiskState state) throws Exception {
        for (int i = 0; i < 3; i++) {
            fixture.submit(meta, SessionId.NONE, 0, new Mutation.DiskChanged(new DiskId(1, i), LIFE, state, "a cable"));
        }
        assertThat(fail("disk0", false, false).done()).isTrue();
        assertThat(fail("disk1", false, false).done()).isTrue();
        assertThat(fail("disk2", false, false).refusal()).contains("1 objects would be left with fewer shards");
    }

    @Test
    @DisplayName("S16: the new disk takes the place of the old one in the tables; its life is a later one")
    void aReplacedDiskIsShownOnce() throws Exception {
        fail("disk0", false, false);
        orders.clear();
        DiskChangePlan made = init("disk0", false, false);
        assertThat(made.done()).isTrue();
        ControlDisk order = orders.getFirst();
        assertThat(order.path()).isEqualTo("/mnt/disk0");
        assertThat(order.incarnation()).isGreaterThan(LIFE);
        register(IntStream.range(0, 6).mapToObj(
                i -> report(i == 0 ? new DiskId(7, 7) : new DiskId(1, i), "/mnt/disk" + i, i == 0 ? order.incarnation() : LIFE)).toList());

        assertThat(disks()).hasSize(6).extracting(AdminResponse.Disk::state).containsOnly(DiskState.HEALTHY);
        assertThat(disks().getFirst().id()).isEqualTo(new DiskId(7, 7));
        assertThat(fail("disk0", true, false).disk().id()).isEqualTo(new DiskId(7, 7));
    }

    @Test
    @DisplayName("S16: the plan of disk-add has the OSD's word for how long the disk stays")
    void thePlanOfDiskAddHasWhatTheOsdSays() throws Exception {
        answer = new OsdResponse.DiskControlled(new DiskId(7, 7), true, "can be taken into service, until the next start");
        assertThat((DiskChangePlan) fixture.ask(meta, new AdminRequest.AddDisk(OSD, "/mnt/new", true)))
                .matches(plan -> !plan.done() && plan.refusal().isEmpty()).extracting(DiskChangePlan::steps).asInstanceOf(LIST)
                .containsExactly("disk " + new DiskId(7, 7) + " at /mnt/new: can be taken into service, until the next start",
                        "it gets its share of new objects; no shard waits for a place");
        assertThat(orders).isEmpty();
        fail("disk0", false, false);
        assertThat(((DiskChangePlan) fixture.ask(meta, new AdminRequest.AddDisk(OSD, "/mnt/new", true))).steps())
                .contains("it gets a part of the 1 shards that wait for a place, and its share of new objects");
        assertThat(init("disk0", true, true).steps())
                .contains("deletes every shard that a disk of this OSD has left at /mnt/disk0; 1 of them are not made anew elsewhere yet");
    }

    @Test
    void passesOnWhatTheOsdRefuses() throws Exception {
        answer = new OsdResponse.DiskControlled(OsdRequest.NO_DISK, false, "/x holds 3 entries");
        assertThat(init("/x", false, false)).matches(plan -> !plan.done() && plan.refusal().equals("/x holds 3 entries"));
        assertThat((DiskChangePlan) fixture.ask(meta, new AdminRequest.AddDisk(OSD, "/x", false)))
                .matches(plan -> !plan.done() && plan.refusal().equals("/x holds 3 entries"));
    }

    @Test
    @DisplayName("S15: a FAILED disk that no row names stays while a rebuild seeks last sources")
    void guardsWhatARebuildMayHaveWritten() throws Exception {
        registerWith(report(new DiskId(7, 6), "/mnt/disk6", LIFE), report(new DiskId(7, 7), "/mnt/disk7", LIFE));
        await().until(() -> map().disks().size() == 8);
        fail("disk7", false, false);
        await().until(() -> map().pgs().stream().noneMatch(pg -> pg.names(new DiskId(7, 7))));
        assertThat(init("disk7", true, true).refusal()).isEmpty();

        fail("disk0", false, true);
        fail("disk1", false, true);
        fail("disk2", false, true);

        await().untilAsserted(() -> assertThat(init("disk7", true, true).refusal()).contains("a rebuild may have written to it"));
        assertThat(((DiskChangePlan) fixture.ask(meta, new AdminRequest.RemoveDisks(OSD, Optional.of("disk7"), false))).refusal())
                .contains("a rebuild may have written to it");
    }
}
