package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Repair;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nobody can make again is shown to people, and stops nothing. */
class UnrepairableTest {
    @TempDir
    Path directory;

    @Test
    @DisplayName("repair list --state unrepairable names a damaged shard that cannot be rebuilt; other work goes on; mended, it is gone from the list")
    void listsADamagedShardThatCannotBeRebuiltAndGoesOn() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            ShardId damaged = new ShardId(pg.id(), store.putObject(bucket, "damaged", 2), 1);
            ShardId missing = new ShardId(pg.id(), store.putObject(bucket, "short", 3), 2);
            DiskId disk = pg.slots().get(1).current();
            assertThat(store.ask(new MetaRequest.ReportFindings(List.of(new Finding(damaged, disk, Finding.Kind.CORRUPT)))))
                    .isEqualTo(new MetaResponse.FindingsTaken(1));
            RepairTask.Check check = (RepairTask.Check) lease(store, List.of(), List.of()).getFirst();
            assertThat(check.blobs()).containsExactly(new RepairTask.CheckedBlob(pg.id(), damaged.blob(), List.of(1)));
            assertThat(unrepairable(store, 100)).isEmpty();

            store.submit(new Mutation.ShardsLost(pg.slots().get(2).current(), Incarnation.of(1, 1), List.of(missing)));
            List<RepairTask> first = lease(store, List.of(),
                    List.of(ended(check, damaged, disk, "TOO_FEW_SOURCES: 3 shards can be read, 4 are needed")));

            await().untilAsserted(() -> assertThat(unrepairable(store, 100)).singleElement().satisfies(repair -> {
                assertThat(repair.blob()).contains(damaged.blob());
                assertThat(repair.objects()).isEqualTo(1);
                assertThat(repair.object()).contains("photos/damaged");
                assertThat(repair.detail()).contains("shard 2 on osd1 /disk", "3 shards can be read, 4 are needed");
            }));
            RepairTask other = first.isEmpty() ? store.awaitTask("rm1", RepairTask.Exceptions.class) : first.getFirst();
            assertThat(other).as("what can be repaired is handed out").isInstanceOf(RepairTask.Exceptions.class);

