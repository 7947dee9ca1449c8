package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.admin.AdminResponse.VerifiedShard;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The tables of the operator's manual, to the character")
class TablesTest {
    private final Console console = new Console();

    private static AdminResponse.Osd osd(int number, OsdState state, Optional<Long> objects, long lastSeen) {
        return new AdminResponse.Osd(new OsdId("osd" + number), "osd" + number + ":9200", state, 2, objects, Optional.of(lastSeen));
    }

    private static AdminResponse.OsdsAre osds() {
        return new AdminResponse.OsdsAre(
                List.of(osd(1, OsdState.UP, Optional.of(50_000L), 900), osd(2, OsdState.UP, Optional.of(48_500L), 0),
                        osd(3, OsdState.DOWN, Optional.of(7L), 305_000), osd(4, OsdState.UP, Optional.of(49_200L), 2_000)));
    }

    private static AdminResponse.Disk disk(int osd, String path, DiskState state, Optional<Long> used, Optional<Long> objects, long errors,
            String text) {
        return new AdminResponse.Disk(new DiskId(0, osd), new OsdId("osd" + osd), path, state, used, Optional.of(100_000_000_000L), objects,
                errors, text, new DiskPace(80, 1_240, SyncMethod.FDATASYNC));
    }

    private static AdminResponse.DisksAre disks() {
        return new AdminResponse.DisksAre(
                List.of(disk(1, "/dev/vdb", DiskState.HEALTHY, Optional.of(45_200_000_000L), Optional.of(12_345L), 0, ""),
                        disk(1, "/dev/vdc", DiskState.FAILED, Optional.of(5L), Optional.empty(), 3, "I/O error")));
    }

    @Test
    void gcStatus() {
        console.store.answer(new AdminRequest.GetGcStatus(),
                new AdminResponse.GcStatus(Optional.empty(), 600_000, true, 1234, Optional.of(65_000L), Optional.empty()));
        assertThat(console.ask("gc", "status")).isZero();
        assertThat(console.out).isEqualTo("""
                Removal:  going on
                Window:   10m, as space is short
                Garbage:  1,234 blobs, the oldest for 1m 5s
                """);
        console.store.answer(new AdminRequest.ResumeGc(),
                new AdminResponse.GcStatus(Optional.of("a disk came"), 3_600_000, false, 0, Optional.empty(),
                        Optional.of("osd1 /disk1 has 7 shards of 2 GiB that no row names")));
        assertThat(console.ask("gc", "resume")).as("nobody is there to be asked").isEqualTo(4);
        assertThat(console.err).contains("1,234 blobs");
        assertThat(console.ask("gc", "resume", "--yes")).isEqualTo(8);
        assertThat(console.out).isEqualTo("""
                Removal:  stopped: a disk came
                Window:   1h
                Garbage:  0 blobs
                Orphans:  osd1 /disk1 has 7 shards of 2 GiB that no row names
                """);
    }

    @Test
    @DisplayName("S26, S27, S28, S83: osd list")
    void osdList() {
        console.store.answer(new AdminRequest.ListOsds(), osds());

        assertThat(console.ask("osd", "list")).isZero();
        assertThat(console.out).isEqualTo("""
                OSD    ADDRESS       STATUS   DISKS   OBJECTS   LAST_SEEN
                osd1   osd1:9200     UP       2       50,000    now
                osd2   osd2:9200     UP       2       48,500    now
                osd3   osd3:9200     DOWN     2       -         5m ago
                osd4   osd4:9200     UP       2       49,200    now
                """);
        assertThat(console.err).isEmpty();
        assertThat(console.store.open).isZero();
    }

