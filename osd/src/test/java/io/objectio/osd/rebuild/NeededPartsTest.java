package io.objectio.osd.rebuild;

import static io.objectio.osd.rebuild.RebuildFixture.only;
import static io.objectio.osd.rebuild.RebuildFixture.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.RpcException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last shard is missing and the first two are damaged in different granules: neither of them can be spared, not for a moment. */
@Timeout(120)
class NeededPartsTest {
    private static final int IN_THE_LOG = 1_000_000;
    private static final int IN_FILES = 4 << 20;

    private RebuildFixture cluster;

    @BeforeEach
    void start() throws Exception { cluster = new RebuildFixture(); }

    @AfterEach
    void stop() throws Exception { cluster.close(); }

    @ParameterizedTest
    @ValueSource(ints = {IN_THE_LOG, IN_FILES})
    @DisplayName("R27: the power is cut at each change of a disk whose damaged shard is mended out of its own parts; nothing is lost")
    void survivesAPowerCutAtAnyStep(int length) throws Exception {
        RebuildFixture.Node node = cluster.nodes.getFirst();
        for (int cut = 1;; cut++) {
            Blob blob = withoutSpare(cut, length);
            node.io.cutPowerAt(cut);
            RebuildResult result = cluster.one(0, cluster.wanted(blob, without(0, 5), cluster.at(0, 0)));
            if (!node.io.powerIsCut()) {
                node.io.cutPowerAt(Long.MAX_VALUE);
                assertThat(only(result)).isInstanceOf(TargetResult.Placed.class);
                assertThat(cut).as("steps that were cut").isGreaterThan(4);
                return;
            }
            node.restart(cut);
            assertBothAreMade(blob);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_THE_LOG, IN_FILES})
    @DisplayName("R27: a damaged shard at another OSD keeps its good parts when the last cell of its successor never comes")
    void keepsThemUntilTheirSuccessorIsDurable(int length) throws Exception {
        Blob blob = withoutSpare(1, length);
        failCalls(request -> request instanceof OsdRequest.WriteCell cell && cell.seal().isPresent());

        assertThat(cluster.one(0, cluster.wanted(blob, without(0, 1, 5), cluster.at(0, 0), cluster.at(1, 1))).targets())
                .hasExactlyElementsOfTypes(TargetResult.Placed.class, TargetResult.Failed.class);
        assertThat(cluster.nodes.get(1).io.list(Path.of("/disk/quarantine"))).isEmpty();

        assertBothAreMade(blob);
    }

    private Blob withoutSpare(int number, int length) throws Exception {
        Blob blob = cluster.stored(number, length, 5);
        // Damage in the last group of a log is a torn tail to a start.
        Blob _ = cluster.stored(1_000 + number, 4096);
        cluster.damage(0, blob, 0, 1);
        cluster.damage(1, blob, 1, 2);
        return blob;
    }

    private void failCalls(Predicate<OsdRequest> which) {
        cluster.intercept = request -> which.test(request)
                ? Optional.of(CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "no power")))
                : Optional.empty();
    }

    private void assertBothAreMade(Blob blob) throws Exception {
        failCalls(_ -> false);
        assertThat(cluster.one(0, cluster.wanted(blob, without(0, 5), cluster.at(0, 0), cluster.at(5, 5))).targets())
                .noneMatch(TargetResult.Failed.class::isInstance);
        cluster.assertHolds(0, blob, 0);
        cluster.assertHolds(5, blob, 5);
    }
}
