package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The orders of an operator, with traffic running: none of it may fail, and what was ordered outlives a restart. */
class DisksComeAndGoIT {
    @TempDir
    Path folder;

    private static OperatorCli.Result ok(OperatorCli.Result result) {
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result;
    }

    private static OperatorCli.Result refused(OperatorCli.Result result, String code) {
        assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(4);
        assertThat(result.err()).contains(code);
        return result;
    }

    private static String row(StandaloneProcess store, String osd, Path disk) throws Exception {
        return ok(OperatorCli.run(store, "osd", "disk-status", osd)).out().lines().filter(line -> line.startsWith(disk + " ")).findFirst()
                .orElse("");
    }

    @Test
    @DisplayName("S13 to S17: a disk is given up, pulled, replaced, made and added with traffic running; no request fails, and all is whole again (S14, S17)")
    void replacesADisk() throws Exception {
        Path data = folder.resolve("data");
        Path disk = data.resolve("disk3");
        try (StandaloneProcess store = StandaloneProcess.start(data); Traffic traffic = Traffic.start(store, 20)) {
            refused(OperatorCli.run(store, "osd", "disk-init", "osd2", disk.toString()), "OIO-2004");
            String plan = ok(OperatorCli.run(store, "osd", "disk-fail", "osd2", "disk3", "--dry-run")).out();
            assertThat(plan).startsWith("DISK FAIL: plan\n").contains("Now:        0 missing: ").contains("1 missing: ");
            refused(OperatorCli.run(store, "osd", "disk-fail", "osd2", "disk3"), "OIO-1012");
            assertThat(row(store, "osd2", disk)).contains("HEALTHY");

            ok(OperatorCli.run(store, "osd", "disk-fail", "osd2", "disk3", "--yes"));
            assertThat(row(store, "osd2", disk)).containsPattern("FAILED +- +- +failed by operator$");
            refused(OperatorCli.run(store, "osd", "disk-init", "osd2", disk.toString()), "OIO-2004");
            assertThat(store.text().lines()).filteredOn(line -> line.contains("before=HEALTHY after=FAILED")).hasSize(1);

            Files.move(disk, data.resolve("pulled"));
            Files.createDirectory(disk);
            ok(OperatorCli.run(store, "osd", "disk-init", "osd2", disk.toString()));
            ok(OperatorCli.run(store, "osd", "disk-add", "osd2", disk.toString()));
            assertThat(row(store, "osd2", disk)).contains("HEALTHY");
            assertThat(ok(OperatorCli.run(store, "osd", "disk-status")).out().lines()).as("header and eight disks").hasSize(9);
            traffic.end();
            traffic.readEverything("after the disk was replaced");
            RepairFigures.awaitWhole(store, Duration.ofSeconds(90));
            ok(OperatorCli.run(store, "verify", "--full"));
        }
    }

