package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.osd.disk.DiskState;
import io.objectio.protocol.osd.OsdRequest.ArmFault;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A disk that works whenever it is asked, and fails again. */
class DyingDiskTest extends OsdNodeFixture {
    private static final OsdId OTHER = new OsdId("osd2");
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private static DiskId other(int number) { return new DiskId(2, number); }

    /** Disks 0 to 5 of another OSD, of which so many of the last are AWAY; a group of these slots, and the disks of the same numbers behind them. */
    private static ClusterMap map(long epoch, int away, Slot... slots) {
        return new ClusterMap(CLUSTER, Epoch.of(1, epoch), List.of(new OsdRow(OTHER, "local:osd2", OsdState.UP)),
                IntStream.range(0, 6).mapToObj(number -> new DiskRow(other(number), OTHER, "/d" + number, Incarnation.of(1, 1),
                        number < 6 - away ? io.objectio.common.cluster.DiskState.HEALTHY : io.objectio.common.cluster.DiskState.AWAY, 5,
                        FailureDomain.ofHost("i"))).toList(),
                List.of(new PgRow(new PgId(0, 1, 1), CodingScheme.RS_4_2, Epoch.of(1, epoch),
                        IntStream.range(0, 6).mapToObj(index -> index < slots.length ? slots[index] : Slot.of(other(index))).toList())));
    }

    private void failOnce(OsdNode node) {
        files.switchOn(disk("a"), DiskFault.EIO);
        passUntil(() -> state(node, 0) == DiskState.FAILED);
        files.switchOff(disk("a"));
    }

    @Test
    @DisplayName("S5: after three returns a disk stays out, so that its rebuild can end, until a group lacks a disk")
    void staysOutUnlessItIsNeeded() throws Exception {
        meta.map = map(2, 0, Slot.moving(first, other(0)));
        try (OsdNode node = start(disk("a"), disk("b"))) {
            for (int returns = 0; returns < Returns.TOO_MANY; returns++) {
                failOnce(node);
                passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            }
            failOnce(node);
            passUntil(() -> meta.lastReport(first).orElseThrow().errorText().equals("keeps failing"));
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);

            meta.publish(map(3, 0, Slot.of(first)));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }

    @Test
    @DisplayName("S78: it comes back after any number of drills")
    void aDrillIsNoFailure() throws Exception {
        meta.map = map(2, 0, Slot.moving(first, other(0)));
        try (OsdNode node = start(new OsdNode.Orders(OsdNode.PathKeeper.CONFIGURATION, Optional.of(files)), List.of(disk("a")))) {
            for (int drills = 0; drills <= Returns.TOO_MANY; drills++) {
                var _ = node.handler().handle(new ArmFault(first, DiskFault.EIO, 3_600_000), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                        .toCompletableFuture().join();
                passUntil(() -> state(node, 0) == DiskState.FAILED);
                var _ = node.handler().handle(new ArmFault(first, DiskFault.EIO, 1), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                        .toCompletableFuture().join();
                passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            }
        }
    }

    @Test
    void isNeededWhereAGroupLacksADiskOrSources() {
        assertThat(Returns.isNeeded(map(2, 0, Slot.of(other(0))), first)).isFalse();
        assertThat(Returns.isNeeded(map(2, 1, Slot.of(other(0))), first)).isTrue();

        Slot leaving = Slot.moving(first, other(0));
        Slot rebuilt = Slot.moving(Slot.NOWHERE, other(1));
        assertThat(Returns.isNeeded(map(2, 0, leaving, rebuilt), first)).isFalse();
        assertThat(Returns.isNeeded(map(2, 0, leaving, rebuilt, Slot.moving(new DiskId(3, 0), other(2))), first)).isTrue();
    }

    @Test
    void onlyTheTimeThatItHasServedSpeaksForIt() {
        Returns returns = new Returns();
        returns.cameBack();
        returns.failed(30 * HOUR);
        assertThat(returns.waitNanos()).as("it was compared all the time").isEqualTo(Duration.ofSeconds(10).toNanos());
        for (int hour = 31; !returns.tooMany(); hour += 3) {
            returns.cameBack();
            returns.compared(hour * HOUR);
            returns.failed((hour + 2) * HOUR);
            assertThat(hour).isLessThan(35);
        }
        assertThat(returns.waitNanos()).isEqualTo(Duration.ofSeconds(5).toNanos());

        returns.cameBack();
        returns.compared(40 * HOUR);
        returns.failed(65 * HOUR);
        assertThat(returns.tooMany()).isFalse();
    }
}
