package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.CompactionResult;
import io.objectio.osd.store.DiskStats;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import io.objectio.osd.store.Shards;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small shards are scrubbed as they lie in the log (decision 0034). */
class LogScrubTest extends ScrubFixture {
    private static final long FAST = 1L << 30;

    private final DiskLayout layout = new DiskLayout(ROOT);
    private DiskStore store;

    @BeforeEach
    void begin() throws Exception { store = formatted(); }

    @AfterEach
    void end() { store.close(); }

    /** Five at a time, so that they share groups. */
    private void fill(int count, IntUnaryOperator length) {
        for (int from = 0; from < count; from += 5) {
            assertThat(store.putAllInBackground(IntStream.range(from, from + 5)
                    .mapToObj(i -> Shards.put(Shards.id(i), Shards.bytes(i, length.applyAsInt(i)))).toList()))
                    .allMatch(put -> put.join() instanceof WriteResult.Stored);
        }
    }

    private void restart() throws Exception {
        store.close();
        store = open(2);
    }

    private List<ShardEntry> inventory() { return store.list(Optional.empty(), 10_000, false).join(); }

    private List<ShardId> damaged() {
        return inventory().stream().map(ShardEntry::shard)
                .filter(shard -> !(store.verify(shard).join() instanceof ShardVerification.Intact)).toList();
    }

    private ScrubStatus pass(long bytesPerSecond) throws Exception {
        try (Scrubs scrubs = scrubs(store, bytesPerSecond)) {
            order(scrubs, store, ScrubOrder.START);
            return awaitEnd(scrubs, store);
        }
    }

    private void rot(ShardEntry entry) throws Exception {
        disk.rotBeneathTheCache(layout.segment(entry.segment()), (int) entry.offset() + 2000);
    }