    @Test
    void osdListShowsMoreToTheRightWhenWide() {
        console.store.answer(new AdminRequest.ListOsds(), osds()).answer(new AdminRequest.ListDisks(Optional.empty()), disks());

        assertThat(console.ask("osd", "list", "-o", "wide")).isZero();
        assertThat(console.out).startsWith("""
                OSD    ADDRESS       STATUS   DISKS   OBJECTS   LAST_SEEN   USED     CAPACITY   DISKS_HEALTHY
                osd1   osd1:9200     UP       2       50,000    now         45.2GB   200.0GB    1/2
                """);
    }

    @Test
    void osdListAsJsonKeepsTheUnknownAsNull() {
        console.store.answer(new AdminRequest.ListOsds(), new AdminResponse.OsdsAre(List.of(
                new AdminResponse.Osd(new OsdId("osd1"), "h:1", OsdState.UP, 2, Optional.empty(), Optional.of(5L)))));

        assertThat(console.ask("osd", "list", "-o", "json")).isZero();
        assertThat(console.out).isEqualTo("""
                {
                  "schema" : "osd.list/v1",
                  "osds" : [ {
                    "osd" : "osd1",
                    "address" : "h:1",
                    "status" : "UP",
                    "disks" : 2,
                    "objects" : null,
                    "last_seen_ms" : 5
                  } ]
                }
                """);
        assertThat(console.ask("osd", "list", "-o", "yaml")).isZero();
        assertThat(console.out).isEqualTo("""
                schema: "osd.list/v1"
                osds:
                  - osd: "osd1"
                    address: "h:1"
                    status: "UP"
                    disks: 2
                    objects: null
                    last_seen_ms: 5
                """);
    }

    @Test
    void longTextsWidenTheirColumnOnly() {
        console.store.answer(new AdminRequest.ListOsds(), new AdminResponse.OsdsAre(List.of(new AdminResponse.Osd(new OsdId("osd1"),
                "storage-17.example.com:9200", OsdState.UP, 2, Optional.of(1L), Optional.empty()))));
        console.ask("osd", "list");

        assertThat(console.out).isEqualTo("""
                OSD    ADDRESS                      STATUS   DISKS   OBJECTS   LAST_SEEN
                osd1   storage-17.example.com:9200  UP       2       1         -
                """);
    }

    private static AdminResponse.GcStatus garbage(long blobs) {
        return new AdminResponse.GcStatus(Optional.empty(), 3_600_000, false, blobs, Optional.empty(), Optional.empty());
    }

    @Test
    @DisplayName("S11, S12: osd disk-status of one OSD")
    void diskStatus() {
        console.store.answer(new AdminRequest.ListDisks(Optional.of(new OsdId("osd1"))), disks())
                .answer(new AdminRequest.GetGcStatus(), garbage(0));

        assertThat(console.ask("osd", "disk-status", "osd1")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK       STATUS    USED     OBJECTS   ERRORS
                /dev/vdb   HEALTHY   45.2GB   12,345    0
                /dev/vdc   FAILED    -        -         I/O error
                """);
    }

    @Test
    @DisplayName("S12: osd disk-status without an OSD lists all, with the OSD to the right")
    void diskStatusOfAll() {
        console.store.answer(new AdminRequest.ListDisks(Optional.empty()),
                new AdminResponse.DisksAre(List.of(disks().disks().getFirst(),
                        disk(2, "/data/disk3", DiskState.AWAY, Optional.of(1L), Optional.of(1L), 0, "directory is missing"))))
                .answer(new AdminRequest.GetGcStatus(), garbage(1_200));

        assertThat(console.ask("osd", "disk-status")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK         STATUS    USED     OBJECTS   ERRORS                OSD
                /dev/vdb     HEALTHY   45.2GB   12,345    0                     osd1
                /data/disk3  AWAY      -        -         directory is missing  osd2

                USED and OBJECTS still have 1,200 deleted blobs in them, for readers: objectio-cli gc status
                """);
        assertThat(console.ask("osd", "disk-status", "-o", "wide")).isZero();
        assertThat(console.out).startsWith("""
                DISK         STATUS    USED     OBJECTS   ERRORS                OSD    CAPACITY   READ     SYNC               DISK_ID
                /dev/vdb     HEALTHY   45.2GB   12,345    0                     osd1   100.0GB    0.1 ms   fdatasync 1.2 ms""");
    }