            store.ask(new MetaRequest.ReportFindings(List.of(new Finding(damaged, disk, Finding.Kind.CORRUPT))));
            RepairTask.Check again = (RepairTask.Check) lease(store, List.of(other.lease()), List.of()).getFirst();
            lease(store, List.of(other.lease()), List.of(ended(again, damaged, disk, "")));
            await().untilAsserted(() -> assertThat(unrepairable(store, 100)).isEmpty());
        }
    }

    @Test
    @DisplayName("a damaged shard that cannot be rebuilt is still listed when another leads")
    void whatCannotBeMendedIsKnownToTheNextLeader() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            ShardId damaged = new ShardId(pg.id(), store.putObject(bucket, "damaged", 2), 1);
            cannotBeMended(store, damaged);

            store.restart();

            assertThat(unrepairable(store, 100)).singleElement()
                    .satisfies(repair -> assertThat(repair.detail()).endsWith("too few sources"));
        }
    }

    @Test
    @DisplayName("the list of what is lost has every object by its name, in pages of any size")
    void listsEachLostObjectByName() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            BucketId bucket = store.createBucket(1, "photos");
            List<String> names = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                BlobId blob = store.putObject(bucket, "lost" + i, 2 + i);
                names.add("photos/lost" + i);
                store.lose(blob, 3, 4, 5);
            }
            store.putObject(bucket, "whole", 20);
            for (int page : List.of(1, 3, 7, 100)) {
                assertThat(unrepairable(store, page)).as("pages of " + page).extracting(repair -> repair.object().orElse(""))
                        .containsExactlyElementsOf(names);
            }
        }
    }

    @Test
    @DisplayName("S30: repair status does not say that there is nothing to repair while a damaged shard is looked at or cannot be mended")
    void statusTellsOfDamagedShards() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            ShardId damaged = new ShardId(pg.id(), store.putObject(store.createBucket(1, "photos"), "damaged", 2), 1);
            DiskId disk = pg.slots().get(1).current();
            lease(store, List.of(), List.of());
            assertThat(reason(store)).isEqualTo("nothing to repair");

            store.ask(new MetaRequest.ReportFindings(List.of(new Finding(damaged, disk, Finding.Kind.CORRUPT))));
            RepairTask.Check check = (RepairTask.Check) lease(store, List.of(), List.of()).getFirst();
            assertThat(reason(store)).startsWith("looks at shards");
            store.ask(new AdminRequest.RepairControl(AdminRequest.RepairAction.PAUSE, 0));
            assertThat(reason(store)).startsWith("paused by an operator, and 1 shards that were found damaged or absent wait");
            store.ask(new AdminRequest.RepairControl(AdminRequest.RepairAction.RESUME, 0));

            lease(store, List.of(), List.of(ended(check, damaged, disk, "too few sources")));
            await().untilAsserted(() -> assertThat(reason(store)).startsWith("1 shards cannot be made again"));
        }
    }

    @Test
    @DisplayName("S30: where only objects with too few shards wait, repair status says so before what the last try said")
    void statusTellsWhatWaitsAtAnEmptyQueue() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.lose(store.putObject(store.createBucket(1, "photos"), "lost", 2), 3, 4, 5);

            await().untilAsserted(() -> {
                failEachTask(store, "3 sources");
                assertThat(reason(store)).startsWith("1 objects have too few shards").endsWith("3 sources");
            });
            assertThat(status(store).queue()).isZero();
        }
    }

    @Test
    @DisplayName("S30: shards that wait on a stand-in are no repair that has failed")
    void statusTellsOfStandIns() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "whole", 2);
            DiskId standIn = new DiskId(2, 0);
            store.submit(new Mutation.RegisterOsd(new OsdId("osd2"), "local:osd2", FailureDomain.ofHost("h"),
                    List.of(new DiskReport(standIn, "/other", Incarnation.of(1, 1), DiskState.HEALTHY, 1L << 40, 0, 1L << 40, 0, 0, ""))));
            store.lose(blob, 3);
            store.submit(new Mutation.ShardPlaced(new ShardId(pg.id(), blob, 3), standIn, Incarnation.of(1, 1), 100));

            await().untilAsserted(() -> {
                failEachTask(store, "no room");
                assertThat(reason(store)).startsWith("no shard is missing").endsWith("no room");
            });
        }
    }

    @Test
    @DisplayName("S30: a damaged shard that cannot be made again counts as missing, and with two more its object has too few")
    void damagedShardsAreCounted() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            BlobId blob = store.putObject(bucket, "damaged", 2);
            store.putObject(bucket, "whole", 3);

            cannotBeMended(store, new ShardId(pg.id(), blob, 0), new ShardId(pg.id(), blob, 1));
            assertThat(status(store).missing()).containsExactly(1L, 0L, 1L);
            assertThat(status(store).lost()).isZero();

            store.lose(blob, 1);
            assertThat(status(store).missing()).as("a shard that is damaged and then lost is one").containsExactly(1L, 0L, 1L);

            store.lose(blob, 4);
            assertThat(status(store).missing()).containsExactly(1L, 0L, 0L);
            assertThat(status(store).lost()).isEqualTo(1);
            assertThat(status(store).queue()).isZero();
            assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).lost()).isEqualTo(1);

            store.submit(new Mutation.ShardPlaced(new ShardId(pg.id(), blob, 1), pg.slots().get(1).current(), Incarnation.of(1, 1), 100));
            assertThat(status(store).missing()).as("made anew where it was damaged, it is good").containsExactly(1L, 0L, 1L);
        }
    }

    @Test
    @DisplayName("a shard that could not be made again is tried without anybody's asking when nothing speaks against it any more")
    void whatHasEnoughSourcesAgainIsTried() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            ShardId damaged = new ShardId(pg.id(), store.putObject(store.createBucket(1, "photos"), "damaged", 2), 1);
            cannotBeMended(store, damaged);

            store.restart();
            RepairTask.Check again = store.awaitTask("rm1", RepairTask.Check.class);
            assertThat(again.blobs()).containsExactly(new RepairTask.CheckedBlob(pg.id(), damaged.blob(), List.of(0, 1, 2, 3, 4, 5)));
            lease(store, List.of(), List.of(ended(again, damaged, pg.slots().get(1).current(), "")));

            await().untilAsserted(() -> assertThat(status(store).missing()).containsExactly(1L, 0L, 0L));
        }
    }

    @Test
    @DisplayName("S30: a listed shard that is not there at all is said to be missing, not to lie on a disk")
    void aMissingShardLiesNowhere() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "damaged", 2);
            cannotBeMended(store, new ShardId(pg.id(), blob, 0), new ShardId(pg.id(), blob, 1));

            store.lose(blob, 1);

            assertThat(unrepairable(store, 100)).extracting(Repair::detail).satisfiesExactly(
                    detail -> assertThat(detail).startsWith("shard 1 on osd1 /disk"),
                    detail -> assertThat(detail).startsWith("shard 2 is missing: "));
        }
    }

    @Test
    @DisplayName("S30: the spares in repair list are those that are left beside missing and damaged shards")
    void damagedShardsCountInTheSparesOfTheList() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            BlobId damaged = store.putObject(bucket, "damaged", 2);
            cannotBeMended(store, new ShardId(pg.id(), damaged, 0), new ShardId(pg.id(), damaged, 1));
            store.lose(store.putObject(bucket, "short", 3), 3, 4);
            assertThat(spares(store)).containsExactly("exceptions 0", "shard 0", "shard 0");

            store.lose(damaged, 5);

            assertThat(spares(store)).containsExactly("exceptions 0", "exceptions -1", "shard -1", "shard -1");
        }
    }

    @Test
    @DisplayName("S30: osd disk-fail refuses a disk that has the fourth good shard of an object with two damaged ones")
    void damagedShardsCountInThePlanOfDiskFail() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "damaged", 2);
            cannotBeMended(store, new ShardId(pg.id(), blob, 0), new ShardId(pg.id(), blob, 1));

            assertThat(planToFail(store, pg.slots().get(1).current()).refusal()).as("that of a damaged one").isEmpty();
            assertThat(planToFail(store, pg.slots().get(2).current()).refusal()).startsWith("1 objects would be left with fewer shards");
        }
    }

    @Test
    @DisplayName("S30: ok-to-stop counts damaged shards: an object with three of them is not among those that a stop would cost")
    void damagedShardsCountInOkToStop() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            BlobId blob = store.putObject(bucket, "damaged", 2);
            store.putObject(bucket, "whole", 3);
            assertThat(effectsOfAStop(store)).contains("Reads: 2 objects could not be read until it is back");

            cannotBeMended(store, new ShardId(pg.id(), blob, 0), new ShardId(pg.id(), blob, 1), new ShardId(pg.id(), blob, 2));

            assertThat(effectsOfAStop(store)).contains("Reads: 1 objects could not be read until it is back");
        }
    }

    @Test
    @DisplayName("three damaged shards are read again by a new leader, and when verify --full finds them good")
    void whatCountsAsLostIsReadAgain() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "damaged", 2);
            cannotBeMended(store, new ShardId(pg.id(), blob, 0), new ShardId(pg.id(), blob, 1), new ShardId(pg.id(), blob, 2));

            store.restart();
            RepairTask.Check all = store.awaitTask("rm1", RepairTask.Check.class);
            assertThat(all.blobs()).containsExactly(new RepairTask.CheckedBlob(pg.id(), blob, List.of(0, 1, 2, 3, 4, 5)));
            lease(store, List.of(), List.of(ended(all, new ShardId(pg.id(), blob, 0), pg.slots().getFirst().current(), "too few sources")));

            for (int index = 0; index < 6; index++) {
                store.inventories.put(pg.slots().get(index).current(), List.of(new ShardId(pg.id(), blob, index)));
            }
            store.ask(new AdminRequest.VerifyFull(""));
            assertThat(store.awaitTask("rm1", RepairTask.Check.class).blobs())
                    .containsExactly(new RepairTask.CheckedBlob(pg.id(), blob, List.of(0, 1, 2)));
        }
    }

    private static List<String> spares(RepairFixture store) throws Exception {
        return ((AdminResponse.RepairsAre) store.ask(new AdminRequest.ListRepairs(Optional.empty(), "", 100))).repairs().stream()
                .map(repair -> repair.what() + " " + repair.spares()).toList();
    }

    private static List<String> effectsOfAStop(RepairFixture store) throws Exception {
        return ((AdminResponse.StopCheck) store.ask(new AdminRequest.CheckStop(List.of("osd1")))).effects();
    }

    private static AdminResponse.DiskFailPlan planToFail(RepairFixture store, DiskId disk) throws Exception {
        return (AdminResponse.DiskFailPlan) store.ask(new AdminRequest.FailDisk(new OsdId("osd1"), disk.toString(), true, false));
    }

    /** Somebody finds them damaged, and the repair manager has too few sources. */
    private static void cannotBeMended(RepairFixture store, ShardId... shards) throws Exception {
        for (ShardId shard : shards) {
            DiskId disk = store.group().slots().get(shard.index()).current();
            store.ask(new MetaRequest.ReportFindings(List.of(new Finding(shard, disk, Finding.Kind.CORRUPT))));
            lease(store, List.of(), List.of(ended(store.awaitTask("rm1", RepairTask.Check.class), shard, disk, "too few sources")));
        }
        await().untilAsserted(() -> assertThat(unrepairable(store, 100)).hasSize(shards.length));
    }

    private static void failEachTask(RepairFixture store, String cause) throws Exception {
        lease(store, List.of(), lease(store, List.of(), List.of()).stream()
                .map(task -> new RepairReport.Ended(task.lease(), false, cause, List.of())).toList());
    }

    private static String reason(RepairFixture store) throws Exception { return status(store).reason(); }

    private static AdminResponse.RepairStatus status(RepairFixture store) throws Exception {
        return (AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus());
    }

    private static RepairReport.Ended ended(RepairTask.Check check, ShardId shard, DiskId disk, String problem) {
        return new RepairReport.Ended(check.lease(), true, "", List.of(new RepairReport.Shard(shard.pg(), shard.blob(), shard.index(),
                problem.isEmpty() ? List.of(0, 2, 3, 4) : List.of(), Optional.of(disk), problem, !problem.isEmpty())));
    }

    private static List<RepairTask> lease(RepairFixture store, List<Long> held, List<RepairReport.Ended> ended) throws Exception {
        return store.lease("rm1", held, ended).tasks();
    }

    private static List<Repair> unrepairable(RepairFixture store, int page) throws Exception {
        List<Repair> all = new ArrayList<>();
        String after = "";
        do {
            AdminResponse.RepairsAre answer = (AdminResponse.RepairsAre) store
                    .ask(new AdminRequest.ListRepairs(Optional.of(RepairState.UNREPAIRABLE), after, page));
            assertThat(answer.repairs()).hasSizeLessThanOrEqualTo(page);
            all.addAll(answer.repairs());
            after = answer.after();
        } while (!after.isEmpty());
        return all;
    }
}
