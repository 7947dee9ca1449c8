package io.objectio.osd.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.osd.store.Shards;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexWalkTest {
    private static final int SHARDS = 200;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void findsWhatAMapHasInAnyOrderAmongDeletedAndFlushedRows() throws IndexException {
        Random random = new Random(1);
        Map<ShardId, Optional<IndexEntry>> model = new HashMap<>();
        try (IndexMemory memory = new IndexMemory(8 << 20); RocksShardIndex index = new RocksShardIndex(folder, memory)) {
            for (int round = 0; round < 300; round++) {
                List<ShardId> asked = new ArrayList<>(random.ints(round % SHARDS, 0, SHARDS).mapToObj(Shards::id).toList());
                if (round % 2 == 0) {
                    Collections.sort(asked);
                }
                assertThat(index.findAll(asked)).as("round %d", round)
                        .isEqualTo(asked.stream().map(shard -> model.getOrDefault(shard, Optional.empty())).toList());

                Map<ShardId, Optional<IndexEntry>> rows = new HashMap<>();
                for (int i = 0; i < 5; i++) {
                    rows.put(Shards.id(random.nextInt(SHARDS)), random.nextInt(3) == 0
                            ? Optional.empty()
                            : Optional.of(new IndexEntry(IndexEntry.Kind.SHARD, round, 4096L * i, 100, 0, random.nextInt(), round, 0)));
                }
                index.write(new IndexBatch(rows, ReplayPosition.START, IndexTotals.NONE));
                model.putAll(rows);
                if (round % 50 == 49) {
                    index.flush();
                }
            }
        }
    }
}
