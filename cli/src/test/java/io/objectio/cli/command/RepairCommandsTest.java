package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RepairAction;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import io.objectio.protocol.admin.AdminResponse.RepairStatus;
import io.objectio.protocol.admin.AdminResponse.RepairedShard;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("repair and object repair, to the character of the operator's manual")
class RepairCommandsTest {
    private static final OsdId OSD = new OsdId("osd7");
    private static final PgId PG = new PgId(0, 1, 42);

    private final Console console = new Console();

    private static RepairStatus status(long queue, long inFlight, long completed, Optional<Long> eta, String reason, long lost) {
        return new RepairStatus(false, 0, queue, inFlight, completed, eta, reason, List.of(1_203_441L, queue, 0L), lost, 3, 1, 0, 2, 1,
                45_200_000, 700, List.of(new AdminResponse.DiskRate(new DiskId(0, 1), OSD, "/dev/vdb", 45_200_000, 700)), List.of());
    }

    @Test
    @DisplayName("S29: repair status, and under it how whole everything is and why it goes as fast as it goes")
    void repairStatus() {
        console.store.answer(new AdminRequest.GetRepairStatus(),
                status(5_432, 100, 2_100, Optional.of(6_300L), "limited by the disks' budget of 50 MiB/s", 0));

        assertThat(console.ask("repair", "status")).isZero();
        assertThat(console.out).isEqualTo("""
                REPAIR STATUS
                Queue:      5,432 objects
                In flight:  100 objects
                Completed:  2,100 objects
                ETA:        1h 45m

                0 missing: 1,203,441 \u00b7 1 missing: 5,432 \u00b7 2 missing: 0
                Speed:      45.2MB/s, 700 shards/s: limited by the disks' budget of 50 MiB/s
                """);
    }

    @Test
    @DisplayName("S30: idle: ETA: -")
    void repairStatusWhenIdle() {
        console.store.answer(new AdminRequest.GetRepairStatus(),
                new RepairStatus(false, 0, 0, 0, 2_100, Optional.empty(), "nothing to repair",
                        List.of(7L, 0L, 0L), 0, 0, 0, 0, 0, 1, 0, 0, List.of(), List.of()));
        assertThat(console.ask("repair", "status")).isZero();
        assertThat(console.out).startsWith("""
                REPAIR STATUS
                Queue:      0 objects
                In flight:  0 objects
                Completed:  2,100 objects
                ETA:        -
                """).endsWith("Speed:      0B/s, 0 shards/s: nothing to repair\n");
    }

    @Test
    void workThatIsInNoQueueIsNamed() {
        console.store.answer(new AdminRequest.GetRepairStatus(), status(0, 0, 0, Optional.empty(), "", 0));
        assertThat(console.ask("repair", "status")).isZero();
        assertThat(console.out).endsWith("Moving:     3 slots to other disks, see objectio-cli repair list\n");
    }

    @Test
    void repairStatusOfLostObjectsIsExitNine() {
        console.store.answer(new AdminRequest.GetRepairStatus(), status(3, 0, 0, Optional.empty(), "", 2));
        assertThat(console.ask("repair", "status")).isEqualTo(9);
        assertThat(console.out).contains("2 missing: 0 \u00b7 too few to read: 2\n");
    }

    @Test
    @DisplayName("watched at a terminal: a bar and the disks' rates")
    void watchedAtATerminal() {
        console.terminal = true;
        console.environment.put("NO_COLOR", "1");
        console.store.answer(new AdminRequest.GetRepairStatus(), status(6_300, 100, 2_100, Optional.of(60L), "", 0));
        assertThat(console.ask("repair", "status", "--watch")).isZero();
        assertThat(console.out).contains("[##########..............................] 25% (2,100 of 8,400 objects)\n").contains("""
                OSD    DISK       RATE        SHARDS/S
                osd7   /dev/vdb   45.2MB/s    700
                """);
    }

