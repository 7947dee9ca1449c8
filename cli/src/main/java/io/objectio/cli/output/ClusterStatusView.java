package io.objectio.cli.output;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code cluster status}: one page that says whether all is well, and in numbers what is not. */
public record ClusterStatusView(AdminResponse.ClusterStatus status) implements View {
    private static final int ALIKE_SHOWN = 10;

    @Override
    public String schema() { return "cluster.status/v1"; }

    /** OK, DEGRADED while everything is still readable, LOST when it is not. */
    private String health() {
        return exitCode() == ExitCode.DATA_AT_RISK ? "LOST" : exitCode() == ExitCode.OK ? "OK" : "DEGRADED";
    }

    /** The traffic light, and what it means for clients. */
    private String light(boolean colour) {
        List<Problem> problems = Problem.of(status);
        boolean urgent = problems.stream().anyMatch(Problem::urgent);
        Tone tone = urgent ? Tone.BAD : problems.isEmpty() ? Tone.GOOD : Tone.WARN;
        String word = urgent ? "RED" : problems.isEmpty() ? "GREEN" : "YELLOW";
        return (colour ? tone.paint(word) : word) + (urgent
                ? ", clients " + (problems.stream().anyMatch(one -> one.surelyFelt(status)) ? "" : "may ") + "feel it: see below"
                : problems.isEmpty()
                        ? ", all is well"
                        : ", everything can be read and written; "
                                + (problems.size() == 1 ? "one thing needs" : problems.size() + " things need") + " a look");
    }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Health", light(colour));
        values.put("Cluster", status.cluster());
        values.put("OSDs", osdsUp() + " up, " + (status.osds().size() - osdsUp()) + " down");
        values.put("Disks", disks());
        values.put("Groups", Units.count(status.placementGroups()) + " placement groups, " + Units.count(status.writableGroups())
                + " writable, " + Units.count(status.degradedGroups()) + " degraded");
        values.put("Metadata", status.meta().leader().map(leader -> "led by " + leader).orElse("no leader") + ", "
                + status.meta().members().stream().filter(MetaStatusView::isWell).count() + " of " + status.meta().members().size()
                + " members healthy");
        values.put("Stored", Units.counted(status.objects(), "object") + " in " + Units.counted(status.buckets(), "bucket") + ", "
                + Units.bytes(status.bytes()));
        values.put("Redundancy", redundancy());
        List<String> lines = new ArrayList<>();
        lines.add("CLUSTER STATUS");
        lines.addAll(Printer.labelled(values));
        Problem.notes(status).forEach(note -> lines.add("Note:       " + note));
        lines.addAll(problems(wide));
        if (wide) {
            lines.add("");
            lines.addAll(new OsdListView(status.osds(), status.disks()).table(true, colour));
            lines.add("");
            lines.addAll(new DiskStatusView(status.disks(), true, 0).table(true, colour));
        }
        return lines;
    }

    /** Those with the same remedy stand together. */
    private List<String> problems(boolean all) {
        List<String> lines = new ArrayList<>();
        Problem.of(status).stream().collect(Collectors.groupingBy(Problem::next, LinkedHashMap::new, Collectors.toList()))
                .forEach((next, alike) -> {
                    int shown = all ? alike.size() : Math.min(alike.size(), ALIKE_SHOWN);
                    lines.add("");
                    alike.stream().limit(shown).map(Problem::what).forEach(lines::add);
                    if (shown < alike.size()) {
                        lines.add("And " + Units.count(alike.size() - shown) + " more like these: -o wide has all.");
                    }
                    lines.add("  Next: " + next);
                });
        return lines;
    }

    private long osdsUp() { return status.osds().stream().filter(osd -> osd.state() == OsdState.UP).count(); }

    private String disks() {
        List<String> parts = new ArrayList<>();
        for (DiskState state : DiskState.values()) {
            long count = status.disks().stream().filter(disk -> disk.state() == state).count();
            if (count > 0 || state == DiskState.HEALTHY) {
                parts.add(count + " " + state.name().toLowerCase(Locale.ROOT));
            }
        }
        return String.join(", ", parts);
    }

    private String redundancy() {
        List<String> parts = new ArrayList<>();
        for (int missing = 0; missing < status.missing().size(); missing++) {
            long count = status.missing().get(missing);
            if (missing == 0) {
                parts.add(Units.count(count) + " full");
            } else {
                parts.add(Units.count(count) + " short of " + missing);
            }
        }
        parts.add(Units.count(status.lost()) + " lost");
        return String.join(", ", parts) + (Problem.countsParts(status) ? " (each part counts)" : "");
    }

    @Override
    public Fields json() {
        return new Fields().put("cluster", status.cluster()).put("health", health())
                .put("problems", Problem.of(status).stream().map(Problem::json).toList())
                .put("osds", status.osds().stream().map(OsdListView::fields).toList())
                .put("disks", status.disks().stream()
                        .map(disk -> DiskStatusView.fields(disk).put("free_bytes", Optional.ofNullable(status.freeBytes().get(disk.id()))))
                        .toList())
                .put("meta", new MetaStatusView(status.meta()).json())
                .put("placement_groups", status.placementGroups()).put("writable_groups", status.writableGroups())
                .put("degraded_groups", status.degradedGroups()).put("buckets", status.buckets()).put("objects", status.objects())
                .put("bytes", status.bytes()).putNumbers("blobs_by_missing_shards", status.missing()).put("blobs_lost", status.lost())
                .put("repair_paused", status.repairPaused()).put("removal_stopped", status.removalStopped())
                .put("no_repair_manager", status.noRepairManager()).put("crowded_groups", status.crowding().crowded())
                .put("displaced_groups", status.crowding().displaced()).put("objects_exposed", status.exposed());
    }

    @Override
    public ExitCode exitCode() {
        if (status.lost() > 0 || status.alarms().wrongBlobs() > 0) {
            return ExitCode.DATA_AT_RISK;
        }
        return Problem.of(status).isEmpty() ? ExitCode.OK : ExitCode.NOT_HEALTHY;
    }
}
