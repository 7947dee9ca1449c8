package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.DiskFailPlan;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("osd disk-fail, disk-init, disk-add: plan, question, deed")
class DiskCommandsTest {
    private static final OsdId OSD = new OsdId("osd1");
    private static final AdminResponse.Disk DISK = new AdminResponse.Disk(new DiskId(0, 1), OSD, "/dev/vdc", DiskState.HEALTHY,
            Optional.of(45_200_000_000L), Optional.of(1L << 40), Optional.of(12_345L), 0, "", DiskPace.UNKNOWN);

    private final Console console = new Console();

    private static DiskFailPlan plan(String refusal, boolean done) {
        return new DiskFailPlan(DISK, List.of(1_203_441L, 5_432L, 0L), 0, List.of(1_191_096L, 17_577L, 200L), refusal.isEmpty() ? 0 : 7, 24,
                3,
                64, refusal, done);
    }

    private void answers(boolean acceptLoss, DiskFailPlan dry, DiskFailPlan deed) {
        console.store.answer(new AdminRequest.FailDisk(OSD, "/dev/vdc", true, acceptLoss), dry)
                .answer(new AdminRequest.FailDisk(OSD, DISK.id().toString(), true, acceptLoss), dry)
                .answer(new AdminRequest.FailDisk(OSD, DISK.id().toString(), false, acceptLoss), deed);
    }

    @Test
    @DisplayName("S13: objects that become unreadable do not hide those that lose their last spare")
    void lastSparesBesideLostObjects() {
        console.store.answer(new AdminRequest.FailDisk(OSD, "/dev/vdc", true, false),
                new DiskFailPlan(plan("", false).disk(), List.of(0L, 5L, 4L), 0, List.of(0L, 0L, 5L), 4, 1, 1, 1, "", false));

        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc", "--dry-run")).isZero();
        assertThat(console.out).contains("9 lose a shard, 5 of them their last spare, 4 can then not be read");
    }