    @Test
    void repairStatusForScripts() {
        console.store.answer(new AdminRequest.GetRepairStatus(), status(5, 1, 2, Optional.of(61L), "why", 0));
        assertThat(console.ask("repair", "status", "-o", "json")).isZero();
        assertThat(console.out).contains("\"schema\" : \"repair.status/v1\"").contains("\"queue\" : 5").contains("\"eta_seconds\" : 61")
                .contains("\"reason\" : \"why\"").contains("\"objects_by_missing_shards\" : [ 1203441, 5, 0 ]");
    }

    private static AdminResponse.Repair repair(RepairState state, int number) {
        return new AdminResponse.Repair(state, state == RepairState.UNREPAIRABLE ? "blob" : "move", PG,
                state == RepairState.UNREPAIRABLE ? Optional.of(new BlobId(SessionId.of(1, 7), 99)) : Optional.empty(), 1_234, number,
                state == RepairState.UNREPAIRABLE ? Optional.of("photos/cat.jpg") : Optional.empty(), "detail " + number);
    }

    @Test
    void repairListGoesThroughThePages() {
        console.store.answer(new AdminRequest.ListRepairs(Optional.empty(), "", 100),
                new AdminResponse.RepairsAre(List.of(repair(RepairState.ACTIVE, 0)), "x"))
                .answer(new AdminRequest.ListRepairs(Optional.empty(), "x", 99),
                        new AdminResponse.RepairsAre(List.of(repair(RepairState.QUEUED, 1)), ""));
        assertThat(console.ask("repair", "list")).isZero();
        assertThat(console.out.lines().toList()).hasSize(3).first().asString().startsWith("STATE         WHAT        GROUP");
        assertThat(console.out).contains("ACTIVE        move").contains("QUEUED        move").contains("1,234").contains("detail 1");
    }

    @Test
    void aListThatIsCutShortHidesNoLoss() {
        console.store
                .answer(new AdminRequest.ListRepairs(Optional.empty(), "", 1),
                        new AdminResponse.RepairsAre(List.of(repair(RepairState.ACTIVE, 0)), "1"))
                .answer(new AdminRequest.ListRepairs(Optional.of(RepairState.UNREPAIRABLE), "", 1),
                        new AdminResponse.RepairsAre(List.of(repair(RepairState.UNREPAIRABLE, -1)), ""));
        assertThat(console.ask("repair", "list", "--limit", "1")).isEqualTo(9);
        assertThat(console.out).contains("some cannot be repaired");
    }

    @Test
    void aPassThatNobodyReadsSaysSo() {
        console.store.answer(new AdminRequest.GetRepairStatus(),
                new RepairStatus(true, 0, 0, 0, 0, Optional.empty(), "paused", List.of(1L, 0L, 0L), 0, 0, 0, 0, 0, 1, 0, 0, List.of(),
                        List.of()))
                .answer(new AdminRequest.StartRepair(new RepairScope.OfOsd(OSD)), new AdminResponse.RepairStarted(4, "osd7"));
        assertThat(console.ask("repair", "start", "--osd", "osd7")).isZero();
        assertThat(console.out).isEqualTo("Started pass 4 over osd7\nIt waits: paused\n");
    }

    @Test
    @DisplayName("repair list --state unrepairable: what cannot be mended is named; exit 9")
    void repairListOfTheUnrepairable() {
        console.store.answer(new AdminRequest.ListRepairs(Optional.of(RepairState.UNREPAIRABLE), "", 100),
                new AdminResponse.RepairsAre(List.of(repair(RepairState.UNREPAIRABLE, -1)), ""));
        assertThat(console.ask("repair", "list", "--state", "unrepairable")).isEqualTo(9);
        assertThat(console.out).contains("UNREPAIRABLE  blob").contains("photos/cat.jpg");
        assertThat(console.ask("repair", "list", "--state", "broken")).isEqualTo(2);
        assertThat(console.err).contains("queued, active, waiting, unrepairable");
    }

