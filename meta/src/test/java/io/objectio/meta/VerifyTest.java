package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.service.RemovalConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups are made as disks come, and shards on (fake) OSDs are compared with the metadata. */
class VerifyTest {
    private static final String KEEPS_GARBAGE = "keepsGarbage";
    private static final CrcList CRCS = CrcList.of(new int[]{11, 12, 13, 14, 15, 16});

    @TempDir
    Path directory;
    private final NodeFixture fixture = new NodeFixture();
    private final FakeOsd osd = new FakeOsd();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private String meta = "";
    private SessionId session = SessionId.NONE;

    @BeforeEach
    void start(TestInfo test) throws Exception {
        NodeFixture.Node node = fixture.startAlone(directory, test.getTags().contains(KEEPS_GARBAGE)
                ? MetaServiceConfig.DEFAULT
                : MetaServiceConfig.DEFAULT.withRemoval(new RemovalConfig(Duration.ZERO, true)));
        resources.add(node);
        MemoryNetwork.Registration server = fixture.network.serve("osd1", osd, Runnable::run, 1000);
        resources.add(server);
        meta = node.address();
        fixture.registerSixDisks(meta);
        session = fixture.openSession(meta);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
        assertThat(fixture.faults).isEmpty();
        fixture.close();
    }

    private List<FakeOsd.Key> putObject(PgRow pg, BucketId bucket) throws Exception {
        putBlobs(pg, bucket, 2, 1, 40);
        BlobId blob = new BlobId(session, 2000);
        List<FakeOsd.Key> keys = IntStream.range(0, 6)
                .mapToObj(i -> new FakeOsd.Key(pg.slots().get(i).current(), new ShardId(pg.id(), blob, i))).toList();
        for (int i = 0; i < 6; i++) {
            osd.crcs.put(keys.get(i), CRCS.get(i));
        }
        return keys;
    }

