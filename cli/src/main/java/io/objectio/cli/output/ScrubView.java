package io.objectio.cli.output;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse.DiskScrub;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** {@code scrub status}, and what start and stop show: all disks together, then each. */
public record ScrubView(List<DiskScrub> disks, Instant now) implements View {
    public ScrubView { disks = List.copyOf(disks); }

    @Override
    public String schema() { return "scrub.status/v1"; }

    private List<ScrubStatus> known() { return disks.stream().flatMap(disk -> disk.status().stream()).toList(); }

    private long sum(ToLongFunction<ScrubStatus> figure) { return known().stream().mapToLong(figure).sum(); }

    private long running() { return known().stream().filter(ScrubStatus::running).count(); }

    /** Of those that run; their notes say for what. */
    private long waiting() { return known().stream().filter(ScrubView::waits).count(); }

    private static boolean waits(ScrubStatus status) { return status.running() && !status.note().isEmpty(); }

    /** It did not answer, or nothing that it answers says anything of its shards. */
    private static boolean unable(DiskScrub disk) {
        return disk.state() == DiskState.AWAY || disk.state() == DiskState.FAILED
                || disk.status().filter(status -> status.running() || status.note().isEmpty()).isEmpty();
    }

    /** Of the disk that takes longest; nobody knows when one that waits goes on. */
    private Optional<Long> etaMillis() {
        return known().stream().filter(one -> one.running() && !waits(one))
                .map(one -> Math.max(0, one.bytesInAll() - one.bytesChecked()) * 1000 / one.bytesPerSecond()).max(Long::compare);
    }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Running", Units.count(running()) + " of " + Units.count(disks.size()) + " disks"
                + (waiting() > 0 ? ", " + Units.count(waiting()) + " of them waiting" : ""));
        values.put("Checked", Units.counted(sum(ScrubStatus::shardsChecked), "shard") + ", " + Units.bytes(sum(ScrubStatus::bytesChecked))
                + " of " + Units.bytes(sum(ScrubStatus::bytesInAll)));
        values.put("Damaged", Units.counted(sum(ScrubStatus::damaged), "shard")
                + (sum(ScrubStatus::damaged) > 0 ? ", given to repair: repair status" : ""));
        values.put("Blobs", Units.count(sum(ScrubStatus::blobsChecked)) + " read whole"
                + (sum(ScrubStatus::blobsWrong) > 0
                        ? ", " + Units.count(sum(ScrubStatus::blobsWrong)) + " are not what was committed: see the OSDs' logs"
                        : sum(ScrubStatus::blobsChecked) > 0 ? ", all as committed" : ""));
        values.put("Limit", known().stream().map(ScrubStatus::bytesPerSecond).max(Long::compare)
                .map(limit -> Units.bytes(limit) + "/s for each disk").orElse(Units.UNKNOWN));
        values.put("ETA", etaMillis().map(millis -> Units.span(millis) + " at that limit").orElse(Units.UNKNOWN));
        List<String> lines = new ArrayList<>();
        lines.add("SCRUB STATUS");
        lines.addAll(Printer.labelled(values));
        lines.add("");
        lines.addAll(each(wide, colour));
        return lines;
    }

    private List<String> each(boolean wide, boolean colour) {
        Table table = new Table().column("DISK", 11).column("SCRUB", 10).column("DONE", 6).column("CHECKED", 10).column("DAMAGED", 9)
                .column("LAST PASS", 11).column("NEXT", 10).column("OSD", wide ? 7 : 0);
        if (wide) {
            table.column("PASSES", 8).column("NOTE", 0);
        }
        for (DiskScrub disk : disks) {
            Optional<ScrubStatus> status = disk.status();
            List<Cell> row = new ArrayList<>(List.of(Cell.of(disk.path()), state(disk), Cell.of(status.map(ScrubView::done).orElse("-")),
                    Cell.of(Units.count(status.map(ScrubStatus::shardsChecked))), damaged(status),
                    Cell.of(status.flatMap(ScrubStatus::ended).map(this::ago).orElse(status.isPresent() ? "never" : "-")),
                    Cell.of(status.flatMap(ScrubStatus::next).map(this::in).orElse("-")), Cell.of(disk.osd().name())));
            if (wide) {
                row.add(Cell.of(Units.count(status.map(ScrubStatus::passes))));
                row.add(Cell.of(note(disk)));
            }
            table.row(row);
        }
        List<String> lines = new ArrayList<>(table.lines(colour));
        if (!wide) {
            disks.stream().filter(disk -> !note(disk).isEmpty())
                    .forEach(disk -> lines.add("  " + disk.osd().name() + " " + disk.path() + ": " + note(disk)));
        }
        return lines;
    }

    private static String note(DiskScrub disk) { return disk.status().map(ScrubStatus::note).orElse(disk.problem()); }

    private static Cell state(DiskScrub disk) {
        String word = word(disk);
        return switch (word) {
            case "running" -> Cell.of(word, Tone.GOOD);
            case "waiting", "unable", "unknown" -> Cell.of(word, Tone.WARN);
            default -> Cell.of(word);
        };
    }

    /** stopped: in the middle of a pass. */
    private static String word(DiskScrub disk) {
        if (disk.status().isEmpty()) {
            return "unknown";
        }
        ScrubStatus status = disk.status().get();
        if (status.running()) {
            return waits(status) ? "waiting" : "running";
        }
        return unable(disk) ? "unable" : status.open() ? "stopped" : "idle";
    }

    private static Cell damaged(Optional<ScrubStatus> status) {
        String count = Units.count(status.map(ScrubStatus::damaged));
        return status.filter(one -> one.damaged() > 0).isPresent() ? Cell.of(count, Tone.BAD) : Cell.of(count);
    }

    private static String done(ScrubStatus status) { return percent(status).map(percent -> percent + "%").orElse("-"); }

    /** Of the pass under way; what is written behind the place meanwhile moves it, never beyond 99 before the end. */
    private static Optional<Long> percent(ScrubStatus status) {
        if (!status.open()) {
            return Optional.empty();
        }
        return Optional.of(status.bytesInAll() == 0 ? 0 : Math.min(99, status.bytesChecked() * 100 / status.bytesInAll()));
    }

    private String ago(Instant time) { return Units.ago(Math.max(0, Duration.between(time, now).toMillis())); }

    private String in(Instant time) { return "in " + Units.span(Math.max(0, Duration.between(now, time).toMillis())); }

    @Override
    public Fields json() {
        return new Fields().put("running", running()).put("waiting", waiting()).put("damaged", sum(ScrubStatus::damaged))
                .put("blobs_checked", sum(ScrubStatus::blobsChecked)).put("blobs_wrong", sum(ScrubStatus::blobsWrong))
                .put("shards_checked", sum(ScrubStatus::shardsChecked)).put("bytes_checked", sum(ScrubStatus::bytesChecked))
                .put("shards", sum(ScrubStatus::shardsInAll)).put("bytes", sum(ScrubStatus::bytesInAll))
                .put("eta_seconds", etaMillis().map(millis -> millis / 1000)).put("disks", disks.stream().map(ScrubView::fields).toList());
    }

    private static Fields fields(DiskScrub disk) {
        Optional<ScrubStatus> status = disk.status();
        return new Fields().put("osd", disk.osd().name()).put("disk", disk.path()).put("disk_id", disk.id().toString())
                .put("disk_status", disk.state().name()).put("scrub", word(disk))
                .put("percent", status.flatMap(ScrubView::percent)).put("shards_checked", status.map(ScrubStatus::shardsChecked))
                .put("bytes_checked", status.map(ScrubStatus::bytesChecked)).put("shards", status.map(ScrubStatus::shardsInAll))
                .put("bytes", status.map(ScrubStatus::bytesInAll)).put("damaged", status.map(ScrubStatus::damaged))
                .put("passes", status.map(ScrubStatus::passes)).put("limit_bytes_per_second", status.map(ScrubStatus::bytesPerSecond))
                .put("started", status.flatMap(ScrubStatus::started).map(Instant::toString))
                .put("last_pass_ended", status.flatMap(ScrubStatus::ended).map(Instant::toString))
                .put("next", status.flatMap(ScrubStatus::next).map(Instant::toString)).put("note", note(disk));
    }

    @Override
    public ExitCode exitCode() {
        if (sum(ScrubStatus::blobsWrong) > 0) {
            return ExitCode.DATA_AT_RISK;
        }
        return waiting() > 0 || disks.stream().anyMatch(ScrubView::unable) ? ExitCode.NOT_HEALTHY : ExitCode.OK;
    }
}
