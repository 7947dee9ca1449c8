package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.files.Trees;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.report.FakeMeta;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Disks are known by what they hold: at other paths, as copies, and as those of others. */
class DisksAtOtherPathsTest extends OsdNodeFixture {
    @Test
    @DisplayName("D9: a restart with the order of --disks changed finds every shard on its disk")
    void findsDisksByTheirSuperblocks() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            assertThat(write(node, second, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
        }
        try (OsdNode node = start(disk("b"), disk("a"))) {
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(read(node, second, Shards.id(2))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(read(node, first, Shards.id(2))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.ABSENT));
            assertThat(node.disks()).extracting(view -> view.identity().orElseThrow().disk()).containsExactly(second, first);
        }
        Files.move(disk("a"), disk("moved"));
        try (OsdNode node = start(disk("moved"), disk("b"))) {
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
        }
    }

    @Test
    @DisplayName("A folder that comes back is welcomed once, by its store, also in the second in which the OSD would open it anew")
    void doesNotReopenAFolderThatIsBack() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            Optional<DiskIdentity> opening = node.disks().getFirst().identity();
            for (int secondsAway = 0; secondsAway < 6; secondsAway++) {
                Files.move(disk("a"), disk("gone"));
                passUntil(() -> state(node, 0) == DiskState.AWAY);
                time.advance(Duration.ofSeconds(secondsAway));
                Files.move(disk("gone"), disk("a"));
                passUntil(() -> state(node, 0) == DiskState.HEALTHY);
                assertThat(node.disks().getFirst().identity()).isEqualTo(opening);
            }
        }
    }

    @Test
    void takesInTheSameDiskInOtherFiles() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            Files.move(disk("a"), disk("gone"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            Trees.copy(disk("gone"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(write(node, first, Shards.id(8))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("A copy of a disk taken before its last mount lacks what came since: it takes no shards until it was compared")
    void keepsAnOlderCopyOutUntilItWasCompared() throws Exception {
        try (OsdNode node = start(disk("a"))) {
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
        }
        Trees.copy(disk("a"), disk("old"));
        try (OsdNode node = start(disk("a"))) {
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
        }
        try (OsdNode node = start(disk("a"), disk("b"))) {
            Files.move(disk("a"), disk("gone"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            meta.compares = false;
            meta.lacking = List.of(Shards.id(1));
            Files.move(disk("old"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            for (int i = 0; i < 10; i++) {
                time.advance(Duration.ofSeconds(31));
                LockSupport.parkNanos(20_000_000);
            }
            assertThat(state(node, 0)).as("meta has not answered").isEqualTo(DiskState.FAILED);
            assertThat(node.disks().getFirst().cause()).endsWith("its inventory is being compared");
            assertThat(write(node, first, Shards.id(9))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.DISK_FAILED));

            meta.compares = true;
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.ShardsLost.class)).extracting(Mutation.ShardsLost::shards).contains(List.of(Shards.id(1)));
            assertThat(write(node, first, Shards.id(9))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("A disk that meta has FAILED as another copy than the one it knew takes no shards until it was compared")
    void isComparedWhenMetaKnowsAnotherCopy() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            meta.compares = false;
            DiskRow failed = new DiskRow(first, new OsdId("osd1"), disk("a").toString(), Incarnation.of(1, 1),
                    io.objectio.common.cluster.DiskState.FAILED, 1000, FailureDomain.ofHost("h1"));
            meta.mapOnceCompared = Optional
                    .of(FakeMeta.map(3, List.of(failed.withState(io.objectio.common.cluster.DiskState.HEALTHY))));
            meta.publish(FakeMeta.map(2, List.of(failed)));
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            assertThat(node.disks().getFirst().cause()).isEqualTo("the metadata has it FAILED; its inventory is being compared");
            assertThat(read(node, first, Shards.id(1))).as("a source all the same").isInstanceOf(OsdResponse.CellData.class);
            meta.tellsAtOnce = true;
            meta.compares = true;
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            for (int i = 0; i < 10; i++) {
                time.advance(Duration.ofSeconds(1));
                LockSupport.parkNanos(2_000_000);
            }
            List<Mutation> told = List.copyOf(meta.told);
            assertThat(meta.told(Mutation.DiskCompared.class)).hasSize(1);
            assertThat(told.subList(told.indexOf(meta.told(Mutation.DiskCompared.class).getFirst()), told.size()))
                    .as("meta knows the end of a comparison first: that is not contradicted")
                    .noneMatch(one -> one instanceof Mutation.DiskChanged change
                            && change.state() == io.objectio.common.cluster.DiskState.FAILED);
        }
    }

    @Test
    void leavesTheDiskOfAnotherOsdAndASecondCopyAlone() throws Exception {
        new DiskFormatter(files, Clock.system(), RandomSource.secure()).format(disk("c"), CLUSTER, new OsdId("osd2"), Incarnation.of(1, 1));
        try (OsdNode node = start(disk("c"), disk("b"))) {
            assertThat(state(node, 0)).isEqualTo(DiskState.AWAY);
            assertThat(node.disks().getFirst().cause()).contains("belongs to osd2");
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
        }
        Trees.copy(disk("b"), disk("clone"));
        try (OsdNode node = start(disk("b"), disk("clone"))) {
            assertThat(node.disks()).extracting(OsdNode.DiskView::state).containsExactlyInAnyOrder(DiskState.HEALTHY, DiskState.AWAY);
        }
    }

    @Test
    @DisplayName("D9: two disks that change places under a running OSD are both served again")
    void servesDisksThatChangedPlaces() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            Files.move(disk("a"), disk("between"));
            Files.move(disk("b"), disk("a"));
            passUntil(() -> isServedAt(node, 0, second));
            Files.move(disk("between"), disk("b"));
            passUntil(() -> isServedAt(node, 1, first));
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            passUntil(() -> meta.told(Mutation.RegisterOsd.class).getLast().disks().stream()
                    .anyMatch(told -> told.disk().equals(first) && told.path().equals(disk("b").toString())));
        }
    }

    @Test
    @DisplayName("D9: a disk that moves to another path of its OSD is served there, though nothing takes its old one")
    void servesADiskAtItsNewPath() throws Exception {
        try (OsdNode node = start(disk("a"), disk("c"))) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            Files.move(disk("a"), disk("c"));
            passUntil(() -> isServedAt(node, 1, first));
            assertThat(node.disks().getFirst().identity()).as("orders for the disk must not go to its old path").isEmpty();
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(write(node, first, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("D9: a disk that comes back at another path in other files, as under another device number, is no copy")
    void servesADiskInOtherFilesAtItsNewPath() throws Exception {
        try (OsdNode node = start(disk("a"), disk("c"))) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            Files.move(disk("a"), disk("unplugged"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            Trees.copy(disk("unplugged"), disk("c"));
            passUntil(() -> isServedAt(node, 1, first));
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
        }
    }

    @Test
    @DisplayName("D9: a disk that has FAILED and works at another path is served there")
    void servesAFailedDiskAtItsNewPath() throws Exception {
        try (OsdNode node = start(disk("a"), disk("c"))) {
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            Files.move(disk("a"), disk("c"));
            passUntil(() -> isServedAt(node, 1, first));
        }
    }

    @Test
    @DisplayName("D9: a good disk that comes to the path of a failed one is not taken for failed")
    void aPathHandsNoFailureOn() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            meta.compares = false;
            Files.move(disk("a"), disk("broken"));
            Files.move(disk("b"), disk("a"));
            files.switchOff(disk("a"));

            passUntil(() -> node.disks().getFirst().identity().filter(identity -> identity.disk().equals(second)).isPresent());
            assertThat(state(node, 0)).isEqualTo(DiskState.SUSPECT);
            meta.compares = true;
            passUntil(() -> isServedAt(node, 0, second));
        }
    }

    private static boolean isServedAt(OsdNode node, int place, DiskId disk) {
        OsdNode.DiskView view = node.disks().get(place);
        return view.state() == DiskState.HEALTHY && view.identity().filter(identity -> identity.disk().equals(disk)).isPresent();
    }

    @Test
    @DisplayName("D20: what the index has and an older copy of its segment lacks is reported lost, without a read or a scrub")
    void findsWhatAnOlderCopyOfASegmentLacks() throws Exception {
        Path segment = new DiskLayout(disk("a")).segment(1);
        try (OsdNode node = start(disk("a"))) {
            write(node, first, Shards.id(1));
            Files.copy(segment, disk("older"));
            write(node, first, Shards.id(2));
        }
        Files.move(disk("older"), segment, StandardCopyOption.REPLACE_EXISTING);
        meta.lacking = List.of(Shards.id(1), Shards.id(2));

        try (OsdNode node = start(disk("a"))) {
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);

            assertThat(meta.told(Mutation.ShardsLost.class)).flatExtracting(Mutation.ShardsLost::shards).containsOnly(Shards.id(2));
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
        }
    }
}
