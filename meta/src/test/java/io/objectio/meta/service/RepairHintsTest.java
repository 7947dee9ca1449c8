package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RepairHintsTest {
    private static final PgId PG = new PgId(0, 1, 1);

    private final RepairHints hints = new RepairHints();

    private static BlobId blob(long counter) { return new BlobId(SessionId.of(1, 1), counter); }

    private static Finding finding(long blob, int index) {
        return new Finding(new ShardId(PG, blob(blob), index), new DiskId(1, 1), Finding.Kind.CORRUPT);
    }

    @Test
    @DisplayName("R21: the same finding any number of times is one")
    void sameFindingIsKeptOnce() {
        assertThat(hints.add(List.of(finding(1, 0), finding(1, 0)))).isEqualTo(1);
        assertThat(hints.add(List.of(finding(1, 0)))).isZero();
        assertThat(hints.size()).isEqualTo(1);
    }

    @Test
    void takesTheOldestBlobsWithAllTheirDoubtedShards() {
        hints.add(List.of(finding(5, 3), finding(4, 0), finding(5, 1), finding(6, 2)));

        assertThat(hints.take(2)).containsExactly(new CheckedBlob(PG, blob(5), List.of(1, 3)), new CheckedBlob(PG, blob(4), List.of(0)));
        assertThat(hints.take(2)).containsExactly(new CheckedBlob(PG, blob(6), List.of(2)));
        assertThat(hints.take(2)).isEmpty();
    }

    @Test
    void isBounded() {
        hints.add(IntStream.range(0, RepairHints.MAX_HINTS + 10).mapToObj(i -> finding(i, 0)).toList());

        assertThat(hints.size()).isEqualTo(RepairHints.MAX_HINTS);
        assertThat(hints.has(finding(RepairHints.MAX_HINTS, 0).shard())).isFalse();
    }
}
