package io.objectio.cli.output;

import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code osd disk-fail} (S13): what giving the disk up means, in numbers, and whether it was done. Objects are counted as in repair status. */
public record DiskFailView(AdminResponse.DiskFailPlan plan) implements View {
    @Override
    public String schema() { return "osd.disk-fail/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        AdminResponse.Disk disk = plan.disk();
        if (plan.done()) {
            return List.of("DISK FAIL: done",
                    disk.path() + " of " + disk.osd().name() + " is FAILED; "
                            + (losing() == 0
                                    ? "no more shards are missing than before."
                                    : Units.count(losing()) + " objects have lost a shard."),
                    plan.lostAfter() > 0
                            ? Units.counted(plan.lostAfter(), "object")
                                    + " cannot be read without it or another disk: leave it in. See: objectio-cli repair lost"
                            : "What it held is rebuilt as far as other disks can take it. See: objectio-cli repair status --watch");
        }
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Disk", disk.path() + " of " + disk.osd().name() + ", " + disk.state()
                + (disk.objects().isPresent() ? ", " + Units.count(disk.objects()) + " shards, " + Units.bytes(disk.usedBytes()) : ""));
        values.put("Now", Redundancy.text(plan.before(), plan.lostBefore()));
        values.put("After it", Redundancy.text(plan.after(), plan.lostAfter()));
        values.put("Objects", Units.count(losing()) + " lose a shard, " + Units.count(lastSpare()) + " of them their last spare"
                + (plan.lostAfter() > plan.lostBefore()
                        ? ", " + Units.count(plan.lostAfter() - plan.lostBefore()) + " can then not be read"
                        : ""));
        values.put("Groups",
                Units.count(plan.groups()) + " of " + Units.count(plan.groupsInAll()) + " use it; " + Units.count(plan.groupsReadOnly())
                        + " take no writes after it until they have another disk");
        List<String> lines = new ArrayList<>();
        lines.add("DISK FAIL: plan");
        lines.addAll(Printer.labelled(values));
        return List.copyOf(lines);
    }

    /** Each object has at most one shard of a blob on the disk, so this is how many shards are missing more. */
    private long losing() {
        return missingShards(plan.after(), plan.lostAfter()) - missingShards(plan.before(), plan.lostBefore());
    }

    private static long missingShards(List<Long> byMissing, long lost) {
        long sum = lost * byMissing.size();
        for (int missing = 1; missing < byMissing.size(); missing++) {
            sum += missing * byMissing.get(missing);
        }
        return sum;
    }

    /** Those that become unreadable leave the last column as these enter it. */
    private long lastSpare() {
        return plan.after().isEmpty()
                ? 0
                : Math.max(0, plan.after().getLast() - plan.before().getLast() + plan.lostAfter() - plan.lostBefore());
    }

    @Override
    public Fields json() {
        return new Fields().put("osd", plan.disk().osd().name()).put("disk", plan.disk().path()).put("disk_id", plan.disk().id().toString())
                .put("done", plan.done()).putNumbers("objects_by_missing_shards_now", plan.before())
                .put("objects_lost_now", plan.lostBefore())
                .putNumbers("objects_by_missing_shards_after", plan.after()).put("objects_lost_after", plan.lostAfter())
                .put("objects_losing_a_shard", losing()).put("groups", plan.groups()).put("groups_read_only_after", plan.groupsReadOnly())
                .put("groups_in_all", plan.groupsInAll());
    }
}
