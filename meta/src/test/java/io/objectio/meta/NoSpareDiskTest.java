package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Mutation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Six disks, of which one takes nothing. */
class NoSpareDiskTest {
    @ParameterizedTest
    @CsvSource({"FULL, delete objects", "AWAY, bring a disk back"})
    @DisplayName("R23: missing shards that no disk can take are listed, and nobody looks through them until one can")
    void workWithoutADiskIsNotLeased(DiskState state, String advice, @TempDir Path directory) throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            DiskId disk = store.group().slots().get(1).current();
            store.lose(store.putObject(store.createBucket(1, "photos"), "a", 2), 1);
            store.submit(new Mutation.DiskChanged(disk, Incarnation.of(1, 1), state, "a test"));

            assertThat(store.lease("rm1", List.of(), List.of()).tasks()).isEmpty();
            assertThat(((AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus())).reason()).contains(advice);
            assertThat(((AdminResponse.RepairsAre) store.ask(new AdminRequest.ListRepairs(Optional.empty(), "", 10))).repairs())
                    .extracting(AdminResponse.Repair::state).containsExactly(AdminResponse.RepairState.WAITING);

            store.submit(new Mutation.DiskChanged(disk, Incarnation.of(1, 1), DiskState.HEALTHY, "a test"));
            assertThat(store.lease("rm1", List.of(), List.of()).tasks()).hasSize(1);
        }
    }

    @Test
    @DisplayName("R23: with a seventh disk, repair status says for how long the one that is away is still waited for")
    void theWaitForADiskIsTold(@TempDir Path directory) throws Exception {
        try (RepairFixture store = new RepairFixture(directory, MetaServiceConfig.DEFAULT.withRepairAfter(Duration.ofHours(2)))) {
            store.putObject(store.createBucket(1, "photos"), "a", 2);
            DiskId away = store.group().slots().get(1).current();
            store.diskComes(new DiskId(1, 6), 0);
            store.submit(new Mutation.DiskChanged(away, Incarnation.of(1, 1), DiskState.AWAY, "a test"));

            await().untilAsserted(() -> {
                store.lease("rm1", List.of(), List.of());
                assertThat(((AdminResponse.RepairStatus) store.ask(new AdminRequest.GetRepairStatus())).reason())
                        .containsPattern("may come back, and is waited for 1h59m\\d+s more$").doesNotContain("no other disk");
            });
        }
    }

    @Test
    @DisplayName("R23: objects on a lost disk that no other can replace are listed as waiting")
    void slotsWithoutADiskAreListed(@TempDir Path directory) throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.putObject(store.createBucket(1, "photos"), "a", 2);
            store.submit(
                    new Mutation.DiskChanged(store.group().slots().get(1).current(), Incarnation.of(1, 1), DiskState.FAILED, "a test"));

            assertThat(((AdminResponse.RepairsAre) store.ask(new AdminRequest.ListRepairs(Optional.empty(), "", 10))).repairs())
                    .containsExactly(
                            new AdminResponse.Repair(AdminResponse.RepairState.WAITING, "move", store.group().id(), Optional.empty(), 1, 1,
                                    Optional.empty(), "slot 2 waits for its disk, or for another that can take it"));
        }
    }
}