    @Test
    @DisplayName("repair lost goes past pages that have nothing, ends with 9, and shows no control character of a key")
    void repairLost() {
        console.store.answer(new AdminRequest.ListLostObjects(""), lostPage("photos/a", "a"))
                .answer(new AdminRequest.ListLostObjects("photos/a"), lostPage("photos/b"))
                .answer(new AdminRequest.ListLostObjects("photos/b"), lostPage("", "c\u001b[2J\n\u009b"));

        assertThat(console.ask("repair", "lost", "--limit", "2")).isEqualTo(9);
        assertThat(console.out.lines()).containsExactly("SIZE      LOST      OBJECT", "900B      400B      photos/a",
                "900B      400B      photos/c\\x1b[2J\\x0a\\x9b");
        assertThat(console.ask("repair", "lost", "--limit", "1")).isEqualTo(9);
        assertThat(console.out).endsWith("photos/a\n... and more: --limit 0 shows all\n");
        assertThat(console.ask("repair", "lost", "--limit", "0", "-o", "json")).isEqualTo(9);
        assertThat(console.out).contains("repair.lost/v1", "\"more\" : false", "\"lost_bytes\" : 400", "c\\u001B[2J\\n\\u009B");
        assertThat(console.ask("repair", "lost", "--limit", "0", "-o", "yaml")).isEqualTo(9);
        assertThat(console.out).contains("c\\u001b[2J\\n\\u009b");
    }