    @Test
    @DisplayName("S15: a FAILED disk that also holds metadata is wiped by force, and its metadata stays")
    void wipesADiskThatHoldsMetadata() throws Exception {
        Path data = folder.resolve("data");
        Path disk = data.resolve("disk1");
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.isDirectory(disk.resolve("metadata")));
            Path witness = Files.createFile(disk.resolve("metadata/witness"));
            ok(OperatorCli.run(store, "osd", "disk-fail", "osd1", "disk1", "--yes"));
            ok(OperatorCli.run(store, "osd", "disk-init", "osd1", disk.toString(), "--force", "--yes"));
            ok(OperatorCli.run(store, "osd", "disk-add", "osd1", disk.toString()));
            assertThat(row(store, "osd1", disk)).contains("HEALTHY");
            assertThat(witness).exists();
        }
    }

    @Test
    @DisplayName("D5, D6, S16: a ninth disk joins and a whole OSD is drained and removed with traffic running: no request fails, every key is there, and both outlive a restart with the first eight --disks")
    void aNinthDiskJoinsAndAnOsdLeaves() throws Exception {
        Path data = folder.resolve("data");
        Path ninth = folder.resolve("ninth");
        Files.createDirectory(ninth);
        Files.writeString(ninth.resolve("diary.txt"), "dear");
        String disks = StandaloneProcess.diskList(folder, 8);
        try (StandaloneProcess store = StandaloneProcess.start(data, "--disks", disks); Traffic traffic = Traffic.start(store, 20)) {
            assertThat(refused(OperatorCli.run(store, "osd", "disk-init", "osd1", ninth.toString(), "-o", "json"), "\"error/v1\"").err())
                    .contains("diary.txt");
            Files.delete(ninth.resolve("diary.txt"));
            refused(OperatorCli.run(store, "osd", "disk-add", "osd1", ninth.toString()), "first osd disk-init");
            ok(OperatorCli.run(store, "osd", "disk-init", "osd1", ninth.toString()));
            ok(OperatorCli.run(store, "osd", "disk-add", "osd1", ninth.toString()));
            assertThat(row(store, "osd1", ninth)).contains("HEALTHY");

            refused(OperatorCli.run(store, "osd", "remove", "osd4", "--yes"), "first osd drain osd4");
            assertThat(ok(OperatorCli.run(store, "osd", "drain", "osd4", "--dry-run")).out()).startsWith("OSD DRAIN: plan\n")
                    .contains("each is read once and written once");
            assertThat(ok(OperatorCli.run(store, "osd", "drain-status")).out()).isEqualTo("No disk is being drained.\n");
            ok(OperatorCli.run(store, "osd", "drain", "osd4", "--yes", "--wait"));
            assertThat(row(store, "osd4", folder.resolve("disk7"))).contains("DRAINING");
            assertThat(ok(OperatorCli.run(store, "osd", "drain-status")).out()).contains("100%").contains("osd remove osd4");
            refused(OperatorCli.run(store, "osd", "drain", "osd3", "--dry-run"), "would find no other disk");
            await().atMost(Duration.ofSeconds(60)).until(() -> OperatorCli.run(store, "osd", "remove", "osd4", "--yes").exitCode() == 0);
            assertThat(ok(OperatorCli.run(store, "osd", "list")).out()).contains("osd3").doesNotContain("osd4");
            assertThat(row(store, "osd1", ninth)).as("the new disk is in use").doesNotContainPattern("HEALTHY +[0-9.]+[A-Z]+ +0 ");
            traffic.end();
            traffic.readEverything("after an OSD was removed");
            ok(OperatorCli.run(store, "verify", "--full"));
            assertThat(store.stop()).isZero();
        }
        try (StandaloneProcess store = StandaloneProcess.start(data, "--disks", disks)) {
            assertThat(row(store, "osd1", ninth)).contains("HEALTHY");
            assertThat(ok(OperatorCli.run(store, "osd", "disk-status")).out().lines()).as("header and seven disks").hasSize(8);
        }
    }

    @Test
    @Tag("long")
    @DisplayName("A disk that is slow against the others is shown as such, one line of the log says how slow, and no request fails")
    void showsASlowDisk() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); Traffic traffic = Traffic.start(store, 20)) {
            ok(OperatorCli.run(store, "test", "fail-disk", "osd2", "disk3", "--mode", "slow", "--duration", "10m"));
            await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(500))
                    .until(() -> row(store, "osd2", data.resolve("disk3")).matches(".* SUSPECT .* slow"));
            assertThat(store.text().lines().filter(line -> line.contains("slow: "))).singleElement().asString()
                    .contains("before=HEALTHY after=SUSPECT").contains("of the others");
            traffic.end();
        }
    }

    @Test
    @DisplayName("what an operator gave up stays FAILED over a restart, though the disk itself is fine")
    void aDiskThatWasGivenUpStaysSo() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            ok(OperatorCli.run(store, "osd", "disk-fail", "osd1", "disk1", "--yes"));
            assertThat(store.stop()).isZero();
        }
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            assertThat(row(store, "osd1", data.resolve("disk1"))).containsPattern("FAILED +- +- +failed by operator$");
        }
    }
}
