package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A rebuilt shard is not summed again, and still has to have the CRC of its commit")
class CellCheckTest {
    private static final int LENGTH = 100_000;
    private static final ShardId SHARD = Shards.id(1);

    private final ByteBuffer committed = Shards.bytes(1, LENGTH);
    private final CellCheck check = CellCheck.ofRebuilt(Shards.head(SHARD, LENGTH));

    @Test
    void takesTheBytesOfTheCommit() {
        assertThat(check.accept(Shards.crcs(SHARD, 0, committed), committed)).isEmpty();
        assertThat(check.complete(Crc.of(committed))).isEmpty();
    }

    @Test
    void refusesOtherBytes() {
        ByteBuffer other = Shards.bytes(2, LENGTH);

        assertThat(check.accept(Shards.crcs(SHARD, 0, other), other)).isEmpty();
        assertThat(check.complete(Crc.of(committed))).containsInstanceOf(WriteResult.BadCrc.class);
    }

    @Test
    void refusesWhatWasSummedForAnotherShard() {
        assertThat(check.accept(Shards.crcs(Shards.id(2), 0, committed), committed)).isEmpty();
        assertThat(check.complete(Crc.of(committed))).containsInstanceOf(WriteResult.BadCrc.class);
    }
}
