package io.objectio.meta.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.common.files.ThreadReads;
import io.objectio.common.files.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;

class RocksRowStoreTest extends RowStoreContract {
    private static final RocksMemory MEMORY = new RocksMemory(16 << 20);

    @AfterAll
    static void closeMemory() { MEMORY.close(); }

    @Override
    RowStore create(Path in) throws IOException { return RocksRowStore.open(in, MEMORY); }

    @Override
    RowStore openCheckpoint(Path checkpoint) throws IOException { return RocksRowStore.open(checkpoint, MEMORY); }

    @Test
    void findsEverythingAgainAfterACleanClose() throws IOException {
        put(7, "a", "1");
        store().close();
        try (RowStore again = create(folder.resolve("store")); RowView view = again.view()) {
            assertThat(again.applied()).isEqualTo(new Applied(1, 7));
            assertThat(again.flushed()).isEqualTo(new Applied(1, 7));
            assertThat(keys(view, "", "z")).containsExactly("a");
        }
    }

    @Test
    @DisplayName("Another store that has taken the path is left as it is: a flush would overwrite its files, and a close remove them")
    void leavesAnotherStoreAtItsPathAlone() throws IOException {
        Path path = folder.resolve("store");
        try (RowStore other = create(folder.resolve("other"))) {
            other.commit(other.batch(), new Applied(1, 1));
        }
        Map<Path, Integer> files = Trees.checksums(folder.resolve("other"));
        put(1, "a", "1");
        store().close();
        RowStore own = create(path);
        own.commit(own.batch(), new Applied(1, 2));

        Trees.exchange(path, folder.resolve("other"));
        assertThatThrownBy(() -> own.checkpoint(folder.resolve("next"))).hasMessage(path + " is gone or is another one");
        own.close();

        assertThat(Trees.checksums(path)).isEqualTo(files);
        try (RowStore moved = create(folder.resolve("other"))) {
            assertThat(moved.applied()).isEqualTo(new Applied(1, 2));
        }
    }

    @Test
    void whatRocksDbSaysOfItsWorkDoesNotGrowWithEachFlush() throws IOException {
        put(1, "a", "1");
        store().flush();
        store().close();
        assertThat(folder.resolve("store/LOG")).content().doesNotContain("flush_finished");
    }

    @Test
    void theFirstRowOfAFamilyIsSeenFromItsCommitOn() throws IOException {
        try (RowView before = store().view()) {
            RowBatch batch = store().batch();
            batch.put(Family.EXCEPTIONS, key("a"), key("1"));
            store().commit(batch, new Applied(1, 1));
            assertThat(before.get(Family.EXCEPTIONS, key("a"))).isEmpty();
            assertThat(before.any(Family.EXCEPTIONS, key("a"), key("b"))).isFalse();
        }
        assertThatTheExceptionIsSeen(store());
        store().close();
        try (RowStore again = create(folder.resolve("store"))) {
            assertThatTheExceptionIsSeen(again);
        }
    }

    private static void assertThatTheExceptionIsSeen(RowStore rows) {
        try (RowView after = rows.view()) {
            assertThat(after.get(Family.EXCEPTIONS, key("a"))).isPresent();
            assertThat(after.any(Family.EXCEPTIONS, key("a"), key("b"))).isTrue();
            assertThat(after.floor(Family.EXCEPTIONS, key("a"), key("b"))).isPresent();
        }
    }

    @Test
    void canBeOpenedAgainWhenItsLastFlushHasFailed() throws IOException {
        put(1, "a", "1");
        store().flush();
        put(2, "b", "2");
        Path home = folder.resolve("store");
        List<Path> inTheWay = IntStream.range(0, 100).mapToObj(number -> home.resolve("%06d.sst".formatted(number)))
                .filter(Files::notExists).toList();
        for (Path name : inTheWay) {
            Files.createDirectory(name);
        }
        assertThatThrownBy(store()::close).isInstanceOf(StoreFailure.class).message().contains(home + "/0").doesNotContain("/proc/");
        for (Path name : inTheWay) {
            Files.deleteIfExists(name);
        }
        try (RowStore again = create(home)) {
            assertThat(again.applied()).isEqualTo(new Applied(1, 1));
        }
    }

    /** Row R4: a copy of the files as a crash would leave them is the state at the last flush, index and rows of all families together. */
    @Test
    void isAfterACrashWhatItWasAtTheLastFlush() throws IOException {
        RowBatch batch = store().batch();
        batch.put(Family.BLOBS, key("a"), key("1"));
        batch.put(Family.PGS, key("a"), key("1"));
        store().commit(batch, new Applied(1, 1));
        store().flush();
        put(2, "b", "2");

        Path crashed = folder.resolve("crashed");
        copy(folder.resolve("store"), crashed);

        try (RowStore found = create(crashed); RowView view = found.view()) {
            assertThat(found.applied()).isEqualTo(new Applied(1, 1));
            assertThat(keys(view, "", "z")).containsExactly("a");
            assertThat(view.get(Family.PGS, key("a"))).isPresent();
        }
    }

    @Test
    @DisplayName("S47: of a long log a member replays the last thousand entries after a crash, as others may wait for it")
    void flushesByItselfNowAndThen() {
        put(1, "a", "1");
        put(1_001, "b", "2");
        put(1_002, "c", "3");

        AtomicInteger copies = new AtomicInteger();
        await().dontCatchUncaughtExceptions().ignoreExceptions().untilAsserted(() -> {
            // It flushes in the background: a copy in the middle does not open, or is older.
            Path crashed = folder.resolve("crashed" + copies.incrementAndGet());
            copy(folder.resolve("store"), crashed);
            try (RowStore found = create(crashed)) {
                assertThat(found.applied()).isEqualTo(new Applied(1, 1_001));
            }
        });
    }