    @Test
    @DisplayName("S35: osd status shows one OSD, exit 8 when DOWN, 6 when unknown")
    void osdStatus() {
        console.store.answer(new AdminRequest.ListOsds(), osds())
                .answer(new AdminRequest.ListDisks(Optional.of(new OsdId("osd1"))), disks())
                .answer(new AdminRequest.ListDisks(Optional.of(new OsdId("osd3"))), new AdminResponse.DisksAre(List.of()));

        assertThat(console.ask("osd", "status", "osd1")).isZero();
        assertThat(console.out).isEqualTo("""
                OSD osd1
                Address:    osd1:9200
                Status:     UP
                Last seen:  now
                Objects:    50,000

                DISK       STATUS    USED     OBJECTS   ERRORS
                /dev/vdb   HEALTHY   45.2GB   12,345    0
                /dev/vdc   FAILED    -        -         I/O error
                """);
        assertThat(console.ask("osd", "status", "osd3")).isEqualTo(8);
        assertThat(console.out).contains("Status:     DOWN\nLast seen:  5m ago\nObjects:    -\n");
        assertThat(console.ask("osd", "status", "ods3")).isEqualTo(6);
        assertThat(console.err).contains("there is no OSD 'ods3' among 4; did you mean osd3?  [OIO-2001]");
    }

    @Test
    @DisplayName("S39, S40: meta status")
    void metaStatus() {
        console.store.answer(new AdminRequest.GetMetaStatus(),
                new AdminResponse.MetaStatus(Optional.of("meta1"), 42, 1_234_567,
                        List.of(new AdminResponse.Member("meta1", true, true, 1_234_567, Optional.empty(), Optional.empty()),
                                new AdminResponse.Member("meta2", false, true, 1_234_567, Optional.of(0L), Optional.empty()),
                                new AdminResponse.Member("meta3", false, false, 1_234_500, Optional.of(67L), Optional.of(310_000L)))));

        assertThat(console.ask("meta", "status")).isZero();
        assertThat(console.out).isEqualTo("""
                RAFT CLUSTER STATUS
                Leader:     meta1 (term: 42)
                Committed:  log index 1,234,567

                NODE    ROLE       STATE    LOG_INDEX   BEHIND
                meta1   Leader     Healthy  1,234,567   -
                meta2   Follower   Healthy  1,234,567   0
                meta3   Follower   Down     1,234,500   67 (5m ago)
                """);
    }

    @Test
    void metaStatusWithoutLeaderIsNotHealthy() {
        console.store.answer(new AdminRequest.GetMetaStatus(), new AdminResponse.MetaStatus(Optional.empty(), 3, 9, List.of()));

        assertThat(console.ask("meta", "status")).isEqualTo(8);
        assertThat(console.out).contains("Leader:     - (term: 3)\n");
    }

