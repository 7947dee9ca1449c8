package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardsRead;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many small blobs of one disk in one request: few calls, and one that is not as it should be does not hold up the others. */
@Timeout(120)
class SmallBlobsTest {
    private static final int BLOBS = 60;
    private static final int LENGTH = 64 << 10;
    private RebuildFixture cluster;
    private final AtomicInteger together = new AtomicInteger();
    private final AtomicInteger alone = new AtomicInteger();

    @BeforeEach
    void start() throws Exception {
        cluster = new RebuildFixture();
        cluster.intercept = this::counted;
    }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    private Optional<CompletableFuture<io.objectio.protocol.rpc.Message>> counted(OsdRequest request) {
        switch (request) {
            case OsdRequest.ReadShards _ -> together.incrementAndGet();
            case OsdRequest.ReadCell _,OsdRequest.DescribeShard _ -> alone.incrementAndGet();
            default -> {
            }
        }
        return Optional.empty();
    }

    private List<Blob> stored(int lost) throws Exception {
        List<Blob> blobs = new ArrayList<>();
        for (int i = 0; i < BLOBS; i++) {
            blobs.add(cluster.stored(i, LENGTH, lost));
        }
        return blobs;
    }

    /** Sources begin at another one for each blob, as the planner has it. */
    private List<RebuildBlob> wanted(List<Blob> blobs, int lost) {
        List<RebuildBlob> wanted = new ArrayList<>();
        for (int i = 0; i < blobs.size(); i++) {
            int start = i;
            List<Integer> sources = IntStream.range(0, 6).map(n -> (n + start + 5) % 6).filter(n -> n != lost).boxed()
                    .toList();
            wanted.add(cluster.wanted(blobs.get(i), sources, cluster.at(lost, 6)));
        }
        return wanted;
    }