    /** With the widths of the columns taken anew for each row, this took longer than its limit. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void repairLostListsAHundredThousandObjects() {
        console.store.answer(new AdminRequest.ListLostObjects(""),
                lostPage("", IntStream.range(0, 100_000).mapToObj(Integer::toString).toArray(String[]::new)));

        assertThat(console.ask("repair", "lost", "--limit", "0")).isEqualTo(9);
        assertThat(console.out).hasLineCount(100_001);
    }

    @Test
    void repairLostOfAWholeStore() {
        console.store.answer(new AdminRequest.ListLostObjects(""), lostPage(""));

        assertThat(console.ask("repair", "lost")).isZero();
        assertThat(console.out).startsWith("No object is known to have too few shards.\n").contains("unfinished uploads");
    }

    private static AdminResponse.LostObjectsAre lostPage(String after, String... keys) {
        return new AdminResponse.LostObjectsAre(Stream.of(keys).map(key -> new AdminResponse.LostObject("photos", key, 900, 400)).toList(),
                1, 3,
                after);
    }

    @Test
    void steersRepair() {
        RepairStatus after = status(5, 0, 0, Optional.empty(), "paused by an operator", 0);
        console.store.answer(new AdminRequest.RepairControl(RepairAction.PAUSE, 0), after)
                .answer(new AdminRequest.RepairControl(RepairAction.RESUME, 0), after)
                .answer(new AdminRequest.RepairControl(RepairAction.THROTTLE, 50L << 20), after)
                .answer(new AdminRequest.RepairControl(RepairAction.THROTTLE, 0), after);
        for (String[] words : new String[][]{{"repair", "pause"}, {"repair", "resume"}, {"repair", "throttle", "50MiB/s"},
                {"repair", "throttle", "off"}}) {
            assertThat(console.ask(words)).isZero();
            assertThat(console.out).startsWith("REPAIR STATUS\n").contains("paused by an operator");
        }
        assertThat(console.ask("repair", "throttle", "fast")).isEqualTo(2);
        assertThat(console.ask("repair", "throttle", "0MiB/s")).isEqualTo(2);
        assertThat(console.err).contains("write off for no limit");
    }

    @Test
    @DisplayName("S31: repair start --bucket critical-data; also --osd, and one disk of it")
    void startsPasses() {
        console.store.answer(new AdminRequest.GetRepairStatus(), status(0, 0, 0, Optional.empty(), "nothing to repair", 0));
        console.store.answer(new AdminRequest.StartRepair(new RepairScope.OfBucket("critical-data")),
                new AdminResponse.RepairStarted(3, "bucket critical-data"))
                .answer(new AdminRequest.StartRepair(new RepairScope.OfOsd(OSD)), new AdminResponse.RepairStarted(4, "osd7"))
                .answer(new AdminRequest.ListDisks(Optional.of(OSD)), new AdminResponse.DisksAre(List.of(new AdminResponse.Disk(
                        new DiskId(0, 9), OSD, "/mnt/vdc", DiskState.HEALTHY, Optional.empty(), Optional.empty(), Optional.empty(), 0,
                        "", DiskPace.UNKNOWN))))
                .answer(new AdminRequest.StartRepair(new RepairScope.OfDisk(new DiskId(0, 9))),
                        new AdminResponse.RepairStarted(5, "osd7 vdc"));
        assertThat(console.ask("repair", "start", "--bucket", "critical-data")).isZero();
        assertThat(console.out).startsWith("Started pass 3 over bucket critical-data\n");
        console.store.answer(new AdminRequest.CancelRepair(3), status(0, 0, 0, Optional.empty(), "nothing to repair", 0));
        assertThat(console.ask("repair", "cancel", "3")).isZero();
        assertThat(console.out).startsWith("REPAIR STATUS\n");
        assertThat(console.ask("repair", "start", "--osd", "osd7")).isZero();
        assertThat(console.ask("repair", "start", "--osd", "osd7", "--disk", "vdc")).isZero();
        assertThat(console.ask("repair", "start", "--osd", "osd7", "--disk", "/dev/vdc")).isZero();
        assertThat(console.out).startsWith("Started pass 5 over osd7 vdc\n");
        assertThat(console.ask("repair", "start", "--osd", "osd7", "--disk", "vdx")).isEqualTo(6);
        assertThat(console.err).contains("osd7 has no disk 'vdx'; it has /mnt/vdc  [OIO-2002]");
        for (String[] wrong : new String[][]{{"repair", "start"}, {"repair", "start", "--bucket", "b", "--osd", "osd7"},
                {"repair", "start", "--disk", "vdc"}}) {
            assertThat(console.ask(wrong)).isEqualTo(2);
        }
        console.store.answer(new AdminRequest.StartRepair(new RepairScope.OfBucket("nope")),
                new MetaResponse.Failed(MetaError.NO_SUCH_BUCKET, "no bucket nope"));
        assertThat(console.ask("repair", "start", "--bucket", "nope")).isEqualTo(6);
    }

    private int repairObject(boolean healthy, RepairedShard... shards) {
        List<RepairedShard> all = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            all.add(new RepairedShard(0, i, List.of(), "osd" + (i + 1), "/dev/vdb", ""));
        }
        for (RepairedShard shard : shards) {
            all.set(shard.index(), shard);
        }
        console.store.answer(new AdminRequest.RepairObject("bucket", "key", Optional.empty()),
                new AdminResponse.ObjectRepaired("bucket", "key", 4, 2, healthy, all, Optional.empty()));
        return console.ask("object", "repair", "bucket/key");
    }

    @Test
    @DisplayName("S67: object repair, and the second run that finds nothing to do")
    void objectRepair() {
        assertThat(repairObject(true, new RepairedShard(0, 2, List.of(0, 1, 3, 4), "osd7", "/dev/vdc", ""))).isZero();
        assertThat(console.out).isEqualTo("""
                Reconstructed shard 3 from shards [1,2,4,5]
                Placed on OSD osd7
                Object now healthy
                """);
        assertThat(repairObject(true)).isZero();
        assertThat(console.out).isEqualTo("Object now healthy\n");
    }

    @Test
    void objectRepairSaysWhatItCouldNotMend() {
        assertThat(repairObject(false, new RepairedShard(0, 5, List.of(), "", "", "no disk has room"))).isEqualTo(8);
        assertThat(console.out).isEqualTo("""
                Shard 6 could not be repaired: no disk has room
                Object not healthy: 5 of 6 shards are good, 4 needed to read it
                """);
        RepairedShard[] gone = new RepairedShard[3];
        for (int i = 0; i < 3; i++) {
            gone[i] = new RepairedShard(0, i, List.of(), "", "", "3 good shards are known, 4 needed");
        }
        assertThat(repairObject(false, gone)).isEqualTo(9);
    }

    @Test
    void emptyQueueDoesNotHideShardsThatHaveToMove() {
        console.store.answer(new AdminRequest.GetRepairStatus(), new RepairStatus(false, 0, 0, 0, 0, Optional.empty(), "",
                List.of(7L, 0L, 0L), 0, 0, 0, 60, 0, 1, 0, 0, List.of(), List.of()));

        assertThat(console.ask("repair", "status")).isZero();
        assertThat(console.out).endsWith("Misplaced:  60 shards still to be moved\n");
    }
}