    @Test
    void tellsGoodChangedAndMissingShardsApart() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        List<FakeOsd.Key> keys = putObject(pg, bucket);
        AdminResponse.ObjectVerified good = (AdminResponse.ObjectVerified) fixture.ask(meta,
                new AdminRequest.VerifyObject("photos", "key", Optional.empty()));
        assertThat(good.k()).isEqualTo(4);
        assertThat(good.shards()).hasSize(6)
                .allMatch(shard -> shard.health() == ShardHealth.OK && shard.expectedCrc() == shard.actualCrc());
        osd.crcs.put(keys.get(1), 77);
        osd.crcs.remove(keys.get(4));
        AdminResponse.ObjectVerified bad = (AdminResponse.ObjectVerified) fixture.ask(meta,
                new AdminRequest.VerifyObject("photos", "key", Optional.empty()));
        assertThat(bad.shards()).extracting(AdminResponse.VerifiedShard::health).containsExactly(ShardHealth.OK, ShardHealth.CORRUPT,
                ShardHealth.OK, ShardHealth.OK, ShardHealth.MISSING, ShardHealth.OK);
        assertThat(givenToRepair()).as("object repair is to say what it mends").isEmpty();
        assertThat(fixture.ask(meta, new AdminRequest.VerifyObject("photos", "none", Optional.empty())))
                .isInstanceOf(MetaResponse.Failed.class);
        assertThat(fixture.ask(meta, new AdminRequest.VerifyObject("none", "key", Optional.empty())))
                .isInstanceOf(MetaResponse.Failed.class);
    }

    /** Of so many blobs of that length, which no disk has. */
    private void putBlobs(PgRow pg, BucketId bucket, int command, int count, int length) throws Exception {
        List<WrittenBlob.Place> places = IntStream.range(0, 6)
                .mapToObj(i -> new WrittenBlob.Place(i, pg.slots().get(i).current(), Incarnation.of(1, 1))).toList();
        List<Extent> extents = IntStream.range(0, count)
                .mapToObj(i -> new Extent((long) i * length, pg.id(), new BlobId(session, command * 1000L + i), 0, length)).toList();
        WrittenBody body = new WrittenBody(new InstanceId(session.value(), command), extents,
                extents.stream().map(extent -> new WrittenBlob(pg.id(), extent.blob(), length, 99, CRCS, places)).toList());
        ObjectHead head = new ObjectHead((long) count * length, "abc", Map.of(), Map.of(), Optional.empty(), "STANDARD", 0);
        assertThat(
                fixture.submit(meta, session, command, new Mutation.CommitObject(bucket, new ObjectKey("key"), head, body, Condition.NONE)))
                .isInstanceOf(MutationAnswer.Committed.class);
    }

    @Test
    @DisplayName("S63: a large object is verified a GiB at a time, each blob once, and not mixed with what overwrites it")
    void verifiesALargeObjectInSlices() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        putBlobs(pg, bucket, 2, 33, 32 << 20);

        var first = (AdminResponse.ObjectVerified) fixture.ask(meta, new AdminRequest.VerifyObject("photos", "key", Optional.empty()));
        AdminRequest.VerifyObject rest = new AdminRequest.VerifyObject("photos", "key", first.next());
        var last = (AdminResponse.ObjectVerified) fixture.ask(meta, rest);

        assertThat(first.shards()).hasSize(32 * 6);
        assertThat(last.shards()).hasSize(6).allMatch(shard -> shard.blob() == 32);
        assertThat(last.next()).isEmpty();
        putBlobs(pg, bucket, 3, 1, 40);
        assertThat(fixture.ask(meta, rest)).isInstanceOfSatisfying(MetaResponse.Failed.class,
                failed -> assertThat(failed.error()).isEqualTo(MetaError.SOURCE_CHANGED));
    }

    @Test
    @DisplayName("A planted missing, a corrupt and an extra shard are each found by verify --full, and repair is told of the first two")
    void verifiesEverythingInPagesAndNamesStrangersOfEndedSessionsOnly() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        List<FakeOsd.Key> keys = putObject(pg, bucket);
        osd.crcs.remove(keys.get(0));
        osd.crcs.put(keys.get(1), 77);
        ShardId ofOpenSession = new ShardId(pg.id(), new BlobId(session, 500), 0);
        ShardId ofEndedSession = new ShardId(pg.id(), new BlobId(new SessionId(session.value() + 1000), 1), 0);
        osd.crcs.put(new FakeOsd.Key(pg.slots().get(0).current(), ofOpenSession), 1);
        osd.crcs.put(new FakeOsd.Key(pg.slots().get(0).current(), ofEndedSession), 1);
        List<AdminResponse.VerifiedPage> pages = verifyFull();
        List<String> problems = pages.stream().flatMap(page -> page.problems().stream()).toList();
        assertThat(pages).allMatch(page -> page.unrecoverable() == 0);
        assertThat(sum(pages, AdminResponse.VerifiedPage::blobs)).isEqualTo(1);
        assertThat(sum(pages, AdminResponse.VerifiedPage::shards)).isEqualTo(6);
        assertThat(sum(pages, AdminResponse.VerifiedPage::missing)).isEqualTo(1);
        assertThat(sum(pages, AdminResponse.VerifiedPage::corrupt)).isEqualTo(1);
        assertThat(sum(pages, AdminResponse.VerifiedPage::unreferenced)).isEqualTo(1);
        assertThat(problems).hasSize(3).anyMatch(problem -> problem.contains(ofEndedSession.toString()))
                .anyMatch(problem -> problem.contains(keys.get(0).shard() + " on") && problem.contains("MISSING"))
                .anyMatch(problem -> problem.contains(keys.get(1).shard() + " on") && problem.contains("CORRUPT"));
        assertThat(givenToRepair()).containsExactly(new CheckedBlob(pg.id(), keys.get(0).shard().blob(), List.of(0, 1)));
    }

    @Test
    @DisplayName("What a disk that was given up still has of deleted objects is no finding: nobody deletes there")
    void aDiskThatWasGivenUpHasNoStrangers() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        DiskId disk = pg.slots().get(0).current();
        osd.crcs.put(new FakeOsd.Key(disk, new ShardId(pg.id(), new BlobId(new SessionId(session.value() + 1000), 1), 0)), 1);
        assertThat(sum(verifyFull(), AdminResponse.VerifiedPage::unreferenced)).isEqualTo(1);
        fixture.submit(meta, SessionId.NONE, 0, new Mutation.FailDisk(disk, Incarnation.of(1, 1)));
        assertThat(sum(verifyFull(), AdminResponse.VerifiedPage::unreferenced)).isZero();
    }

    @Test
    @DisplayName("S81: shards that FAILED disks still give keep a blob readable, and are missing as they are for repair status")
    void shardsOfFailedDisksAreNoRedundancy() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        for (FakeOsd.Key key : putObject(pg, fixture.createBucket(meta, session, 1, "photos")).subList(0, 3)) {
            fixture.submit(meta, SessionId.NONE, 0, new Mutation.FailDisk(key.disk(), Incarnation.of(1, 1)));
        }

        List<AdminResponse.VerifiedPage> pages = verifyFull();
        var object = (AdminResponse.ObjectVerified) fixture.ask(meta, new AdminRequest.VerifyObject("photos", "key", Optional.empty()));

        assertThat(sum(pages, AdminResponse.VerifiedPage::missing)).isEqualTo(3);
        assertThat(sum(pages, AdminResponse.VerifiedPage::unrecoverable)).isZero();
        assertThat(object.shards()).allMatch(shard -> shard.health() == ShardHealth.OK).extracting(AdminResponse.VerifiedShard::sound)
                .containsExactly(false, false, false, true, true, true);
        assertThat(((AdminResponse.RepairStatus) fixture.ask(meta, new AdminRequest.GetRepairStatus())).waiting()).isPositive();
    }

    @Test
    @Tag(KEEPS_GARBAGE)
    @DisplayName("S81: a lost object that was deleted is no lost data, though its blob stays for the garbage window")
    void aLossEndsWithItsObject() throws Exception {
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        putObject(fixture.awaitGroups(meta).pgs().getFirst(), bucket).subList(0, 3).forEach(osd.crcs::remove);
        assertThat(sum(verifyFull(), AdminResponse.VerifiedPage::unrecoverable)).isEqualTo(1);

        fixture.submit(meta, session, 3, new Mutation.DeleteObjects(bucket, List.of(new ObjectKey("key")), Condition.NONE));

        List<AdminResponse.VerifiedPage> pages = verifyFull();
        assertThat(sum(pages, AdminResponse.VerifiedPage::blobs)).isEqualTo(1);
        assertThat(pages).allMatch(page -> page.unrecoverable() == 0 && page.problems().isEmpty());
    }

    /** Its rows are read, and the disks answer when osd.ready is done. */
    private CompletableFuture<Message> beginAPage() throws Exception {
        osd.ready = new CompletableFuture<>();
        CompletableFuture<Message> page = fixture.send(meta, new AdminRequest.VerifyFull(""));
        osd.asked.get(20, TimeUnit.SECONDS);
        return page;
    }

    @Test
    @DisplayName("S81: a deleted object whose shards are removed while verify --full asks for them is no lost data")
    void whatIsRemovedMeanwhileIsNotLost() throws Exception {
        PgRow pg = fixture.awaitGroups(meta).pgs().getFirst();
        BucketId bucket = fixture.createBucket(meta, session, 1, "photos");
        DiskId disk = putObject(pg, bucket).getFirst().disk();
        CompletableFuture<Message> page = beginAPage();

        fixture.submit(meta, session, 3, new Mutation.DeleteObjects(bucket, List.of(new ObjectKey("key")), Condition.NONE));
        await().until(() -> !((MetaResponse.CondemnedAre) fixture.ask(meta, new MetaRequest.GetCondemned(disk, 10))).shards().isEmpty());
        osd.crcs.clear();
        osd.ready.complete(null);

        assertThat((AdminResponse.VerifiedPage) page.get()).returns(0L, AdminResponse.VerifiedPage::unrecoverable)
                .returns(List.of(), AdminResponse.VerifiedPage::problems).returns(false, AdminResponse.VerifiedPage::done);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("S81: a shard that gets a place while verify --full asks for the others is judged by what is there")
    void whatIsPlacedMeanwhileIsReadThere(boolean intact) throws Exception {
        FakeOsd.Key key = putObject(fixture.awaitGroups(meta).pgs().getFirst(), fixture.createBucket(meta, session, 1, "photos"))
                .getFirst();
        fixture.submit(meta, SessionId.NONE, 0, new Mutation.ShardsLost(key.disk(), Incarnation.of(1, 1), List.of(key.shard())));
        CompletableFuture<Message> page = beginAPage();

        osd.crcs.put(key, intact ? CRCS.get(0) : 77);
        fixture.submit(meta, SessionId.NONE, 0, new Mutation.ShardPlaced(key.shard(), key.disk(), Incarnation.of(1, 1), Long.MAX_VALUE));
        osd.ready.complete(null);

        assertThat((AdminResponse.VerifiedPage) page.get()).returns(0L, AdminResponse.VerifiedPage::missing).returns(intact ? 0L : 1L,
                AdminResponse.VerifiedPage::corrupt);
    }

    private List<AdminResponse.VerifiedPage> verifyFull() throws Exception {
        List<AdminResponse.VerifiedPage> pages = new ArrayList<>();
        do {
            assertThat(pages).hasSizeLessThan(50);
            String cursor = pages.isEmpty() ? "" : pages.getLast().cursor();
            pages.add((AdminResponse.VerifiedPage) fixture.ask(meta, new AdminRequest.VerifyFull(cursor)));
        } while (!pages.getLast().done());
        return pages;
    }

    private List<CheckedBlob> givenToRepair() throws Exception {
        MetaResponse.RepairLeased leased = (MetaResponse.RepairLeased) fixture.ask(meta,
                RepairFixture.leaseRequest("repair1", List.of(), List.of()));
        return leased.tasks().stream().flatMap(task -> ((RepairTask.Check) task).blobs().stream()).toList();
    }

    private static long sum(List<AdminResponse.VerifiedPage> pages, ToLongFunction<AdminResponse.VerifiedPage> figure) {
        return pages.stream().mapToLong(figure).sum();
    }
}
