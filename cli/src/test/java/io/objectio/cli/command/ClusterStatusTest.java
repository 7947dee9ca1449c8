package io.objectio.cli.command;

import static io.objectio.cli.command.TablesTest.disk;
import static io.objectio.cli.command.TablesTest.osd;
import static io.objectio.cli.command.TablesTest.osds;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Crowding;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.rpc.RpcPeer.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("cluster status, to the character")
class ClusterStatusTest {
    private static final long GB = 1_000_000_000;

    private final Console console = new Console();

    private static List<AdminResponse.Disk> eightDisks(DiskState last) {
        List<AdminResponse.Disk> disks = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            disks.add(disk(i / 2 + 1, "/d" + (i + 1), i == 7 ? last : DiskState.HEALTHY, Optional.of(1L), Optional.of(1L), 0,
                    i == 7 && last != DiskState.HEALTHY ? "I/O error" : ""));
        }
        return disks;
    }

    private static AdminResponse.ClusterStatus cluster(List<AdminResponse.Osd> osds, List<AdminResponse.Disk> disks, boolean thirdNode,
            List<Long> missing, long lost) {
        return cluster(osds, disks, thirdNode, missing, lost, false, Optional.empty());
    }

    private static AdminResponse.ClusterStatus cluster(List<AdminResponse.Osd> osds, List<AdminResponse.Disk> disks, boolean thirdNode,
            List<Long> missing, long lost, boolean repairPaused, Optional<String> removalStopped) {
        List<AdminResponse.Member> members = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            boolean healthy = i < 3 || thirdNode;
            members.add(new AdminResponse.Member("meta" + i, i == 1, healthy, 5, Optional.empty(),
                    healthy ? Optional.empty() : Optional.of(310_000L)));
        }
        return new AdminResponse.ClusterStatus("0123", osds, disks, new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5, members), 16,
                16,
                0, 3, 1234, 45_200_000_000L, missing, lost, repairPaused, removalStopped, false, Crowding.NONE, 0, Map.of(),
                AdminResponse.Alarms.NONE);
    }

    private static List<AdminResponse.Osd> allUp() {
        return java.util.stream.IntStream.rangeClosed(1, 4).mapToObj(i -> osd(i, OsdState.UP, Optional.of(1L), 0)).toList();
    }

    private int status(AdminResponse.ClusterStatus status) {
        console.store.answer(new AdminRequest.GetClusterStatus(), status);
        return console.ask("cluster", "status");
    }

    @Test
    void clusterStatusOfStandaloneNamesNoUnitOfSystemd() {
        AdminResponse.Osd inside = new AdminResponse.Osd(new OsdId("osd1"), "local:osd1", OsdState.UP, 8, Optional.of(1L), Optional.of(0L));
        assertThat(status(cluster(List.of(inside), List.of(), false, List.of(1500L, 0L, 0L), 0))).isEqualTo(8);
        assertThat(console.out).contains("meta3 is down", "makes the node anew on another disk").doesNotContain("systemctl");
    }

    @Test
    void anOsdOfStandaloneHasNoUnitToBeStarted() {
        List<AdminResponse.Osd> inside = List.of(
                new AdminResponse.Osd(new OsdId("osd1"), "local:osd1", OsdState.UP, 2, Optional.of(1L), Optional.of(0L)),
                new AdminResponse.Osd(new OsdId("osd2"), "local:osd2", OsdState.DOWN, 2, Optional.of(1L), Optional.of(0L)));
        statusWith(new AdminResponse.Alarms(List.of(new OsdId("osd1")), false, 0, Optional.empty(), List.of()), inside, List.of());
        assertThat(console.out).contains("osd1 has fallen silent", "osd2 is DOWN", "test fail-osd").doesNotContain("systemctl");
    }

    @Test
    void clusterStatusOfAHealthyCluster() {
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0))).isZero();
        assertThat(console.out).isEqualTo("""
                CLUSTER STATUS
                Health:     GREEN, all is well
                Cluster:    0123
                OSDs:       4 up, 0 down
                Disks:      8 healthy
                Groups:     16 placement groups, 16 writable, 0 degraded
                Metadata:   led by meta1, 3 of 3 members healthy
                Stored:     1,234 objects in 3 buckets, 45.2GB
                Redundancy: 1,500 full, 0 short of 1, 0 short of 2, 0 lost (each part counts)
                """);
        assertThat(status(cluster(allUp(), eightDisks(DiskState.DRAINING), true, List.of(1500L, 0L, 0L), 0)))
                .as("a disk that is emptied on purpose is no problem").isZero();
        assertThat(console.out).contains("GREEN").contains("Note:       Being emptied: 1 disk, see objectio-cli osd drain-status\n");
    }

    @Test
    @DisplayName("cluster status says why the light is yellow, and what to do: a metadata node that is down, a disk that failed, an OSD that is DOWN")
    void clusterStatusSaysWhatIsWrongAndWhatToDo() {
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), false, List.of(1500L, 0L, 0L), 0))).isEqualTo(8);
        assertThat(console.out).contains("Health:     YELLOW, everything can be read and written; one thing needs a look\n");
        assertThat(console.out).endsWith(
                """

                        Metadata node meta3 is down, last seen 5m ago: 2 of 3 are left, and none of them may be lost.
                          Next: start it again (systemctl start objectio-meta@meta3); if it runs, look at the network to it; if its disk hangs or is gone: docs/operations.md, Metadata nodes
                        """);

        assertThat(status(cluster(osds().osds(), eightDisks(DiskState.FAILED), true, List.of(1500L, 20L, 3L), 0))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "4 things need a look", "osd3 is DOWN with 2 disks, last seen 5m ago.",
                "Disk /d8 of osd4 is FAILED (I/O error).", "Shards of 23 objects or parts of objects are missing; everything can be read.",
                "Objects are written with five of their six shards: 5 disks take shards").doesNotContain("/d5", "/d6");
        assertThat(console.ask("cluster", "status", "-o", "json")).isEqualTo(8);
        assertThat(console.out).contains("\"health\" : \"DEGRADED\"", "\"next\" : \"start it again (systemctl start objectio-osd@osd3)");
    }

    @Test
    void doesNotAskToReplaceADiskThatLostObjectsMayNeed() {
        for (DiskState state : List.of(DiskState.FAILED, DiskState.AWAY)) {
            status(cluster(allUp(), eightDisks(state), true, List.of(1500L, 20L, 0L), 4));
            assertThat(console.out).contains("keep it while").doesNotContain("replace it", "everything can be read");
        }
    }

    @Test
    void namesADiskByItsIdWhereAnotherHasComeToItsPath() {
        List<Disk> disks = eightDisks(DiskState.AWAY);
        status(cluster(allUp(), disks, true, List.of(1500L, 0L, 0L), 0));
        assertThat(console.out).contains("mount it again", "osd disk-fail osd4 /d8");

        disks.add(new Disk(new DiskId(0, 9), new OsdId("osd4"), "/d8", DiskState.HEALTHY, Optional.empty(), Optional.empty(),
                Optional.empty(), 0, "", disks.getLast().pace()));
        status(cluster(allUp(), disks, true, List.of(1500L, 0L, 0L), 0));
        assertThat(console.out).contains("osd disk-fail osd4 " + new DiskId(0, 4)).doesNotContain("mount it again");
    }

    @Test
    void aLeaderThatCannotWriteItsLogIsNotHealthy() {
        AdminResponse.MetaStatus meta = new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5,
                List.of(new AdminResponse.Member("meta1", true, false, 9, Optional.empty(), Optional.of(12_000L))));
        console.store.answer(new AdminRequest.GetMetaStatus(), meta);
        assertThat(console.ask("meta", "status")).isEqualTo(8);
        assertThat(console.out).contains("meta1   Leader     Stalled");

        statusWith(meta);
        assertThat(console.out).contains("RED", "meta1 leads and cannot write its log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"comparing", "failed by test"})
    void clusterStatusDoesNotAskToReplaceADiskThatComesBack(String why) {
        status(cluster(allUp(), eightDisks(DiskState.FAILED).stream()
                .map(disk -> new Disk(disk.id(), disk.osd(), disk.path(), disk.state(), disk.usedBytes(),
                        disk.capacityBytes(), disk.objects(), 0, disk.errorText().replace("I/O error", why), disk.pace()))
                .toList(), true, List.of(1500L, 0L, 0L), 0));

        assertThat(console.out).contains("/d8 of osd4 is FAILED (" + why + ")", "Next: wait; ").doesNotContain("replace it");
    }

    @Test
    void clusterStatusIsYellowWhileRepairIsPausedOrRemovalStopped() {
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0, true, Optional.empty())))
                .isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "one thing needs a look").endsWith("""

                Repair is paused: shards that are lost are not made anew.
                  Next: objectio-cli repair resume
                """);

        assertThat(status(cluster(osds().osds(), eightDisks(DiskState.FAILED), true, List.of(1500L, 20L, 3L), 0, true, Optional.empty())))
                .isEqualTo(8);
        assertThat(console.out).contains("Shards of 23 objects or parts of objects are missing", "5 things need a look")
                .doesNotContain("by themselves");

        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0, false,
                Optional.of("the metadata is of generation 2")))).isEqualTo(8);
        assertThat(console.out).endsWith("""

                Nothing is removed, and deleted objects keep their space: the metadata is of generation 2.
                  Next: objectio-cli gc status; unless it is a clock, and where verify --full finds nothing wrong: objectio-cli gc resume
                """);
    }

    @Test
    @DisplayName("red is what clients feel: objects that cannot be read (exit 9), or writes that are refused")
    void clusterStatusIsRedWhereClientsFeelIt() {
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 1))).isEqualTo(9);
        assertThat(console.out).contains("Health:     RED, clients feel it: see below",
                "Too few shards are left to read 1 object or part of one.");
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY).subList(0, 4), true, List.of(1500L, 0L, 0L), 0))).isEqualTo(8);
        assertThat(console.out).contains("RED", "Writes are refused: 4 disks take shards");
    }

    private int statusOfWellNodes(long lacking, boolean noRepairManager, Crowding crowding, long exposed) {
        AdminResponse.ClusterStatus well = cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, lacking, 0L), 0);
        return status(new AdminResponse.ClusterStatus("0123", well.osds(), well.disks(), well.meta(), 16, 16, 0, 3, 1234, 1000,
                well.missing(), 0, false, Optional.empty(), noRepairManager, crowding, exposed, Map.of(), AdminResponse.Alarms.NONE));
    }

    private int statusWithADisk(long used, long free) {
        AdminResponse.ClusterStatus well = cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0);
        List<AdminResponse.Disk> disks = well.disks().stream()
                .map(disk -> new AdminResponse.Disk(new DiskId(9, disk.path().hashCode()), disk.osd(), disk.path(),
                        DiskState.HEALTHY, Optional.of(used * GB / 8), Optional.of(1000 * GB), disk.objects(), 0, "", disk.pace()))
                .toList();
        return status(new AdminResponse.ClusterStatus("0123", well.osds(), disks, well.meta(), 16, 16, 0, 3, 1234, 1000, well.missing(), 0,
                false, Optional.empty(), false, Crowding.NONE, 0, Map.of(disks.getFirst().id(), free * GB), AdminResponse.Alarms.NONE));
    }

    @Test
    @DisplayName("S30: space that runs out is told long before a disk is FULL, unless the store is the least of what fills it")
    void warnsBeforeItIsFull() {
        assertThat(statusWithADisk(800, 151)).isZero();
        assertThat(statusWithADisk(1, 100)).isZero();
        assertThat(statusWithADisk(800, 150)).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "Space runs out on 1 disk: /d1 of osd1 is 85% full, 150.0GB are free.");
    }

    @Test
    void aFullStoreIsToldOnceHowToMakeRoomAndNotToBringDisksBack() {
        List<AdminResponse.Disk> full = IntStream.range(0, 60)
                .mapToObj(i -> new AdminResponse.Disk(new DiskId(1, i), new OsdId("osd1"), "/d" + i,
                        DiskState.FULL, Optional.of(GB), Optional.of(GB), Optional.of(1L), 0, "full", DiskPace.UNKNOWN))
                .toList();

        assertThat(status(cluster(allUp(), full, true, List.of(0L, 0L, 0L), 0))).isEqualTo(8);
        assertThat(console.out).contains("Writes are refused", "Disk /d8 of osd1 is FULL", "And 51 more like these", "gc status")
                .containsOnlyOnce("Next:").doesNotContain("bring disks back", "/d59");

        console.ask("cluster", "status", "-o", "wide");
        assertThat(console.out).contains("Disk /d59 of osd1 is FULL").doesNotContain("more like these");
    }

    @Test
    void aClusterThatCannotHealIsNotWell() {
        assertThat(statusOfWellNodes(0, true, Crowding.NONE, 0)).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "No repair manager is in touch");

        statusOfWellNodes(5, true, Crowding.NONE, 0);
        assertThat(console.out).contains("they are rebuilt once a repair manager runs");
    }

    private int statusWith(AdminResponse.Alarms alarms) { return statusWith(alarms, eightDisks(DiskState.HEALTHY)); }

    private int statusWith(AdminResponse.Alarms alarms, List<AdminResponse.Disk> disks) { return statusWith(alarms, allUp(), disks); }

    private int statusWith(AdminResponse.Alarms alarms, List<AdminResponse.Osd> osds, List<AdminResponse.Disk> disks) {
        AdminResponse.ClusterStatus well = cluster(osds, disks, true, List.of(1500L, 0L, 0L), 0);
        return status(new AdminResponse.ClusterStatus("0123", well.osds(), well.disks(), well.meta(), 16, 16, 0, 3, 1234, 1000,
                well.missing(), 0, false, Optional.empty(), false, Crowding.NONE, 0, Map.of(), alarms));
    }

    @Test
    void isNotGreenWhereAnotherCommandWouldWarn() {
        assertThat(statusWith(new AdminResponse.Alarms(List.of(), true, 0, Optional.empty(), List.of()))).isEqualTo(8);
        assertThat(console.out).contains("RED", "No gateway");
        assertThat(statusWith(new AdminResponse.Alarms(List.of(), false, 2, Optional.empty(), List.of()))).isEqualTo(9);
        assertThat(console.out).contains("RED", "A scrub has found 2 blobs");
        assertThat(statusWith(new AdminResponse.Alarms(List.of(new OsdId("osd2")), false, 0, Optional.of("too many"), List.of())))
                .isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "osd2 has fallen silent", "keep their space: too many.");
    }

    @Test
    void aLeaderThatCanCallNoOsdDoesNotSayThatWritesAreRefused() {
        List<OsdId> all = allUp().stream().map(AdminResponse.Osd::id).toList();

        assertThat(statusWith(new AdminResponse.Alarms(all, false, 0, Optional.empty(), List.of()))).isEqualTo(8);
        assertThat(console.out).contains("RED, clients may feel it", "None of the 4 OSDs that are UP answers the metadata leader, meta1:",
                "transfer-leader")
                .doesNotContain("Writes are refused", "fallen silent");
        statusWith(new AdminResponse.Alarms(all, true, 0, Optional.empty(), List.of()));
        assertThat(console.out).as("without a gateway").contains("RED, clients feel it");
        statusWith(new AdminResponse.Alarms(all.subList(0, 3), false, 0, Optional.empty(), List.of()));
        assertThat(console.out).contains("Writes are refused: 2 disks", "osd3 has fallen silent");
        statusWith(new AdminResponse.Alarms(all, false, 0, Optional.empty(), List.of()), eightDisks(DiskState.HEALTHY).subList(0, 4));
        assertThat(console.out).as("too few disks, whoever is at fault").contains("Writes are refused");
    }

    private int statusWhere(Role role, String node, MetaRequest.Notice notice) {
        return statusWith(
                new AdminResponse.Alarms(List.of(), false, 0, Optional.empty(), List.of(new AdminResponse.Noticed(role, node, notice))));
    }

    @Test
    void aNodeBehindAFirewallIsNotWell() {
        MetaRequest.Notice one = new MetaRequest.CannotCall(List.of(new OsdId("osd3")));
        MetaRequest.Notice many = new MetaRequest.CannotCall(IntStream.rangeClosed(3, 14).mapToObj(i -> new OsdId("osd" + i)).toList());

        assertThat(statusWhere(Role.GATEWAY, "gateway2", one)).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "gateway2 cannot call osd3,", "firewall");
        assertThat(statusWhere(Role.GATEWAY, "gateway2", many)).isEqualTo(8);
        assertThat(console.out).contains("RED", "gateway2 cannot call osd3, osd4,", "osd12 and 2 more,", "its clients cannot write");
        assertThat(statusWhere(Role.OSD, "osd1", many)).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "osd1 cannot call osd3, osd4,", "rebuilds may fail");
    }

    @Test
    void whoCannotCallTheLeaderIsNamed() {
        MetaRequest.Caller osd = new MetaRequest.Caller(Role.OSD, "osd3");
        MetaRequest.Caller gateway = new MetaRequest.Caller(Role.GATEWAY, "gateway2");

        assertThat(statusWhere(Role.META, "meta1", new MetaRequest.CutFromLeader(List.of(osd)))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "osd3 can call another metadata node and not the leader, meta1.",
                "meta transfer-leader");
        assertThat(statusWhere(Role.META, "meta1", new MetaRequest.CutFromLeader(List.of(gateway, osd)))).isEqualTo(8);
        assertThat(console.out).contains("RED", "gateway2, osd3 can call", "serves no client");
    }

    @Test
    void aFollowerThatCouldNotServeIsNamed() {
        assertThat(statusWhere(Role.META, "meta1", new MetaRequest.MembersClosed(List.of("meta3")))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "meta1, hears meta3 in Raft", "firewall");
    }

    @Test
    void metadataWithoutItsCopiesIsNotWell() {
        assertThat(statusWhere(Role.META, "meta1", new MetaRequest.CopiesBehind(0, 3))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "0 of 3 copies of the metadata", "in one folder only");
    }

    @Test
    void followersThatCannotReachEachOtherAreNotWell() {
        assertThat(statusWhere(Role.META, "meta2", new MetaRequest.CannotAskVotes(List.of("meta3")))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "meta2 cannot reach meta3 in Raft", "the log of meta2");
    }

    @Test
    void aProcessWhoseDescriptorsRunOutIsNotWell() {
        assertThat(statusWhere(Role.OSD, "osd1", new MetaRequest.DescriptorsRunOut(1000, 1024))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "osd1 has 1,000 files and sockets open, and may have 1,024", "--nofile=65536");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"GATEWAY | gateway1 | RED, clients may feel it", "META | meta1 | RED, clients may feel it",
            "META | meta2 | YELLOW", "OSD | osd1 | YELLOW", "REPAIR | repair1 | YELLOW"})
    void aProcessWithAStuckThreadIsNotWell(Role role, String node, String light) {
        assertThat(statusWhere(role, node, new MetaRequest.ThreadsStuck(List.of("scheduler")))).isEqualTo(8);
        assertThat(console.out).contains(light, node + " has 1 stuck thread (scheduler)", "restart that process");
    }

    @Test
    void aStuckThreadIsToldBeforeWhatItMayHaveCaused() {
        statusWith(new AdminResponse.Alarms(List.of(), false, 2, Optional.empty(),
                List.of(new AdminResponse.Noticed(Role.OSD, "osd1", new MetaRequest.ThreadsStuck(List.of("scheduler"))))));
        assertThat(console.out).containsSubsequence("RED", "1 stuck thread", "A scrub has found");
    }

    @Test
    void disksThatNoScrubReadsAreNotWell() {
        assertThat(statusWhere(Role.OSD, "osd1", new MetaRequest.NotScrubbed(2, Instant.parse("2026-01-02T03:04:05Z")))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "2 disks of osd1", "since 2026-01-02)", "scrub start");
    }

    @Test
    void aClusterWhoseMetadataWasNotMadeThreeAgainIsReminded() {
        AdminResponse.ClusterStatus well = cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0);
        AdminResponse.MetaStatus alone = new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5, well.meta().members().subList(0, 1));

        assertThat(status(new AdminResponse.ClusterStatus("0123", well.osds(), well.disks(), alone, 16, 16, 0, 3, 1234, 1000,
                well.missing(), 0, false, Optional.empty(), false, Crowding.NONE, 0, Map.of(), AdminResponse.Alarms.NONE))).isZero();
        assertThat(console.out).contains("Note:       The metadata has 1 node and stops with the loss of one");

        List<OsdId> all = well.osds().stream().map(AdminResponse.Osd::id).toList();
        status(new AdminResponse.ClusterStatus("0123", well.osds(), well.disks(), alone, 16, 16, 0, 3, 1234, 1000, well.missing(), 0, false,
                Optional.empty(), false, Crowding.NONE, 0, Map.of(), new AdminResponse.Alarms(all, false, 0, Optional.empty(), List.of())));
        assertThat(console.out).as("nobody else could lead").contains("None of the 4 OSDs").doesNotContain("transfer-leader");
    }

    @Test
    void whatWillStopAllNodesOnOneDayIsToldBefore() {
        assertThat(statusWhere(Role.OSD, "osd1", new MetaRequest.CertificateEnds(Instant.parse("2032-01-02T03:04:05Z")))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "of osd1 is valid until 2032-01-02T03:04:05Z", "cluster init");
        assertThat(statusWhere(Role.META, "meta2", new MetaRequest.SpaceRunsOut(2 * GB))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "meta2 has 2.0GB free");
    }

    @Test
    void disksOfOsdsThatCannotBeCalledTakeNoShards() {
        assertThat(
                statusWith(new AdminResponse.Alarms(List.of(new OsdId("osd1"), new OsdId("osd2")), false, 0, Optional.empty(), List.of())))
                .isEqualTo(8);
        assertThat(console.out).contains("RED", "Writes are refused: 4 disks take shards");
    }

    @Test
    void objectsThatWouldNotSurviveAHostAreNotWell() {
        assertThat(statusOfWellNodes(0, false, Crowding.NONE, 30)).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "Too many shards of 30 objects or parts of objects share a host", "cluster ok-to-stop");
    }

    @Test
    void crowdedGroupsAreWorthANote() {
        assertThat(statusOfWellNodes(0, false, new Crowding(12, 0), 0)).isZero();
        assertThat(console.out).contains("Note:       Shards of 12 groups share hosts", "cluster rebalance start")
                .doesNotContain("repair spreads");
    }

    @Test
    void displacedGroupsAskForNoOrder() {
        assertThat(statusOfWellNodes(0, false, new Crowding(0, 5), 0)).isZero();
        assertThat(console.out).contains("Note:       Shards of 5 groups share hosts", "repair spreads them again")
                .doesNotContain("rebalance");
    }

    @Test
    void aDamagedMetadataNodeIsNotCalledHealthy() {
        AdminResponse.MetaStatus meta = new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5,
                List.of(new AdminResponse.Member("meta1", true, true, 9, Optional.empty(), Optional.empty(),
                        Optional.of("7.sst cannot be read"), Optional.empty())));
        console.store.answer(new AdminRequest.GetMetaStatus(), meta);
        assertThat(console.ask("meta", "status")).isZero();
        assertThat(console.out).contains("meta1   Leader     Damaged");

        statusWith(meta);
        assertThat(console.out).contains("YELLOW", "0 of 1 members healthy", "meta1 is damaged", "7.sst cannot be read", "make it anew");
    }

    @Test
    @DisplayName("R47: a diverged metadata node is not called healthy, and is a danger while it leads")
    void namesADivergedMetadataNode() {
        console.store.answer(new AdminRequest.GetMetaStatus(), meta2HasDiverged("meta1"));
        console.ask("meta", "status");
        assertThat(console.out).contains("meta1   Leader     Healthy", "meta2   Follower   Diverged");

        statusWith(meta2HasDiverged("meta1"));
        assertThat(console.out).contains("YELLOW", "2 of 3 members healthy", "meta2 differs from the rest.", "make it anew");
        statusWith(meta2HasDiverged("meta2"));
        assertThat(console.out).contains("RED", "it leads, and clients get no answers");
        statusWith(new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 9, meta2HasDiverged("meta1").members().subList(0, 2)));
        assertThat(console.out).contains("make none anew yet").doesNotContain("make it anew");
    }

    private static AdminResponse.MetaStatus meta2HasDiverged(String leader) {
        return new AdminResponse.MetaStatus(Optional.of(leader), 1, 9, List.of("meta1", "meta2", "meta3").stream()
                .map(node -> new AdminResponse.Member(node, node.equals(leader), true, 9, Optional.empty(), Optional.empty(),
                        Optional.empty(), node.equals("meta2") ? Optional.of("differs from the rest") : Optional.empty()))
                .toList());
    }

    @Test
    void aMetadataNodeThatGetsItsCopyIsNeitherHiddenNorCalledDown() {
        AdminResponse.MetaStatus meta = new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5,
                cluster(allUp(), List.of(), false, List.of(), 0).meta().members(), List.of("meta3", "meta4"));
        console.store.answer(new AdminRequest.GetMetaStatus(), meta);
        assertThat(console.ask("meta", "status")).isZero();
        assertThat(console.out).contains("meta3   Follower   Syncing", "meta4   Joining    Syncing");

        statusWith(meta);
        assertThat(console.out).contains("YELLOW", "meta3 is getting its copy", "meta4 is getting").doesNotContain("start it again");
    }

    private void statusWith(AdminResponse.MetaStatus meta) {
        status(new AdminResponse.ClusterStatus("0123", allUp(), eightDisks(DiskState.HEALTHY), meta, 16, 16, 0, 3, 1234, 1000,
                List.of(1500L, 0L, 0L), 0, false, Optional.empty(), false, Crowding.NONE, 0, Map.of(), AdminResponse.Alarms.NONE));
    }

    @Test
    void whatOnlyTheClientsOfAGatewayMeetIsNotWell() {
        Instant at = Instant.parse("2032-01-02T03:04:05Z");

        assertThat(statusWhere(Role.GATEWAY, "gateway2", new MetaRequest.HttpsEnds(at, false))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "https certificate of gateway2 is valid until 2032-01-02T03:04:05Z");
        assertThat(statusWhere(Role.GATEWAY, "gateway2", new MetaRequest.HttpsEnds(at, true))).isEqualTo(8);
        assertThat(console.out).contains("RED", "of gateway2 ended at 2032-01-02T03:04:05Z");
        assertThat(statusWhere(Role.GATEWAY, "gateway2", new MetaRequest.WrongBlobRead(at.plusMillis(7)))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "gateway2 broke a read off at 2032-01-02T03:04:05Z", "plain CRC");
    }
}
