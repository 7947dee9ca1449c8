package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse.RepairPass;
import io.objectio.protocol.admin.AdminResponse.RepairStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code repair status} (S29, S30): the manual's five lines, then how whole everything is, and how fast it goes and why. live: watched at a
 * terminal, with a bar and the disks' rates.
 */
public record RepairStatusView(RepairStatus status, boolean live) implements View {
    @Override
    public String schema() { return "repair.status/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Queue", Units.count(status.queue()) + " objects");
        values.put("In flight", Units.count(status.inFlight()) + " objects");
        values.put("Completed", Units.count(status.completed()) + " objects");
        values.put("ETA", status.etaSeconds().map(seconds -> Units.span(seconds * 1000)).orElse(Units.UNKNOWN));
        List<String> lines = new ArrayList<>();
        lines.add("REPAIR STATUS");
        lines.addAll(Printer.labelled(values));
        if (live) {
            lines.add("");
            lines.add(bar());
        }
        lines.add("");
        lines.add(redundancy(colour));
        lines.add("Speed:      " + Units.bytes(status.bytesPerSecond()) + "/s, " + Units.count(status.shardsPerSecond()) + " shards/s"
                + (status.reason().isEmpty() ? "" : ": " + status.reason()));
        if (wide) {
            lines.addAll(Printer.labelled(more()));
        } else if (status.throttleBytesPerSecond() > 0) {
            lines.add("Limit:      " + Units.bytes(status.throttleBytesPerSecond()) + "/s, set by repair throttle");
        }
        if (!wide && status.queue() == 0 && status.movingSlots() > 0) {
            lines.add("Moving:     " + Units.counted(status.movingSlots(), "slot") + " to other disks, see objectio-cli repair list");
        }
        if (!wide && status.misplaced() > 0) {
            lines.add("Misplaced:  " + Units.counted(status.misplaced(), "shard") + " still to be moved");
        }
        for (RepairPass pass : status.passes()) {
            lines.add("Pass " + pass.number() + ":     " + pass.scope() + ", " + Units.count(pass.blobs()) + " blobs read, "
                    + Units.count(pass.repaired()) + " shards repaired"
                    + (pass.unread() > 0
                            ? ", " + Units.count(pass.unread()) + " not read or not mended because a disk was away, full or busy"
                            : "")
                    + (pass.done() ? ", done" : ""));
        }
        if ((live || wide) && !status.disks().isEmpty()) {
            lines.add("");
            lines.addAll(rates(colour));
        }
        return lines;
    }

    private String bar() {
        long all = status.completed() + status.queue();
        int percent = all == 0 ? 100 : (int) (status.completed() * 100 / all);
        return ProgressBar.text(percent) + " " + percent + "% (" + Units.count(status.completed()) + " of " + Units.count(all)
                + " objects)";
    }

    private String redundancy(boolean colour) {
        String text = Redundancy.text(status.missing(), status.lost());
        Tone tone = status.lost() > 0
                ? Tone.BAD
                : status.missing().stream().skip(1).allMatch(count -> count == 0) ? Tone.GOOD : Tone.WARN;
        return colour ? tone.paint(text) : text;
    }

    private Map<String, String> more() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Workers", Units.count(status.workers()));
        values.put("Moving", Units.count(status.movingSlots()) + " slots; " + Units.count(status.waiting()) + " wait for a disk");
        values.put("Misplaced", Units.count(status.misplaced()) + " shards");
        values.put("Findings", Units.count(status.findings()) + " to be looked at");
        values.put("Limit", status.paused()
                ? "paused"
                : status.throttleBytesPerSecond() > 0 ? Units.bytes(status.throttleBytesPerSecond()) + "/s" : Units.UNKNOWN);
        return values;
    }

    private List<String> rates(boolean colour) {
        Table table = new Table().column("OSD", 7).column("DISK", 11).column("RATE", 12).column("SHARDS/S", 0);
        status.disks().forEach(disk -> table.row(List.of(Cell.of(disk.osd().name()), Cell.of(disk.path()),
                Cell.of(Units.bytes(disk.bytesPerSecond()) + "/s"), Cell.of(Units.count(disk.shardsPerSecond())))));
        return table.lines(colour);
    }

    @Override
    public Fields json() {
        return new Fields().put("paused", status.paused()).put("throttle_bytes_per_second", status.throttleBytesPerSecond())
                .put("queue", status.queue()).put("in_flight", status.inFlight()).put("completed", status.completed())
                .put("eta_seconds", status.etaSeconds()).put("reason", status.reason())
                .putNumbers("objects_by_missing_shards", status.missing()).put("objects_lost", status.lost())
                .put("moving_slots", status.movingSlots()).put("waiting_groups", status.waiting())
                .put("misplaced_shards", status.misplaced())
                .put("findings", status.findings()).put("workers", status.workers()).put("bytes_per_second", status.bytesPerSecond())
                .put("shards_per_second", status.shardsPerSecond())
                .put("disks", status.disks().stream().map(disk -> new Fields().put("osd", disk.osd().name()).put("disk", disk.path())
                        .put("disk_id", disk.disk().toString()).put("bytes_per_second", disk.bytesPerSecond())
                        .put("shards_per_second", disk.shardsPerSecond())).toList())
                .put("passes", status.passes().stream().map(pass -> new Fields().put("pass", pass.number()).put("scope", pass.scope())
                        .put("blobs", pass.blobs()).put("shards_repaired", pass.repaired()).put("blobs_not_read", pass.unread())
                        .put("done", pass.done())).toList());
    }

    @Override
    public ExitCode exitCode() { return status.lost() > 0 ? ExitCode.DATA_AT_RISK : ExitCode.OK; }
}
