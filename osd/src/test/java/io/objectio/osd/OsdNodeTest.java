package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.report.FakeMeta;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest.ControlScrub;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What an OSD serves and tells meta while its disks are there, and while they are away. */
class OsdNodeTest extends OsdNodeFixture {
    @Test
    void registersItsDisksAndServesAtOnce() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(node.registered()).isCompleted();
            assertThat(node.takesWrites()).isTrue();
            assertThat(meta.told(Mutation.RegisterOsd.class).getLast().disks()).extracting(DiskReport::disk)
                    .containsExactlyInAnyOrder(first, second);
        }
    }

    @Test
    @DisplayName("a missing and an empty directory are AWAY: shown, not formatted, taken in when they come back")
    void waitsForDisksThatAreAway() throws Exception {
        Files.move(disk("a"), disk("gone"));
        Files.createDirectory(disk("empty"));
        try (OsdNode node = start(disk("a"), disk("empty"), disk("b"))) {
            assertThat(node.disks()).extracting(OsdNode.DiskView::state).containsExactly(DiskState.AWAY, DiskState.AWAY, DiskState.HEALTHY);
            assertThat(write(node, second, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
            time.advance(Duration.ofSeconds(5));
            assertThat(disk("empty")).isEmptyDirectory();
            assertThat(disk("a")).doesNotExist();

            Files.move(disk("gone"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            passUntil(() -> meta.told(Mutation.RegisterOsd.class).getLast().disks().size() == 2);
            assertThat(meta.told(Mutation.DiskChanged.class)).anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.HEALTHY);
        }
    }

    @Test
    void seesADirectoryGoUnderItAndComeBack() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            Files.move(disk("a"), disk("gone"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            passUntil(() -> meta.told(Mutation.DiskChanged.class).stream().anyMatch(
                    change -> change.disk().equals(first) && change.state() == io.objectio.common.cluster.DiskState.AWAY));
            assertThat(write(node, first, Shards.id(8))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.DISK_AWAY));
            assertThat(write(node, second, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());

            meta.lacking = List.of(Shards.id(15));
            Files.move(disk("gone"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(meta.told(Mutation.ShardsLost.class)).as("what went from the folder meanwhile")
                    .containsExactly(new Mutation.ShardsLost(first, Incarnation.of(1, 1), List.of(Shards.id(15))));
        }
    }

    @Test
    @DisplayName("A metadata service that knows nothing any more, whatever it is asked, and a clock an hour off: no shard is deleted")
    void deletesNothingForAMetaThatKnowsNothing() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            for (int i = 0; i < 20; i++) {
                assertThat(write(node, first, Shards.id(i))).isEqualTo(new OsdResponse.ShardDurable());
            }
            meta.known = false;
            meta.lacking = List.of(Shards.id(2), Shards.id(3));
            meta.answer = Optional.of(new MutationAnswer.Refused(MetaError.NO_SUCH_DISK, "never heard of it"));
            files.switchOn(disk("b"), DiskFault.EIO);
            passUntil(() -> state(node, 1) == DiskState.FAILED);
            files.switchOff(disk("b"));
            for (int i = 0; i < 60; i++) {
                time.advance(Duration.ofMinutes(1));
                LockSupport.parkNanos(2_000_000);
            }
            meta.condemnedDisks = List.of(first);
            meta.condemned.clear();
            for (int i = 0; i < 30; i++) {
                time.advance(Duration.ofSeconds(10));
                LockSupport.parkNanos(2_000_000);
            }
            assertThat(state(node, 1)).as("nobody has said that the disk is compared").isEqualTo(DiskState.FAILED);
            assertThat(meta.told(Mutation.ShardsDeleted.class)).isEmpty();
            for (int i = 0; i < 20; i++) {
                assertThat(read(node, first, Shards.id(i))).isInstanceOf(OsdResponse.CellData.class);
            }
        }
    }

    @Test
    @DisplayName("A folder that vanishes is noticed within two seconds, and told at once")
    void noticesAVanishedFolderWithinTwoSeconds() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            Files.move(disk("a"), disk("elsewhere"));
            for (int i = 0; i < 2; i++) {
                time.advance(Duration.ofSeconds(1));
                // the look has a thread of its own, which a busy machine may hold up
                for (int j = 0; j < 400 && state(node, 0) != DiskState.AWAY; j++) {
                    LockSupport.parkNanos(5_000_000);
                }
            }
            assertThat(state(node, 0)).isEqualTo(DiskState.AWAY);
            passUntil(() -> meta.told(Mutation.DiskChanged.class).stream().anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.AWAY));
        }
    }

    @Test
    void registersAgainWhereANamesakeHasLeftItsAddress() throws Exception {
        try (OsdNode node = start(disk("a"))) {
            assertThat(node.registered()).isCompleted();
            int before = meta.told(Mutation.RegisterOsd.class).size();
            meta.compares = false;
            Files.move(disk("a"), disk("elsewhere"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            Files.move(disk("elsewhere"), disk("a"));
            passUntil(() -> node.disks().getFirst().cause().endsWith("is being compared"));
            meta.answer = Optional.of(new MutationAnswer.Refused(MetaError.NAME_IN_USE, "osd1 runs elsewhere"));
            meta.publish(
                    new ClusterMap(CLUSTER, Epoch.of(1, 2), List.of(new OsdRow(OSD, "elsewhere:9200", OsdState.UP)), List.of(), List.of()));

            passUntil(() -> meta.told(Mutation.RegisterOsd.class).size() > before);

            int beats = meta.heartbeats.size();
            time.advance(Duration.ofSeconds(10));
            assertThat(meta.heartbeats).as("it does not keep the other's place").hasSize(beats);

            meta.lacking = List.of(Shards.id(15));
            meta.compares = true;
            passUntil(() -> scrub(node, ScrubOrder.START).note().contains("not registered"));
            long end = time.nanos() + Duration.ofSeconds(10).toNanos();
            passUntil(() -> time.nanos() > end);
            assertThat(meta.told(Mutation.ShardsLost.class)).as("nor says that the other's shards are lost").isEmpty();
        }
    }

    @Test
    void tellsMetaHowLongItsDisksTake() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            for (int i = 0; i < 25; i++) {
                assertThat(write(node, first, Shards.id(i))).isEqualTo(new OsdResponse.ShardDurable());
                assertThat(read(node, first, Shards.id(i))).isInstanceOf(OsdResponse.CellData.class);
            }
            passUntil(() -> meta.lastReport(first).filter(report -> report.pace().read() > 0 && report.pace().sync() > 0).isPresent());
            assertThat(meta.lastReport(second).orElseThrow().pace().read()).as("nobody has read there").isZero();
        }
    }

    @Test
    void tellsOfADiskThatIsBackWithoutSuperblocksWhileTheMapStandsStill() throws Exception {
        meta.map = FakeMeta.map(2, List.of(new DiskRow(first, OSD, disk("a").toString(), Incarnation.of(1, 1),
                io.objectio.common.cluster.DiskState.AWAY, 5, FailureDomain.ofHost("h"))));
        Path gone = Files.move(disk("a"), disk("gone"));
        Files.write(gone.resolve("superblock.a"), new byte[4096]);
        Files.write(gone.resolve("superblock.b"), new byte[4096]);
        try (OsdNode _ = start(disk("a"), disk("b"))) {
            passUntil(() -> meta.heartbeats.size() > 2);
            Files.move(gone, disk("a"));
            passUntil(() -> meta.told(Mutation.DiskChanged.class).stream()
                    .anyMatch(change -> change.disk().equals(first) && change.state() == io.objectio.common.cluster.DiskState.FAILED));
        }
    }

    @Test
    void showsADiskWithoutSuperblocksAsFailedAndServesTheRest() throws Exception {
        Files.write(disk("a").resolve("superblock.a"), new byte[4096]);
        Files.write(disk("a").resolve("superblock.b"), new byte[4096]);
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(node.disks()).extracting(OsdNode.DiskView::state).containsExactly(DiskState.FAILED, DiskState.HEALTHY);
            passUntil(() -> metrics.text().contains("objectio_osd_disk_transitions_total{after=\"failed\",before=\"new\"} 1"));
            assertThat(write(node, second, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    void aDiskFailedByOrderTakesNoShardsAndIsToldAtOnce() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            assertThat(node.failDisk(disk("a"), "test")).isTrue();
            assertThat(write(node, first, Shards.id(3))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.DISK_FAILED));
            assertThat(read(node, first, Shards.id(1))).as("a source all the same").isInstanceOf(OsdResponse.CellData.class);
            passUntil(() -> meta.told(Mutation.DiskChanged.class).stream().anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.FAILED && change.cause().equals("by order: test")));
            assertThat(node.failDisk(disk("nowhere"), "test")).isFalse();
        }
    }

    private OsdResponse.ScrubStatus scrub(OsdNode node, ScrubOrder order) {
        return ((OsdResponse.ScrubIs) node.handler().handle(new ControlScrub(first, order), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                .toCompletableFuture().join()).status();
    }
}
