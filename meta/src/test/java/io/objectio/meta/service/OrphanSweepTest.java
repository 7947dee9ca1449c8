package io.objectio.meta.service;

import java.util.ArrayList;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardEntry;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passes over the inventories, against a real state and OSDs that list what the test put there. */
class OrphanSweepTest {
    private static final long MIB = 1L << 20;

    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");
    private final Map<DiskId, NavigableMap<ShardId, Long>> stored = new HashMap<>();
    private final List<DiskId> listings = new ArrayList<>();
    private Set<DiskId> silent = Set.of();
    private boolean timeCounts = true;
    private boolean listingFails;
    private boolean repairing;
    private boolean comparing;
    private Runnable afterACommand = () -> {};
    /** Questions that are answered before the leader is gone. */
    private int views = Integer.MAX_VALUE;
    private final OrphanSweep sweep = new OrphanSweep(Duration.ofHours(6), new OrphanSweep.Door() {
        @Override
        public <T> T view(Function<MetaReader, T> question) {
            if (views-- <= 0) {
                throw new CompletionException(new IllegalStateException("not the leader"));
            }
            return driver.reading(question);
        }

        @Override
        public ClusterMap map() { return view(MetaReader::map); }

        @Override
        public MutationAnswer submit(Command command) {
            MutationAnswer answer = driver.lead(command);
            afterACommand.run();
            return answer;
        }

        @Override
        public Optional<String> waits() { return Optional.of("the clock jumped").filter(_ -> !timeCounts); }
    }, rpc(), _ -> repairing, disk -> !(comparing && disk.id().equals(StateDriver.disk(1))), Runnable::run, RandomSource.seeded(1));

    @Test
    @DisplayName("R26: the space of uploads that never came to an end is given back, and no other")
    void condemnsWhatBrokenUploadsLeftInAllPagesAndNothingElse() {
        driver.put(bucket, "kept", 10);
        ShardId kept = store(1, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        for (int i = 0; i < OrphanSweep.PAGE + 5; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1_000);
        }
        sweep.pass(_ -> true);
        assertThat(condemned(1)).as("their session is open").isEmpty();
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(OrphanSweep.PAGE + 5).doesNotContain(kept);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("D7: one pass condemns more than it can remember, and only after all of the disk was held against the cap")
    void goesOnBehindWhatItRemembers() {
        int orphans = 2 * OrphanSweep.MAX_REMEMBERED + 5;
        for (int i = 0; i < orphans; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1);
        }
        ShardId last = store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 20 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();

        store(1, last, 1);
        sweep.pass(_ -> true);

        long condemnedBytes = driver.reading(reader -> reader.orphanBytes(StateDriver.disk(1)));
        assertThat(condemnedBytes).isEqualTo(orphans + 1);
    }

    @Test
    void condemnsNoMoreOnADiskThatHasFailedMeanwhile() {
        for (int i = 0; i < OrphanSweep.PAGE; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1);
        }
        driver.renewSession();
        afterACommand = () -> driver
                .submitWithout(new Mutation.DiskChanged(StateDriver.disk(1), StateDriver.LIFE, DiskState.FAILED, "EIO"));

        sweep.pass(_ -> true);

