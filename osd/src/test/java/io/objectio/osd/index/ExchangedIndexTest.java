package io.objectio.osd.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.files.Trees;
import io.objectio.common.id.DiskId;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExchangedIndexTest {
    @Test
    @DisplayName("D9: an index that is flushed and closed when another disk has taken its path changes none of that one's files")
    void leavesAnotherIndexAtItsPathAlone(@TempDir Path folder) throws Exception {
        Path path = folder.resolve("index");
        Path other = folder.resolve("other");
        try (IndexMemory memory = new IndexMemory(8 << 20)) {
            try (RocksShardIndex index = new RocksShardIndex(other, memory)) {
                index.claim(new DiskId(0, 2));
                index.flush();
            }
            Map<Path, Integer> files = Trees.checksums(other);
            // So that its files have higher numbers: RocksDB takes the lower ones for its own of before.
            new RocksShardIndex(path, memory).close();

            try (RocksShardIndex index = new RocksShardIndex(path, memory)) {
                index.claim(new DiskId(0, 1));
                Trees.exchange(path, other);
                assertThatThrownBy(index::flush).hasMessageEndingWith(path + " is gone or is another one");
            }

            assertThat(Trees.checksums(path)).isEqualTo(files);
        }
    }
}
