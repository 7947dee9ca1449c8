package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.CodingScheme;
import io.objectio.gateway.read.ReadUnavailableException;
import io.objectio.protocol.meta.MetaResponse;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** One shard is gone and four others are damaged, each in another granule: one cell alone is good as a whole. */
class DamagedInPartsTest {
    private static final int GRANULE = 64 << 10;

    private final byte[] bytes = DataPath.bytes(1_000_001, 1);
    private DataPath path;
    private MetaResponse.ObjectFound found;

    @BeforeEach
    void damage() throws Exception {
        path = new DataPath(6, 1, new CodingScheme(4, 2, 4 * GRANULE));
        found = path.put(bytes);
        path.disk(6).stored().clear();
        for (int disk = 1; disk <= 4; disk++) {
            flip(disk, disk - 1);
        }
    }

    @AfterEach
    void close() { path.close(); }

    private void flip(int disk, int granule) { path.disk(disk).stored().firstEntry().getValue().bytes()[granule * GRANULE + 7] ^= 1; }

    @Test
    @DisplayName("R9: an object and any range of it are read as long as four shards have each granule")
    void goodPartsAreEnough() throws Exception {
        assertThat(path.get(found, 0, bytes.length - 1)).isEqualTo(bytes);
        Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            int first = random.nextInt(bytes.length);
            int last = random.nextInt(first, bytes.length);
            assertThat(Arrays.mismatch(path.get(found, first, last), Arrays.copyOfRange(bytes, first, last + 1)))
                    .as("first wrong byte of %d to %d", first, last).isNegative();
        }
    }

    @Test
    void needsNoWordFromTheMetadata() throws Exception {
        path.meta.refresh(_ -> {
            throw new AssertionError("it may be away for as long as a client waits");
        });

        assertThat(path.get(found, 0, bytes.length - 1)).isEqualTo(bytes);
    }

    @Test
    @DisplayName("R9: a granule that three shards lack breaks the read")
    void tooFewOfOneGranuleAreNot() {
        flip(5, 2);

        assertThatThrownBy(() -> path.get(found, 0, bytes.length - 1)).isInstanceOf(ReadUnavailableException.class);
    }
}
