package io.objectio.osd.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.ShardId;
import io.objectio.osd.store.Shards;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.util.Environment;

/** Native memory that is used after it was freed ends the process: a store that stopped while a disk was being opened once did. */
class IndexMemoryTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void indexThatIsOpenedWhenTheMemoryIsClosedIsRefused() throws IndexException {
        IndexMemory memory = new IndexMemory(8 << 20);
        new RocksShardIndex(folder, memory).close();
        memory.close();
        assertThatThrownBy(() -> new RocksShardIndex(folder, memory)).isInstanceOf(IndexException.class)
                .hasMessageContaining("is stopping");
    }

    @Test
    void indexThatIsOpenGoesOnWhenTheMemoryIsClosed() throws IndexException {
        IndexMemory memory = new IndexMemory(8 << 20);
        RocksShardIndex index = new RocksShardIndex(folder, memory);
        memory.close();
        ShardId shard = Shards.id(1);
        assertThat(index.find(shard)).isEqualTo(Optional.empty());
        index.flush();
        index.close();
        assertThat(memory.hold()).isFalse();
    }

    /** Named wrongly, it would be unpacked into the temporary directory at each start, and nobody would notice. That it loads is seen by whatever starts a store. */
    @Test
    void libraryIsFoundInItsJar() { assertThat(ClassLoader.getSystemResource(Environment.getJniLibraryFileName("rocksdb"))).isNotNull(); }

    @Test
    void threadThatComesBackAfterTheCloseIsRefused() throws IndexException {
        try (IndexMemory memory = new IndexMemory(8 << 20)) {
            RocksShardIndex index = new RocksShardIndex(folder, memory);
            index.close();
            index.stopReclaiming();
            List<ThrowingCallable> calls = List.of(() -> index.find(Shards.id(1)), () -> index.findAll(List.of(Shards.id(1))),
                    () -> index.list(Optional.empty(), 1), () -> index.write(new IndexBatch(Map.of(), index.position(), index.totals())),
                    index::flush, index::reclaim);
            calls.forEach(call -> assertThatThrownBy(call).isInstanceOf(IndexException.class).hasMessageContaining("is closed"));
        }
    }
}
