package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Schedule;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.segment.LogCursor;
import io.objectio.osd.service.MemoryStore;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import io.objectio.protocol.osd.OsdResponse.WrongBlobs;
import io.objectio.protocol.wire.FieldWriter;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubsTest extends ScrubFixture {
    @ParameterizedTest
    @ValueSource(longs = {64 << 10, 1 << 20, 50 << 20, 1L << 30})
    @DisplayName("S7 S62: a limit of L is kept within a tenth, whatever the sizes of shards")
    void keepsItsRate(long bytesPerSecond) throws Exception {
        MemoryStore store = memoryStore();
        long bytes = 0;
        for (int i = 0; i < 600; i++) {
            int length = i % 7 == 0 ? 900_000 : i % 3 == 0 ? 65_536 : 1024;
            put(store, i, length);
            bytes += length;
        }
        Scrubs scrubs = scrubs(store, bytesPerSecond);
        order(scrubs, store, ScrubOrder.STATUS);
        long began = time.nanos();
        order(scrubs, store, ScrubOrder.START);
        ScrubStatus end = awaitEnd(scrubs, store);
        double seconds = (time.nanos() - began) / 1e9;
        assertThat(end.shardsChecked()).isEqualTo(600);
        assertThat(end.bytesChecked()).isEqualTo(bytes);
        if (seconds > 1) {
            assertThat(bytes / seconds).isCloseTo((double) bytesPerSecond, within(0.1 * bytesPerSecond));
        }
        scrubs.close();
    }

    @Test
    void takesWhatIsDueOnceAndIgnoresAClockThatJumps() throws Exception {
        MemoryStore store = memoryStore();
        put(store, 1, 100);
        Scrubs scrubs = scrubs(store, 1 << 20, Schedule.cron("0 3 * * *", ZoneOffset.UTC));
        scrubs.tick();
        assertThat(order(scrubs, store, ScrubOrder.STATUS).passes()).isZero();
        assertThat(order(scrubs, store, ScrubOrder.STATUS).next()).contains(time.now().plus(Duration.ofHours(3)));
        time.pass(Duration.ofHours(4));
        scrubs.tick();
        assertThat(awaitEnd(scrubs, store).passes()).isEqualTo(1);
        scrubs.tick();
        assertThat(awaitEnd(scrubs, store).passes()).isEqualTo(1);
        time.jump(Duration.ofHours(-2));
        scrubs.tick();
        assertThat(awaitEnd(scrubs, store).passes()).isEqualTo(1);
        time.jump(Duration.ofDays(3));
        scrubs.tick();
        assertThat(awaitEnd(scrubs, store).passes()).isEqualTo(2);
        scrubs.close();
    }

    @Test
    @DisplayName("One blob of so many is read whole, others in each pass, and one that is not what was committed is counted")
    void readsSomeBlobsWhole() throws Exception {
        MemoryStore store = memoryStore();
        for (int i = 0; i < 64; i++) {
            put(store, i, 100);
        }
        int firsts = (int) IntStream.range(0, 64).filter(i -> Shards.id(i).index() == 0).count();
        wholeBlobs = 4;
        Scrubs scrubs = scrubs(store, 1 << 20);
        for (int pass = 0; pass < 4; pass++) {
            order(scrubs, store, ScrubOrder.STATUS);
            order(scrubs, store, ScrubOrder.START);
            awaitEnd(scrubs, store);
        }
        assertThat(blobs).filteredOn(blob -> !blob.equals(wrong)).as("all others, each once in four passes").doesNotHaveDuplicates()
                .hasSize(firsts - 1);
        assertThat(awaitEnd(scrubs, store).blobsWrong()).isEqualTo(1);
        assertThat(scrubs.wrongBlobs()).containsExactly(new WrongBlobs(store.identity().disk(), 1));
        scrubs.close();
    }

    @Test
    void anUnexpectedEndIsNoEndAndNoSpinning() throws Exception {
        MemoryStore store = memoryStore();
        put(store, 0, 100);
        wholeBlobs = 1;
        failures.set(3);
        Scrubs scrubs = scrubs(store, 1 << 20);
        order(scrubs, store, ScrubOrder.STATUS);
        long began = time.nanos();
        order(scrubs, store, ScrubOrder.START);
        assertThat(awaitEnd(scrubs, store).blobsChecked()).isEqualTo(1);
        assertThat(Duration.ofNanos(time.nanos() - began)).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
        scrubs.close();
    }

    @Test
    void stopsWhereItIsAndGoesOnFromThere() throws Exception {
        MemoryStore store = memoryStore();
        for (int i = 0; i < 1000; i++) {
            put(store, i, 65_536);
        }
        time.gateAfter(200);
        Scrubs scrubs = scrubs(store, 1 << 20);
        order(scrubs, store, ScrubOrder.STATUS);
        order(scrubs, store, ScrubOrder.START);
        time.awaitGate();
        ScrubStatus stopped = order(scrubs, store, ScrubOrder.STOP);
        time.open();
        assertThat(stopped.running()).isFalse();
        assertThat(stopped.ended()).isEmpty();
        assertThat(stopped.shardsChecked()).isBetween(100L, 300L);
        order(scrubs, store, ScrubOrder.START);
        ScrubStatus end = awaitEnd(scrubs, store);
        assertThat(end.shardsChecked()).isEqualTo(1000);
        assertThat(end.passes()).isEqualTo(1);
        scrubs.close();
    }

    @Test
    @DisplayName("The cursor is kept over a restart, and a pass that was under way goes on by itself")
    void goesOnAfterARestart() throws Exception {
        MemoryStore store = memoryStore();
        for (int i = 0; i < 1000; i++) {
            put(store, i, 65_536);
        }
        time.gateAfter(300);
        Scrubs first = scrubs(store, 1 << 20);
        order(first, store, ScrubOrder.STATUS);
        order(first, store, ScrubOrder.START);
        time.awaitGate();
        first.close();
        long checked = order(first, store, ScrubOrder.STATUS).shardsChecked();
        time.open();
        assertThat(checked).isBetween(200L, 400L);
        assertThat(store.notes).containsKey("scrub");
        Scrubs second = scrubs(store, 1 << 20);
        second.tick();
        ScrubStatus end = awaitEnd(second, store);
        assertThat(end.shardsChecked()).isEqualTo(1000);
        assertThat(end.passes()).isEqualTo(1);
        second.close();
    }

    @Test
    void anOrderOutlivesAKill() throws Exception {
        MemoryStore store = memoryStore();
        IntStream.range(0, 100).forEach(i -> store.put(Shards.put(Shards.id(i), Shards.bytes(i, 65_536))).join());
        time.gateAfter(0);
        try (Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.START);
            assertThat(ScrubState.decode(store.notes.getOrDefault(DiskScrub.NOTE, Bytes.empty()))).get().matches(ScrubState::wanted);
            time.open();
        }
    }

    @Test
    void anOrderForAFailedDiskHoldsWhenThatIsOpenedAnew() throws Exception {
        MemoryStore failed = memoryStore();
        failed.state = DiskState.FAILED;
        try (Scrubs scrubs = scrubs(failed, 1 << 20)) {
            time.gateAfter(0);
            order(scrubs, failed, ScrubOrder.START);
            served.set(false);
            scrubs.tick();
            time.open();

            MemoryStore again = memoryStore();
            put(again, 1, 100);
            reopened.set(Optional.of(again));
            served.set(true);
            scrubs.tick();
            assertThat(awaitEnd(scrubs, again).passes()).isOne();
            scrubs.tick();
            assertThat(awaitEnd(scrubs, again).passes()).isOne();
        }
    }

    @Test
    void waitsForADiskThatIsAwayAndSaysSo() throws Exception {
        MemoryStore store = memoryStore();
        put(store, 1, 100);
        Scrubs scrubs = scrubs(store, 1 << 20);
        order(scrubs, store, ScrubOrder.STATUS);
        store.state = DiskState.AWAY;
        store.stateCause = "pulled out";
        assertThat(order(scrubs, store, ScrubOrder.STATUS).note()).as("while none runs").isEqualTo("the disk is AWAY: pulled out");
        time.gateAfter(0);
        assertThat(order(scrubs, store, ScrubOrder.START).note()).as("from the first answer on").isEqualTo("the disk is AWAY: pulled out");
        time.awaitGate();
        ScrubStatus waiting = order(scrubs, store, ScrubOrder.STATUS);
        assertThat(waiting.running()).isTrue();
        assertThat(waiting.note()).isEqualTo("the disk is AWAY: pulled out");
        store.state = DiskState.HEALTHY;
        time.open();
        assertThat(awaitEnd(scrubs, store).shardsChecked()).isEqualTo(1);
        scrubs.close();
    }

    @Test
    @DisplayName("S62: what is damaged is counted and told, and so is what the inventory has as lost")
    void reportsWhatIsInQuarantineAndWhatIsDamaged() throws Exception {
        MemoryStore store = memoryStore();
        for (int i = 0; i < 10; i++) {
            put(store, i, 100);
        }
        store.corrupt.add(Shards.id(3));
        store.quarantined.add(Shards.id(5));
        Scrubs scrubs = scrubs(store, 1 << 20);
        order(scrubs, store, ScrubOrder.STATUS);
        order(scrubs, store, ScrubOrder.START);
        assertThat(awaitEnd(scrubs, store).damaged()).isEqualTo(2);
        assertThat(found).containsExactlyInAnyOrder(Shards.id(3), Shards.id(5));
        scrubs.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 4})
    @DisplayName("S62: each pass reads its share of whole blobs, also where their counters rise in steps")
    void noPassGoesWithoutWholeBlobs(long step) {
        LongStream.range(0, 64).forEach(
                pass -> assertThat(LongStream.range(0, 6400).filter(i -> ScrubPass.hasItsTurn(i * step, pass, 64)).count()).isEqualTo(100));
    }

    @Test
    @DisplayName("S7: a pass mends the header of a segment that no client has read since the start")
    void mendsHeaders() throws Exception {
        try (DiskStore store = formatted()) {
            put(store, 1, 100);
        }
        disk.rotBeneathTheCache(new DiskLayout(ROOT).segment(1), 4096 + 20);
        try (DiskStore store = open(2); Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.START);
            assertThat(awaitEnd(scrubs, store).passes()).isEqualTo(1);
            assertThat(store.stats().lastError()).contains("header of 0000000000000001.seg was corrupt, and is mended");
        }
    }

    @Test
    @DisplayName("S62: the status of a scrub does not wait for a disk that hangs")
    void tellsItsStatusWhileTheDiskHangs() throws Exception {
        try (DiskStore store = formatted(); Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.START);
            awaitEnd(scrubs, store);
            disk.hangReads();
            try {
                assertThat(order(scrubs, store, ScrubOrder.STATUS).passes()).isEqualTo(1);
            } finally {
                disk.resume();
            }
        }
    }

    @Test
    void itsNoteSurvivesAPowerCutAtEachStepOrIsTheOneBefore() throws Exception {
        DiskStore store = formatted();
        ScrubState before = ScrubState.NEVER.started(time.now()).checked(ScrubPlace.START.behind(Shards.id(1)), 1, 10, false);
        assertThat(store.keepNote("scrub", before.encode()).get(10, TimeUnit.SECONDS)).isTrue();
        for (int cut = 1;; cut++) {
            ScrubState after = before.checked(ScrubPlace.inLog(new LogCursor(cut, 9000, 2, 700)), 1, 10, true);
            disk.cutPowerAt(cut);
            CompletableFuture<Boolean> kept = store.keepNote("scrub", after.encode());
            boolean told = kept.get(10, TimeUnit.SECONDS);
            if (!disk.powerIsCut()) {
                assertThat(told).isTrue();
                assertThat(cut).isGreaterThan(4);
                disk.cutPowerAt(Long.MAX_VALUE);
                store.close();
                return;
            }
            store.close();
            disk.powerOn(List.of(FaultyDisk.Loss.values()).get(cut % FaultyDisk.Loss.values().length), cut);
            indexes.crash(cut);
            store = open(cut + 10);
            ScrubState there = store.note("scrub").get(10, TimeUnit.SECONDS).flatMap(ScrubState::decode).orElseThrow();
            assertThat(there).isIn(before, after);
            assertThat(!told || there.equals(after)).isTrue();
            before = there;
        }
    }

    @Test
    @DisplayName("S62: the shards of a disk that is closed during a pass are not called damaged, and the pass ends")
    void diskThatIsClosedHasNoDamage() throws Exception {
        DiskStore store = formatted();
        for (int i = 0; i < 4; i++) {
            putLarge(store, i, 1 << 20);
        }
        time.gateAfter(0);
        try (Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.START);
            time.awaitGate();
            store.close();
            time.open();
            await().until(() -> !order(scrubs, store, ScrubOrder.STATUS).note().isEmpty());
            assertThat(found).isEmpty();

            served.set(false);
            scrubs.tick();
            assertThat(order(scrubs, store, ScrubOrder.STATUS).running()).isFalse();
        }
    }

    @Test
    void goesOnFromANoteOfTheFirstFormat() throws Exception {
        try (DiskStore store = formatted(); Scrubs scrubs = scrubs(store, 1 << 20)) {
            for (int i = 0; i < 5; i++) {
                put(store, i, 100);
            }
            ShardId second = store.list(Optional.empty(), 2, false).get().getLast().shard();
            store.keepNote("scrub",
                    Bytes.of(new FieldWriter().u8(1).bool(true).bool(true).bool(false).bool(false).bool(true).shard(second).i64(2)
                            .i64(200).i64(0).i64(7).i64(0).i64(0).toArray()))
                    .get();

            assertThat(awaitEnd(scrubs, store)).extracting(ScrubStatus::shardsChecked, ScrubStatus::passes).containsExactly(5L, 8L);
        }
    }

    @Test
    @DisplayName("R23: it leaves a disk that seeks to a rebuild, but for one read in two seconds")
    void givesWayToRepair() throws Exception {
        MemoryStore store = memoryStore();
        store.repairs = true;
        put(store, 1, 100);
        put(store, 2, 100);
        try (Scrubs scrubs = scrubs(store, 1 << 20)) {
            order(scrubs, store, ScrubOrder.START);

            assertThat(awaitEnd(scrubs, store).shardsChecked()).isEqualTo(2);
            assertThat(Duration.ofNanos(time.nanos())).as("the log and two shards").hasSeconds(6);
        }
    }
}