    @Test
    @DisplayName("S13: the plan in numbers, with --dry-run alone")
    void planOfDiskFail() {
        console.store.answer(new AdminRequest.FailDisk(OSD, "/dev/vdc", true, false), plan("", false));

        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc", "--dry-run")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK FAIL: plan
                Disk:       /dev/vdc of osd1, HEALTHY, 12,345 shards, 45.2GB
                Now:        0 missing: 1,203,441 \u00b7 1 missing: 5,432 \u00b7 2 missing: 0
                After it:   0 missing: 1,191,096 \u00b7 1 missing: 17,577 \u00b7 2 missing: 200
                Objects:    12,545 lose a shard, 200 of them their last spare
                Groups:     24 of 64 use it; 3 take no writes after it until they have another disk
                """);
        assertThat(console.err).isEmpty();
    }

    @Test
    void asksForTheNameAtATerminal() {
        answers(false, plan("", false), plan("", true));
        console.terminal = true;
        console.environment.put("NO_COLOR", "1");
        console.typed.add("vdb");
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc")).isEqualTo(4);
        assertThat(console.err).contains("DISK FAIL: plan").contains("Type vdc to go on: ")
                .contains("'vdb' is not vdc: nothing was changed  [OIO-1012]");
        assertThat(console.store.requests).doesNotContain(new AdminRequest.FailDisk(OSD, DISK.id().toString(), false, false));
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc")).as("end of input").isEqualTo(4);

        console.typed.add("vdc");
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK FAIL: done
                /dev/vdc of osd1 is FAILED; 12,545 objects have lost a shard.
                What it held is rebuilt as far as other disks can take it. See: objectio-cli repair status --watch
                """);
    }

    @Test
    @DisplayName("S13: a plan that has become worse while the question stood is not carried out")
    void whatWasConfirmedIsWhatIsDone() {
        answers(false, plan("", false), plan("", true));
        console.store.answer(new AdminRequest.FailDisk(OSD, DISK.id().toString(), true, false),
                new DiskFailPlan(DISK, List.of(0L, 5L, 0L), 0, List.of(0L, 0L, 5L), 0, 64, 64, 64, "", false));
        console.terminal = true;
        console.typed.add("vdc");

        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc")).isEqualTo(4);
        assertThat(console.err).contains("64 take no writes", "has become worse");
        assertThat(console.store.requests).doesNotContain(new AdminRequest.FailDisk(OSD, DISK.id().toString(), false, false));
    }

    @Test
    void refusesWithoutATerminalUnlessYes() {
        answers(false, plan("", false), plan("", true));
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc")).isEqualTo(4);
        assertThat(console.err).contains("DISK FAIL: plan").contains("[OIO-1012]").contains("--yes");
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc", "--yes", "-o", "json")).isZero();
        assertThat(console.out).contains("\"schema\" : \"osd.disk-fail/v1\"").contains("\"done\" : true")
                .contains("\"objects_by_missing_shards_after\" : [ 1191096, 17577, 200 ]");
        assertThat(console.err).isEmpty();
    }

    @Test
    @DisplayName("exit 4 where data would be lost, also with --yes and --dry-run; only --accept-data-loss goes on")
    void noFlagSkipsTheGuard() {
        answers(false, plan("7 objects would be lost", false), plan("7 objects would be lost", false));
        answers(true, plan("", false), plan("", true));
        for (String flag : List.of("--yes", "--dry-run")) {
            assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc", flag)).as(flag).isEqualTo(4);
            assertThat(console.err).contains("After it:   0 missing: 1,191,096").contains("too few to read: 7")
                    .contains("7 objects would be lost  [OIO-2003]");
            assertThat(console.out).isEmpty();
        }
        assertThat(console.store.requests).doesNotContain(new AdminRequest.FailDisk(OSD, DISK.id().toString(), false, false));
        assertThat(console.ask("osd", "disk-fail", "osd1", "/dev/vdc", "--yes", "--accept-data-loss")).isZero();
    }

    @Test
    @DisplayName("S15: disk-init of an empty directory asks nothing, as nothing is lost; with --force it asks")
    void diskInit() {
        DiskChangePlan can = new DiskChangePlan(OSD, "/mnt/new", List.of("makes a new, empty disk"), "", false);
        DiskChangePlan done = new DiskChangePlan(OSD, "/mnt/new", List.of("disk 07 at /mnt/new: made"), "", true);
        for (boolean force : new boolean[]{false, true}) {
            console.store.answer(new AdminRequest.InitDisk(OSD, "/mnt/new", true, force), can)
                    .answer(new AdminRequest.InitDisk(OSD, "/mnt/new", false, force), done);
        }
        assertThat(console.ask("osd", "disk-init", "osd1", "/mnt/new", "--dry-run")).isZero();
        assertThat(console.out).isEqualTo("DISK INIT: plan for osd1 /mnt/new\n- makes a new, empty disk\n");
        assertThat(console.ask("osd", "disk-init", "osd1", "/mnt/new")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK INIT: done for osd1 /mnt/new
                - disk 07 at /mnt/new: made
                Next: objectio-cli osd disk-add osd1 /mnt/new
                """);
        assertThat(console.ask("osd", "disk-init", "osd1", "/mnt/new", "--force")).isEqualTo(4);
        assertThat(console.err).contains("OIO-1012");
        assertThat(console.ask("osd", "disk-init", "osd1", "/mnt/new", "--force", "--yes")).isZero();
    }

    @Test
    void whatTheOsdRefusesIsExitFour() {
        DiskChangePlan refused = new DiskChangePlan(OSD, "/mnt/x", List.of(), "/mnt/x is disk 01 with all that it holds", false);
        console.store.answer(new AdminRequest.InitDisk(OSD, "/mnt/x", true, false), refused)
                .answer(new AdminRequest.AddDisk(OSD, "/mnt/x", false), refused);
        assertThat(console.ask("osd", "disk-init", "osd1", "/mnt/x")).isEqualTo(4);
        assertThat(console.err).contains("/mnt/x is disk 01 with all that it holds  [OIO-2004]");
        assertThat(console.ask("osd", "disk-add", "osd1", "/mnt/x")).isEqualTo(4);
    }

    @Test
    @DisplayName("S16: disk-add")
    void diskAdd() {
        console.store.answer(new AdminRequest.AddDisk(OSD, "/mnt/new", false),
                new DiskChangePlan(OSD, "/mnt/new", List.of("disk 07 at /mnt/new: in service"), "", true));
        assertThat(console.ask("osd", "disk-add", "osd1", "/mnt/new", "--yes")).isZero();
        assertThat(console.out).endsWith("- disk 07 at /mnt/new: in service\nNext: objectio-cli osd disk-status osd1\n");
    }

    @Test
    @DisplayName("with -o json a failure is a document too: code, message, why, next; stdout stays empty")
    void failuresAsDocuments() {
        DiskChangePlan refused = new DiskChangePlan(OSD, "/mnt/x", List.of(), "not empty", false);
        console.store.answer(new AdminRequest.AddDisk(OSD, "/mnt/x", false), refused);
        assertThat(console.ask("osd", "disk-add", "osd1", "/mnt/x", "-o", "json")).isEqualTo(4);
        assertThat(console.out).isEmpty();
        assertThat(console.err).startsWith("""
                {
                  "schema" : "error/v1",
                  "code" : "OIO-2004",
                  "message" : "not empty",
                  "why" : "what lies there""").endsWith("\"exit_code\" : 4\n}\n");
        assertThat(console.ask("osd", "disk-add", "osd1", "/mnt/x", "--output=yaml")).isEqualTo(4);
        assertThat(console.err).startsWith("schema: \"error/v1\"\ncode: \"OIO-2004\"\n");
        assertThat(console.ask("osd", "dsk-add", "-o", "json")).isEqualTo(2);
        assertThat(console.err).contains("\"code\" : \"OIO-1009\"").contains("did you mean 'disk-add'?");
    }

    @Test
    @DisplayName("S78, S82: test fail-disk, with durations as the manual writes them; others are refused")
    void testFailDisk() {
        for (var time : java.util.Map.of("30s", 30L, "5m", 300L, "2m", 120L, "1h", 3600L, "1h30m", 5400L).entrySet()) {
            console.store.answer(new AdminRequest.TestDiskFault(OSD, "/dev/vdc", DiskFault.DEAD, time.getValue() * 1000),
                    new DiskChangePlan(OSD, "/dev/vdc", List.of("armed"), "", true));
            assertThat(console.ask("test", "fail-disk", "osd1", "/dev/vdc", "--duration", time.getKey())).isZero();
            assertThat(console.out).startsWith("/dev/vdc of osd1 behaves as failed for " + time.getKey() + ", until 1970-01-01T");
        }
        for (String wrong : List.of("5", "-5m", "5 m", "five", "1h90m", "")) {
            assertThat(console.ask("test", "fail-disk", "osd1", "/dev/vdc", "--duration", wrong)).as(wrong).isEqualTo(2);
        }
        assertThat(console.ask("test", "fail-disk", "osd1", "", "--duration", "1h")).as("no name is not all disks").isEqualTo(2);
        assertThat(console.ask("test", "fail-disk", "osd1", "/dev/vdc")).as("for how long must be said").isEqualTo(2);
    }

    @Test
    @DisplayName("S78: the ways in which a disk can be broken")
    void testFailDiskModes() {
        Map<String, String> words = Map.of("dead", "", "vanish", " (gone)", "eio", " (I/O errors)", "enospc", " (no space)", "hang",
                " (hanging)", "slow",
                " (slow)");
        for (DiskFault fault : DiskFault.values()) {
            String mode = fault.name().toLowerCase(java.util.Locale.ROOT);
            console.store.answer(new AdminRequest.TestDiskFault(OSD, "disk2", fault, 30_000),
                    new DiskChangePlan(OSD, "/data/disk2", List.of("armed"), "", true));
            assertThat(console.ask("test", "fail-disk", "osd1", "disk2", "--mode", mode, "--duration", "30s")).isZero();
            assertThat(console.out).startsWith("/data/disk2 of osd1 behaves as failed" + words.get(mode) + " for 30s, until 1970-01-01T");
        }
        assertThat(console.ask("test", "fail-disk", "osd1", "disk2", "--mode", "explode", "--duration", "30s")).isEqualTo(2);
        assertThat(console.err).contains("explode");
    }

    @Test
    @DisplayName("S80: where fault switches are off it is exit 4")
    void testFailDiskWhereItIsOff() {
        console.store.answer(new AdminRequest.TestDiskFault(OSD, "disk2", DiskFault.DEAD, 30_000),
                new DiskChangePlan(OSD, "/data/disk2", List.of(), "fault switches are off on osd1", false));
        assertThat(console.ask("test", "fail-disk", "osd1", "disk2", "--duration", "30s")).isEqualTo(4);
        assertThat(console.err).contains("fault switches are off on osd1  [OIO-2004]");
    }
}
