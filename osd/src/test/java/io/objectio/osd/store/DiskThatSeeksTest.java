package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store whose clock goes on by a seek with each read (decision 0033). */
class DiskThatSeeksTest extends FaultyStoreFixture {
    private static final long SEEK_NANOS = Duration.ofMillis(10).toNanos();

    private DiskStore store;

    @BeforeEach
    void findThatItSeeks() throws Exception {
        store = new DiskStoreOpener(disk, indexes, Clock.system(), () -> disk.reads() * SEEK_NANOS, RandomSource.seeded(3), memory, ledger)
                .open(root, CLUSTER, CONFIG, (_, _, _) -> {});
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        assertThat(store.seeks()).isFalse();
        for (int i = 0; i < 20; i++) {
            release(readForRepair());
        }
        assertThat(store.seeks()).isTrue();
    }

    @AfterEach
    void close() { store.close(); }

    private CompletableFuture<ShardRead> readForRepair() { return store.readInBackground(Shards.id(1), 0, 3000); }

    /** Gives what ends it. */
    private Runnable beginALongRead() {
        disk.hangOnlyReads();
        CompletableFuture<?> _ = readForRepair().thenAccept(read -> ((ShardRead.Found) read).bytes().release());
        await().until(() -> IntStream.range(0, 4).anyMatch(i -> disk.hangs("back-" + root.getFileName() + "-" + i)));
        return disk.hangNoMore();
    }

    @ParameterizedTest(name = "beside {0}")
    @ValueSource(strings = {"a read", "a small write", "a large write"})
    @DisplayName("R23: beside any client, each kind of read for repair waits for the one before it, however small")
    void takesOneRequestAtATime(String client) throws Exception {
        switch (client) {
            case "a read" -> release(store.read(Shards.id(1), 0, 3000));
            case "a small write" -> get(put(store, 2));
            default -> get(putLarge(store, 2));
        }
        Runnable endIt = beginALongRead();
        CompletableFuture<ShardRead> one = readForRepair();
        CompletableFuture<ShardsRead> many = store.readSmall(List.of(Shards.id(1)));
        try {
            await().until(() -> waitingForRoom(root) == 2);
            release(store.read(Shards.id(1), 0, 3000));

            assertThat(List.of(one, many)).noneMatch(CompletableFuture::isDone);
        } finally {
            endIt.run();
        }
        release(one);
        get(many).bytes().release();
    }

    @Test
    void rebuiltShardsWaitForTheArmToo() throws Exception {
        release(store.read(Shards.id(1), 0, 3000));
        Runnable endIt = beginALongRead();
        CompletableFuture<WriteResult> written = CompletableFuture.supplyAsync(
                () -> store.putAllInBackground(List.of(Shards.put(Shards.id(2), Shards.bytes(2, 3000)))).getFirst().join(),
                Thread.ofPlatform().name("rebuild-" + root.getFileName() + "-0")::start);
        try {
            await().until(() -> waitingForRoom(root) == 1);
            assertThat(written).isNotDone();
        } finally {
            endIt.run();
        }
        assertThat(get(written)).isInstanceOf(WriteResult.Stored.class);
    }

    @Test
    void takesSeveralWhereOnlyRepairWrites() throws Exception {
        get(putLarge(store.openShardWriteInBackground("rebuild", Shards.head(Shards.id(2), LARGE)), 2));
        Runnable endIt = beginALongRead();
        try {
            release(readForRepair());
            assertThat(store.seeksForRepair()).isTrue();
        } finally {
            endIt.run();
        }
        await().until(() -> !store.seeksForRepair());
    }
}
