package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.protocol.osd.OsdResponse.BlobSummed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgreedSumsTest {
    private static final BlobSummed RIGHT = new BlobSummed(1, CrcList.of(0, 1, 2, 3, 4, 5), List.of());

    /** Disks have the first shards; all that is made with the wrong one among the sources is wrong. */
    private static Optional<BlobSummed> of(int shards, int wrong) {
        SortedMap<Integer, Integer> crcs = new TreeMap<>();
        IntStream.range(0, shards).forEach(index -> crcs.put(index, index == wrong ? 99 : index));
        return AgreedSums.of(crcs, 4, indexes -> {
            List<Integer> sources = indexes.subList(0, 4);
            int[] made = IntStream.range(0, 6).map(index -> sources.contains(index) ? crcs.getOrDefault(index, -1) : -1).toArray();
            return sources.contains(wrong) ? new BlobSummed(2, CrcList.of(made), List.of()) : RIGHT;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    @DisplayName("S76: a forgotten blob is taken in by its five right shards, whichever is the wrong one")
    void fiveOutvoteOne(int wrong) { assertThat(of(6, wrong)).contains(RIGHT); }

    @Test
    void fiveThatDifferAreLeftAndFourThatCannotAreTaken() {
        assertThat(of(5, 1)).isEmpty();
        assertThat(of(5, 4)).isEmpty();
        assertThat(of(5, -1)).contains(RIGHT);
        assertThat(of(4, -1)).contains(RIGHT);
    }
}
