package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RebalanceAction;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskShare;
import io.objectio.protocol.admin.AdminResponse.RebalanceIs;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("cluster topology, ok-to-stop, rebalance")
class LayoutCommandsTest {
    private final Console console = new Console();

    private static DiskRow disk(int number, String rack, String host) {
        return new DiskRow(new DiskId(0, number), new OsdId("osd" + host), "/d" + number, Incarnation.of(1, 1),
                number == 3 ? DiskState.FAILED : DiskState.HEALTHY, 1_000_000_000_000L, new FailureDomain("dc1", rack, "h" + host));
    }

    @Test
    @DisplayName("S1, S4: the tree of domains, and which losses the layout survives")
    void topology() {
        console.store.answer(new AdminRequest.GetTopology(),
                new AdminResponse.TopologyIs(
                        List.of(new OsdRow(new OsdId("osd1"), "h1:9200", OsdState.UP),
                                new OsdRow(new OsdId("osd2"), "h2:9200", OsdState.DOWN)),
                        List.of(disk(3, "b", "2"), disk(1, "a", "1"), disk(2, "a", "1")), RetiringCommandsTest.survival()));
        assertThat(console.ask("cluster", "topology")).isZero();
        assertThat(console.out).startsWith("""
                DOMAIN                  DISKS  CAPACITY  STATUS
                dc1                     3      3.0TB
                  a                     2      2.0TB
                    h1                  2      2.0TB
                      osd1              2      2.0TB     UP
                        /d1                    1.0TB     HEALTHY
                        /d2                    1.0TB     HEALTHY
                  b                     1      1.0TB
                    h2                  1      1.0TB
                      osd2              1      1.0TB     DOWN
                        /d3                    1.0TB     FAILED

                What the layout survives now:
                LOSS_OF       READS   WRITES
                """);
        assertThat(console.ask("cluster", "topology", "-o", "json")).isZero();
        assertThat(console.out).contains("\"rack\" : \"b\"", "\"disks_to_spare_for_writes\" : 1", "\"worst\" : \"dc1/b/h3\"");
    }

    @Test
    @DisplayName("exit code 0 where all goes on, 8 where clients would feel it, so that scripts can ask before a reboot")
    void okToStop() {
        console.store.answer(new AdminRequest.CheckStop(List.of("h2")),
                new AdminResponse.StopCheck("h2", "osd2, meta2", true, List.of("Reads go on", "Writes go on")),
                new AdminResponse.StopCheck("h2", "osd2, meta2", false, List.of("Writes stop until it is back")));
        assertThat(console.ask("cluster", "ok-to-stop", "h2")).isZero();
        assertThat(console.out).isEqualTo("OK to stop h2 (osd2, meta2): YES\n- Reads go on\n- Writes go on\n");
        assertThat(console.ask("cluster", "ok-to-stop", "h2")).isEqualTo(8);
        assertThat(console.out).startsWith("OK to stop h2 (osd2, meta2): NO\n");

        console.store.answer(new AdminRequest.CheckStop(List.of("osd1", "osd2")),
                new AdminResponse.StopCheck("osd1, osd2", "osd1, osd2", true, List.of()));
        assertThat(console.ask("cluster", "ok-to-stop", "osd1", "osd2")).isZero();
        assertThat(console.out).isEqualTo("OK to stop osd1, osd2: YES\n");
    }

    private static RebalanceIs rebalance(boolean begun, int moves) {
        return new RebalanceIs(begun, moves, begun ? 12 : 0, begun ? 8 : 0, 45_200_000_000L,
                List.of(new DiskShare(new OsdId("osd1"), "/d1", 1_000_000_000_000L, 60_000_000_000L, 30_000_000_000L)));
    }

    @Test
    @DisplayName("rebalance shows its plan, asks, and begins; with nothing to move it asks nothing")
    void rebalance() {
        console.store.answer(new AdminRequest.ControlRebalance(RebalanceAction.START, true), rebalance(false, 120))
                .answer(new AdminRequest.ControlRebalance(RebalanceAction.START, false), rebalance(true, 120))
                .answer(new AdminRequest.ControlRebalance(RebalanceAction.STOP, false), rebalance(false, 0));
        assertThat(console.ask("cluster", "rebalance", "start", "--dry-run")).isZero();
        assertThat(console.out).isEqualTo("""
                REBALANCE: plan of 120 moves, 45.2GB; each shard is read once and written once

                DISK       HOLDS    THEN     OF       OSD
                /d1        60.0GB   30.0GB   1.0TB    osd1
                """);
        assertThat(console.ask("cluster", "rebalance", "start")).isEqualTo(4);
        assertThat(console.ask("cluster", "rebalance", "start", "--yes")).isZero();
        assertThat(console.out).startsWith("REBALANCE: 12 of 120 moves done, 8 under way, 45.2GB left\n");
        assertThat(console.ask("cluster", "rebalance", "stop")).isZero();
        assertThat(console.ask("cluster", "rebalance", "restart")).isEqualTo(2);
        assertThat(console.err).contains("start, status, stop");
    }

    @Test
    void aRebalanceThatRepairHasOvertakenSaysThatItIsOver() {
        console.store.answer(new AdminRequest.ControlRebalance(RebalanceAction.STATUS, false),
                new RebalanceIs(true, 70, 66, 0, 1000, List.of()), new RebalanceIs(true, 70, 66, 0, 0, List.of()));

        console.ask("cluster", "rebalance", "status");
        assertThat(console.out).doesNotContain("ends");
        console.ask("cluster", "rebalance", "status");
        assertThat(console.out).contains("it ends without 4 moves");
    }
}
