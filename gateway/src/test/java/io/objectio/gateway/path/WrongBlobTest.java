package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.gateway.read.ReadUnavailableException;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards that pass all their own checks, and together are not what the writer had: bad memory while it encoded, say. */
class WrongBlobTest {
    @ParameterizedTest
    @ValueSource(ints = {100_000, 600_000})
    void itsEndNeverReachesTheClient(int size) throws Exception {
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS)) {
            MetaResponse.ObjectFound right = path.put(DataPath.bytes(size, 1));
            MetaResponse.BlobRow blob = right.blobs().getFirst();
            MetaResponse.ObjectFound wrong = new MetaResponse.ObjectFound(right.version(), right.extents(),
                    List.of(new MetaResponse.BlobRow(blob.pg(),
                            blob.pgEpoch(), blob.blob(), blob.length(), blob.plainCrc() ^ 1, blob.shardCrcs(), List.of())),
                    false);
            AtomicLong sent = new AtomicLong();

            assertThatThrownBy(() -> path.reader.read(wrong, 0, size - 1, payload -> {
                sent.addAndGet(payload.length());
                payload.release();
            })).isInstanceOf(ReadUnavailableException.class).hasMessageContaining("plain CRC");

            assertThat(sent).hasValueLessThan(size);
            assertThat(path.findings.wrongBlobCount()).isOne();
        }
    }

    @Test
    @DisplayName("R8: a shard that is not the committed one gives no byte to a range, nor to what is decoded")
    void aWrongShardIsReadAround() throws Exception {
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS)) {
            byte[] bytes = DataPath.bytes(600_000, 1);
            MetaResponse.ObjectFound found = path.put(bytes);
            for (int disk : List.of(1, 5)) {
                path.disk(disk).falsify(path.disk(disk).stored().firstKey(), 7);
            }

            assertThat(path.get(found, 0, 99)).isEqualTo(Arrays.copyOf(bytes, 100));
            assertThat(path.get(found, 0, bytes.length - 1)).isEqualTo(bytes);
            assertThat(path.findings.corruptCount()).isPositive();
        }
    }

    @Test
    @DisplayName("S61: bytes that change in the gateway fail their PUT, as the parity may be made of them, and no disk is blamed")
    void whatIsSpoiltInMemoryIsNotCommitted() throws Exception {
        try (DataPath path = new DataPath(6, 2, DataPath.SMALL_CELLS)) {
            byte[] bytes = DataPath.bytes(200_000, 1);
            path.disk(1).spoilSender();

            assertThatThrownBy(() -> path.put(bytes)).hasMessageContaining("changed in the memory of this gateway");

            assertThat(path.meta.submitted()).noneMatch(Mutation.CommitObject.class::isInstance);
            path.put(bytes);
            assertThat(path.lastBody().blobs().getFirst().durable()).hasSize(6);
        }
    }
}
