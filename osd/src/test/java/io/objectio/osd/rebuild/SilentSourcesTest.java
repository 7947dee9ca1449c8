package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.ManualTime;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.RpcException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk of shard 3 answers no read. */
@Timeout(120)
class SilentSourcesTest {
    private final AtomicInteger askedInVain = new AtomicInteger();
    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new RebuildFixture();
        DiskId silent = cluster.nodes.get(3).disk();
        cluster.intercept = request -> {
            if ((request instanceof OsdRequest.ReadCell cell && cell.disk().equals(silent))
                    || (request instanceof OsdRequest.ReadShards small && small.disk().equals(silent))) {
                askedInVain.incrementAndGet();
                return Optional.of(CompletableFuture.failedFuture(new RpcException(RpcException.Code.DEADLINE, "silent")));
            }
            return Optional.empty();
        };
    }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    private RebuildBlob secondShardOf(Blob blob) { return cluster.wanted(blob, without(1), cluster.at(1, 6)); }

    @ParameterizedTest
    @ValueSource(ints = {4096, 1 << 20})
    @DisplayName("S10: a source that did not answer for one blob is not waited for with the next")
    void isLeftOutOnceItIsKnown(int length) throws Exception {
        cluster.one(6, secondShardOf(cluster.stored(1, length, 1)));
        assertThat(askedInVain.getAndSet(0)).isPositive();

        Blob next = cluster.stored(2, length, 1);
        assertThat(cluster.one(6, secondShardOf(next)).faults()).extracting(SourceFault::index).containsExactly(3);
        assertThat(askedInVain).hasValue(0);
        cluster.assertHolds(6, next, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, 1 << 20})
    void isAskedAllTheSameWhereTheOthersAreNotEnough(int length) throws Exception {
        cluster.one(6, secondShardOf(cluster.stored(1, length, 1)));
        cluster.intercept = _ -> Optional.empty();

        Blob next = cluster.stored(2, length, 1, 5);
        assertThat(only(cluster.one(6, secondShardOf(next)))).isInstanceOf(TargetResult.Placed.class);
        cluster.assertHolds(6, next, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4096, 1 << 20})
    @DisplayName("S13: a copy that is named after four other shards is not waited for")
    void aCopyThatComesLastIsNotAsked(int length) throws Exception {
        Blob blob = cluster.stored(1, length);
        cluster.one(6, cluster.wanted(blob, List.of(0, 1, 2, 4, 5, 3), cluster.at(3, 6)));
        assertThat(askedInVain).hasValue(0);
        cluster.assertHolds(6, blob, 3);
    }

    @Test
    void isForgottenAfterAWhile() throws Exception {
        ManualTime time = new ManualTime();
        SilentSources silent = new SilentSources(time);
        RebuildBlob blob = secondShardOf(cluster.stored(1, 4096, 1));
        silent.learn(cluster.one(6, blob));
        assertThat(silent.without(blob).sources()).hasSize(4);
        time.advance(SilentSources.REMEMBERED);
        assertThat(silent.without(blob)).isEqualTo(blob);
    }
}
