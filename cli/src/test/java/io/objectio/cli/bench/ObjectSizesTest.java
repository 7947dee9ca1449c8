package io.objectio.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectSizesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"4096|4KiB", "0|0B", "4KiB|4KiB", "4KiB..64MiB|4KiB..64MiB", "4KiB:80,1MiB:20|4KiB:80,1MiB:20",
            "100,1MB..2MB:3|100B:1,1MB..2MB:3"})
    void readsWhatItWrites(String given, String written) {
        ObjectSizes sizes = ObjectSizes.parse(given);
        assertThat(sizes).hasToString(written);
        assertThat(ObjectSizes.parse(written)).isEqualTo(sizes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "large", "-1", "4KiB,", "4KiB:0", "4KiB:few", "1MiB..4KiB", "4KiB..", "4KiB..8KiB..16KiB", "4KiB:1:2"})
    void refusesWhatIsNoSize(String given) {
        assertThatThrownBy(() -> ObjectSizes.parse(given)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("size");
    }

    @Test
    void anyHundredObjectsInARowHaveTheSharesOfTheWeights() {
        ObjectSizes sizes = ObjectSizes.parse("4KiB:80,1MiB:20");
        for (long first = 0; first < 10_000; first += 7) {
            assertThat(LongStream.range(first, first + 100).filter(object -> sizes.ofObject(object) == 4096).count()).isBetween(78L, 82L);
        }
        assertThat(sizes.mean()).isEqualTo(0.8 * 4096 + 0.2 * (1 << 20));
    }

    @Test
    void eachDoublingOfARangeIsAsOftenAsEveryOther() {
        ObjectSizes sizes = ObjectSizes.parse("4KiB..64KiB");
        long[] sample = LongStream.range(0, 10_000).map(sizes::ofObject).toArray();
        assertThat(LongStream.of(sample)).allMatch(size -> size >= 4096 && size <= 65_536);
        for (long from = 4096; from < 65_536; from *= 2) {
            long lowest = from;
            assertThat(LongStream.of(sample).filter(size -> size >= lowest && size < 2 * lowest).count()).isBetween(2_490L, 2_510L);
        }
        assertThat(LongStream.of(sample).average().orElseThrow()).isCloseTo(sizes.mean(), within(20.0));
    }

    @Test
    void aRangeHasBothItsEnds() {
        ObjectSizes sizes = ObjectSizes.parse("0..2");
        assertThat(LongStream.range(0, 100).map(sizes::ofObject).distinct().sorted()).containsExactly(0L, 1L, 2L);
    }
}
