package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.MemoryIndexes;
import io.objectio.osd.segment.LogConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rebuilt small shards that come together: beside clients about 700 KiB of them share a sync, without clients all. */
class ShortSyncsTest extends FaultyStoreFixture {
    @Override
    DiskStoreConfig config() {
        return DiskStoreConfig.DEFAULT.withLog(new LogConfig(4 << 20, 4 << 20, 4 << 20, 64, 200, 64 << 20, Duration.ofDays(1), 3));
    }

    @ParameterizedTest(name = "clients: {0}, {1} shards of {2} KiB, {3} in a sync")
    @CsvSource({"true, 12, 170, 4", "true, 9, 230, 3", "true, 3, 1000, 1", "false, 12, 250, 12"})
    @DisplayName("R21, R23: wherever the power is cut, whole syncs of shards were answered, and these are there")
    void powerCutAtEachStep(boolean clients, int count, int kiB, int inASync) throws Exception {
        Set<Integer> storedByCut = new TreeSet<>();
        for (int at = 1; !storedByCut.contains(count); at++) {
            assertThat(at).as("steps").isLessThan(40);
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            List<Integer> stored;
            try (DiskStore store = open(copy, with)) {
                prepare(store, clients);
                copy.cutPowerAt(at);
                stored = rebuild(store, count, kiB << 10);
                if (!copy.powerIsCut()) {
                    copy.cutPowerAt(1);
                }
            }
            copy.powerOn(Loss.LOST, at);
            with.crash(at);

            try (DiskStore again = open(copy, with)) {
                for (int number : stored) {
                    assertThat(verify(again, number)).as("cut at %d", at).isInstanceOf(ShardVerification.Intact.class);
                }
            }
            storedByCut.add(stored.size());
        }
        assertThat(storedByCut).allMatch(shards -> shards % inASync == 0);
    }

    @ParameterizedTest(name = "clients: {0}")
    @CsvSource({"true, 4, 8", "false, 12, 12"})
    @DisplayName("R23: beside clients the first sync of 2 MiB takes one turn's shards or two, and without them all")
    void firstSyncIsShort(boolean clients, int least, int most) throws Exception {
        try (DiskStore store = open()) {
            prepare(store, clients);
            disk.failOn(Call.SYNC, new DiskLayout(root).segment(1)::equals, 1, DiskIoException.Kind.FAILED, false);

            assertThat(rebuild(store, 12, 170 << 10)).hasSizeBetween(least, most);
        }
    }

    /** Afterwards the first segment is in use. */
    private static void prepare(DiskStore store, boolean clients) throws Exception {
        assertThat(get(put(store, 1000))).isInstanceOf(WriteResult.Stored.class);
        if (clients) {
            release(store.read(Shards.id(1000), 0, 1));
        }
    }

    /** The numbers of those that were answered as stored. */
    private static List<Integer> rebuild(DiskStore store, int count, int length) throws Exception {
        List<CompletableFuture<WriteResult>> results = store.putAllInBackground(
                LongStream.range(0, count).mapToObj(number -> Shards.put(Shards.id(number), Shards.bytes(number, length))).toList());
        List<Integer> stored = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            if (get(results.get(number)) instanceof WriteResult.Stored answer) {
                assertThat(answer.shard()).isEqualTo(Shards.id(number));
                stored.add(number);
            }
        }
        return stored;
    }
}
