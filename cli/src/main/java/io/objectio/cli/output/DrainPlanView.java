package io.objectio.cli.output;

import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code osd drain}: what emptying the disks means, in numbers, and whether it has begun. */
public record DrainPlanView(AdminResponse.DrainPlan plan) implements View {
    @Override
    public String schema() { return "osd.drain/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Disks", String.join(", ", plan.disks().stream().map(AdminResponse.Disk::path).toList()) + " of " + plan.osd());
        values.put("To copy",
                Units.counted(plan.shards(), "shard") + ", " + Units.bytes(plan.bytes()) + "; each is read once and written once");
        values.put("Groups", Units.count(plan.groups()) + " of " + Units.count(plan.groupsInAll())
                + " change; every object can be read and written all the time");
        List<String> lines = new ArrayList<>();
        lines.add(plan.done() ? "OSD DRAIN: begun" : "OSD DRAIN: plan");
        lines.addAll(Printer.labelled(values));
        lines.add("");
        lines.add("Without them:");
        lines.addAll(SurvivalTable.lines(plan.after(), colour));
        if (plan.done()) {
            lines.add("");
            lines.add("See: objectio-cli osd drain-status --watch. To call it off: objectio-cli osd undrain " + plan.osd());
        }
        return lines;
    }

    @Override
    public Fields json() {
        return new Fields().put("osd", plan.osd().name()).put("done", plan.done())
                .put("disks", plan.disks().stream().map(DiskStatusView::fields).toList()).put("shards", plan.shards())
                .put("bytes", plan.bytes()).put("groups", plan.groups()).put("groups_in_all", plan.groupsInAll())
                .put("after", SurvivalTable.json(plan.after()));
    }
}
