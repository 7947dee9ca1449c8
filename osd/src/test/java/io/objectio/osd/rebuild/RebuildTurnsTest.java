package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who waits for whom: for memory, for a turn to read, for a thread. */
@Timeout(120)
class RebuildTurnsTest {
    private static final int LARGE = 5 * BlobRebuild.PIECE_BYTES;
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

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
    void waitsForASilentSourceThatIsNeededWithAllBlobsOfACallAtOnce() throws Exception {
        List<RebuildBlob> blobs = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            blobs.add(cluster.wanted(cluster.stored(i, LARGE, 1), without(1, 5), cluster.at(1, 6)));
        }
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
        assertThat(((OsdResponse.Rebuilt) RebuildFixture.get(cluster.send(6, blobs))).results()).hasSize(3)
                .allSatisfy(result -> assertThat(only(result)).isInstanceOf(TargetResult.Failed.class));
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
