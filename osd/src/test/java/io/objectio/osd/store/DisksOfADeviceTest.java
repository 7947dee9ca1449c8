package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two folders of one file system have one {@link RightOfWay}. */
class DisksOfADeviceTest extends FaultyStoreFixture {
    private static final int PIECE = DiskStore.MAX_READ_BYTES;

    private final Path other = Path.of(root + "b");
    private final DiskStoreOpener opener = new DiskStoreOpener(disk, indexes, Clock.system(), nanos::get, RandomSource.seeded(3), memory,
            ledger);

    @BeforeEach
    void formatTheOther() throws Exception {
        new DiskFormatter(disk, Clock.system(), RandomSource.seeded(2)).format(other, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
    }

    @Test
    @DisplayName("R23: each kind of read for repair waits for the reads of another disk of the device, and clients do not")
    void repairWaitsItsTurnAndClientsDoNot() throws Exception {
        try (DiskStore busy = filled(root); DiskStore beside = filled(other)) {
            disk.hangOnlyReads();
            CompletableFuture<ShardRead> held = busy.readInBackground(Shards.id(2), 0, PIECE);
            CompletableFuture<ShardRead> alsoHeld = busy.readInBackground(Shards.id(2), 0, PIECE);
            await().until(() -> disk.hangs("back-" + root.getFileName() + "-0") && disk.hangs("back-" + root.getFileName() + "-1"));
            Runnable endHeld = disk.hangNoMore();

            CompletableFuture<ShardRead> small = beside.readInBackground(Shards.id(1), 0, 3000);
            CompletableFuture<ShardRead> large = beside.readInBackground(Shards.id(2), 0, PIECE);
            CompletableFuture<ShardsRead> many = beside.readSmall(List.of(Shards.id(1)));
            try {
                await().until(() -> waitingForRoom(other) == 3);
                release(beside.read(Shards.id(1), 0, 3000));
                assertThat(get(putLarge(beside, 4))).isInstanceOf(WriteResult.Stored.class);
                assertThat(List.of(small, large, many)).noneMatch(CompletableFuture::isDone);
            } finally {
                endHeld.run();
            }

            for (CompletableFuture<ShardRead> read : List.of(held, alsoHeld, small, large)) {
                release(read);
            }
            assertThat(get(many).parts().getFirst()).isPresent();
            get(many).bytes().release();
        }
        assertThat(memory.inUse()).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("R23: repair's writes wait until small shards on another disk of the device are synced, put together or one by one")
    void writesWaitForTheSyncOfSmallShards(boolean together) throws Exception {
        try (DiskStore busy = filled(root); DiskStore beside = filled(other)) {
            disk.hang();
            List<CompletableFuture<WriteResult>> small = Stream.of(10, 11).map(i -> together
                    ? busy.putAllInBackground(List.of(Shards.put(Shards.id(i), Shards.bytes(i, 3000)))).getFirst()
                    : rebuild(busy, i, 3000)).toList();

            CompletableFuture<WriteResult> large = rebuild(beside, 3, PIECE);
            try {
                await().until(() -> waitingForRoom(other) == 1);
                release(beside.readInBackground(Shards.id(1), 0, 3000));
            } finally {
                disk.resume();
            }

            assertThat(List.of(get(small.getFirst()), get(small.getLast()), get(large))).hasOnlyElementsOfType(WriteResult.Stored.class);
        }
    }

    private static CompletableFuture<WriteResult> rebuild(DiskStore store, int number, int length) {
        return putLarge(store.openShardWriteInBackground("rebuild", Shards.head(Shards.id(number), length)), number, length);
    }

    /** With a small shard and a large one, which a client has read. */
    private DiskStore filled(Path folder) throws Exception {
        DiskStore store = opener.open(folder, CLUSTER, CONFIG, (_, _, _) -> {});
        WriteOpening large = store.openShardWrite("connection", Shards.head(Shards.id(2), PIECE));
        assertThat(List.of(get(put(store, 1)), get(putLarge(large, 2, PIECE)))).hasOnlyElementsOfType(WriteResult.Stored.class);
        release(store.read(Shards.id(2), 0, PIECE));
        return store;
    }
}
