package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a heartbeat says of a comparison reaches those who delete copies. */
class DisksBeingComparedTest {
    private static final OsdId OSD = new OsdId("osd1");
    private static final Incarnation LIFE = Incarnation.of(1, 1);
    private static final DiskId SPARE = new DiskId(1, 6);
    private static final Duration SOME_ROUNDS = MetaServiceConfig.DEFAULT.tick().multipliedBy(3);

    private RepairFixture store;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        store = new RepairFixture(directory);
        store.group();
        store.submit(new Mutation.RegisterOsd(OSD, "local:osd1", FailureDomain.ofHost("h"), reports(Set.of())));
    }

    @AfterEach
    void close() throws IOException { store.close(); }

    @Test
    @DisplayName("A move with nothing left to do ends when its target is compared, and not before")
    void aMoveWaits() throws Exception {
        heartbeat(Set.of(SPARE));
        store.submit(new Mutation.DiskChanged(slot().current(), LIFE, DiskState.FAILED, "a test"));
        await().during(SOME_ROUNDS).until(() -> slot().moving());
        assertThat(store.ask(new AdminRequest.RemoveDisks(OSD, slot().previous().map(DiskId::toString), true)).toString())
                .contains("moves do not end before osd1 /disk6 is compared");

        heartbeat(Set.of());
        await().until(() -> !slot().moving());
        assertThat(slot().current()).isEqualTo(SPARE);
    }

    @Test
    @DisplayName("A copy that a disk brings back is condemned when the shard's own disk is compared, and not before")
    void theSweepWaits() throws Exception {
        ShardId copy = new ShardId(store.group().id(), store.putObject(store.createBucket(1, "photos"), "a", 2), 0);
        store.inventories.put(SPARE, List.of(copy));
        heartbeat(Set.of(slot().current()));
        store.submit(new Mutation.DiskChanged(SPARE, LIFE, DiskState.FAILED, "a test"));
        await().during(SOME_ROUNDS).until(() -> condemned().isEmpty());
        store.submit(new Mutation.DiskCompared(SPARE, LIFE, new DiskMount(List.of(12L))));
        await().during(SOME_ROUNDS).until(() -> condemned().isEmpty());

        heartbeat(Set.of());
        await().until(() -> condemned().equals(List.of(copy)));
    }

    private Slot slot() throws Exception { return store.group().slots().getFirst(); }

    private List<ShardId> condemned() throws Exception {
        return ((MetaResponse.CondemnedAre) store.ask(new MetaRequest.GetCondemned(SPARE, 10))).shards();
    }

    private void heartbeat(Set<DiskId> comparing) throws Exception { store.ask(new MetaRequest.Heartbeat(OSD, reports(comparing))); }

    private static List<DiskReport> reports(Set<DiskId> comparing) {
        return IntStream.range(0, 7).mapToObj(i -> new DiskId(1, i)).map(disk -> new DiskReport(disk, "/disk" + disk.low(), LIFE,
                DiskState.HEALTHY, 1L << 40, 0, 1L << 40, 0, 0, comparing.contains(disk) ? DiskReport.COMPARING : "")).toList();
    }
}
