package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The space of deleted shards comes back without anyone asking (D7), also on a disk that is full, and never faster than allowed. */
class SpaceComesBackTest extends CompactingStoreFixture {
    @Test
    @DisplayName("D7: fill, delete, fill again ten times, with a restart in the middle: the log is as small as at first")
    void returnsToItsBaseHoweverOftenItIsFilled() throws DiskRefused {
        DiskStore store = open();
        pass(store, 3);
        long base = store.stats().logBytes();
        long kept = 1_000_000;
        put(store, kept, kept + 20);
        for (int round = 0; round < 10; round++) {
            put(store, 0, 600);
            assertThat(store.stats().logBytes()).isGreaterThan(600L * LENGTH);
            delete(store, LongStream.range(0, 600));
            if (round == 5) {
                store.close();
                store = open();
            }
            pass(store, 40);
            assertThat(store.stats().shardCount()).isEqualTo(20);
            assertThat(store.stats().logBytes()).as("round %d", round).isLessThanOrEqualTo(base + 4L * (1 << 20));
        }
        for (long number = kept; number < kept + 20; number++) {
            assertReads(store, number);
        }
    }

    @Test
    void keepsWhatLivesThroughCompactionAndRestart() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 1000);
        delete(store, LongStream.range(0, 1000).filter(number -> number % 10 != 0));
        pass(store, 60);
        assertThat(store.stats().logBytes()).isLessThan(8L << 20);
        for (int round = 0; round < 2; round++) {
            for (long number = 0; number < 1000; number += 10) {
                assertReads(store, number);
            }
            assertThat(store.read(Shards.id(11), 0, 1).join()).isInstanceOf(ShardRead.Absent.class);
            assertThat(store.stats().shardCount()).isEqualTo(100);
            store.close();
            store = open();
        }
    }

    @Test
    void comesToRestWhileAnOldSegmentHoldsTombstonesBack() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 60);
        put(store, 1000, 1600);
        delete(store, LongStream.range(1000, 1600));
        pass(store, 60);
        // threads of the disk that a busy machine holds up may have more to do after their minute
        List<SegmentFigures> rest = List.of();
        long logBytes = -1;
        for (int i = 0; i < 10 && (!store.segments().equals(rest) || store.stats().logBytes() != logBytes); i++) {
            rest = store.segments();
            logBytes = store.stats().logBytes();
            pass(store, 30);
        }
        assertThat(store.segments()).as("nothing is moved in circles").isEqualTo(rest);
        // the next segment is made in advance, in the background
        assertThat(store.stats().logBytes()).isCloseTo(logBytes, within(2L * (2 << 20)));
    }

    @Test
    void movesNoMoreThanItMay() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 2000);
        delete(store, LongStream.range(0, 2000).filter(number -> number % 3 != 0));
        pass(store, 1);
        long before = store.stats().logBytes();
        // a tick fills one second's worth; the runner's thread waits in the middle of a segment until the next
        for (int i = 0; i < 2; i++) {
            nanos.addAndGet(1_000_000_000L);
            store.tick();
        }
        assertThat(before - store.stats().logBytes()).isLessThanOrEqualTo(3 * RATE);
        for (int i = 0; i < 100 && store.segments().stream().anyMatch(one -> one.deadBytes() > one.fileBytes() / 2); i++) {
            nanos.addAndGet(1_000_000_000L);
            store.tick();
        }
        assertReads(store, 3);
    }

    @Test
    @DisplayName("A full disk takes deletions and gets free by itself")
    void deletesAndCompactsOnAFullDisk() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        disk.space(100L << 20, 1L << 20);
        Ticks.until(store, DiskState.FULL);
        assertThat(store.put(Shards.put(Shards.id(9999), Shards.bytes(1, LENGTH))).join()).isInstanceOf(WriteResult.Full.class);
        delete(store, LongStream.range(0, 600).filter(number -> number % 20 != 0));
        long before = store.stats().logBytes();
        pass(store, 40);
        assertThat(store.stats().logBytes()).isLessThan(before / 2);
        assertReads(store, 20);
    }

    @Test
    @DisplayName("D7: a quarter that is deleted evenly stays while there is room, and comes back where there is none")
    void givesBackWhatIsThinlyDeadWhenSpaceIsShort() throws DiskRefused {
        DiskStore store = open();
        for (long from = 0; from < 1200; from += 100) {
            put(store, from, from + 100);
        }
        delete(store, LongStream.range(0, 1200).filter(number -> number % 4 == 0));
        pass(store, 20);
        assertThat(store.segments()).anyMatch(one -> one.deadBytes() > one.fileBytes() / 5);
        List<Long> before = store.segments().stream().filter(one -> one.liveBytes() >= 1 << 20).map(SegmentFigures::segment).toList();
        assertThat(before).hasSizeGreaterThan(3);

        disk.space(100L << 20, 8L << 20);
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            pass(store, 10);
            assertThat(store.segments()).extracting(SegmentFigures::segment).doesNotContainAnyElementsOf(before);
        });
        LongStream.range(0, 1200).filter(number -> number % 4 != 0).forEach(number -> assertReads(store, number));
    }

    @Test
    @DisplayName("A disk on which the index finds no space either is FULL and not FAILED; nothing that was deleted meanwhile comes back")
    void deletesWhileTheIndexCannotBeWritten() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 300);
        put(store, 1000, 1001);
        indexes.full(true);
        disk.space(100L << 20, 1L << 20);
        // the one change that the index surely has not got: it may have taken all others already
        delete(store, LongStream.of(1000));
        for (int i = 0; i < 5; i++) {
            assertThat(store.checkpoint().join()).isFalse();
            assertThat(store.list(Optional.empty(), 10, true)).failsWithin(Duration.ofSeconds(20));
            pass(store, 1);
            assertThat(store.stats().state()).isEqualTo(DiskState.FULL);
        }
        delete(store, LongStream.range(0, 300).filter(number -> number % 20 != 0));
        indexes.full(false);
        disk.space(1L << 40, 1L << 40);
        pass(store, 40);
        Ticks.until(store, DiskState.HEALTHY);
        assertThat(store.list(Optional.empty(), 1000, true).join()).hasSize(15);
        put(store, 300, 301);
        store.close();
        store = open();
        assertThat(store.stats().shardCount()).isEqualTo(16);
        assertReads(store, 20);
    }

    @Test
    @DisplayName("ENOSPC in the middle of a compaction loses nothing, and it goes on when there is space")
    void survivesRunningOutOfSpaceWhileItCopies() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 900);
        delete(store, LongStream.range(0, 900).filter(number -> number % 3 != 0));
        disk.failOn(FaultyDisk.Call.OPEN_NEW, path -> path.toString().endsWith(".tmp"), 0, DiskIoException.Kind.NO_SPACE, false);
        pass(store, 10);
        assertThat(store.stats().state()).isNotEqualTo(DiskState.FAILED);
        for (long number = 0; number < 900; number += 3) {
            assertReads(store, number);
        }
        disk.noFault();
        pass(store, 150);
        assertThat(store.stats().logBytes()).isLessThan(10L << 20);
        for (long number = 0; number < 900; number += 3) {
            assertReads(store, number);
        }
    }

    @Test
    @DisplayName("a segment that cannot be read stays where it is, the space of the others comes back, and the disk serves on")
    void passesOverASegmentThatCannotBeRead() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 900);
        delete(store, LongStream.range(0, 900).filter(number -> number % 10 != 0));
        long bad = store.segments().getFirst().segment();
        Path file = new DiskLayout(ROOT).segment(bad);
        disk.failOn(FaultyDisk.Call.READ, file::equals, 0, DiskIoException.Kind.FAILED, false);
        pass(store, 200);
        assertThat(store.stats().state()).isEqualTo(DiskState.SUSPECT);
        assertThat(store.segments()).extracting(SegmentFigures::segment).contains(bad);
        assertThat(store.stats().logBytes()).isLessThan(10L << 20);
        pass(store, 7200);
        assertThat(store.stats().state()).as("the same fault does not count again").isEqualTo(DiskState.HEALTHY);
        disk.noFault();
        pass(store, 3600);
        assertThat(store.segments()).as("an hour after the fault has passed").extracting(SegmentFigures::segment).doesNotContain(bad);
        for (long number = 0; number < 900; number += 10) {
            assertReads(store, number);
        }
    }

    @Test
    @DisplayName("D7, D20: a segment with a rotten shard is not read over and over, and goes once that is replaced")
    void waitsForADamagedShard() throws DiskRefused, DiskIoException {
        DiskStore store = open();
        put(store, 0, 1);
        put(store, 1, 300);
        long first = store.segments().getFirst().segment();
        Path file = new DiskLayout(ROOT).segment(first);
        byte[] content = disk.content(file);
        // behind the two headers of the segment, in the first shard
        content[2 * 4096 + LENGTH / 2] ^= 1;
        disk.plant(file, content);
        delete(store, LongStream.range(2, 300));
        pass(store, 70);
        assertThat(store.segments()).extracting(SegmentFigures::segment).contains(first);

        disk.failOn(FaultyDisk.Call.READ, file::equals, 0, DiskIoException.Kind.FAILED, false);
        pass(store, 200);
        assertThat(store.stats().state()).as("no read of it has failed").isEqualTo(DiskState.HEALTHY);
        disk.noFault();

        put(store, 0, 1);
        pass(store, 10);
        assertThat(store.segments()).extracting(SegmentFigures::segment).doesNotContain(first);
        assertReads(store, 0);
        assertReads(store, 1);
    }

    @Test
    @DisplayName("D7: a compaction that begins by itself asks whether clients go first")
    void asksForItsTurn() throws DiskRefused {
        AtomicBoolean asked = new AtomicBoolean();
        DiskStore store = open(() -> {
            // The right of way looks at the time to know whether a client has read lately.
            if (StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("beforeCompaction")))) {
                asked.set(true);
            }
            return nanos.get();
        });
        put(store, 0, 300);
        delete(store, LongStream.range(1, 300));

        pass(store, 40);

        assertThat(asked).isTrue();
    }

    @Test
    @DisplayName("D7: segments in which nothing lives go unread, oldest first, and nothing deleted comes back with an index made anew")
    void doesNotReadWhatIsAllDead() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        List<Long> dead = store.segments().stream().map(SegmentFigures::segment).toList();
        put(store, 1000, 1020);
        delete(store, LongStream.range(0, 600));
        List<Path> files = dead.stream().map(new DiskLayout(ROOT)::segment).toList();
        disk.failOn(FaultyDisk.Call.READ, files::contains, 0, DiskIoException.Kind.FAILED, false);

        pass(store, 40);

        assertThat(dead).hasSizeGreaterThan(3);
        assertThat(store.segments()).extracting(SegmentFigures::segment).doesNotContainAnyElementsOf(dead);
        assertThat(store.stats().state()).as("no read has failed").isEqualTo(DiskState.HEALTHY);
        store.close();
        indexes = new MemoryIndexes();
        store = open();
        assertThat(store.stats().shardCount()).isEqualTo(20);
        assertReads(store, 1000);
    }

    @Test
    @DisplayName("D7: a segment in which no shard lives is read for its tombstones while an older one stays")
    void keepsTombstonesOfWhatIsAllDead() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 60);
        put(store, 1000, 1300);
        delete(store, LongStream.of(5));
        put(store, 1300, 1600);
        List<Long> before = store.segments().stream().map(SegmentFigures::segment).toList();
        delete(store, LongStream.range(1000, 1600));

        pass(store, 60);

        assertThat(store.segments()).extracting(SegmentFigures::segment).contains(before.getFirst())
                .doesNotContainAnyElementsOf(before.subList(1, before.size()));
        store.close();
        indexes = new MemoryIndexes();
        store = open();
        assertThat(store.read(Shards.id(5), 0, 1).join()).isInstanceOf(ShardRead.Absent.class);
        assertThat(store.stats().shardCount()).isEqualTo(59);
    }

    @Test
    @DisplayName("D7: three MiB of deleted shards do not keep their segment, and with it the zeros of the next one")
    void endsASegmentWithAFewDeadMiB() throws DiskRefused, DiskIoException {
        DiskStore store = open(nanos::get, CONFIG.withLog(DiskStoreConfig.DEFAULT.log()));
        put(store, 0, 200);
        delete(store, LongStream.range(0, 200));
        Path first = new DiskLayout(ROOT).segment(1);
        assertThat(disk.identify(first)).isPresent();

        await().atMost(Duration.ofSeconds(30)).until(() -> {
            pass(store, 1);
            return disk.identify(first).isEmpty();
        });
    }

    /** As {@link #pass}, and in each second a shard is rebuilt onto the disk. */
    private void passBesideRepair(DiskStore store, int seconds) {
        for (int i = 0; i < seconds; i++) {
            ShardPut rebuilt = Shards.put(Shards.id(nanos.get() + 1_000_000), Shards.bytes(i, 100));
            assertThat(store.putAllInBackground(List.of(rebuilt)).getFirst().join()).isInstanceOf(WriteResult.Stored.class);
            pass(store, 1);
        }
    }

    @Test
    @DisplayName("R23, D7: compaction waits for the end of a rebuild")
    void comesAfterRepair() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        delete(store, LongStream.range(0, 600));
        long first = store.segments().getFirst().segment();

        passBesideRepair(store, 30);
        assertThat(store.stats().logBytes()).isGreaterThan(600L * LENGTH);

        pass(store, 30);
        assertThat(store.segments()).extracting(SegmentFigures::segment).doesNotContain(first);
    }

    @Test
    @DisplayName("D7: a rebuild that takes long does not fill a disk with deleted shards")
    void goesOnBesideRepairWhereTheSpaceWillBeMissed() throws DiskRefused {
        disk.space(100L << 20, 20L << 20);
        DiskStore store = open();
        put(store, 0, 600);
        delete(store, LongStream.range(0, 600));

        passBesideRepair(store, 30);

        assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
        assertThat(store.stats().logBytes()).isLessThan(600L * LENGTH * 3 / 4);
    }

    @Test
    void stopsWhenTheDiskFails() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        delete(store, LongStream.range(0, 500));
        store.fail("a test");
        List<SegmentFigures> before = store.segments();
        assertThat(before).isNotEmpty();
        for (int i = 0; i < 5; i++) {
            nanos.addAndGet(1_000_000_000L);
            store.tick();
        }
        assertThat(store.compact(1).join()).isInstanceOf(CompactionResult.Skipped.class);
        assertThat(store.segments()).as("one more may have been made in advance").containsAll(before);
        assertReads(store, 550);
    }
}