    @Test
    @DisplayName("a short range costs nothing for the thousands of rows behind it that were deleted: metadata stood still after a disk's sweep")
    void endsWhereARangeEnds() throws IOException {
        try (RocksRowStore swept = swept(1000)) {
            assertThat(deletedRowsPassed(swept, view -> {
                assertThat(view.any(Family.CONDEMNED, key("a"), key("b"))).isFalse();
                assertThat(view.floor(Family.CONDEMNED, key("c"), key("d"))).isEmpty();
            })).isLessThan(10);
        }
    }

    @Test
    @DisplayName("many deleted rows are not walked over for long: each heartbeat did so after a disk's sweep, and lookups waited behind it")
    void forgetsDeletedRowsThatAreInTheWay() throws IOException {
        try (RocksRowStore swept = swept(20_000)) {
            Consumer<RowView> look = view -> assertThat(view.any(Family.CONDEMNED, key("b"), key("c"))).isFalse();
            assertThat(deletedRowsPassed(swept, look)).isEqualTo(20_000);

            swept.commit(swept.batch(), new Applied(1, 3));

            await().dontCatchUncaughtExceptions().until(() -> deletedRowsPassed(swept, look) == 0);
        }
    }

    @Test
    @DisplayName("R23: nor in a store that is only read, where no commit follows the sweep")
    void forgetsDeletedRowsWhenCommitsPause() throws IOException {
        try (RocksRowStore swept = swept(20_000)) {
            swept.rest();

            await().dontCatchUncaughtExceptions()
                    .until(() -> deletedRowsPassed(swept, view -> view.any(Family.CONDEMNED, key("b"), key("c"))) == 0);
        }
    }

    /** So many rows that begin with b were flushed and then deleted. */
    private RocksRowStore swept(int count) throws IOException {
        RocksRowStore swept = RocksRowStore.open(folder.resolve("swept"), MEMORY);
        RowBatch rows = swept.batch();
        IntStream.range(0, count).forEach(i -> rows.put(Family.CONDEMNED, key("b" + i), key("1")));
        swept.commit(rows, new Applied(1, 1));
        swept.flush();
        RowBatch deletions = swept.batch();
        IntStream.range(0, count).forEach(i -> deletions.delete(Family.CONDEMNED, key("b" + i)));
        swept.commit(deletions, new Applied(1, 2));
        return swept;
    }

    private static long deletedRowsPassed(RocksRowStore store, Consumer<RowView> reading) {
        store.database().setPerfLevel(PerfLevel.ENABLE_COUNT);
        try (RowView view = store.view()) {
            PerfContext passed = store.database().getPerfContext();
            passed.reset();
            reading.accept(view);
            return passed.getInternalDeleteSkippedCount();
        } finally {
            store.database().setPerfLevel(PerfLevel.DISABLE);
        }
    }

    @Test
    void refusesToOpenWhileAnotherHasIt() {
        assertThatThrownBy(() -> create(folder.resolve("store"))).isInstanceOf(IOException.class).hasMessageContaining("does not open");
    }

    @Test
    void reportsADamagedBlockAsFailureAndNeverAsAbsence() throws IOException {
        put(1, "a", "1".repeat(5000));
        store().close();
        List<Path> tables = files(folder.resolve("store")).stream().filter(file -> file.toString().endsWith(".sst")).toList();
        assertThat(tables).isNotEmpty();
        for (Path table : tables) {
            byte[] bytes = Files.readAllBytes(table);
            bytes[10] ^= 1;
            Files.write(table, bytes);
        }
        assertThatThrownBy(() -> {
            try (RowStore damaged = create(folder.resolve("store")); RowView view = damaged.view()) {
                view.get(Family.BLOBS, key("a"));
            }
        }).isInstanceOfAny(StoreFailure.class, IOException.class);
        assertThatThrownBy(() -> create(folder.resolve("store"))).as("a process that ended there does not go on from it")
                .isInstanceOf(IOException.class).hasMessageContaining("damage was found");
    }

    @Test
    void staysOpenForAViewThatIsClosedLater() {
        put(1, "a", "1");
        RowView view = store().view();
        store().close();
        assertThat(keys(view, "", "z")).containsExactly("a");
        view.close();
        assertThatThrownBy(() -> store().view()).isInstanceOf(IllegalStateException.class);
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (Path file : files(from)) {
            if (!file.getFileName().toString().equals("LOCK")) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void lookUpInAStoreThatHasOutgrownItsMemoryReadsAFewBlocks() throws IOException {
        RowBatch batch = store().batch();
        IntStream.range(0, 200_000).forEach(i -> batch.put(Family.CURRENT, key("k" + i), key("1")));
        store().commit(batch, new Applied(1, 1));
        store().close();
        try (RocksMemory little = new RocksMemory(128 << 10);
                RowStore again = RocksRowStore.open(folder.resolve("store"), little);
                RowView view = again.view()) {
            long before = ThreadReads.bytes();
            IntStream.range(0, 200).forEach(i -> assertThat(view.get(Family.CURRENT, key("k" + i * 1000))).isPresent());
            assertThat((ThreadReads.bytes() - before) / 200).isLessThan(24 << 10);
        }
    }
}
