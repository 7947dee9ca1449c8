package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.store.Shards;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SegmentUseTest {
    private static IndexEntry at(long offset) { return new IndexEntry(IndexEntry.Kind.SHARD, 1, offset, 100, 0, 0, 0, 0); }

    @Test
    void whatIsDeletedWhileItsPageIsReadDoesNotLive() {
        SegmentUse use = new SegmentUse(2);
        var page = List.of(Map.entry(Shards.id(1), at(8192)), Map.entry(Shards.id(2), at(12_288)));

        use.changed(Shards.id(1), Optional.of(at(8192)), Optional.empty());
        use.count(Optional.empty(), page, true);

        assertThat(use.liveBytes(1)).isEqualTo(SegmentUse.recordBytes(at(12_288)));
    }
}
