package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.Epoch;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.store.DeleteResult;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardRead;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards are made, proven and placed, whatever is at the target. */
@Timeout(120)
class RebuildsTest {
    private static final int LARGE = 5 * BlobRebuild.PIECE_BYTES;
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 4096, 300_000, 1 << 20, (1 << 20) + 1, 3 << 20, 8 << 20, LARGE + 77})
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
    @DisplayName("R23: an OSD that gets all shards of a lost disk takes the calls of two repair managers, and no more")
    void takesAllCallsOfTwoManagers() throws Exception {
        List<RebuildBlob> blobs = List.of(cluster.wanted(cluster.stored(1, 4096), without(2), cluster.at(2, 6)));
        CompletableFuture<Void> sources = new CompletableFuture<>();
        cluster.intercept = _ -> {
            sources.join();
            return Optional.empty();
        };
        List<CompletableFuture<OsdResponse>> answers = Stream.generate(() -> cluster.send(6, blobs)).limit(2 * 12 + 1).toList();
        try {
            RebuildFixture.get(CompletableFuture.anyOf(answers.toArray(CompletableFuture[]::new)));
        } finally {
            sources.complete(null);
        }

        assertThat(answers).map(CompletableFuture::join).filteredOn(OsdResponse.Refused.class::isInstance).hasSize(1);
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
    @ValueSource(ints = {4096, (1 << 20) + 1, 3 << 20, LARGE})
    @DisplayName("D20: a corrupt shard under the same id is replaced in place, here and at another OSD")
    void replacesADamagedShardInPlace(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        cluster.damage(2, blob, 2);
        cluster.damage(4, blob, 4);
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
        cluster.damage(2, blob, 2);
        RebuildResult result = cluster.one(2, cluster.wanted(blob, without(), cluster.at(2, 2)));
        assertThat(only(result)).isInstanceOfSatisfying(TargetResult.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(Reason.TOO_FEW_SOURCES));
        assertThat(cluster.nodes.get(2).io.list(Path.of("/disk/quarantine"))).isEmpty();
        // its last granule is still good, and may be the last source of the blob
        ShardRead read = RebuildFixture.get(cluster.nodes.get(2).store.read(blob.shard(2), BlobRebuild.PIECE_BYTES, 4096));
        assertThat(read).isInstanceOf(ShardRead.Intact.class);
        ((ShardRead.Intact) read).bytes().release();
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, LARGE})
    @DisplayName("R8: a sound shard that is not the committed one is replaced, once the right bytes are proven")
    void replacesOtherBytes(int length) throws Exception {
        Blob blob = cluster.stored(1, length, 2);
        Blob other = cluster.blob(2, length);
        RebuildFixture.put(cluster.nodes.get(2).store, new Blob(blob.id(), length, other.shards(), other.crcs(), blob.manifest()), 2);

        assertThat(only(cluster.one(2, cluster.wanted(blob, without(0, 1, 2), cluster.at(2, 2))))).isInstanceOf(TargetResult.Failed.class);
        assertThat(cluster.nodes.get(2).io.list(Path.of("/disk/quarantine"))).isEmpty();

        assertThat(only(cluster.one(2, cluster.wanted(blob, without(2), cluster.at(2, 2))))).isInstanceOf(TargetResult.Placed.class);
        cluster.assertHolds(2, blob, 2);
        assertThat(cluster.nodes.get(2).io.list(Path.of("/disk/quarantine"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, 4 << 20})
    @DisplayName("R8, R27: the power is cut at each step of that replacement: the disk has one of the two, and the right one once it has said so")
    void replacesOtherBytesThroughPowerCuts(int length) throws Exception {
        RebuildFixture.Node node = cluster.nodes.get(2);
        boolean wasCut = true;
        for (int cut = 1; wasCut; cut++) {
            Blob blob = cluster.stored(cut, length, 2);
            Blob other = cluster.blob(1_000 + cut, length);
            RebuildFixture.put(node.store, new Blob(blob.id(), length, other.shards(), other.crcs(), blob.manifest()), 2);
            node.io.cutPowerAt(cut);
            boolean placed = only(cluster.one(2, cluster.wanted(blob, without(2), cluster.at(2, 2)))) instanceof TargetResult.Placed;
            wasCut = node.io.powerIsCut();
            assertThat(wasCut || (placed && cut > 2)).as("it ends well after %d steps", cut).isTrue();
            if (!wasCut) {
                node.io.cutPowerAt(1);
            }
            node.restart(cut);

            ShardVerification right = new ShardVerification.Intact(blob.shard(2), blob.shardLength(), blob.crcs().get(2));
            ShardVerification wrong = new ShardVerification.Intact(blob.shard(2), blob.shardLength(), other.crcs().get(2));
            assertThat(RebuildFixture.get(node.store.verify(blob.shard(2)))).as("cut at %d", cut).isIn(right, placed ? right : wrong);
            assertThat(only(cluster.one(2, cluster.wanted(blob, without(2), cluster.at(2, 2))))).isNotInstanceOf(TargetResult.Failed.class);
            cluster.assertHolds(2, blob, 2);
        }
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
    @DisplayName("R25: the OSD of a source makes shards for another one")
    void makesShardsOfWhichItGetsNone() throws Exception {
        for (Blob blob : List.of(cluster.stored(1, 4096, 1), cluster.stored(2, LARGE, 1))) {
            assertThat(only(cluster.one(0, cluster.wanted(blob, without(1), cluster.at(1, 7))))).isInstanceOf(TargetResult.Placed.class);
            cluster.assertHolds(7, blob, 1);
        }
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
    @DisplayName("R27: the power of the target is cut at each change of its disk; the same request then makes the shard good")
    void isMadeGoodByTheSameRequestAfterACrashAtAnyStep(int length) throws Exception {
        for (int cut = 1;; cut++) {
            Blob blob = cluster.stored(cut, length);
            cluster.damage(2, blob, 2);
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("R23: the answer tells the repair manager whether a disk there seeks")
    void saysWhetherADiskSeeks(boolean seeks) throws Exception {
        DiskStore store = cluster.nodes.get(6).store;
        cluster.nodes.get(6).store = (DiskStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{DiskStore.class},
                (_, method, arguments) -> method.getName().equals("seeks") ? seeks : method.invoke(store, arguments));

        assertThat(cluster.ask(6, cluster.wanted(cluster.stored(1, 4096), without(1), cluster.at(1, 6))))
                .isInstanceOfSatisfying(OsdResponse.Rebuilt.class, answer -> assertThat(answer.foreground().seeks()).isEqualTo(seeks));
    }
}
