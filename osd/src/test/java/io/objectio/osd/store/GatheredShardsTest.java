package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards below 1 MiB that come in several cells, with and without memory to wait in (decision 0036). */
class GatheredShardsTest extends FaultyStoreFixture {
    private static final int LENGTH = CELL + 70_000;
    private static final ShardId SHARD = Shards.id(1);
    private static final ByteBuffer BYTES = Shards.bytes(1, LENGTH);

    @Override
    DiskStoreConfig config() { return ROOMY; }

    private static WriteOpening opening(DiskStore store, long number) {
        return store.openShardWrite("me", Shards.head(Shards.id(number), LENGTH));
    }

    private static void pausedClientsTake(DiskStore store, int bytes) {
        for (int i = 0; i < bytes / DiskStore.LARGE_SHARD_BYTES; i++) {
            assertThat(store.openShardWrite("paused", Shards.head(Shards.id(1000 + i), DiskStore.LARGE_SHARD_BYTES - 1)))
                    .isInstanceOf(WriteOpening.Opened.class);
        }
    }

    /** Returns when the cell's memory is back, and has been used for something else. */
    private static ShardWrite sendFirstCell(DiskStore store) throws Exception {
        ShardWrite write = ((WriteOpening.Opened) opening(store, 1)).write();
        ByteBuffer cell = Shards.bytes(1, CELL);
        AtomicBoolean back = new AtomicBoolean();
        assertThat(get(write.append(Shards.crcs(SHARD, 0, cell), new CountedPayload(cell, () -> back.set(true)))))
                .isInstanceOf(WriteResult.Taken.class);
        assertThat(back).isTrue();
        cell.put(new byte[CELL]);
        return write;
    }

    private static WriteResult sendTheRest(ShardWrite write) throws Exception {
        ByteBuffer cell = BYTES.slice(CELL, LENGTH - CELL);
        CompletableFuture<WriteResult> _ = write.append(Shards.crcs(SHARD, CELL, cell), Shards.payload(cell));
        return get(write.finish(Crc.of(BYTES), Bytes.of(new byte[]{7})));
    }

    private List<Path> files(FaultyDisk on) throws DiskIoException {
        List<Path> files = new ArrayList<>();
        Path large = root.resolve("large");
        for (String folder : on.list(large)) {
            on.list(large.resolve(folder)).forEach(name -> files.add(large.resolve(folder).resolve(name)));
        }
        return files;
    }

    @ParameterizedTest(name = "spilled: {0}")
    @ValueSource(booleans = {false, true})
    void senderGetsItsMemoryBackBeforeTheNextCellAndTheShardLiesInTheLog(boolean spilled) throws Exception {
        try (DiskStore store = open()) {
            pausedClientsTake(store, spilled ? GatherMemory.BYTES : 0);
            ShardWrite write = sendFirstCell(store);
            assertThat(files(disk)).hasSize(spilled ? 1 : 0);

            assertThat(sendTheRest(write)).isInstanceOf(WriteResult.Stored.class);

            assertThat(files(disk)).isEmpty();
            ShardsRead read = get(store.readSmall(List.of(SHARD)));
            ShardsRead.Part part = read.parts().getFirst().orElseThrow();
            assertThat(read.bytes().bytes().slice(part.at(), part.length())).isEqualTo(BYTES);
            assertThat(part.manifest().toArray()).containsExactly(7);
            read.bytes().release();
        }
        disk.assertNothingOpen();
    }

    @Test
    void memoryComesBackHoweverAWriteEnds() throws Exception {
        try (DiskStore store = open()) {
            pausedClientsTake(store, GatherMemory.BYTES - DiskStore.LARGE_SHARD_BYTES);
            for (int i = 0; i < 4; i++) {
                sendFirstCell(store).abandon();
                assertThat(get(sendFirstCell(store).finish(0, Bytes.empty()))).isInstanceOf(WriteResult.BadLength.class);
                assertThat(sendTheRest(sendFirstCell(store))).isInstanceOf(WriteResult.Stored.class);
            }
            assertThat(disk.list(root.resolve("large"))).as("folders that a spill would have made").isEmpty();
        }
    }

    @Test
    void moreAreSpilledAtOnceThanCanBeReadBack() throws Exception {
        try (DiskStore store = open()) {
            pausedClientsTake(store, GatherMemory.BYTES);
            putThirty(store);
            assertThat(files(disk)).isEmpty();
        }
    }

    @Test
    void spilledShardsThatReplaceDamagedOnesDoNotWaitForEachOther() throws Exception {
        try (DiskStore store = open()) {
            putThirty(store);
            for (ShardEntry entry : get(store.list(Optional.empty(), 100, false))) {
                disk.rotBeneathTheCache(new DiskLayout(root).segment(entry.segment()), (int) entry.offset() + CELL);
            }
            pausedClientsTake(store, GatherMemory.BYTES);
            putThirty(store);
            assertThat(disk.list(root.resolve("quarantine"))).hasSize(30);
        }
    }

    /** Their last cells reach the disk together. */
    private void putThirty(DiskStore store) throws Exception {
        disk.hang();
        var puts = LongStream.range(0, 30).mapToObj(i -> putLarge(opening(store, i), i, LENGTH)).toList();
        disk.resume();
        for (var put : puts) {
            assertThat(get(put)).isInstanceOf(WriteResult.Stored.class);
        }
    }

    @Test
    void whatChangedInItsFileIsNotAcknowledged() throws Exception {
        try (DiskStore store = open()) {
            pausedClientsTake(store, GatherMemory.BYTES);
            ShardWrite write = sendFirstCell(store);
            disk.plant(files(disk).getFirst(), new byte[CELL]);

            assertThat(sendTheRest(write)).isInstanceOfSatisfying(WriteResult.Unavailable.class,
                    refusal -> assertThat(refusal.cause()).contains("other bytes"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void powerCutAtEachStepOfASpillKeepsWhatWasAcknowledgedAndLeavesNoFile(FaultyDisk.Loss loss) throws Exception {
        boolean acknowledged = false;
        for (int at = 1; !acknowledged; at++) {
            assertThat(at).isLessThan(100);
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            try (DiskStore store = open(copy, with)) {
                pausedClientsTake(store, GatherMemory.BYTES);
                copy.cutPowerAt(at);
                acknowledged = get(putLarge(opening(store, 1), 1, LENGTH)) instanceof WriteResult.Stored;
                if (!copy.powerIsCut()) {
                    copy.cutPowerAt(1);
                }
            }
            copy.powerOn(loss, at);
            with.crash(at);
            try (DiskStore store = open(copy, with)) {
                await().pollInterval(Duration.ofMillis(1)).until(() -> {
                    store.tick();
                    return files(copy).isEmpty();
                });
                assertThat(verify(store, 1)).as("cut at %d", at).isInstanceOfAny(ShardVerification.Intact.class,
                        acknowledged ? ShardVerification.Intact.class : ShardVerification.Absent.class);
            }
        }
    }
}
