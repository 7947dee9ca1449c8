package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.get;
import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.ShardId;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One request with more small shards than go into a sync. */
@Timeout(120)
class SmallBlobsSyncTest {

    private static final int LENGTH = 256 << 10;
    private static final int OF_A_SYNC = 28;
    private static final int LOST = 5;
    private static final int TARGET = 6;

    private final List<Blob> blobs = new ArrayList<>();
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    private void store(int count, int length) throws Exception {
        for (int i = 0; i < count; i++) {
            blobs.add(cluster.stored(i, length, LOST));
        }
    }

    private CompletableFuture<List<RebuildResult>> rebuild() {
        List<RebuildBlob> wanted = blobs.stream().map(blob -> cluster.wanted(blob, without(LOST), cluster.at(LOST, TARGET))).toList();
        return cluster.send(TARGET, wanted).thenApply(answer -> ((OsdResponse.Rebuilt) answer).results());
    }

    private List<ShardId> shards() { return blobs.stream().map(blob -> blob.shard(LOST)).toList(); }

    @Test
    @DisplayName("two portions are written before the third is read: clients' reads wait behind a longer sync")
    void writesWhileItReadsOn() throws Exception {
        store(OF_A_SYNC + 4, LENGTH);
        CompletableFuture<Message> held = new CompletableFuture<>();
        ShardId last = blobs.getLast().shard(0);
        cluster.intercept = request -> Optional.of(held)
                .filter(_ -> request instanceof OsdRequest.ReadShards read && read.shards().contains(last));

        CompletableFuture<List<RebuildResult>> results = rebuild();
        try {
            await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> assertThat(get(cluster.nodes.get(TARGET).store.unknown(shards())))
                    .containsExactlyInAnyOrderElementsOf(shards().subList(OF_A_SYNC, blobs.size())));
        } finally {
            held.completeExceptionally(new RpcException(RpcException.Code.CONNECTION_LOST, "killed"));
        }

        assertThat(get(results)).allMatch(result -> only(result) instanceof TargetResult.Placed);
    }

    @ParameterizedTest(name = "{0} blobs of {1} KiB")
    @CsvSource({"32, 256", "128, 64", "5, 3000"})
    @DisplayName("R21: wherever the power is cut, each shard that was answered as placed is there, and the same request makes the others")
    void keepsWhatItAnsweredAfterACutBetweenSyncs(int count, int kiB) throws Exception {
        store(count, kiB << 10);
        RebuildFixture.Node target = cluster.nodes.get(TARGET);
        List<Integer> placedByCut = new ArrayList<>();
        for (int cut = 1;; cut++) {
            target.io.cutPowerAt(cut);
            List<RebuildResult> first = get(rebuild());
            if (!target.io.powerIsCut()) {
                target.io.cutPowerAt(Long.MAX_VALUE);
                break;
            }
            target.restart(cut);
            int placed = 0;
            for (int i = 0; i < blobs.size(); i++) {
                if (!(only(first.get(i)) instanceof TargetResult.Failed)) {
                    cluster.assertHolds(TARGET, blobs.get(i), LOST);
                    placed++;
                }
            }
            placedByCut.add(placed);
            assertThat(get(rebuild())).noneMatch(result -> only(result) instanceof TargetResult.Failed);
            for (Blob blob : blobs) {
                cluster.assertHolds(TARGET, blob, LOST);
            }
            get(target.store.delete(shards()));
        }
        assertThat(placedByCut).as("some cut came between two syncs").anyMatch(placed -> placed > 0 && placed < blobs.size());
    }
}