    @Test
    @DisplayName("S62: a thousand small shards take no thousand seeks, also just after a start")
    void readsManyAtOnce() throws Exception {
        fill(1000, _ -> 4000);
        restart();
        long before = disk.reads();

        assertThat(pass(FAST).shardsChecked()).isEqualTo(1000);
        assertThat(disk.reads() - before).isLessThan(50);
        assertThat(memory.inUse()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {64 << 10, 2 << 20})
    @DisplayName("S62: a limit is kept within a tenth, also by shards that are longer than a stretch")
    void keepsItsRate(long bytesPerSecond) throws Exception {
        fill(100, i -> i % 20 == 0 ? DiskStore.LARGE_SHARD_BYTES - 1 : 10_000);

        assertThat(pass(bytesPerSecond).bytesChecked()).isEqualTo(store.stats().usedBytes());
        assertThat(store.stats().usedBytes() * 1e9 / time.nanos() / bytesPerSecond).isBetween(0.9, 1.1);
    }

    @Test
    @DisplayName("S62: a limit is kept within a tenth by shards that have a block each and fill less than half of it")
    void paddingDoesNotSlowIt() throws Exception {
        for (int i = 0; i < 1500; i++) {
            put(store, i, 1800);
        }

        assertThat(pass(64 << 10).bytesChecked() * 1e9 / time.nanos() / (64 << 10)).isBetween(0.9, 1.1);
    }

    static IntStream seeds() { return IntStream.range(0, Integer.getInteger("objectio.scrub.seeds", 60)); }

    @ParameterizedTest
    @MethodSource("seeds")
    @DisplayName("S7: whatever is done to a segment, it finds just the shards that are not intact, and counts each shard once")
    void findsWhatVerifyingEachWould(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        fill(100, _ -> 1 + random.nextInt(1 << random.nextInt(18)));
        ShardEntry victim = inventory().get(random.nextInt(100));
        store.delete(random.longs(20, 0, 100).distinct().mapToObj(Shards::id).toList()).get();
        restart();
        Path file = layout.segment(victim.segment());
        byte[] bytes = disk.content(file);
        int at = (int) victim.offset() + (random.nextBoolean() ? 0 : random.nextInt(80 + (int) victim.length()));
        switch (seed % 6) {
            case 0 -> bytes[at] ^= 1;
            case 1 -> Arrays.fill(bytes, at, (at | 4095) + 1, (byte) 0);
            case 2 -> Arrays.fill(bytes, at & -4096, bytes.length, (byte) 0);
            case 3 -> bytes = Arrays.copyOf(bytes, at);
            case 4 -> System.arraycopy(bytes, 8192, bytes, at & -4096, 4096);
            default -> disk.spoil(file, at);
        }
        disk.plant(file, bytes);

        assertThat(pass(1L << random.nextInt(16, 26)).shardsChecked()).isEqualTo(inventory().size());
        assertThat(found).containsExactlyInAnyOrderElementsOf(damaged());
    }

    @Test
    @DisplayName("S7: a segment of another disk is sound in itself, and holds none of ours")
    void findsAForeignSegment() throws Exception {
        ScrubFixture other = new ScrubFixture() {
        };
        try (DiskStore theirs = other.formatted()) {
            put(theirs, 7, 3000);
        }
        put(store, 1, 3000);
        restart();
        disk.plant(layout.segment(1), other.disk.content(layout.segment(1)));

        pass(FAST);
        assertThat(found).containsExactly(Shards.id(1));
    }

    @Test
    @DisplayName("a bad sector under a deleted shard is met in each pass, and is no error of the disk")
    void badSectorOfADeadRecordCountsNothing() throws Exception {
        fill(5, _ -> 30_000);
        ShardEntry dead = inventory().stream().min(Comparator.comparingLong(ShardEntry::offset)).orElseThrow();
        store.delete(List.of(dead.shard())).get();
        disk.spoil(layout.segment(dead.segment()), dead.offset() + 15_000);

        assertThat(pass(FAST)).extracting(ScrubStatus::shardsChecked, ScrubStatus::damaged).containsExactly(4L, 0L);
        assertThat(store.stats()).extracting(DiskStats::state, DiskStats::errorCount).containsExactly(DiskState.HEALTHY, 0L);
    }

    @Test
    void findsRotInMoreSegmentsThanItDoubtsOneByOne() throws Exception {
        fill(40, _ -> 600_000);
        for (ShardEntry entry : inventory()) {
            rot(entry);
        }

        assertThat(pass(FAST)).extracting(ScrubStatus::shardsChecked, ScrubStatus::damaged).containsExactly(40L, 40L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 10, 20, 30, 45})
    @DisplayName("S62: after a restart in any phase nothing is left out, and nothing counts twice")
    void goesOnAfterARestart(int waits) throws Exception {
        fill(100, _ -> 10_000);
        rot(inventory().stream().filter(entry -> entry.segment() == 1).max(Comparator.comparingLong(ShardEntry::offset)).orElseThrow());
        time.gateAfter(waits);
        try (Scrubs first = scrubs(store, 256 << 10)) {
            order(first, store, ScrubOrder.START);
            time.awaitGate();
        }
        time.open();
        restart();

        try (Scrubs second = scrubs(store, FAST)) {
            assertThat(awaitEnd(second, store)).extracting(ScrubStatus::shardsChecked, ScrubStatus::damaged).containsExactly(100L, 1L);
        }
    }

    @Test
    @DisplayName("S7: shards that compaction takes from under the cursor are checked where they go")
    void followsCompaction() throws Exception {
        fill(100, _ -> 10_000);
        List<ShardId> moved = inventory().stream().filter(entry -> entry.segment() == 1).map(ShardEntry::shard).toList();
        time.gateAfter(1);
        try (Scrubs scrubs = scrubs(store, 256 << 10)) {
            order(scrubs, store, ScrubOrder.START);
            time.awaitGate();
            assertThat(store.compact(1).get()).isInstanceOf(CompactionResult.Compacted.class);
            for (ShardEntry entry : inventory().stream().filter(one -> moved.contains(one.shard())).toList()) {
                rot(entry);
            }
            time.open();
            awaitEnd(scrubs, store);
        }
        assertThat(found).isNotEmpty().containsExactlyInAnyOrderElementsOf(moved);
    }
}
