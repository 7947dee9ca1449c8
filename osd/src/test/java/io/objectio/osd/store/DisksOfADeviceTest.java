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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Two folders of one file system have one {@link RightOfWay}. */
class DisksOfADeviceTest extends FaultyStoreFixture {
    private static final int PIECE = DiskStore.MAX_READ_BYTES;
    private static final int FILL_THE_ROOM = 3;

    private final Path other = Path.of(root + "b");

    @Test
    @DisplayName("R23: each kind of read for repair waits for those of another disk of the device, and a client's read does not")
    void repairWaitsItsTurnAndClientsDoNot() throws Exception {
        new DiskFormatter(disk, Clock.system(), RandomSource.seeded(2)).format(other, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
        DiskStoreOpener opener = new DiskStoreOpener(disk, indexes, Clock.system(), nanos::get, RandomSource.seeded(3), memory, ledger);
        try (DiskStore busy = filled(opener, root); DiskStore beside = filled(opener, other)) {
            disk.hangOnlyReads();
            List<CompletableFuture<ShardRead>> held = Stream.generate(() -> busy.readInBackground(Shards.id(2), 0, PIECE))
                    .limit(FILL_THE_ROOM).toList();
            await().until(() -> IntStream.range(0, FILL_THE_ROOM).allMatch(i -> disk.hangs(threads(root) + i)));
            Runnable endHeld = disk.hangNoMore();

            CompletableFuture<ShardRead> small = beside.readInBackground(Shards.id(1), 0, 3000);
            CompletableFuture<ShardRead> large = beside.readInBackground(Shards.id(2), 0, PIECE);
            CompletableFuture<ShardsRead> many = beside.readSmall(List.of(Shards.id(1)));
            try {
                await().until(() -> waitingForRoom() == 3);
                release(beside.read(Shards.id(1), 0, 3000));
                assertThat(List.of(small, large, many)).noneMatch(CompletableFuture::isDone);
            } finally {
                endHeld.run();
            }

            for (CompletableFuture<ShardRead> read : Stream.concat(held.stream(), Stream.of(small, large)).toList()) {
                release(read);
            }
            assertThat(get(many).parts().getFirst()).isPresent();
            get(many).bytes().release();
        }
        assertThat(memory.inUse()).isZero();
    }

    /** With a small shard and a large one, which a client has read. */
    private static DiskStore filled(DiskStoreOpener opener, Path folder) throws Exception {
        DiskStore store = opener.open(folder, CLUSTER, CONFIG, (_, _, _) -> {});
        WriteOpening large = store.openShardWrite("connection", Shards.head(Shards.id(2), PIECE));
        assertThat(List.of(get(put(store, 1)), get(putLarge(large, 2, PIECE)))).hasOnlyElementsOfType(WriteResult.Stored.class);
        release(store.read(Shards.id(2), 0, PIECE));
        return store;
    }

    private static void release(CompletableFuture<ShardRead> read) throws Exception {
        assertThat(get(read)).isInstanceOfSatisfying(ShardRead.Found.class, found -> found.bytes().release());
    }

    private static String threads(Path folder) { return "back-" + folder.getFileName() + "-"; }

    private long waitingForRoom() {
        return Thread.getAllStackTraces().entrySet().stream().filter(thread -> thread.getKey().getName().startsWith(threads(other)))
                .filter(thread -> Stream.of(thread.getValue()).anyMatch(frame -> frame.getClassName().equals(ReadRoom.class.getName())))
                .count();
    }
}