        long condemnedBytes = driver.reading(reader -> reader.orphanBytes(StateDriver.disk(1)));
        assertThat(condemnedBytes).isBetween(1L, OrphanSweep.PAGE / 2L);
    }

    /** A metadata answer of "unknown" for everything: nothing may be erased. */
    @Test
    void moreThanTheCapIsNotBelievedAndAnAlarmSaysSo() {
        for (int i = 0; i < 11; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 1024 * MIB);
        }
        store(2, new ShardId(StateDriver.PG, driver.nextBlob(), 1), MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();
        assertThat(condemned(2)).as("a disk with little goes on").hasSize(1);
        assertThat(sweep.alarm()).hasValueSatisfying(alarm -> assertThat(alarm).contains("/disk1", "11 shards", "go by themselves"));
        stored.remove(StateDriver.disk(1));
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("R26: a disk that is back with more than the cap of what was deleted meanwhile gets its space back on an operator's word, once")
    void whatAnOperatorBelievesGoesAndNoMore() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).hasValueSatisfying(alarm -> assertThat(alarm).contains("gc resume"));

        sweep.believe();
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).as("it is more than was shown").isEmpty();

        sweep.believe();
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        assertThat(condemned(1)).hasSize(2);
        assertThat(sweep.alarm()).isEmpty();

        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).as("the cap is as before").hasSize(2);
    }

    @Test
    @DisplayName("R26: an alarm and an operator's word outlast passes that cannot count the disk")
    void whatWasNotCountedIsStillShownAndStillLetGo() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        listingFails = true;
        sweep.pass(_ -> true);
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "say objectio-cli gc resume");

        listingFails = false;
        timeCounts = false;
        sweep.believe();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "They were let go", "the clock jumped");

        timeCounts = true;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
        assertThat(sweep.alarm()).isEmpty();
    }

    @Test
    @DisplayName("D4: where removal was let go on too early after a recovery, much that may be forgotten stops it again, so that it can be taken in")
    void muchThatMayBeForgottenStopsRemoval() {
        for (int disk = 1; disk <= 2; disk++) {
            store(disk, new ShardId(StateDriver.PG, driver.nextBlob(), disk), 30 * 1024 * MIB);
        }
        driver.lead(new Command.BeginGeneration(1));
        driver.lead(new Command.EndSession(driver.session()));
        driver.lead(new Command.ResumeRemoval(2));

        sweep.pass(_ -> true);
        assertThat(driver.reading(MetaReader::removalStopped)).get().asString().contains("meta reconcile");
        assertThat(sweep.alarm()).get().asString().contains("/disk1", "/disk2", "first objectio-cli meta reconcile");

        driver.lead(new Command.ResumeRemoval(2));
        sweep.believe();
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
        assertThat(condemned(2)).hasSize(1);
        assertThat(driver.reading(MetaReader::removalStopped)).isEmpty();
    }

    @Test
    @DisplayName("R26: a store that is started anew every few hours is swept all the same")
    void passesSoonAfterAStart() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).isEmpty();
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofMinutes(10).toNanos());
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    void anOperatorsWordDuringAPassHolds() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 30 * 1024 * MIB);
        driver.renewSession();
        sweep.pass(_ -> true);
        AtomicBoolean behindIt = new AtomicBoolean();
        AtomicBoolean said = new AtomicBoolean();
        while (!said.get()) {
            behindIt.set(false);
            sweep.pass(disk -> {
                if (behindIt.getAndSet(disk.equals(StateDriver.disk(1))) && !said.getAndSet(true)) {
                    sweep.believe();
                }
                return true;
            });
        }

        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    @DisplayName("R26: a majority that is lost for a moment every few hours does not put the pass off for ever")
    void passesThoughNobodyLeadsForAWholeInterval() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        for (int hour = 0; hour < 12; hour++) {
            sweep.tick(hour % 5 != 0, driver.reading(MetaReader::map), Duration.ofHours(hour).toNanos());
        }
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    void whileTheClockIsInDoubtOrADiskDoesNotAnswerNothingGoes() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        timeCounts = false;
        sweep.pass(_ -> true);
        timeCounts = true;
        listingFails = true;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).isEmpty();
        listingFails = false;
        sweep.pass(_ -> true);
        assertThat(condemned(1)).hasSize(1);
    }

    @Test
    @DisplayName("R26: a disk that gives no answer does not keep the others from being swept")
    void goesOnBehindASilentDisk() {
        store(2, new ShardId(StateDriver.PG, driver.nextBlob(), 1), MIB);
        driver.renewSession();
        silent = Set.of(StateDriver.disk(1), StateDriver.disk(3));

        sweep.pass(_ -> true);

        assertThat(condemned(2)).hasSize(1);
    }

    @Test
    void copiesOfAGroupUnderRepairStay() {
        driver.put(bucket, "kept", 10);
        ShardId copy = store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        repairing = true;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofMinutes(10).toNanos());
        assertThat(condemned(8)).isEmpty();
        repairing = false;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        assertThat(condemned(8)).as("long before the next pass").containsExactly(copy);
    }

    @Test
    @DisplayName("D7: a disk that is back and misses one call is asked again after a rest, not in hours and not at once")
    void aReturnedDiskThatGaveNoAnswerIsAskedAgain() {
        ShardId copy = returnWithACopy(() -> sweep.tick(true, driver.reading(MetaReader::map), 0));
        listingFails = true;
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        listingFails = false;
        sweep.tick(true, driver.reading(MetaReader::map), 2);
        assertThat(condemned(8)).isEmpty();

        sweep.tick(false, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        sweep.pass(_ -> false);
        assertThat(condemned(8)).containsExactly(copy);
    }

    @Test
    @DisplayName("D7: a disk that comes back during a pass of days is the next one")
    void aReturnedDiskDoesNotWaitForThePassToEnd() {
        List<Boolean> swept = new ArrayList<>();
        sweep.pass(_ -> {
            if (swept.isEmpty()) {
                returnWithACopy(() -> sweep.tick(false, driver.reading(MetaReader::map), 0));
                sweep.tick(false, driver.reading(MetaReader::map), 1);
            }
            swept.add(!condemned(8).isEmpty());
            return false;
        });
        assertThat(swept).startsWith(false, true);
    }

    @Test
    @DisplayName("D7: a disk whose sweep takes hours is not owed the next one when it ends")
    void aLongSweepIsNotRepeated() {
        store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        sweep.tick(false, driver.reading(MetaReader::map), 0);
        afterACommand = () -> sweep.tick(false, driver.reading(MetaReader::map), Duration.ofHours(2).toNanos());
        sweep.pass(_ -> true);

        assertThat(listings).containsOnlyOnce(StateDriver.disk(1));
        sweep.pass(_ -> false);
        assertThat(listings).containsOnlyOnce(StateDriver.disk(1));
    }

    @Test
    @DisplayName("R26: an operator's word outlasts a sweep that breaks off in the middle")
    void whatWasLetGoGoesThoughADiskMissesACall() {
        int orphans = OrphanSweep.MAX_REMEMBERED + 5;
        for (int i = 0; i < orphans; i++) {
            store(1, new ShardId(StateDriver.PG, driver.nextBlob(), 0), 3 * MIB);
        }
        driver.renewSession();
        sweep.pass(_ -> true);
        sweep.believe();
        afterACommand = () -> listingFails = true;
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(sweep.alarm()).get().asString().contains("They were let go");

        listingFails = false;
        sweep.tick(true, driver.reading(MetaReader::map), Duration.ofHours(1).toNanos());
        assertThat(driver.<Long>reading(reader -> reader.orphanBytes(StateDriver.disk(1)))).isEqualTo(orphans * 3 * MIB);
        assertThat(sweep.alarm()).isEmpty();
    }

    private ShardId returnWithACopy(Runnable whileItIsFailed) {
        driver.put(bucket, "kept", 10);
        driver.submitWithout(new Mutation.DiskChanged(StateDriver.disk(8), StateDriver.LIFE, DiskState.FAILED, "EIO"));
        whileItIsFailed.run();
        driver.submitWithout(new Mutation.DiskCompared(StateDriver.disk(8), StateDriver.LIFE, new DiskMount(List.of(12L))));
        return store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 20 * 1024 * MIB);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("A second copy outlives the comparison of the disk that is named for its shard, and goes if that disk has it")
    void copiesWaitForComparisons(boolean lost) {
        driver.put(bucket, "kept", 10);
        ShardId copy = store(8, new ShardId(StateDriver.PG, blobOf("kept"), 0), 10);
        comparing = true;
        sweep.pass(_ -> true);
        assertThat(condemned(8)).isEmpty();

        if (lost) {
            driver.submitWithout(new Mutation.ShardsLost(StateDriver.disk(1), StateDriver.LIFE, List.of(copy)));
        }
        comparing = false;
        sweep.tick(true, driver.reading(MetaReader::map), 0);
        assertThat(condemned(8)).isEqualTo(lost ? List.of() : List.of(copy));
    }

    /** It may bring back all that was made anew elsewhere, which is more than any cap. */
    @Test
    void aDiskThatFailedAndIsBackIsLookedThroughOnceNothingMoves() {
        ShardId copy = returnWithACopy(() -> sweep.tick(true, driver.reading(MetaReader::map), 0));
        repairing = true;
        sweep.tick(true, driver.reading(MetaReader::map), 1);
        assertThat(condemned(8)).isEmpty();
        repairing = false;
        views = 0;
        sweep.tick(true, driver.reading(MetaReader::map), 2);
        views = Integer.MAX_VALUE;
        sweep.tick(true, driver.reading(MetaReader::map), 3);
        assertThat(condemned(8)).containsExactly(copy);
    }

    @Test
    @DisplayName("R26: where no pass comes to its end, the last disk is looked through all the same")
    void reachesEveryDiskThoughPassesEndEarly() {
        store(8, new ShardId(StateDriver.PG, driver.nextBlob(), 0), MIB);
        driver.renewSession();
        for (int pass = 0; pass < 100; pass++) {
            views = 8;
            sweep.tick(true, driver.reading(MetaReader::map), pass * Duration.ofHours(6).toNanos());
        }
        assertThat(condemned(8)).hasSize(1);
    }

    private BlobId blobOf(String key) { return ((MetaResponse.ObjectFound) driver.lookup(bucket, key)).blobs().getFirst().blob(); }

    private ShardId store(int disk, ShardId shard, long bytes) {
        stored.computeIfAbsent(StateDriver.disk(disk), _ -> new TreeMap<>()).put(shard, bytes);
        return shard;
    }

    private List<ShardId> condemned(int disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(StateDriver.disk(disk), 10_000))).shards();
    }

    private Rpc rpc() {
        return new Rpc() {
            @Override
            public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
                OsdRequest.ListShards list = (OsdRequest.ListShards) request;
                return silent.contains(list.disk())
                        ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "as the test says"))
                        : CompletableFuture.completedFuture(list(list));
            }

            @Override
            public void close() {}
        };
    }

    private Message list(OsdRequest.ListShards list) {
        assertThat(list.lookAtFiles()).as("hours of seeks on a full disk").isFalse();
        listings.add(list.disk());
        if (listingFails) {
            return new OsdResponse.Refused(OsdResponse.Reason.DISK_AWAY, "as the test says");
        }
        NavigableMap<ShardId, Long> all = stored.computeIfAbsent(list.disk(), _ -> new TreeMap<>());
        NavigableMap<ShardId, Long> behind = list.after().map(after -> all.tailMap(after, false)).orElse(all);
        return new OsdResponse.ShardPage(
                behind.entrySet().stream().limit(list.limit()).map(entry -> new ShardEntry(entry.getKey(), entry.getValue(), 0)).toList(),
                behind.size() > list.limit());
    }
}
