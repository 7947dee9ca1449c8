package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.Epoch;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.store.DeleteResult;
import io.objectio.osd.store.ShardRead;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RebuildsTest {
    private static final int LARGE = 5 << 20;
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    private TargetResult only(RebuildResult result) {
        assertThat(result.targets()).hasSize(1);
        return result.targets().getFirst();
    }

    private static List<Integer> without(int... lost) {
        return IntStream.range(0, 6).filter(i -> IntStream.of(lost).noneMatch(gone -> gone == i)).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 4096, 300_000, 1 << 20, (1 << 20) + 1, 3 << 20, LARGE + 77})
    @DisplayName("S10: each lost shard from each set of four of the others, whatever the length; exactly k shards are read")
    void rebuildsEachShardFromEachFourOthers(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        for (int lost = 0; lost < 6; lost++) {
            List<Integer> others = without(lost);
            for (int alsoLost : others) {
                List<Integer> four = others.stream().filter(i -> i != alsoLost).toList();
                RebuildResult result = cluster.one(6, cluster.wanted(blob, four, cluster.at(lost, 6)));
                assertThat(only(result)).isEqualTo(new TargetResult.Placed(lost, cluster.nodes.get(6).disk()));
                assertThat(result.bytesRead()).isEqualTo(4L * blob.shardLength());
                assertThat(result.bytesWritten()).isEqualTo(blob.shardLength());
                assertThat(result.faults()).isEmpty();
                cluster.assertHolds(6, blob, lost);
                assertThat(RebuildFixture.get(cluster.nodes.get(6).store.delete(List.of(blob.shard(lost)))).getFirst())
                        .isInstanceOf(DeleteResult.Deleted.class);
            }
        }
    }

    @Test
    @DisplayName("S10: of all sets of four of the six shards both others are made in one reading")
    void rebuildsTwoLostShardsInOneReading() throws Exception {
        Blob blob = cluster.stored(1, LARGE);
        for (int a = 0; a < 6; a++) {
            for (int b = a + 1; b < 6; b++) {
                RebuildResult result = cluster.one(6, cluster.wanted(blob, without(a, b), cluster.at(a, 6), cluster.at(b, 7)));
                assertThat(result.targets()).containsExactly(new TargetResult.Placed(a, cluster.nodes.get(6).disk()),
                        new TargetResult.Placed(b, cluster.nodes.get(7).disk()));
                assertThat(result.bytesRead()).isEqualTo(4L * blob.shardLength());
                cluster.assertHolds(6, blob, a);
                cluster.assertHolds(7, blob, b);
                RebuildFixture.get(cluster.nodes.get(6).store.delete(List.of(blob.shard(a))));
                RebuildFixture.get(cluster.nodes.get(7).store.delete(List.of(blob.shard(b))));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    void copiesAReadableShardInsteadOfDecodingIt(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(), cluster.at(1, 6)));
        assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
        assertThat(result.bytesRead()).isEqualTo(blob.shardLength());
        cluster.assertHolds(6, blob, 1);
    }

    @Test
    @DisplayName("R21: repeated, reordered and simultaneous requests")
    void doesNoHarmWhenAskedAgainAndOutOfOrder() throws Exception {
        List<RebuildBlob> blobs = new ArrayList<>();
        List<Blob> stored = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            Blob blob = cluster.stored(i, i % 6 == 0 ? LARGE : 4096 * (i + 1), 2, 4);
            stored.add(blob);
            blobs.add(cluster.wanted(blob, without(2, 4), cluster.at(2, 6), cluster.at(4, 7)));
        }
        List<CompletableFuture<OsdResponse>> answers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            List<RebuildBlob> shuffled = new ArrayList<>(blobs);
            Collections.shuffle(shuffled, new Random(i));
            answers.add(cluster.send(6, shuffled));
        }
        long read = 0;
        int placed = 0;
        for (CompletableFuture<OsdResponse> answer : answers) {
            for (RebuildResult result : ((OsdResponse.Rebuilt) RebuildFixture.get(answer)).results()) {
                assertThat(result.targets()).noneMatch(TargetResult.Failed.class::isInstance);
                placed += (int) result.targets().stream().filter(TargetResult.Placed.class::isInstance).count();
                read += result.bytesRead();
            }
        }
        assertThat(placed).isEqualTo(48);
        assertThat(read).isEqualTo(stored.stream().mapToLong(blob -> 4L * blob.shardLength()).sum());
        for (Blob blob : stored) {
            cluster.assertHolds(6, blob, 2);
            cluster.assertHolds(7, blob, 4);
        }
    }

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

    @Test
    void saysWhatWasWrongWithEachSourceWhenTooFewAreLeft() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5, 0);
        damage(2, blob, 2);
        RebuildResult result = cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)));
        assertThat(only(result)).isInstanceOfSatisfying(TargetResult.Failed.class, failed -> {
            assertThat(failed.reason()).isEqualTo(Reason.TOO_FEW_SOURCES);
            assertThat(failed.message()).contains("3 shards can be read [1, 3, 4] and 4 are needed").contains("shard 0 ABSENT")
                    .contains("shard 2 CORRUPT");
        });
        assertThat(result.faults()).extracting(SourceFault::index, SourceFault::kind)
                .containsExactlyInAnyOrder(org.assertj.core.groups.Tuple.tuple(0, Kind.ABSENT),
                        org.assertj.core.groups.Tuple.tuple(2, Kind.CORRUPT));
        assertThat(RebuildFixture.get(cluster.nodes.get(6).store.verify(blob.shard(5)))).isInstanceOf(ShardVerification.Absent.class);
    }

    /** Flips a bit of the shard's data in its segment. */
    private void damage(int node, Blob blob, int index) throws Exception {
        damage(cluster, node, blob, index);
    }

    static void damage(RebuildFixture cluster, int node, Blob blob, int index) throws Exception {
        RebuildFixture.Node disk = cluster.nodes.get(node);
        ByteBuffer wanted = blob.shards().get(index);
        byte[] start = new byte[Math.min(64, wanted.remaining())];
        wanted.duplicate().get(start);
        for (Path folder : List.of(Path.of("/disk/log"), Path.of(String.format("/disk/large/%02x", blob.id().counter() & 0xff)))) {
            for (String name : disk.io.list(folder)) {
                byte[] content = disk.io.content(folder.resolve(name));
                int at = indexOf(content, start);
                if (at >= 0) {
                    content[at + 3] ^= 1;
                    disk.io.plant(folder.resolve(name), content);
                    return;
                }
            }
        }
        throw new AssertionError("shard not found");
    }

    private static int indexOf(byte[] content, byte[] start) {
        for (int at = 0; at + start.length <= content.length; at++) {
            if (java.util.Arrays.mismatch(content, at, at + start.length, start, 0, start.length) < 0) {
                return at;
            }
        }
        return -1;
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("D20: a corrupt shard under the same id is put aside and written again in place, here and at another OSD")
    void replacesADamagedShardInPlace(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        damage(2, blob, 2);
        damage(4, blob, 4);
        assertThat(RebuildFixture.get(cluster.nodes.get(2).store.verify(blob.shard(2)))).isInstanceOf(ShardVerification.Corrupt.class);
        RebuildResult result = cluster.one(2, cluster.wanted(blob, without(), cluster.at(2, 2), cluster.at(4, 4)));
        assertThat(result.targets()).hasSize(2).allMatch(TargetResult.Placed.class::isInstance);
        assertThat(result.bytesRead()).isEqualTo(4L * blob.shardLength());
        cluster.assertHolds(2, blob, 2);
        cluster.assertHolds(4, blob, 4);
        assertThat(cluster.nodes.get(2).io.list(Path.of("/disk/quarantine"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("D20: a shard on a bad sector is written again on the same disk, which stays in service")
    void replacesInPlaceAShardThatCannotBeRead(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        for (int node : new int[]{2, 4}) {
            cluster.nodes.get(node).io.failOn(FaultyDisk.Call.READ, path -> path.startsWith(length == LARGE ? "/disk/large" : "/disk/log"),
                    0, DiskIoException.Kind.FAILED, false);
        }
        for (int i = 0; i < 3; i++) {
            assertThat(RebuildFixture.get(cluster.nodes.get(2).store.verify(blob.shard(2)))).isInstanceOf(ShardVerification.Corrupt.class);
        }
        RebuildResult result = cluster.one(2, cluster.wanted(blob, without(2, 4), cluster.at(2, 2), cluster.at(4, 4)));
        assertThat(result.targets()).hasSize(2).allMatch(TargetResult.Placed.class::isInstance);
        for (int node : new int[]{2, 4}) {
            cluster.nodes.get(node).io.noFault();
            assertThat(cluster.nodes.get(node).store.stats().state()).isEqualTo(DiskState.SUSPECT);
            cluster.assertHolds(node, blob, node);
        }
    }

    @Test
    void leavesADamagedShardWhereItIsWhileItsGoodBytesAreNotAtHand() throws Exception {
        Blob blob = cluster.stored(1, LARGE, 0, 1);
        damage(2, blob, 2);
        RebuildResult result = cluster.one(2, cluster.wanted(blob, without(), cluster.at(2, 2)));
        assertThat(only(result)).isInstanceOfSatisfying(TargetResult.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(Reason.TOO_FEW_SOURCES));
        assertThat(cluster.nodes.get(2).io.list(Path.of("/disk/quarantine"))).isEmpty();
        // its last granule is still good, and may be the last source of the blob
        ShardRead read = RebuildFixture.get(cluster.nodes.get(2).store.read(blob.shard(2), 1 << 20, 4096));
        assertThat(read).isInstanceOf(ShardRead.Intact.class);
        ((ShardRead.Intact) read).bytes().release();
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

    @Test
    void writesNothingThatHasNotTheCrcOfTheCommit() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        int[] crcs = blob.crcs().toArray();
        crcs[5] ^= 1;
        RebuildBlob wanted = cluster.wanted(blob, without(5), cluster.at(5, 6));
        RebuildResult result = cluster.one(6, new RebuildBlob(wanted.pg(), wanted.blob(), wanted.blobLength(), wanted.pgEpoch(),
                CrcList.of(crcs), wanted.scheme(), wanted.sources(), wanted.targets()));
        assertThat(only(result)).isInstanceOfSatisfying(TargetResult.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(Reason.WRONG_CRC));
        assertThat(RebuildFixture.get(cluster.nodes.get(6).store.verify(blob.shard(5)))).isInstanceOf(ShardVerification.Absent.class);
    }

    @Test
    void believesNoBytesThatDoNotMatchTheirGranules() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        CrcList crcs = CrcList.of(Crc.granules(blob.shard(3), 0, blob.shards().get(3)));
        Supplier<Payload> zeros = () -> CountedPayload.unpooled(ByteBuffer.allocateDirect(blob.shardLength()));
        cluster.intercept = request -> switch (request) {
            case OsdRequest.ReadCell read when read.shard().index() == 3 ->
                Optional.of(CompletableFuture.completedFuture(new OsdResponse.CellData(crcs, zeros.get())));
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

    @Test
    void oneTargetThatFailsDoesNotStopTheOther() throws Exception {
        Blob blob = cluster.stored(1, LARGE, 2, 4);
        cluster.nodes.get(6).store.fail("test");
        RebuildResult first = cluster.one(6, cluster.wanted(blob, without(2, 4), cluster.at(2, 6), cluster.at(4, 7)));
        assertThat(first.targets().getFirst()).isInstanceOfSatisfying(TargetResult.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(Reason.DISK_FAILED));
        assertThat(first.targets().getLast()).isInstanceOf(TargetResult.Placed.class);
        cluster.assertHolds(7, blob, 4);
    }

    @Test
    void refusesAnEpochOlderThanItsMap() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        cluster.fences(Epoch.of(1, 6));
        assertThat(only(cluster.one(6, cluster.wanted(blob, without(5), cluster.at(5, 6)))))
                .isInstanceOfSatisfying(TargetResult.Failed.class, failed -> assertThat(failed.reason()).isEqualTo(Reason.STALE_EPOCH));
    }

    @Test
    void refusesWhatCannotBeMeant() throws Exception {
        Blob blob = cluster.stored(1, 4096, 5);
        RebuildBlob good = cluster.wanted(blob, without(5), cluster.at(5, 6));
        assertBad(List.of());
        assertBad(Collections.nCopies(257, good));
        assertBad(List.of(cluster.wanted(blob, without(5))));
        assertBad(List.of(cluster.wanted(blob, without(5), cluster.at(5, 7))));
        assertBad(List.of(cluster.wanted(blob, without(5), cluster.at(5, 6), cluster.at(5, 7))));
        assertBad(List.of(cluster.wanted(blob, without(5), cluster.at(6, 6))));
        assertBad(List.of(new RebuildBlob(good.pg(), good.blob(), 0, good.pgEpoch(), good.shardCrcs(), good.scheme(), good.sources(),
                good.targets())));
        assertBad(List.of(new RebuildBlob(good.pg(), good.blob(), 4096, good.pgEpoch(), CrcList.of(1), good.scheme(), good.sources(),
                good.targets())));
        RebuildBlob huge = new RebuildBlob(good.pg(), good.blob(), 64 << 20, good.pgEpoch(), good.shardCrcs(), good.scheme(),
                good.sources(), good.targets());
        assertBad(Collections.nCopies(5, huge));
    }

    private void assertBad(List<RebuildBlob> blobs) throws Exception {
        assertThat(RebuildFixture.get(cluster.send(6, blobs))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                refused -> assertThat(refused.reason()).isEqualTo(Reason.BAD_REQUEST));
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("R22: the power of the target is cut at each change of its disk; the same request then makes the shard good")
    void isMadeGoodByTheSameRequestAfterACrashAtAnyStep(int length) throws Exception {
        for (int cut = 1;; cut++) {
            Blob blob = cluster.stored(cut, length);
            damage(2, blob, 2);
            RebuildFixture.Node target = cluster.nodes.get(2);
            target.io.cutPowerAt(cut);
            RebuildResult first = cluster.one(2, cluster.wanted(blob, without(2), cluster.at(2, 2)));
            if (!target.io.powerIsCut()) {
                assertThat(only(first)).isInstanceOf(TargetResult.Placed.class);
                assertThat(cut).as("steps that were cut").isGreaterThan(4);
                target.io.cutPowerAt(Long.MAX_VALUE);
                return;
            }
            boolean answered = only(first) instanceof TargetResult.Placed;
            target.restart(cut);
            ShardVerification after = RebuildFixture.get(target.store.verify(blob.shard(2)));
            assertThat(!answered || after instanceof ShardVerification.Intact).as("cut %d: answered as placed, and then %s", cut, after)
                    .isTrue();
            assertThat(only(cluster.one(2, cluster.wanted(blob, without(2), cluster.at(2, 2)))))
                    .isNotInstanceOf(TargetResult.Failed.class);
            cluster.assertHolds(2, blob, 2);
        }
    }

    @Test
    void takesTurnsWhenMemoryIsShort() throws Exception {
        cluster.close();
        cluster = new RebuildFixture(3 << 20);
        List<RebuildBlob> blobs = new ArrayList<>();
        List<Blob> stored = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Blob blob = cluster.stored(i, LARGE, 1);
            stored.add(blob);
            blobs.add(cluster.wanted(blob, without(1), cluster.at(1, 6)));
        }
        // A call for each: the blobs of one call take turns anyway.
        for (CompletableFuture<OsdResponse> answer : blobs.stream().map(blob -> cluster.send(6, List.of(blob))).toList()) {
            assertPlaced(answer);
        }
        for (Blob blob : stored) {
            cluster.assertHolds(6, blob, 1);
        }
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

    private void assertPlaced(CompletableFuture<OsdResponse> answer) throws Exception {
        assertThat(((OsdResponse.Rebuilt) RebuildFixture.get(answer)).results()).isNotEmpty()
                .allSatisfy(result -> assertThat(only(result)).isInstanceOf(TargetResult.Placed.class));
    }

    /** Blobs 0 to count - 1, whose shard 1 is wanted on node 6. */
    private List<RebuildBlob> largeBlobs(int count) throws Exception {
        List<RebuildBlob> blobs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            blobs.add(cluster.wanted(cluster.stored(i, LARGE, 1), without(1), cluster.at(1, 6)));
        }
        return blobs;
    }

    @Test
    @DisplayName("R23: the large blobs of a call are read one after the other, so that fewer calls mean shorter queues for clients")
    void readsTheLargeBlobsOfACallInTurn() throws Exception {
        List<RebuildBlob> blobs = largeBlobs(4);
        List<Long> read = Collections.synchronizedList(new ArrayList<>());
        cluster.intercept = request -> {
            if (request instanceof OsdRequest.ReadCell cell) {
                read.add(cell.shard().blob().counter());
            }
            return Optional.empty();
        };

        assertPlaced(cluster.send(6, blobs));

        assertThat(read).contains(0L, 1L, 2L, 3L).isSorted();
    }

    @Test
    void readsOnWhileTheBlobBeforeWaitsForItsEnd() throws Exception {
        List<RebuildBlob> blobs = largeBlobs(2);
        CompletableFuture<Message> secondIsRead = new CompletableFuture<>();
        // The manifest is asked for between the last read and the syncs.
        cluster.intercept = request -> {
            if (request instanceof OsdRequest.ReadCell cell && cell.shard().blob().counter() == 1) {
                secondIsRead.complete(new OsdResponse.Refused(Reason.ABSENT, "ask another one"));
            }
            return request instanceof OsdRequest.DescribeShard(var _, var shard) && shard.blob().counter() == 0 && shard.index() == 0
                    ? Optional.of(secondIsRead)
                    : Optional.empty();
        };

        assertPlaced(cluster.send(6, blobs));
    }

    @Test
    void waitsForASilentSourceWithAllBlobsOfACallAtOnce() throws Exception {
        List<RebuildBlob> blobs = largeBlobs(3);
        CompletableFuture<Message> deadline = new CompletableFuture<>();
        RpcException silence = new RpcException(RpcException.Code.CONNECTION_LOST, "silent");
        cluster.intercept = request -> {
            if (!(request instanceof OsdRequest.ReadCell cell) || cell.shard().index() != 3) {
                return Optional.empty();
            }
            if (cell.shard().blob().counter() == 2) {
                deadline.completeExceptionally(silence);
            }
            // The first one finds it out; the others' wait ends only when the last of them has asked.
            return Optional.of(cell.shard().blob().counter() == 0 ? CompletableFuture.failedFuture(silence) : deadline);
        };

        assertPlaced(cluster.send(6, blobs));
    }

    @Test
    @DisplayName("R23: a rebuild starts none of the threads that write for clients, which would inherit its low priority")
    void writesLargeShardsOnThreadsOfItsOwn() throws Exception {
        List<RebuildBlob> blobs = largeBlobs(1);
        FaultyDisk target = cluster.nodes.get(6).io;
        target.hang();
        CompletableFuture<OsdResponse> answer = cluster.send(6, blobs);
        try {
            await().until(() -> target.hangs("mend-"));
        } finally {
            target.resume();
        }
        assertPlaced(answer);
    }
}
