package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DamagedCellTest extends FaultyStoreFixture {
    private static final int CELL = 256 << 10;

    @ParameterizedTest(name = "a shard of {0} bytes")
    @ValueSource(ints = {2 * CELL, 8 * CELL})
    @DisplayName("A cell that was damaged on its way is refused: only the CRCs of a rebuild of this process are believed")
    void isRefusedThoughItsCrcsAreThoseOfTheGoodBytes(int length) throws Exception {
        ShardId shard = Shards.id(1);
        ByteBuffer damaged = Shards.bytes(1, CELL);
        damaged.put(70_000, (byte) ~damaged.get(70_000));
        try (DiskStore store = new DiskStoreOpener(disk, indexes, Clock.system(), nanos::get, RandomSource.seeded(3), memory, ledger)
                .open(root, CLUSTER, CONFIG, (_, _, _) -> {})) {
            ShardWrite write = ((WriteOpening.Opened) store.openShardWrite("connection", Shards.head(shard, length))).write();

            assertThat(get(write.append(Shards.crcs(shard, 0, Shards.bytes(1, CELL)), Shards.payload(damaged))))
                    .isInstanceOfSatisfying(WriteResult.BadCrc.class, bad -> assertThat(bad.granule()).isEqualTo(1));
        }
    }
}
