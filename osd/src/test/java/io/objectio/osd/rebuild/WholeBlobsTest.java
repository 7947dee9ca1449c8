package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.scrub.BlobCheck.Outcome;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class WholeBlobsTest {
    private RebuildFixture fixture;
    private List<ShardException> exceptions = List.of();
    private OsdState third = OsdState.UP;

    @BeforeEach
    void open() throws Exception { fixture = new RebuildFixture(); }

    @AfterEach
    void close() throws Exception { fixture.close(); }

    private Outcome check(Blob blob, int plainCrc, CrcList crcs) throws InterruptedException {
        List<OsdRow> osds = fixture.nodes.stream()
                .map(node -> new OsdRow(node.osd, node.address(), node.equals(fixture.nodes.get(2)) ? third : OsdState.UP)).toList();
        List<DiskRow> disks = fixture.nodes.stream().map(node -> new DiskRow(node.disk(), node.osd, "/disk", Incarnation.of(1, 1),
                DiskState.HEALTHY, 1000, FailureDomain.ofHost("h1"))).toList();
        PgRow row = new PgRow(RebuildFixture.PG, RebuildFixture.SCHEME, RebuildFixture.EPOCH,
                IntStream.range(0, 6).mapToObj(i -> Slot.of(fixture.nodes.get(i).disk())).toList());
        ClusterMap map = new ClusterMap(new ClusterId(1, 2), RebuildFixture.EPOCH, osds, disks, List.of(row));
        MetaResponse.BlobRow committed = new MetaResponse.BlobRow(RebuildFixture.PG, RebuildFixture.EPOCH, blob.id(), blob.length(),
                plainCrc,
                crcs, exceptions);
        WholeBlobs.Rows rows = (PgId _, io.objectio.common.id.BlobId _) -> CompletableFuture
                .completedFuture(new MetaResponse.RepairBlobs(row,
                        List.of(new MetaResponse.RepairBlob(committed, 1)), Optional.of(blob.id()), false, 0));
        return new WholeBlobs(rows, () -> Optional.of(map), fixture.codec, fixture.memory, fixture.nodes.getFirst().rpc, fixture.scheduler)
                .check(RebuildFixture.PG, blob.id());
    }

    private static int plainCrc(long number, int length) { return Crc.of(Shards.bytes(number, length)); }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 4096, 300_000, 1 << 20, (1 << 20) + 1, 2_500_000})
    void findsWhatWasCommittedGood(int length) throws Exception {
        Blob blob = fixture.stored(3, length);
        assertThat(check(blob, plainCrc(3, length), blob.crcs())).isEqualTo(new Outcome.Good());
    }

    @Test
    @DisplayName("Parity that is not that of the data, data that is not what was committed, and plain bytes in another order are found")
    void findsWhatIsNotWhatWasCommitted() throws Exception {
        int length = 2_500_000;
        Blob blob = fixture.stored(4, length);
        int plain = plainCrc(4, length);
        for (int index = 0; index < 6; index++) {
            int[] crcs = IntStream.range(0, 6).map(blob.crcs()::get).toArray();
            crcs[index] ^= 1;
            int bad = index;
            assertThat(check(blob, plain, CrcList.of(crcs))).isInstanceOfSatisfying(Outcome.Wrong.class,
                    wrong -> assertThat(wrong.what()).startsWith("shard " + (bad + 1) + " should have crc "));
        }
        assertThat(check(blob, plain ^ 1, blob.crcs())).isInstanceOfSatisfying(Outcome.Wrong.class,
                wrong -> assertThat(wrong.what()).startsWith("the plain bytes have crc "));
    }

    @Test
    void saysNothingOfABlobThatCannotBeReadWhole() throws Exception {
        Blob blob = fixture.stored(5, 2_500_000, 2);
        assertThat(check(blob, plainCrc(5, 2_500_000), blob.crcs())).isInstanceOfSatisfying(Outcome.Unknown.class,
                unknown -> assertThat(unknown.why()).startsWith("shard 3 on disk "));
        exceptions = List.of(new ShardException(1, Optional.empty()));
        assertThat(check(blob, 0, blob.crcs())).isInstanceOfSatisfying(Outcome.Unknown.class,
                unknown -> assertThat(unknown.why()).startsWith("shard 2 is missing"));
    }

    @Test
    void followsShardsThatAreElsewhere() throws Exception {
        Blob blob = fixture.stored(6, 70_000, 1);
        RebuildFixture.put(fixture.nodes.get(7).store, blob, 1);
        exceptions = List.of(
                new ShardException(1, Optional.of(new MetaResponse.Elsewhere(fixture.nodes.get(7).disk(), Incarnation.of(1, 1)))));
        assertThat(check(blob, plainCrc(6, 70_000), blob.crcs())).isEqualTo(new Outcome.Good());
    }

    @Test
    @DisplayName("S62: a scrub does not wait for an OSD that is DOWN")
    void asksNoOsdThatIsDown() throws Exception {
        Blob blob = fixture.stored(7, 4096);
        third = OsdState.DOWN;

        assertThat(check(blob, plainCrc(7, 4096), blob.crcs())).isEqualTo(new Outcome.Unknown("shard 3 is missing, or its disk is away"));
    }

    @Test
    @DisplayName("S25: scrubs that wait for a silent disk hold up no rebuild")
    void leavesThePlacesToRebuilds() throws Exception {
        int scrubs = 24;
        Blob blob = fixture.stored(8, 4096);
        CountDownLatch waiting = new CountDownLatch(scrubs);
        CompletableFuture<Message> silence = new CompletableFuture<>();
        fixture.intercept = request -> {
            if (!request.disk().equals(fixture.nodes.get(2).disk())) {
                return Optional.empty();
            }
            waiting.countDown();
            return Optional.of(silence);
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Outcome>> checks = Stream.generate(() -> threads.submit(() -> check(blob, 0, blob.crcs()))).limit(scrubs).toList();
            try {
                assertThat(waiting.await(20, TimeUnit.SECONDS)).as("all have asked").isTrue();
                fixture.one(6, fixture.wanted(blob, List.of(0, 1, 3, 4), fixture.at(2, 6)));
                fixture.assertHolds(6, blob, 2);
                assertThat(checks).noneMatch(Future::isDone);
            } finally {
                silence.completeExceptionally(new RpcException(RpcException.Code.CONNECTION_LOST, "killed"));
            }
        }
    }
}
