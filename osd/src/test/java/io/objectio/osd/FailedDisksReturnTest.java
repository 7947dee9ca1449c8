package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.report.FakeMeta;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.Reason;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A disk that failed is asked again, and compared before it takes shards. */
class FailedDisksReturnTest extends OsdNodeFixture {
    @Test
    @DisplayName("S5: a disk that is there and cannot be opened is FAILED for meta, not AWAY, and is compared when it can be opened again")
    void aDiskThatCannotBeOpenedIsFailed() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
        }
        meta.map = FakeMeta.map(2, List.of(new DiskRow(first, OSD, disk("a").toString(), Incarnation.of(1, 1),
                io.objectio.common.cluster.DiskState.HEALTHY, 5, FailureDomain.ofHost("h"))));
        files.switchOn(disk("a"), DiskFault.EIO);
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
            passUntil(() -> meta.told(Mutation.DiskChanged.class).stream().anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.FAILED));
            assertThat(meta.lastReport(first).orElseThrow().errorText()).isEqualTo("I/O error");

            files.switchOff(disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.DiskCompared.class)).extracting(Mutation.DiskCompared::disk).containsExactly(first);
        }
    }

    @Test
    @DisplayName("A disk that is given up after it has failed is left alone like any that was given up")
    void anOrderOutranksAnEarlierError() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            node.failDisk(disk("a"), "given up");
            assertThat(node.disks().getFirst().cause()).isEqualTo("by order: given up");
        }
    }

    @Test
    @DisplayName("A new disk at the path of one that never came back is not taken for failed")
    void aNewDiskInheritsNoComparison() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            Files.delete(disk("a").resolve("large"));
            files.switchOff(disk("a"));
            passUntil(() -> node.disks().getFirst().cause().contains("lacks a part of itself"));

            DiskId made = new DiskFormatter(files, Clock.system(), RandomSource.secure()).format(disk("new"), CLUSTER, OSD,
                    Incarnation.of(1, 2));
            Files.move(disk("a"), disk("broken"));
            Files.move(disk("new"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.DiskCompared.class)).extracting(Mutation.DiskCompared::disk).doesNotContain(made);
        }
    }

    @Test
    @DisplayName("A disk that failed by its I/O returns by itself: probe, comparison, what it lacks reported, and then HEALTHY")
    void returnsAfterAProbeAndAComparison() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            assertThat(write(node, first, Shards.id(8))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(Reason.DISK_FAILED));
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.Refused.class);
            time.advance(Duration.ofSeconds(60));
            assertThat(state(node, 0)).as("the probe fails").isEqualTo(DiskState.FAILED);
            assertThat(write(node, second, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());

            meta.lacking = List.of(Shards.id(15));
            files.switchOff(disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            List<Mutation> told = List.copyOf(meta.told);
            Mutation lost = new Mutation.ShardsLost(first, Incarnation.of(1, 1), List.of(Shards.id(15)));
            Mutation compared = meta.told(Mutation.DiskCompared.class).getFirst();
            assertThat(told).contains(lost);
            passUntil(() -> meta.lastReport(first).filter(report -> report.errorText().isEmpty()).isPresent());
            assertThat(meta.lastReport(first).orElseThrow().errors()).as("what it failed for is not forgotten").isPositive();
            assertThat(told.indexOf(lost)).isLessThan(told.indexOf(compared));
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
            assertThat(write(node, first, Shards.id(8))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("A disk whose comparison was cut off by the end of its OSD is compared after the next start")
    void aComparisonOutlivesItsProcess() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            meta.compares = false;
            Files.move(disk("a"), disk("elsewhere"));
            passUntil(() -> state(node, 0) == DiskState.AWAY);
            Files.move(disk("elsewhere"), disk("a"));
            passUntil(() -> node.disks().getFirst().cause().endsWith("is being compared"));
        }
        for (int starts = 0; starts < 2; starts++) {
            meta.compares = true;
            try (OsdNode node = start(disk("a"), disk("b"))) {
                passUntil(() -> state(node, 0) == DiskState.HEALTHY);
                assertThat(meta.told(Mutation.DiskCompared.class)).as("once").hasSize(1);
            }
        }
    }

    @Test
    @DisplayName("A disk is declared compared when meta knows that it failed: a word that came later would make it fail there once more")
    void aComparisonEndsBehindTheWordOfTheFailure() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            CompletableFuture<Void> arrives = new CompletableFuture<>();
            meta.failures = arrives;
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            files.switchOff(disk("a"));
            passUntil(() -> node.disks().getFirst().cause().endsWith("is being compared"));
            for (int i = 0; i < 20; i++) {
                time.advance(Duration.ofSeconds(1));
                LockSupport.parkNanos(2_000_000);
            }
            assertThat(meta.told(Mutation.DiskCompared.class)).isEmpty();
            arrives.complete(null);
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            List<Mutation> told = List.copyOf(meta.told);
            Mutation compared = meta.told(Mutation.DiskCompared.class).getFirst();
            assertThat(told.subList(told.indexOf(compared), told.size())).noneMatch(
                    one -> one instanceof Mutation.DiskChanged change && change.state() == io.objectio.common.cluster.DiskState.FAILED);
        }
    }

    @Test
    @DisplayName("A disk that fails again while it is being compared is asked again, and compared again")
    void returnsAlsoIfItFailedInTheMiddleOfItsComparison() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            meta.compares = false;
            for (int i = 0; i < 2; i++) {
                files.switchOn(disk("a"), DiskFault.EIO);
                passUntil(() -> state(node, 0) == DiskState.FAILED && !node.disks().getFirst().cause().endsWith("is being compared"));
                files.switchOff(disk("a"));
                passUntil(() -> node.disks().getFirst().cause().endsWith("is being compared"));
                assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
            }
            meta.compares = true;
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
        }
    }

    @Test
    @DisplayName("A failed disk that is unmounted is closed, so that fsck can have it; mounted again, it is compared")
    void letsGoOfAFailedDiskThatIsUnmounted() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            write(node, first, Shards.id(1));
            files.switchOn(disk("a"), DiskFault.EIO);
            passUntil(() -> state(node, 0) == DiskState.FAILED);

            Files.move(disk("a"), disk("unmounted"));
            passUntil(() -> node.disks().getFirst().cause().contains(disk("a") + " cannot be used"));

            SuperblockStore.open(new FileDiskIo(), disk("unmounted")).close();
            files.switchOff(disk("a"));
            Files.move(disk("unmounted"), disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.DiskCompared.class)).extracting(Mutation.DiskCompared::disk).containsExactly(first);
            assertThat(read(node, first, Shards.id(1))).isInstanceOf(OsdResponse.CellData.class);
        }
    }

    @Test
    void aDiskThatWasGivenUpDoesNotReturnByItself() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(node.failDisk(disk("a"), "a test")).isTrue();
            for (int i = 0; i < 20; i++) {
                time.advance(Duration.ofMinutes(1));
                LockSupport.parkNanos(5_000_000);
            }
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
        }
    }

    @Test
    @DisplayName("S5: a full disk that is FAILED only in the metadata is compared like any other")
    void aFullDiskReturns() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            files.switchOn(disk("a"), DiskFault.ENOSPC);
            write(node, first, Shards.id(1));
            passUntil(() -> state(node, 0) == DiskState.FULL);

            failInTheMap();

            passUntil(() -> !meta.told(Mutation.DiskCompared.class).isEmpty());
        }
    }

    @Test
    void aLongComparisonIsNotTakenForAFailure() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            meta.compares = false;
            failInTheMap();
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            var opening = meta.lastReport(first).orElseThrow().mount();

            long end = time.nanos() + Duration.ofMinutes(1).toNanos();
            passUntil(() -> time.nanos() > end);

            assertThat(meta.lastReport(first).orElseThrow().mount()).isEqualTo(opening);
        }
    }

    private void failInTheMap() {
        meta.publish(FakeMeta.map(2, List.of(new DiskRow(first, OSD, disk("a").toString(), Incarnation.of(1, 1),
                io.objectio.common.cluster.DiskState.FAILED, 5, FailureDomain.ofHost("h")))));
    }
}
