package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Payload;
import io.objectio.common.buffer.ReadBuffers;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.CachedFile;
import io.objectio.osd.disk.DiskIo;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a disk reads for the cells that clients ask for (decision 0037). Its clock goes on with each read. */
class ReadAheadTest extends FaultyStoreFixture {
    private static final int IN_LOG = 1;
    private static final int IN_FILE = 2;
    private static final int LOG_BYTES = 3 * CELL + 1000;
    private static final int FILE_BYTES = 12 * CELL;
    private static final long SEEK_NANOS = Duration.ofMillis(10).toNanos();

    private record Fetch(long from, long to) {
        static Fetch cells(long from, long to) { return new Fetch(from * CELL, to * CELL); }
    }

    private final List<Fetch> fetched = new CopyOnWriteArrayList<>();
    private volatile long readNanos;
    private volatile Optional<ByteBuffer> inPageCache = Optional.empty();
    private DiskStore store;

    private final CachedFile cache = new CachedFile() {
        @Override
        public boolean read(ByteBuffer target, long offset) {
            return inPageCache.map(bytes -> target.put(0, bytes, (int) offset, target.remaining())).isPresent();
        }

        @Override
        public void fetch(long from, long to) { fetched.add(new Fetch(from, to)); }

        @Override
        public void close() {}
    };

    @BeforeEach
    void writeBoth() throws Exception {
        DiskIo io = (DiskIo) Proxy.newProxyInstance(DiskIo.class.getClassLoader(), new Class<?>[]{DiskIo.class}, (_, method, arguments) -> {
            try {
                return method.getName().equals("openCached") ? Optional.of(cache) : method.invoke(disk, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        store = new DiskStoreOpener(io, indexes, Clock.system(), () -> nanos.get() + disk.reads() * readNanos, RandomSource.seeded(3),
                memory, ledger)
                .open(root, CLUSTER, ROOMY, (_, _, _) -> {});
        get(store.put(Shards.put(Shards.id(IN_LOG), Shards.bytes(IN_LOG, LOG_BYTES))));
        get(putLarge(store.openShardWrite("me", Shards.head(Shards.id(IN_FILE), FILE_BYTES)), IN_FILE, FILE_BYTES));
    }

    @AfterEach
    void close() {
        store.close();
        assertThat(memory.inUse()).isZero();
    }

    private void clientsWait(long eachNanos) throws Exception {
        readNanos = eachNanos;
        for (int i = 0; i < 32; i++) {
            release(store.read(Shards.id(IN_LOG), 0, 1));
        }
    }

    private List<Fetch> fetchedFor(int shard, int cell) throws Exception {
        fetched.clear();
        try (Payload bytes = ((ShardRead.Intact) get(store.read(Shards.id(shard), (long) cell * CELL, CELL))).bytes()) {
            assertThat(bytes.bytes()).isEqualTo(Shards.bytes(shard, (cell + 1) * CELL).slice(cell * CELL, CELL));
            assertThat(memory.inUse()).as("held, of what a gateway has counted").isLessThanOrEqualTo(ReadBuffers.held(CELL));
        }
        return fetched;
    }

    @Test
    void flashReadsAndHoldsOnlyTheCell() throws Exception {
        clientsWait(300_000);
        for (int cell = 0; cell < 3; cell++) {
            assertThat(fetchedFor(IN_LOG, cell)).isEmpty();
            assertThat(fetchedFor(IN_FILE, cell)).isEmpty();
        }
    }

    @Test
    void secondCellInARowBringsTheRestOfItsWindow() throws Exception {
        clientsWait(SEEK_NANOS);
        assertThat(fetchedFor(IN_FILE, 2)).containsExactly(Fetch.cells(2, 3));
        assertThat(fetchedFor(IN_FILE, 3)).containsExactly(Fetch.cells(2, 8));
        assertThat(fetchedFor(IN_FILE, 7)).containsExactly(Fetch.cells(7, 8));
        assertThat(fetchedFor(IN_FILE, 8)).containsExactly(Fetch.cells(8, 16));
    }

    @Test
    void cellOfASmallShardBringsAllOfItAndAGranuleNothing() throws Exception {
        clientsWait(SEEK_NANOS);
        assertThat(fetched).isEmpty();
        assertThat(fetchedFor(IN_LOG, 0)).singleElement()
                .satisfies(all -> assertThat((int) (all.to() - all.from())).isBetween(LOG_BYTES, LOG_BYTES + 1000));
    }

    @Test
    void whatWasReadAheadIsCheckedAndIsNoReadOfTheDisk() throws Exception {
        clientsWait(SEEK_NANOS);
        fetchedFor(IN_FILE, 0);
        inPageCache = Optional.of(Shards.bytes(IN_FILE, FILE_BYTES).putLong(2 * CELL, 0));
        long reads = disk.reads();

        fetchedFor(IN_FILE, 1);

        assertThat(disk.reads()).isEqualTo(reads);
        assertThat(get(store.read(Shards.id(IN_FILE), 2 * CELL, CELL))).isInstanceOf(ShardRead.Corrupt.class);
    }

    @Test
    void isFoundOutAnewAfterAMinute() throws Exception {
        clientsWait(SEEK_NANOS);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(fetchedFor(IN_FILE, 0)).isEmpty();
        clientsWait(SEEK_NANOS);
        assertThat(fetchedFor(IN_FILE, 1)).isNotEmpty();
    }

    @Test
    @DisplayName("R23: where repair has met seeks, it does not come between the cells of even the first client")
    void whatRepairFoundCountsForClients() throws Exception {
        readNanos = SEEK_NANOS;
        for (int i = 0; i < 32; i++) {
            release(store.readInBackground(Shards.id(IN_LOG + i % 2), 0, CELL));
        }
        assertThat(fetched).isEmpty();
        assertThat(fetchedFor(IN_LOG, 0)).isNotEmpty();
    }
}
