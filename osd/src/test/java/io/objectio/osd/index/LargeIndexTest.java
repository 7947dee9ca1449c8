package io.objectio.osd.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.ThreadReads;
import io.objectio.common.files.Trees;
import io.objectio.common.id.ShardId;
import io.objectio.osd.store.Shards;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The indexes of full disks are many times their memory. Here the memory is small. */
class LargeIndexTest {
    private static final int ROWS = 200_000;
    private static final int LOOKS = 200;
    private static final Optional<IndexEntry> ENTRY = Optional.of(new IndexEntry(IndexEntry.Kind.SHARD, 1, 2, 3, 4, 5, 6, 0));

    @TempDir
    private Path folder;

    @BeforeEach
    void fill() throws IndexException {
        try (IndexMemory memory = new IndexMemory(64 << 20); ShardIndex index = new RocksShardIndex(folder, memory)) {
            write(index, ENTRY);
        }
    }

    private static void write(ShardIndex index, Optional<IndexEntry> entry) throws IndexException {
        Map<ShardId, Optional<IndexEntry>> rows = new LinkedHashMap<>();
        IntStream.range(0, ROWS).forEach(i -> rows.put(Shards.id(i), entry));
        index.write(new IndexBatch(rows, index.position(), index.totals()));
        index.flush();
    }

    @Test
    void lookUpReadsAFewBlocksAndNotTheFilterOfAWholeFile() throws Exception {
        try (IndexMemory memory = new IndexMemory(128 << 10); ShardIndex index = new RocksShardIndex(folder, memory)) {
            assertThat(index.find(Shards.id(0))).isEqualTo(ENTRY);
            long before = ThreadReads.bytes();
            for (int i = 0; i < ROWS; i += ROWS / LOOKS) {
                assertThat(index.find(Shards.id(i))).isEqualTo(ENTRY);
            }
            assertThat((ThreadReads.bytes() - before) / LOOKS).isLessThan(16 << 10);
        }
    }

    @Test
    void reclaimingThatWasStoppedIsNoFailureAndLeavesTheIndexWritable() throws Exception {
        try (IndexMemory memory = new IndexMemory(64 << 20); ShardIndex index = new RocksShardIndex(folder, memory)) {
            write(index, Optional.empty());
            List<Path> files = Trees.files(folder);
            index.stopReclaiming();
            index.reclaim();
            assertThat(Trees.files(folder)).isEqualTo(files);
            write(index, ENTRY);
        }
    }
}
