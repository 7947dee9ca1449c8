package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.RpcException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources that die, lie, are busy, or are not where a row says. */
@Timeout(120)
class RebuildSourcesTest {
    private static final int LARGE = 5 * BlobRebuild.PIECE_BYTES;
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void goesOnWithAnotherSourceWhenOneDiesInTheMiddle(int afterPieces) throws Exception {
        Blob blob = cluster.stored(1, 4 * 5 * BlobRebuild.PIECE_BYTES, 5);
        AtomicInteger reads = new AtomicInteger();
        cluster.intercept = request -> request instanceof OsdRequest.ReadCell read && read.disk().equals(cluster.nodes.get(1).disk())
                && reads.incrementAndGet() > afterPieces
                        ? Optional.of(CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "killed")))
                        : Optional.empty();
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).containsExactly(new SourceFault(1, cluster.nodes.get(1).disk(), Kind.UNREACHABLE, "killed"));
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    void saysWhatWasWrongWithEachSourceWhenTooFewAreLeft(int length) throws Exception {
        Blob blob = cluster.stored(1, length, 5, 0);
        cluster.damage(2, blob, 2);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOfSatisfying(TargetResult.Failed.class, failed -> {
            assertThat(failed.reason()).isEqualTo(Reason.TOO_FEW_SOURCES);
            assertThat(failed.message()).contains("3 shards can be read [2, 4, 5] and 4 are needed").contains("shard 1 ABSENT")
                    .contains("shard 3 CORRUPT");
        });
        assertThat(result.faults()).extracting(SourceFault::index, SourceFault::kind)
                .containsExactlyInAnyOrder(tuple(0, Kind.ABSENT),
                        tuple(2, Kind.CORRUPT));
        assertThat(RebuildFixture.get(cluster.nodes.get(6).store.verify(blob.shard(5)))).isInstanceOf(ShardVerification.Absent.class);
    }

    @Test
    void findsTheSourceThatIsIntactButIsNotWhatWasCommitted() throws Exception {
        Blob blob = cluster.stored(1, LARGE, 0, 5);
        Blob other = cluster.blob(99, LARGE);
        Blob twin = new Blob(blob.id(), blob.length(), other.shards(), other.crcs(), other.manifest());
        RebuildFixture.put(cluster.nodes.get(0).store, twin, 0);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.index()).isZero();
            assertThat(fault.kind()).isEqualTo(Kind.CORRUPT);
        });
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @CsvSource({"4096, 0", "4096, 1", "4096, 2", "4096, 3", "5242880, 0", "5242880, 1", "5242880, 2", "5242880, 3"})
    @DisplayName("D20: one flipped bit in any source, which nobody checked, shows in what is made; that source is named and another one read")
    void makesNothingOfARottenSource(int length, int rotten) throws Exception {
        Blob blob = cluster.stored(1, length, 5);
        cluster.damage(rotten, blob, rotten);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).extracting(SourceFault::index, SourceFault::kind).containsExactly(tuple(rotten, Kind.CORRUPT));
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("D20: a rotten copy is not copied")
    void decodesWhereTheCopyIsRotten(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        cluster.damage(5, blob, 5);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, List.of(5, 0, 1, 2, 3, 4), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).extracting(SourceFault::index, SourceFault::kind).containsExactly(tuple(5, Kind.CORRUPT));
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @CsvSource({"1000000, 2", "5242880, 1", "5242880, 9"})
    @DisplayName("D20: a lost shard is made of five of which two or all are damaged, each in another granule")
    void takesTheGoodPartsOfDamagedSources(int length, int step) throws Exception {
        Blob blob = cluster.stored(1, length, 5);
        int granules = Crc.granuleCount(blob.shardLength());
        List<Integer> rotten = granules < 5 ? List.of(0, 1) : without(5);
        for (int index : rotten) {
            cluster.damage(index, blob, index, index * step % granules);
        }

        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));

        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).extracting(SourceFault::kind).hasSizeGreaterThan(1).containsOnly(Kind.CORRUPT);
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000_000, LARGE})
    @DisplayName("D20: a lost shard is made of five of which two have a bad sector, in different granules")
    void readsAroundBadSectors(int length) throws Exception {
        Blob blob = cluster.stored(1, length, 5);
        cluster.spoil(0, blob, 0, 1);
        cluster.spoil(1, blob, 1, 3);

        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));

        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).extracting(SourceFault::index).containsExactlyInAnyOrder(0, 1);
        cluster.assertHolds(6, blob, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000_000, LARGE})
    @DisplayName("D20: three shards that are damaged in different granules are mended where they lie, out of their own good parts")
    void mendsThreeShardsOutOfTheirGoodParts(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        for (int index = 0; index < 3; index++) {
            cluster.damage(index, blob, index, index + 1);
        }

        RebuildResult result = cluster.one(0, cluster.wanted(blob, without(0, 1, 2), cluster.at(0, 0), cluster.at(1, 1), cluster.at(2, 2)));

        assertThat(result.targets()).hasSize(3).hasOnlyElementsOfType(TargetResult.Placed.class);
        for (int index = 0; index < 3; index++) {
            cluster.assertHolds(index, blob, index);
        }
    }

    @Test
    @DisplayName("D20: three shards that are damaged in the same granule stay as they are")
    void leavesThreeShardsThatAreDamagedInOneGranule() throws Exception {
        Blob blob = cluster.stored(1, LARGE);
        for (int index = 0; index < 3; index++) {
            cluster.damage(index, blob, index, 17);
        }

        RebuildResult result = cluster.one(0, cluster.wanted(blob, without(0, 1, 2), cluster.at(0, 0), cluster.at(1, 1), cluster.at(2, 2)));

        assertThat(result.targets()).hasSize(3).allSatisfy(target -> assertThat(target).isInstanceOfSatisfying(TargetResult.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(Reason.TOO_FEW_SOURCES)));
        for (int index = 0; index < 3; index++) {
            assertThat(RebuildFixture.get(cluster.nodes.get(index).store.verify(blob.shard(index))))
                    .isInstanceOf(ShardVerification.Corrupt.class);
        }
    }

    @Test
    @DisplayName("a damaged source is told with the granule in which it is damaged, not with where the read began")
    void namesTheDamagedGranule() throws Exception {
        Blob blob = cluster.stored(1, LARGE, 5);
        cluster.damage(0, blob, 0, 17);
        cluster.damage(1, blob, 1, 17);

        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));

        assertThat(result.faults()).hasSize(2).allSatisfy(fault -> assertThat(fault.message()).contains(" at " + 17 * Crc.GRANULE_BYTES));
    }

    @Test
    void believesNoBytesThatDoNotMatchTheirGranules() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        CrcList crcs = CrcList.of(Crc.granules(blob.shard(3), 0, blob.shards().get(3)));
        Supplier<Payload> zeros = () -> CountedPayload.unpooled(ByteBuffer.allocateDirect(blob.shardLength()));
        cluster.intercept = request -> switch (request) {
            case OsdRequest.ReadCell read when read.shard().index() == 3 ->
                Optional.of(CompletableFuture.completedFuture(new OsdResponse.CellData(blob.crcs().get(3), crcs, zeros.get())));
            case OsdRequest.ReadShards read when read.shards().contains(blob.shard(3)) ->
                Optional.of(CompletableFuture.completedFuture(new OsdResponse.ShardsData(List.of(new OsdResponse.ShardPart.Found(0,
                        blob.shardLength(), blob.crcs().get(3), crcs, Bytes.empty())), zeros.get())));
            default -> Optional.empty();
        };
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).singleElement().satisfies(fault -> assertThat(fault.kind()).isEqualTo(Kind.CORRUPT));
        cluster.assertHolds(6, blob, 5);
    }

    @Test
    void asksABusySourceAgain() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        AtomicInteger busy = new AtomicInteger(6);
        cluster.intercept = request -> (request instanceof OsdRequest.ReadCell || request instanceof OsdRequest.ReadShards)
                && busy.decrementAndGet() >= 0
                        ? Optional.of(CompletableFuture.completedFuture(new OsdResponse.Refused(Reason.BUSY, "full")))
                        : Optional.empty();
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("S25: of three shards that are looked for on several disks one is found, and all three are made")
    void makesAllFromAShardThatIsFoundWhereNoRowNamesIt(int length) throws Exception {
        Blob blob = cluster.stored(1, length, 0, 4, 5);
        RebuildFixture.put(cluster.nodes.get(7).store, blob, 0);
        List<RebuildBlob.Place> sources = new ArrayList<>(List.of(cluster.at(1, 1), cluster.at(2, 2), cluster.at(3, 3)));
        for (int index : List.of(0, 4, 5)) {
            List.of(1, 6, 7).forEach(node -> sources.add(cluster.at(index, node)));
        }

        RebuildResult result = cluster.one(0, new RebuildBlob(RebuildFixture.PG, blob.id(), length, RebuildFixture.EPOCH, blob.crcs(),
                RebuildFixture.SCHEME, sources, List.of(cluster.at(0, 0), cluster.at(4, 4), cluster.at(5, 5))));

        assertThat(result.targets()).hasSize(3).hasOnlyElementsOfType(TargetResult.Placed.class);
        for (int index : List.of(0, 4, 5)) {
            cluster.assertHolds(index, blob, index);
        }
    }
}
