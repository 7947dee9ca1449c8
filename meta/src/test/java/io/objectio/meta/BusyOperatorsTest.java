package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.rpc.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan or a status of a large cluster holds its thread for seconds. */
class BusyOperatorsTest {
    private static final OsdId OSD = new OsdId("osd1");

    @Test
    void clientsAndOsdsDoNotWaitForTheQuestionsOfOperators(@TempDir Path directory) throws Exception {
        AtomicInteger planning = new AtomicInteger();
        CompletableFuture<Optional<String>> planned = new CompletableFuture<>();
        try (NodeFixture nodes = new NodeFixture()) {
            nodes.diskNeeded = _ -> {
                planning.incrementAndGet();
                return planned.join();
            };
            try (NodeFixture.Node meta = nodes.startAlone(directory)) {
                List<DiskReport> disks = List
                        .of(new DiskReport(new DiskId(1, 1), "/disk", Incarnation.of(1, 1), DiskState.FAILED, 1L << 40, 0, 0, 0, 0, ""));
                nodes.submit(meta.address(), SessionId.NONE, 0,
                        new Mutation.RegisterOsd(OSD, "local:osd1", FailureDomain.ofHost("h"), disks));
                int threads = MetaServiceConfig.DEFAULT.readThreads();
                try {
                    for (int i = 0; i < threads; i++) {
                        CompletableFuture<Message> _ = nodes.send(meta.address(),
                                new AdminRequest.RemoveDisks(OSD, Optional.empty(), true));
                    }
                    await().atMost(Duration.ofSeconds(30)).until(() -> planning.get() == threads);

                    assertThat(nodes.ask(meta.address(), new MetaRequest.ListBuckets(Optional.empty(), Optional.empty(), 10)))
                            .isInstanceOf(MetaResponse.BucketPage.class);
                    assertThat(nodes.ask(meta.address(), new MetaRequest.Heartbeat(OSD, disks)))
                            .isInstanceOf(MetaResponse.HeartbeatSeen.class);
                } finally {
                    planned.complete(Optional.empty());
                }
            }
        }
    }
}
