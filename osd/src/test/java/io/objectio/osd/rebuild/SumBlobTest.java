package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.SumBlob.Run;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A blob that no row names is summed up from any four of its shards: what its commit has to name. */
@Timeout(60)
class SumBlobTest {
    private RebuildFixture fixture;

    @BeforeEach
    void open() throws Exception { fixture = new RebuildFixture(); }

    @AfterEach
    void close() throws Exception { fixture.close(); }

    private Message sum(Blob blob, long length, List<Run> runs) throws Exception {
        List<RebuildBlob.Place> places = IntStream.range(0, 6)
                .mapToObj(i -> new RebuildBlob.Place(i, fixture.nodes.get(i).disk(), fixture.nodes.get(i).address())).toList();
        return fixture
                .send(2, new OsdRequest.SumBlob(fixture.nodes.get(2).disk(), RebuildFixture.PG, blob.id(), RebuildFixture.SCHEME, length,
                        places, runs), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                .get(30, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4096, 300_000, (1 << 20) + 1, 2_500_000})
    void sumsABlobThatLacksTwoShards(int length) throws Exception {
        Blob blob = fixture.stored(3, length, 1, 4);
        byte[] bytes = new byte[length];
        Shards.bytes(3, length).get(bytes);
        int half = length / 2;

        OsdResponse.BlobSummed summed = (OsdResponse.BlobSummed) sum(blob, length, List.of(new Run(0, half), new Run(half, length - half)));

        assertThat(summed.plainCrc()).isEqualTo(Crc.of(ByteBuffer.wrap(bytes)));
        assertThat(summed.shardCrcs()).isEqualTo(blob.crcs());
        assertThat(summed.md5s()).containsExactly(md5(Arrays.copyOf(bytes, half)), md5(Arrays.copyOfRange(bytes, half, length)));
        assertThat(fixture.memory.inUse()).isZero();
    }

    private static Bytes md5(byte[] bytes) throws Exception { return Bytes.of(MessageDigest.getInstance("MD5").digest(bytes)); }

    @Test
    void saysWhatIsMissingWhereThreeShardsAreGone() throws Exception {
        Blob blob = fixture.stored(4, 70_000, 0, 1, 5);
        assertThat(sum(blob, 70_000, List.of())).isInstanceOfSatisfying(OsdResponse.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(OsdResponse.Reason.TOO_FEW_SOURCES);
            assertThat(refused.message()).startsWith("3 shards can be read and 4 are needed").contains("shard 1 on disk");
        });
        assertThat(sum(blob, 0, List.of())).isInstanceOfSatisfying(OsdResponse.Refused.class,
                refused -> assertThat(refused.reason()).isEqualTo(OsdResponse.Reason.BAD_REQUEST));
    }
}
