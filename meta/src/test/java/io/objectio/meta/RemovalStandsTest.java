package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.service.RemovalConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What else waits while nothing may be removed, and how an operator is told. */
class RemovalStandsTest {
    private static final DiskId LATER = new DiskId(1, 77);

    private RepairFixture store;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        store = new RepairFixture(directory, MetaServiceConfig.DEFAULT.withRemoval(new RemovalConfig(Duration.ZERO, true)));
    }

    @AfterEach
    void close() throws Exception { store.close(); }

    @Test
    void noBlobIsRewrittenWhileTheOldOneWouldStay() throws Exception {
        BucketId bucket = store.createBucket(1, "photos");
        for (int i = 0; i < 3; i++) {
            store.putObject(bucket, "key" + i, 2 + i, new BlobId(store.session, 1), 40 * i, 120);
        }
        store.submit(5, new Mutation.DeleteObjects(bucket, List.of(new ObjectKey("key0"), new ObjectKey("key1")), Condition.NONE));
        await().untilAsserted(() -> assertThat(sparse()).hasSize(1));

        store.diskComes(LATER, 5);
        assertThat(sparse()).isEmpty();

        store.ask(new AdminRequest.ResumeGc());
        assertThat(sparse()).hasSize(1);
    }

    @Test
    void theGaugeShowsAClockThatJumped() {
        assertThat(store.metrics()).contains("objectio_removal_stopped 0");
        store.clockAhead = Duration.ofHours(1);
        assertThat(store.metrics()).contains("objectio_removal_stopped 1");
        store.clockAhead = Duration.ZERO;
        assertThat(store.metrics()).contains("objectio_removal_stopped 0");
    }

    @Test
    void aDrainIsNotOverWhileAGroupNamesItsDisk() throws Exception {
        store.group();
        store.diskComes(LATER, 5);
        AdminResponse plan = store.ask(new AdminRequest.DrainDisks(new OsdId("osd1"), Optional.of("/disk0"), false));
        assertThat(((AdminResponse.DrainPlan) plan).refusal()).isEmpty();

        await().untilAsserted(() -> assertThat(drains().pace()).endsWith("do not end while removal is stopped (gc status)"));
        assertThat(drains().drains()).extracting(AdminResponse.Drain::left).containsExactly(1L);

        store.ask(new AdminRequest.ResumeGc());
        await().untilAsserted(() -> assertThat(drains().drains()).extracting(AdminResponse.Drain::left).containsExactly(0L));
        assertThat(whyNotRemoved("osd1", "/disk0")).isEmpty();
    }

    @Test
    void aDiskThatNoRowNamesIsNotRemovedBeforeARecoveryWasReconciled() throws Exception {
        store.group();
        store.diskComes(LATER, 0);
        store.submit(new Mutation.FailDisk(LATER, Incarnation.of(1, 1)));
        await().untilAsserted(() -> assertThat(whyNotRemoved("osd2", "/later")).isEmpty());

        store.recover();

        assertThat(whyNotRemoved("osd2", "/later")).endsWith("first meta reconcile, then gc resume");
    }

    private List<MetaResponse.SparseBlob> sparse() throws Exception {
        return ((MetaResponse.SparseBlobs) store.ask(new MetaRequest.ListSparse(0, 10))).blobs();
    }

    private AdminResponse.DrainsAre drains() throws Exception { return (AdminResponse.DrainsAre) store.ask(new AdminRequest.GetDrains()); }

    private String whyNotRemoved(String osd, String path) throws Exception {
        return ((AdminResponse.DiskChangePlan) store.ask(new AdminRequest.RemoveDisks(new OsdId(osd), Optional.of(path), true))).refusal();
    }
}