    private List<RebuildResult> results(List<RebuildBlob> wanted) throws Exception {
        return ((OsdResponse.Rebuilt) RebuildFixture.get(cluster.send(6, wanted))).results();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3, 5})
    @DisplayName("S10, S25: sixty small shards are made with a call or two to each disk and batch, from exactly k of each blob, manifests with them")
    void makesManyWithFewCalls(int lost) throws Exception {
        List<Blob> blobs = stored(lost);

        List<RebuildResult> results = results(wanted(blobs, lost));

        for (int i = 0; i < BLOBS; i++) {
            assertThat(results.get(i).blob()).isEqualTo(blobs.get(i).id());
            assertThat(results.get(i).targets()).containsExactly(new TargetResult.Placed(lost, cluster.nodes.get(6).disk()));
            assertThat(results.get(i).bytesRead()).isEqualTo(4L * blobs.get(i).shardLength());
            assertThat(results.get(i).bytesWritten()).isEqualTo(blobs.get(i).shardLength());
            cluster.assertHolds(6, blobs.get(i), lost);
        }
        assertThat(alone).hasValue(0);
        assertThat(together.get()).isBetween(5, 30);
    }

    @ParameterizedTest
    @CsvSource({"0,1", "2,5", "4,5"})
    @DisplayName("S8, S10: blobs that lost two shards have both made of one reading, as many together as those that lost one")
    void makesTwoLostShardsOfEachInOneReading(int one, int other) throws Exception {
        List<Blob> blobs = new ArrayList<>();
        for (int i = 0; i < BLOBS; i++) {
            blobs.add(cluster.stored(i, LENGTH, one, other));
        }
        List<Integer> sources = IntStream.range(0, 6).filter(index -> index != one && index != other).boxed().toList();

        List<RebuildResult> results = results(
                blobs.stream().map(blob -> cluster.wanted(blob, sources, cluster.at(one, 6), cluster.at(other, 7))).toList());

        for (int i = 0; i < BLOBS; i++) {
            assertThat(results.get(i).targets()).containsExactly(new TargetResult.Placed(one, cluster.nodes.get(6).disk()),
                    new TargetResult.Placed(other, cluster.nodes.get(7).disk()));
            assertThat(results.get(i).bytesRead()).isEqualTo(4L * blobs.get(i).shardLength());
            assertThat(results.get(i).bytesWritten()).isEqualTo(2L * blobs.get(i).shardLength());
            cluster.assertHolds(6, blobs.get(i), one);
            cluster.assertHolds(7, blobs.get(i), other);
        }
        assertThat(alone).hasValue(0);
        assertThat(together.get()).isBetween(4, 30);
    }

    @Test
    @DisplayName("S10: shards of any length that lies in the log are made together, for this disk and another")
    void makesAllThatLieInTheLogTogether() throws Exception {
        List<Blob> blobs = new ArrayList<>();
        for (int length : new int[]{1, 262_145, 1 << 20, (1 << 20) + 1, 4096, 2_500_000, (4 << 20) - 256, (4 << 20) - 256}) {
            blobs.add(cluster.stored(blobs.size(), length, 1, 4));
        }

        List<RebuildResult> results = results(
                blobs.stream().map(blob -> cluster.wanted(blob, List.of(0, 2, 3, 5), cluster.at(1, 6), cluster.at(4, 7))).toList());

        for (int i = 0; i < blobs.size(); i++) {
            assertThat(results.get(i).bytesRead()).isEqualTo(4L * blobs.get(i).shardLength());
            cluster.assertHolds(6, blobs.get(i), 1);
            cluster.assertHolds(7, blobs.get(i), 4);
        }
        assertThat(alone).hasValue(0);
        assertThat(together).hasValue(3 * 4);
    }

    @Test
    @DisplayName("one of two disks that takes nothing does not stop the other")
    void placesOneWhereTheOtherDiskFails() throws Exception {
        List<Blob> blobs = List.of(cluster.stored(1, LENGTH, 1, 4), cluster.stored(2, LENGTH, 1, 4));
        cluster.nodes.get(7).store.fail("test");

        List<RebuildResult> results = results(
                blobs.stream().map(blob -> cluster.wanted(blob, List.of(0, 2, 3, 5), cluster.at(1, 6), cluster.at(4, 7))).toList());

        for (int i = 0; i < blobs.size(); i++) {
            assertThat(results.get(i).targets().getFirst()).isNotInstanceOf(TargetResult.Failed.class);
            assertThat(results.get(i).targets().getLast()).isInstanceOf(TargetResult.Failed.class);
            cluster.assertHolds(6, blobs.get(i), 1);
        }
    }

    @Test
    @DisplayName("D20: a damaged shard at the second disk is made again, not taken for written")
    void mendsADamagedShardElsewhere() throws Exception {
        Blob blob = cluster.stored(1, LENGTH, 1);
        cluster.damage(4, blob, 4);

        List<RebuildResult> results = results(
                List.of(cluster.wanted(blob, List.of(0, 2, 3, 5), cluster.at(1, 6), cluster.at(4, 4))));

        assertThat(results.getFirst().targets()).allSatisfy(target -> assertThat(target).isInstanceOf(TargetResult.Placed.class));
        cluster.assertHolds(6, blob, 1);
        cluster.assertHolds(4, blob, 4);
    }

    @Test
    @DisplayName("R21: asked again, everything is there, and nothing is read from the sources")
    void readsNothingOfWhatIsThere() throws Exception {
        List<Blob> blobs = stored(1);
        results(wanted(blobs, 1));
        together.set(0);

        List<RebuildResult> again = results(wanted(blobs, 1));

        assertThat(again).allSatisfy(result -> {
            assertThat(result.targets()).containsExactly(new TargetResult.AlreadyThere(1, cluster.nodes.get(6).disk()));
            assertThat(result.bytesRead()).isZero();
        });
        assertThat(together).hasValue(0);
    }

    @Test
    @DisplayName("D20: a source that is damaged on its disk costs its own blob another reading, and is named")
    void leavesTheOneWithADamagedSourceToItself() throws Exception {
        List<Blob> blobs = stored(5);
        int damaged = 7;
        cluster.damage(0, blobs.get(damaged), 0);

        List<RebuildResult> results = results(wanted(blobs, 5));

        for (int i = 0; i < BLOBS; i++) {
            assertThat(results.get(i).targets()).containsExactly(new TargetResult.Placed(5, cluster.nodes.get(6).disk()));
            cluster.assertHolds(6, blobs.get(i), 5);
            if (i == damaged) {
                assertThat(results.get(i).faults()).singleElement().satisfies(fault -> {
                    assertThat(fault.kind()).isEqualTo(Kind.CORRUPT);
                    assertThat(fault.index()).isZero();
                });
                assertThat(results.get(i).bytesRead()).as("four in vain and four").isEqualTo(8L * blobs.get(i).shardLength());
            } else {
                assertThat(results.get(i).faults()).isEmpty();
                assertThat(results.get(i).bytesRead()).isEqualTo(4L * blobs.get(i).shardLength());
            }
        }
    }

    @Test
    void goesOnWhereASourcesDiskDoesNotAnswer() throws Exception {
        List<Blob> blobs = stored(BLOBS);
        cluster.intercept = request -> request.disk().equals(cluster.nodes.get(2).disk())
                ? counted(request).or(
                        () -> Optional.of(CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "killed"))))
                : Optional.empty();

        List<RebuildResult> results = results(wanted(blobs, 5));

        assertThat(results).allSatisfy(
                result -> assertThat(result.targets()).containsExactly(new TargetResult.Placed(5, cluster.nodes.get(6).disk())));
        assertThat(together).as("one that hangs costs a deadline each time").hasValue(1);
    }

    @Test
    @DisplayName("a disk that fails to sync places nothing and says why for each")
    void saysWhyWhenTheTargetFails() throws Exception {
        List<Blob> blobs = stored(5);
        cluster.nodes.get(6).store.fail("test");

        assertThat(results(wanted(blobs, 5))).allSatisfy(result -> assertThat(result.targets().getFirst())
                .isInstanceOfSatisfying(TargetResult.Failed.class,
                        failed -> assertThat(failed.reason()).isEqualTo(OsdResponse.Reason.DISK_FAILED)));
    }

    @Test
    void readsAsManyAsHaveRoomAndSaysWhichNot() throws Exception {
        List<Blob> blobs = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            blobs.add(cluster.stored(i, 512 << 10));
        }
        List<ShardId> asked = new ArrayList<>(blobs.stream().map(blob -> blob.shard(3)).toList());
        asked.add(1, cluster.blob(77, 10).shard(3));

        ShardsRead read = RebuildFixture.get(cluster.nodes.get(3).store.readSmall(asked));

        assertThat(read.parts()).hasSize(21);
        assertThat(read.parts().get(1)).as("not there").isEmpty();
        assertThat(read.parts().stream().filter(Optional::isPresent)).hasSize(15);
        ShardsRead.Part first = read.parts().getFirst().orElseThrow();
        assertThat(read.bytes().bytes().slice(first.at(), first.length())).isEqualTo(blobs.getFirst().shards().get(3));
        assertThat(first.shardCrc()).isEqualTo(blobs.getFirst().crcs().get(3));
        read.bytes().release();
        assertThat(RebuildFixture.get(cluster.nodes.get(3).store.unknown(asked))).containsExactly(asked.get(1));
    }

    @Test
    void readsNoShardWhoseDeletionIsNotInTheIndexYet() throws Exception {
        DiskStore store = cluster.nodes.get(3).store;
        List<ShardId> asked = List.of(cluster.stored(0, LENGTH).shard(3), cluster.stored(1, LENGTH).shard(3));
        assertThat(RebuildFixture.get(store.checkpoint())).isTrue();
        RebuildFixture.get(store.delete(asked.subList(0, 1)));

        ShardsRead read = RebuildFixture.get(store.readSmall(asked));

        read.bytes().release();
        assertThat(read.parts()).map(Optional::isPresent).containsExactly(false, true);
        assertThat(RebuildFixture.get(store.unknown(asked))).containsExactly(asked.getFirst());
    }
}
