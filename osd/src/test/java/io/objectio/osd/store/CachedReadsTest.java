package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.files.Trees;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.CachedFile;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large shard that is read again is answered from the page cache by whoever asks; what happens to it meanwhile is not missed. */
class CachedReadsTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final ShardId SHARD = Shards.id(1);
    private static final int CELL = 256 << 10;

    @TempDir
    private Path folder;
    private final AtomicLong nanos = new AtomicLong();
    /** How each file was opened. */
    private final Queue<DiskIo.Mode> opened = new ConcurrentLinkedQueue<>();
    private final AtomicLong readsPastTheCache = new AtomicLong();
    private final SwitchedDiskIo files = new SwitchedDiskIo(watched(new FileDiskIo()));
    private final IndexMemory indexMemory = new IndexMemory(8 << 20);
    private final ReadMemory memory = new ReadMemory(12L << 20);
    private final ByteBuffer bytes = Shards.bytes(1, 4 * CELL);
    private Path root;
    private DiskStore store;

    @BeforeEach
    void shardThatWasReadTwice() throws DiskRefused, IOException {
        root = folder.resolve("disk1");
        new DiskFormatter(files, Clock.system(), RandomSource.seeded(1)).format(root, CLUSTER, new OsdId("osd1"), Incarnation.of(1, 1));
        store = new DiskStoreOpener(files, path -> new RocksShardIndex(path, indexMemory), Clock.system(), nanos::get,
                RandomSource.seeded(2),
                memory, new SpaceLedger()).open(root, CLUSTER, DiskStoreConfig.DEFAULT, (_, _, _) -> {});
        write(SHARD);
        Optional<CachedFile> probe = files.openCached(file());
        assumeThat(probe).as("preadv2 with RWF_NOWAIT").isPresent();
        probe.get().close();
        for (int round = 0; round < 2; round++) {
            for (int at = 0; at < bytes.remaining(); at += CELL) {
                assertIntact(SHARD, store.read(SHARD, at, CELL), at);
            }
        }
    }

    private void write(ShardId shard) {
        ShardWrite write = ((WriteOpening.Opened) store.openShardWrite("me", Shards.head(shard, bytes.remaining()))).write();
        for (int at = 0; at < bytes.remaining(); at += CELL) {
            ByteBuffer cell = bytes.slice(at, CELL);
            CompletableFuture<WriteResult> _ = write.append(Shards.crcs(shard, at, cell), Shards.payload(cell));
        }
        assertThat(write.finish(Crc.of(bytes), Shards.manifest(shard)).join()).isInstanceOf(WriteResult.Stored.class);
    }

    @AfterEach
    void close() {
        files.switchOff();
        store.close();
        indexMemory.close();
        assertThat(memory.inUse()).isZero();
    }

    private DiskIo watched(DiskIo io) {
        return (DiskIo) Proxy.newProxyInstance(DiskIo.class.getClassLoader(), new Class<?>[]{DiskIo.class}, (_, method, arguments) -> {
            if (method.getName().equals("open")) {
                opened.add((DiskIo.Mode) arguments[1]);
            }
            try {
                Object result = method.invoke(io, arguments);
                return result instanceof DiskFile file && arguments[1] == DiskIo.Mode.READ_DIRECT ? counted(file) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private DiskFile counted(DiskFile file) {
        return (DiskFile) Proxy.newProxyInstance(DiskFile.class.getClassLoader(), new Class<?>[]{DiskFile.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("read")) {
                        readsPastTheCache.incrementAndGet();
                    }
                    return method.invoke(file, arguments);
                });
    }

    private Path file() throws IOException { return Trees.files(root.resolve("large")).getFirst(); }

    private void assertIntact(ShardId shard, CompletableFuture<ShardRead> read, int at) {
        assertBytes(shard, (ShardRead.Intact) read.join(), at);
    }

    private void assertBytes(ShardId shard, ShardRead.Found found, int at) {
        assertThat(found.bytes().bytes()).isEqualTo(bytes.slice(at, CELL));
        assertThat(found.granuleCrcs()).isEqualTo(Shards.crcs(shard, at, bytes.slice(at, CELL)));
        found.bytes().release();
    }

    @Test
    void isAnsweredAtOnceForASecondAndThenItsFileIsLookedForAgain() throws IOException {
        assumeThat(Files.getFileStore(folder).type()).as("a file system with RWF_NOWAIT").isNotEqualTo("tmpfs");
        Files.delete(file());
        CompletableFuture<ShardRead> read = store.read(SHARD, CELL, CELL);
        assertThat(read).isCompleted();
        assertIntact(SHARD, read, CELL);
        nanos.addAndGet(1_000_000_001);
        assertThat(store.read(SHARD, CELL, CELL).join()).isInstanceOf(ShardRead.Corrupt.class);
    }

    @Test
    void aByteThatRottedIsNotServedAndTheOtherCellsAre() throws IOException {
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[]{(byte) ~bytes.get(CELL + 5)}), CELL + 5);
        }
        assertThat(store.read(SHARD, CELL, CELL).join()).isInstanceOf(ShardRead.Corrupt.class);
        assertThat(store.stats().errorCount()).isEqualTo(1);
        assertIntact(SHARD, store.read(SHARD, 2 * CELL, CELL), 2 * CELL);
    }

    @Test
    void aDiskThatIsSwitchedToFailFailsItsReads() {
        files.switchOn(root, DiskFault.EIO);
        assertThat(store.read(SHARD, 0, CELL).join()).isInstanceOf(ShardRead.Unavailable.class);
        assertThat(store.stats().state()).isNotEqualTo(DiskState.HEALTHY);
    }

    @Test
    void aDeletedShardIsAbsentAndItsSpaceIsBack() throws IOException {
        store.delete(List.of(SHARD)).join();
        assertThat(store.read(SHARD, 0, CELL).join()).isEqualTo(new ShardRead.Absent(SHARD));
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            assertThat(open.map(CachedReadsTest::target).filter(path -> path.startsWith(root.resolve("large").toString()))).isEmpty();
        }
    }

    /** Each rebuild reads large shards once: neither the next one nor the first client after them is a reason to keep them in memory. */
    @Test
    void whatRebuildsReadStaysOutOfThePageCache() {
        ShardId shard = Shards.id(2);
        write(shard);
        opened.clear();
        for (int round = 0; round < 2; round++) {
            assertBytes(shard, (ShardRead.Unchecked) store.readInBackground(shard, CELL, CELL).join(), CELL);
        }
        assertIntact(shard, store.read(shard, CELL, CELL), CELL);
        assertThat(opened).containsOnly(DiskIo.Mode.READ_ONCE).hasSize(3);
        assertIntact(shard, store.read(shard, CELL, CELL), CELL);
        assertThat(opened).last().isEqualTo(DiskIo.Mode.READ);
    }

    /** They are read past the page cache in whole blocks, and begin and end anywhere in them. */
    @Test
    void smallShardsThatAreNeighboursAreOneRead() {
        LongStream.rangeClosed(10, 16).mapToObj(Shards::id).map(shard -> store.put(Shards.put(shard, smallBytes(shard)))).toList()
                .forEach(put -> assertThat(put.join()).isInstanceOf(WriteResult.Stored.class));
        List<ShardId> small = LongStream.of(15, 10, 16, 12, 11, 14).mapToObj(Shards::id).toList();
        readsPastTheCache.set(0);
        opened.clear();
        ShardsRead read = store.readSmall(small).join();
        assertThat(opened).containsOnly(DiskIo.Mode.READ_DIRECT).hasSize(1);
        assertThat(readsPastTheCache).as("those before 13, and those behind it").hasValue(2);
        for (int i = 0; i < small.size(); i++) {
            ShardsRead.Part part = read.parts().get(i).orElseThrow();
            assertThat(read.bytes().bytes().slice(part.at(), part.length())).isEqualTo(smallBytes(small.get(i)));
            assertThat(part.manifest()).isEqualTo(Shards.manifest(small.get(i)));
        }
        read.bytes().release();
    }

    private static ByteBuffer smallBytes(ShardId shard) {
        long number = shard.blob().counter();
        return Shards.bytes(number, (int) (number * 2501));
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException gone) {
            return "";
        }
    }
}
