package io.objectio.osd.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.ops.Warnings;
import io.objectio.common.time.ManualTime;
import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.segment.LogDamage;
import io.objectio.osd.service.Disks;
import io.objectio.osd.service.MemoryStore;
import io.objectio.osd.service.WriteFence;
import io.objectio.osd.store.DeleteResult;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardHead;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MetaReporterTest {
    private static final OsdId OSD = new OsdId("osd1");
    private static final DiskId DISK = new DiskId(0, 1);

    private final ManualTime time = new ManualTime();
    private final FakeMeta meta = new FakeMeta();
    private final MemoryStore store = new MemoryStore(DISK, OSD, Path.of("/d1"));
    private final List<DiskStore> open = new ArrayList<>(List.of(store));
    private boolean broken;
    private io.objectio.osd.disk.DiskState ofClosed = io.objectio.osd.disk.DiskState.AWAY;
    private final Disks disks = new Disks() {
        @Override
        public Optional<DiskStore> find(DiskId disk) { return open.stream().filter(one -> one.identity().disk().equals(disk)).findFirst(); }

        @Override
        public List<DiskStore> open() {
            if (broken) {
                throw new IllegalStateException("a fault of the program");
            }
            return open;
        }

        @Override
        public boolean isAway(DiskId disk) { return false; }

        @Override
        public Closed closed(DiskRow disk) { return new Closed(ofClosed, ""); }
    };
    private final WriteFence fence = new WriteFence(time, Duration.ofSeconds(30));
    private final List<DiskStore> compared = new ArrayList<>();
    private final MetaReporter reporter = new MetaReporter(
            new MetaReporter.Self(OSD, "h:9200", FailureDomain.ofHost("h"), List.of("meta1:1", "meta2:1")), meta, disks, fence,
            ReportTimings.DEFAULT, SlowLimits.DEFAULT, this::compared, time, time);

    private void compared(DiskStore disk) {
        compared.add(disk);
        disk.compared();
    }

    private void pass(int seconds) { time.advance(Duration.ofSeconds(seconds)); }

    @Test
    void registersAtTheStartWithItsDisksAndThenBeats() {
        reporter.start();

        assertThat(meta.told).containsExactly(new Mutation.RegisterOsd(OSD, "h:9200", FailureDomain.ofHost("h"),
                List.of(new DiskReport(DISK, "/d1", Incarnation.of(1, 1), DiskState.HEALTHY, 1000, 400, 600, 0, 0, "",
                        Optional.of(new DiskMount(List.of(7L))), DiskPace.UNKNOWN))));
        assertThat(reporter.registered()).isCompleted();
        assertThat(meta.heartbeats).hasSize(1);
        pass(9);
        assertThat(meta.heartbeats).hasSize(4);
        assertThat(meta.told).hasSize(1);
    }

    @Test
    void aFaultOfTheProgramCostsOneHeartbeat() {
        reporter.start();
        broken = true;
        pass(3);
        broken = false;
        pass(6);
        assertThat(meta.heartbeats).hasSize(3);
    }

    @Test
    void triesOneNodeAfterTheOtherUntilOneAnswers() {
        meta.down = true;
        reporter.start();
        pass(2);
        assertThat(meta.addresses).contains("meta1:1", "meta2:1");
        assertThat(reporter.registered()).isNotCompleted();
        assertThat(fence.look()).isFalse();

        meta.down = false;
        pass(1);
        assertThat(reporter.registered()).isCompleted();
        assertThat(fence.look()).isTrue();
        assertThat(meta.told(Mutation.RegisterOsd.class)).hasSize(1);
    }

    @Test
    void registersAgainWhenMetaForgotIt() {
        reporter.start();
        meta.known = false;
        pass(3);
        meta.known = true;
        pass(3);
        assertThat(meta.told(Mutation.RegisterOsd.class).size()).isGreaterThanOrEqualTo(2);
        int registrations = meta.told(Mutation.RegisterOsd.class).size();
        pass(9);
        assertThat(meta.told(Mutation.RegisterOsd.class)).hasSize(registrations);
    }

    @Test
    @DisplayName("S21: 30 s without an answer of meta fence the writes; the first answer opens them")
    void fencesAfterTheLease() {
        reporter.start();
        meta.down = true;
        pass(29);
        assertThat(fence.look()).isTrue();
        pass(2);
        assertThat(fence.look()).isFalse();
        meta.down = false;
        pass(3);
        assertThat(fence.look()).isTrue();
    }

    @Test
    @DisplayName("S50: members that were given up when the metadata was recovered form their old group: it opens no writes and deletes nothing")
    void doesNotActOnAnOlderGeneration() {
        meta.map = FakeMeta.map(Epoch.of(2, 1), List.of());
        reporter.start();
        assertThat(store.generation).isEqualTo(2);
        assertThat(fence.look()).isTrue();

        ShardId shard = new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), 1), 0);
        meta.condemned.add(shard);
        meta.condemnedDisks = List.of(DISK);
        meta.map = FakeMeta.map(Epoch.of(1, 1000), List.of());
        store.generation = 0;
        pass(40);
        assertThat(fence.look()).isFalse();
        assertThat(meta.condemned).containsExactly(shard);
        assertThat(store.generation).isZero();

        meta.map = FakeMeta.map(Epoch.of(2, 1), List.of());
        meta.listsOf = Optional.of(1);
        pass(3);
        assertThat(fence.look()).isTrue();
        assertThat(meta.condemned).as("the list is of the old one").containsExactly(shard);

        meta.listsOf = Optional.empty();
        pass(3);
        assertThat(meta.condemned).isEmpty();
    }

    @Test
    void tellsAChangeOfADiskAtOnceWithItsCause() {
        reporter.start();
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.FAILED, "sync /d1/log/1.seg: Input/output error");

        assertThat(meta.told.getLast()).isEqualTo(
                new Mutation.DiskChanged(DISK, Incarnation.of(1, 1), DiskState.FAILED, "sync /d1/log/1.seg: Input/output error"));
        pass(9);
        assertThat(meta.told(Mutation.DiskChanged.class)).as("once is enough").hasSize(1);
    }

    @Test
    @DisplayName("A disk that takes the metadata's leader with it is told to the next one at once, not with the next heartbeat that is due")
    void reportsToANewLeaderAsSoonAsThereIsOne() {
        reporter.start();
        pass(0);
        meta.loseLeader();
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.AWAY, "gone");
        pass(1);

        meta.down = false;
        time.advance(ReportTimings.DEFAULT.retry());

        assertThat(meta.told(Mutation.DiskChanged.class)).hasSize(1);
        assertThat(meta.heartbeats).hasSize(2);
        pass(1);
        assertThat(meta.heartbeats).as("once").hasSize(2);
    }

    @Test
    void tellsOnlyTheNewestChangeWhenMetaIsBack() {
        reporter.start();
        meta.down = true;
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.AWAY, "gone");
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.HEALTHY, "back");
        pass(6);
        meta.down = false;
        pass(6);
        assertThat(meta.told(Mutation.DiskChanged.class))
                .containsExactly(new Mutation.DiskChanged(DISK, Incarnation.of(1, 1), DiskState.HEALTHY, "back"));
    }

    @Test
    void aClusterThatIsBeingMadeIsWaitedForWithoutAnError() {
        meta.answer = Optional.of(new MutationAnswer.Refused(MetaError.BUSY, "being made"));
        assertThat(Warnings.of(MetaReporter.class, reporter::start)).noneMatch(line -> line.contains("being made"));
        meta.answer = Optional.empty();
        pass(9);
        assertThat(meta.told(Mutation.RegisterOsd.class)).hasSize(2);
    }

    @Test
    void dropsAChangeThatMetaRefuses() {
        reporter.start();
        meta.answer = Optional.of(new MutationAnswer.Refused(MetaError.NO_SUCH_DISK, "unknown"));
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.FAILED, "x");
        meta.answer = Optional.empty();
        pass(9);
        assertThat(meta.told(Mutation.DiskChanged.class)).hasSize(1);
    }

    @Test
    void registersAgainForADiskThatWasOpenedLater() {
        reporter.start();
        MemoryStore second = new MemoryStore(new DiskId(0, 2), OSD, Path.of("/d2"));
        open.add(second);
        reporter.diskOpened(second.identity(), io.objectio.osd.disk.DiskState.HEALTHY);

        assertThat(meta.told(Mutation.RegisterOsd.class).getLast().disks()).extracting(DiskReport::disk).containsExactly(DISK,
                new DiskId(0, 2));
        assertThat(meta.told.getLast()).isInstanceOfSatisfying(Mutation.DiskChanged.class, change -> {
            assertThat(change.disk()).isEqualTo(new DiskId(0, 2));
            assertThat(change.state()).isEqualTo(DiskState.HEALTHY);
        });
    }

    @Test
    void reportsAsAwayWhatTheMapGivesItAndIsNotOpen() {
        DiskRow other = new DiskRow(new DiskId(0, 9), new OsdId("osd2"), "/x", Incarnation.of(1, 1), DiskState.HEALTHY, 5,
                FailureDomain.ofHost("h"));
        DiskRow gone = new DiskRow(new DiskId(0, 7), OSD, "/d7", Incarnation.of(1, 3), DiskState.HEALTHY, 5, FailureDomain.ofHost("h"));
        meta.map = FakeMeta.map(2, List.of(other, gone));
        reporter.start();
        pass(3);
        assertThat(meta.heartbeats.getLast().disks()).hasSize(2).contains(
                new DiskReport(new DiskId(0, 7), "/d7", Incarnation.of(1, 3), DiskState.AWAY, 5, 0, 0, 0, 0, "not there"));
    }

    @Test
    void tellsOfADiskThatIsBackAndCannotBeOpenedWhileTheMapStandsStill() {
        meta.map = FakeMeta.map(2,
                List.of(new DiskRow(new DiskId(0, 7), OSD, "/d7", Incarnation.of(1, 3), DiskState.AWAY, 5, FailureDomain.ofHost("h"))));
        reporter.start();
        pass(3);
        ofClosed = io.objectio.osd.disk.DiskState.FAILED;
        reporter.closedDiskChanged();
        pass(9);
        assertThat(meta.told(Mutation.DiskChanged.class)).extracting(Mutation.DiskChanged::state).containsExactly(DiskState.FAILED);
    }

    @Test
    @DisplayName("S12: a disk that failed by its I/O says so in two words, one failed by order gives the order's reason")
    void saysWhyADiskFailedInTheWordsOfTheManual() {
        store.state = io.objectio.osd.disk.DiskState.FAILED;
        store.stateCause = "sync /d1/log/1.seg: Input/output error";
        reporter.start();
        assertThat(meta.heartbeats.getLast().disks().getFirst().errorText()).isEqualTo("I/O error");
        store.stateCause = DiskReports.BY_ORDER + "test";
        pass(3);
        assertThat(meta.heartbeats.getLast().disks().getFirst().errorText()).isEqualTo("test");
    }

    @Test
    void followsTheMapByHeldQuestions() {
        reporter.start();
        pass(1);
        assertThat(fence.map().map(ClusterMap::epoch)).contains(Epoch.of(1, 1));
        assertThat(meta.heldMaps()).isEqualTo(1);
        meta.publish(FakeMeta.map(2, List.of()));
        assertThat(fence.map().map(ClusterMap::epoch)).contains(Epoch.of(1, 2));
        pass(1);
        assertThat(meta.heldMaps()).isEqualTo(1);
    }

    @Test
    void doesNotSpinWhenTheMapIsAnsweredUnchangedAtOnce() {
        reporter.start();
        pass(1);
        int calls = meta.addresses.size();
        for (int i = 0; i < 4; i++) {
            meta.publish(meta.map);
            pass(0);
        }
        assertThat(meta.addresses.size() - calls).isLessThanOrEqualTo(2);
    }

    private static DiskRow row(DiskId disk, String path, DiskState state) {
        return new DiskRow(disk, OSD, path, Incarnation.of(1, 1), state, 5, FailureDomain.ofHost("h"));
    }

    @Test
    @DisplayName("a disk that is away at the start becomes AWAY in the map though it never changed here")
    void correctsAMapThatHasAnotherState() {
        meta.map = FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.AWAY), row(new DiskId(0, 7), "/d7", DiskState.HEALTHY)));
        reporter.start();
        pass(3);
        assertThat(meta.told(Mutation.DiskChanged.class)).extracting(Mutation.DiskChanged::disk, Mutation.DiskChanged::state)
                .containsExactlyInAnyOrder(org.assertj.core.groups.Tuple.tuple(DISK, DiskState.HEALTHY),
                        org.assertj.core.groups.Tuple.tuple(new DiskId(0, 7), DiskState.AWAY));
    }

    @Test
    void leavesAloneWhatAnOperatorDecided() {
        meta.map = FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.DRAINING), row(new DiskId(0, 7), "/d7", DiskState.FAILED)));
        reporter.start();
        pass(3);
        assertThat(meta.told(Mutation.DiskChanged.class)).isEmpty();
    }

    @Test
    @DisplayName("D6: a disk that is being emptied and goes away is no source any more, and meta has to know")
    void saysThatADrainingDiskIsAway() {
        meta.map = FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.HEALTHY), row(new DiskId(0, 7), "/d7", DiskState.DRAINING)));
        reporter.start();
        pass(3);
        assertThat(meta.told(Mutation.DiskChanged.class)).extracting(Mutation.DiskChanged::disk, Mutation.DiskChanged::state)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(new DiskId(0, 7), DiskState.AWAY));
    }

    private static ShardId shard(int blob) { return new ShardId(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), blob), 0); }

    private void condemn(int count) {
        for (int i = 0; i < count; i++) {
            store.shards.put(shard(i),
                    new MemoryStore.Stored(new ShardHead(shard(i), CodingScheme.RS_4_2, 0, Bytes.empty()), Bytes.empty(), 0,
                            Bytes.empty()));
            meta.condemned.add(shard(i));
        }
        meta.condemnedDisks = List.of(DISK);
    }

    @Test
    @DisplayName("A disk is compared when meta knows how it was opened, and not before: until then a commit may name what another copy of it had")
    void comparesADiskOnceMetaKnowsOfIt() {
        reporter.compare(store);
        assertThat(meta.told).isEmpty();
        reporter.start();
        time.advance(Duration.ofSeconds(1));
        assertThat(meta.told).hasExactlyElementsOfTypes(Mutation.RegisterOsd.class, Mutation.DiskCompared.class);
        assertThat(compared).containsExactly(store);
    }

    @Test
    @DisplayName("A shard whose bytes the start found damaged is in the index, and reported lost before the disk is HEALTHY")
    void reportsWhatTheStartFoundDamaged() {
        List<ShardId> shards = List.of(Shards.id(1), Shards.id(2), Shards.id(3));
        for (ShardId shard : shards) {
            store.put(Shards.put(shard, Shards.bytes(1, 100))).join();
        }
        store.corrupt.add(Shards.id(1));
        // All lie there; the others can be read all the same.
        store.damage = List.of(new LogDamage(1, 0, 100, Optional.empty(), "bad"));
        meta.lacking = shards;
        reporter.start();
        reporter.compare(store);
        pass(1);
        assertThat(meta.told(Mutation.ShardsLost.class)).extracting(Mutation.ShardsLost::shards).containsExactly(List.of(Shards.id(1)));
        assertThat(meta.told.getLast()).isInstanceOf(Mutation.DiskCompared.class);
    }

    @Test
    @DisplayName("R11: a failure that meta learns of after the disk was compared does not leave it FAILED for ever")
    void comparesOnceMoreWhatStaysFailedInTheMap() {
        reporter.start();
        store.state = io.objectio.osd.disk.DiskState.FAILED;
        meta.publish(FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.FAILED))));
        pass(3);
        assertThat(meta.told(Mutation.DiskCompared.class)).isEmpty();

        store.state = io.objectio.osd.disk.DiskState.HEALTHY;
        pass(4);
        assertThat(meta.told(Mutation.DiskCompared.class)).isNotEmpty();
    }

    @Test
    void tellsAFailureBeforeTheComparisonThatEndsIt() {
        reporter.diskChanged(store.identity(), io.objectio.osd.disk.DiskState.FAILED, "the metadata has it FAILED");
        reporter.compare(store);
        reporter.start();
        pass(1);
        assertThat(meta.told).hasExactlyElementsOfTypes(Mutation.RegisterOsd.class, Mutation.DiskChanged.class,
                Mutation.DiskCompared.class);
    }

    @Test
    @DisplayName("The map of before a comparison is not taken for what meta has after it: the disk is compared once")
    void looksAtTheNewestMapAfterAComparison() {
        meta.map = FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.FAILED)));
        meta.mapOnceCompared = Optional.of(FakeMeta.map(3, List.of(row(DISK, "/d1", DiskState.HEALTHY))));
        reporter.start();
        pass(10);
        assertThat(fence.map().map(ClusterMap::epoch)).contains(Epoch.of(1, 3));
        assertThat(meta.told(Mutation.DiskCompared.class)).hasSize(1);
    }

    @Test
    void declaresADiskComparedUntilMetaTakesIt() {
        reporter.start();
        meta.answer = Optional.of(new MutationAnswer.Refused(MetaError.BAD_REQUEST, "not now"));
        reporter.compare(store);
        time.advance(Duration.ofSeconds(10));
        assertThat(meta.told(Mutation.DiskCompared.class)).hasSizeGreaterThan(5)
                .containsOnly(meta.told(Mutation.DiskCompared.class).getFirst());
        assertThat(compared).isEmpty();
        meta.answer = Optional.empty();
        time.advance(Duration.ofSeconds(2));
        assertThat(compared).containsExactly(store);
    }

    @Test
    void deletesCondemnedShardsPageByPageAndSaysSo() {
        condemn(CondemnedSweep.PAGE * 2 + 3);
        reporter.start();

        assertThat(store.shards).isEmpty();
        assertThat(meta.condemned).isEmpty();
        assertThat(meta.told(Mutation.ShardsDeleted.class)).extracting(deleted -> deleted.shards().size())
                .containsExactly(CondemnedSweep.PAGE, CondemnedSweep.PAGE, 3);
    }

    @Test
    void deletesNothingWhileAnEarlierReportMayStillBeApplied() {
        condemn(1);
        List<ShardId> deleted = new ArrayList<>();
        store.deletion = Optional.of(shard -> {
            deleted.add(shard);
            meta.down = deleted.size() == 1;
            return new DeleteResult.Deleted(shard, true);
        });
        reporter.start();
        meta.down = false;
        pass(9);

        assertThat(meta.told(Mutation.ShardsDeleted.class)).hasSize(1);
        assertThat(deleted).containsExactly(shard(0));
    }

    @Test
    void reportsOnlyWhatIsReallyGone() {
        condemn(3);
        store.deletion = Optional
                .of(shard -> shard.equals(shard(1)) ? new DeleteResult.Busy(shard) : new DeleteResult.Deleted(shard, true));
        reporter.start();
        assertThat(meta.told(Mutation.ShardsDeleted.class)).extracting(Mutation.ShardsDeleted::shards)
                .containsExactly(List.of(shard(0), shard(2)));
        store.deletion = Optional.empty();
        pass(3);
        assertThat(meta.condemned).isEmpty();
    }

    @Test
    void asksNothingOfMetaForADiskThatTakesNoDeletes() {
        condemn(1);
        store.state = io.objectio.osd.disk.DiskState.AWAY;
        reporter.start();
        pass(3);
        assertThat(meta.condemned).hasSize(1);
    }

    @Test
    void saysNothingAfterItsEnd() {
        reporter.start();
        reporter.close();
        int calls = meta.addresses.size();
        meta.publish(FakeMeta.map(5, List.of()));
        pass(60);
        assertThat(meta.addresses).hasSize(calls);
        assertThat(meta.addresses).isNotEmpty();
    }

    @Test
    @DisplayName("S5: a comparison that ends while a new map is looked at does not fail its disk again")
    void tellsNoFailureThatHasJustEnded() {
        reporter.start();
        store.hold(io.objectio.osd.disk.DiskState.FAILED, DiskCondition.COMPARING);
        store.whileReported = () -> store.hold(io.objectio.osd.disk.DiskState.HEALTHY, "compared");

        meta.publish(FakeMeta.map(2, List.of(row(DISK, "/d1", DiskState.HEALTHY))));
        pass(1);

        assertThat(meta.told(Mutation.DiskChanged.class)).isEmpty();
    }

    @Test
    void goesOnBeatingWhenAnOlderGenerationDoesNotKnowIt() {
        meta.map = FakeMeta.map(Epoch.of(2, 1), List.of());
        reporter.start();
        meta.map = FakeMeta.map(Epoch.of(1, 1000), List.of());
        meta.known = false;
        pass(3);
        int beats = meta.heartbeats.size();
        pass(3);
        assertThat(meta.heartbeats).hasSize(beats + 1);
    }
}