    @Test
    @DisplayName("S49: meta recover --dry-run names the node with the latest log, of those that answer and of folders")
    void metaRecover(@TempDir Path data) throws Exception {
        Files.createDirectories(data.resolve("meta1/data/raft/latest-term-7-index-1200"));
        Files.createDirectories(data.resolve("meta2/data/raft/latest-term-6-index-1300"));
        Files.createDirectories(data.resolve("meta3/data"));

        assertThat(console.ask("meta", "recover", "--dry-run", data + "/meta1/data", data + "/meta2/data", data + "/meta3/data"))
                .isEqualTo(8);
        assertThat(console.out).startsWith("NODE ").contains("If not, meta1 has the latest log.",
                "objectio-meta --node-id 1 --bootstrap-single", "--node-id N --join HOST_OF_meta1:9101 ",
                "Not compared: " + data + "/meta3/data");

        console.store.answer(new MetaRequest.GetMember(),
                new MetaResponse.MemberIs(new UUID(1, 2), 1, "meta2@1", false, 9, 8, 1250, List.of()),
                new MetaResponse.MemberIs(new UUID(1, 2), 1, "meta2@1", true, 9, 9, 1250, List.of()));
        assertThat(console.ask("meta", "recover", "--dry-run")).isEqualTo(8);
        assertThat(console.out).contains("meta2", "1,250", "meta2 has the latest log", "--node-id N --join m:1 ");
        assertThat(console.ask("meta", "recover", "--dry-run")).isZero();
        assertThat(console.out).contains("there is nothing to recover");
        assertThat(console.ask("meta", "recover")).isEqualTo(2);
    }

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
                0, 3, 1234, 45_200_000_000L, missing, lost, repairPaused, removalStopped);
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
                Redundancy: 1,500 full, 0 short of 1, 0 short of 2, 0 lost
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
                          Next: start it again (systemctl start objectio-meta@meta3); if its disk hangs or is gone: docs/operations.md, Metadata nodes
                        """);

        assertThat(status(cluster(osds().osds(), eightDisks(DiskState.FAILED), true, List.of(1500L, 20L, 3L), 0))).isEqualTo(8);
        assertThat(console.out).contains("YELLOW", "4 things need a look", "osd3 is DOWN with 2 disks, last seen 5m ago.",
                "Disk /d8 of osd4 is FAILED (I/O error).", "Shards of 23 objects are missing; everything can be read.",
                "Objects are written with five of their six shards: 5 disks take shards").doesNotContain("/d5", "/d6");
        assertThat(console.ask("cluster", "status", "-o", "json")).isEqualTo(8);
        assertThat(console.out).contains("\"health\" : \"DEGRADED\"", "\"next\" : \"start it again (systemctl start objectio-osd@osd3)");
    }

    @Test
    void aLeaderThatCannotWriteItsLogIsNotHealthy() {
        AdminResponse.MetaStatus meta = new AdminResponse.MetaStatus(Optional.of("meta1"), 1, 5,
                List.of(new AdminResponse.Member("meta1", true, false, 9, Optional.empty(), Optional.of(12_000L))));
        console.store.answer(new AdminRequest.GetMetaStatus(), meta);
        assertThat(console.ask("meta", "status")).isEqualTo(8);
        assertThat(console.out).contains("meta1   Leader     Stalled");

        status(new AdminResponse.ClusterStatus("0123", allUp(), eightDisks(DiskState.HEALTHY), meta, 16, 16, 0, 3, 1234, 1000,
                List.of(1500L, 0L, 0L), 0, false, Optional.empty()));
        assertThat(console.out).contains("RED", "meta1 leads and cannot write its log");
    }

    @Test
    void clusterStatusDoesNotAskToReplaceADiskThatIsBeingCompared() {
        status(cluster(allUp(), eightDisks(DiskState.FAILED).stream()
                .map(disk -> new Disk(disk.id(), disk.osd(), disk.path(), disk.state(), disk.usedBytes(),
                        disk.capacityBytes(), disk.objects(), 0, disk.errorText().replace("I/O error", "comparing"), disk.pace()))
                .toList(), true, List.of(1500L, 0L, 0L), 0));

        assertThat(console.out).contains("/d8 of osd4 is FAILED (comparing)", "becomes HEALTHY by itself").doesNotContain("replace it");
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
        assertThat(console.out).contains("Shards of 23 objects are missing", "5 things need a look").doesNotContain("by themselves");

        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 0, false,
                Optional.of("the metadata is of generation 2")))).isEqualTo(8);
        assertThat(console.out).endsWith("""

                Nothing is removed, and deleted objects keep their space: the metadata is of generation 2.
                  Next: objectio-cli gc status; where verify --full finds nothing wrong: objectio-cli gc resume
                """);
    }

    @Test
    @DisplayName("red is what clients feel: objects that cannot be read (exit 9), or writes that are refused")
    void clusterStatusIsRedWhereClientsFeelIt() {
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY), true, List.of(1500L, 0L, 0L), 1))).isEqualTo(9);
        assertThat(console.out).contains("Health:     RED, clients feel it: see below", "Too few shards are left to read 1 object.");
        assertThat(status(cluster(allUp(), eightDisks(DiskState.HEALTHY).subList(0, 4), true, List.of(1500L, 0L, 0L), 0))).isEqualTo(8);
        assertThat(console.out).contains("RED", "Writes are refused: 4 disks take shards");
    }

    private static final int[] CRCS = {0xABCD1234, 0xBCDE2345, 0xCDEF3456, 0xDEF04567, 0xEF015678, 0xF0126789};

    private static List<VerifiedShard> shards(int blob, ShardHealth third, ShardHealth... others) {
        List<VerifiedShard> shards = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            ShardHealth health = i == 2 ? third : i < others.length ? others[i] : ShardHealth.OK;
            int actual = health == ShardHealth.OK ? CRCS[i] : 0;
            shards.add(new VerifiedShard(blob, i, health, CRCS[i], actual, "osd" + (i + 1), "/dev/vdb",
                    health == ShardHealth.UNREACHABLE ? "no connection" : ""));
        }
        return shards;
    }

    private int verify(List<VerifiedShard> shards) {
        console.store.answer(new AdminRequest.VerifyObject("bucket", "dir/key", Optional.empty()),
                new AdminResponse.ObjectVerified("bucket", "dir/key", 100, 4, 2, shards, Optional.empty()));
        return console.ask("object", "verify", "bucket/dir/key");
    }

    @Test
    @DisplayName("S63: the verdict on a large object is of all its slices")
    void objectVerifyInSlices() {
        Optional<ObjectCursor> half = Optional.of(new ObjectCursor(new InstanceId(1, 1), 1L << 30, 2L << 30, 1));
        console.store.answer(new AdminRequest.VerifyObject("bucket", "key", Optional.empty()),
                new AdminResponse.ObjectVerified("bucket", "key", 2L << 30, 4, 2, shards(0, ShardHealth.OK), half));
        console.store.answer(new AdminRequest.VerifyObject("bucket", "key", half),
                new AdminResponse.ObjectVerified("bucket", "key", 2L << 30, 4, 2, shards(1, ShardHealth.CORRUPT), Optional.empty()));

        assertThat(console.ask("object", "verify", "bucket/key")).isEqualTo(8);

        assertThat(console.out).contains("5 healthy shards available in blob 2, the weakest of 2");
        assertThat(console.err).contains("50% (1,024 of 2,048 MiB)");
    }

    @Test
    @DisplayName("S63-S65: object verify with one corrupt shard; exit 8")
    void objectVerify() {
        assertThat(verify(shards(0, ShardHealth.CORRUPT))).isEqualTo(8);
        assertThat(console.out).isEqualTo("""
                Shard 1: OK (crc: 0xABCD1234)
                Shard 2: OK (crc: 0xBCDE2345)
                Shard 3: CORRUPT (expected: 0xCDEF3456, got: 0x00000000)
                Shard 4: OK (crc: 0xDEF04567)
                Shard 5: OK (crc: 0xEF015678)
                Shard 6: OK (crc: 0xF0126789)

                Object recoverable: YES (5 healthy shards available)
                """);
        assertThat(verify(shards(0, ShardHealth.OK))).isZero();
        assertThat(console.out).endsWith("\n\nObject recoverable: YES (6 healthy shards available)\n");
    }

    @Test
    @DisplayName("S66: fewer than k healthy shards: NO, exit 9")
    void objectVerifyOfALostObject() {
        assertThat(verify(shards(0, ShardHealth.MISSING, ShardHealth.UNREACHABLE, ShardHealth.MISSING))).isEqualTo(9);
        assertThat(console.out).startsWith("""
                Shard 1: UNREACHABLE (osd1 /dev/vdb: no connection)
                Shard 2: MISSING (osd2 /dev/vdb)
                Shard 3: MISSING (osd3 /dev/vdb)
                Shard 4: OK (crc: 0xDEF04567)
                """).endsWith("\n\nObject recoverable: NO (3 healthy shards available, 4 needed; 1 more did not answer)\n");
    }

    @Test
    void objectVerifyDoesNotCountOnAFailedDisk() {
        List<VerifiedShard> shards = new ArrayList<>(shards(0, ShardHealth.OK));
        shards.set(0, new VerifiedShard(0, 0, ShardHealth.OK, 1, 1, "osd1", "/dev/vdb", "on a FAILED disk"));

        assertThat(verify(shards)).isEqualTo(8);
        assertThat(console.out).startsWith("Shard 1: OK (crc: 0x00000001), on a FAILED disk")
                .contains("available, 1 of them on FAILED disks)");
    }

    @Test
    void objectVerifyHeadsEachOfSeveralBlobsAndJudgesByTheWeakest() {
        List<VerifiedShard> shards = new ArrayList<>(shards(0, ShardHealth.OK));
        shards.addAll(shards(1, ShardHealth.MISSING));

        assertThat(verify(shards)).isEqualTo(8);
        assertThat(console.out).startsWith("Blob 1 of 2:\nShard 1: OK (crc: 0xABCD1234)\n").contains("\nBlob 2 of 2:\nShard 1: OK")
                .endsWith("\n\nObject recoverable: YES (5 healthy shards available in blob 2, the weakest of 2)\n");
    }

    @Test
    void objectVerifyOfAnEmptyObjectNeedsNoShards() {
        assertThat(verify(List.of())).isZero();
        assertThat(console.out).isEqualTo("Object recoverable: YES (100 bytes, no shards needed)\n");
    }

    @Test
    void userAddPrintsTheKeysOnce() {
        Account account = new Account(new AccountId("ab".repeat(32)), "alice", "alice", "alice@example.com", Account.Policy.READ_WRITE,
                "AK1",
                "SK1");
        console.store.answer(new AdminRequest.AddUser("alice", Account.Policy.READ_WRITE), new AdminResponse.UserIs(account));

        assertThat(console.ask("user", "add", "alice")).isZero();
        assertThat(console.out).isEqualTo("""
                USER alice
                Display name: alice
                E-mail:       alice@example.com
                Canonical id: %s
                Policy:       read-write
                Access key:   AK1
                Secret key:   SK1
                """.formatted("ab".repeat(32)));
        assertThat(console.ask("user", "add", "alice", "--policy", "read-write", "-o", "json")).isZero();
        assertThat(console.out).isEqualTo("""
                {
                  "schema" : "user.add/v1",
                  "name" : "alice",
                  "display_name" : "alice",
                  "email" : "alice@example.com",
                  "canonical_id" : "%s",
                  "policy" : "read-write",
                  "access_key" : "AK1",
                  "secret_key" : "SK1"
                }
                """.formatted("ab".repeat(32)));
    }

    @Test
    void userListShowsNoSecrets() {
        console.store.answer(new AdminRequest.ListUsers(), new AdminResponse.UsersAre(
                List.of(new AdminResponse.User("root", new AccountId("0".repeat(64)), Account.Policy.ADMIN, "AKIAIOSFODNN7EXAMPLE"))));

        assertThat(console.ask("user", "list")).isZero();
        assertThat(console.out).isEqualTo("""
                USER        POLICY      ACCESS_KEY            CANONICAL_ID
                root        admin       AKIAIOSFODNN7EXAMPLE  %s
                """.formatted("0".repeat(64)));
    }
}
