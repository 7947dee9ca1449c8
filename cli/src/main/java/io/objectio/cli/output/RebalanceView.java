package io.objectio.cli.output;

import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskShare;
import java.util.ArrayList;
import java.util.List;

/** {@code cluster rebalance}: the plan, or how far it is. */
public record RebalanceView(AdminResponse.RebalanceIs rebalance) implements View {
    @Override
    public String schema() { return "cluster.rebalance/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        if (rebalance.moves() == 0) {
            return List.of("No shards are being moved to even out the disks, and none were asked for.");
        }
        List<String> lines = new ArrayList<>();
        lines.add(rebalance.begun()
                ? "REBALANCE: " + Units.count(rebalance.done()) + " of " + Units.count(rebalance.moves()) + " moves done, "
                        + Units.count(rebalance.moving()) + " under way, " + Units.bytes(rebalance.bytesLeft()) + " left"
                : "REBALANCE: plan of " + Units.count(rebalance.moves()) + " moves, " + Units.bytes(rebalance.bytesLeft())
                        + "; each shard is read once and written once");
        int open = rebalance.moves() - rebalance.done();
        if (rebalance.begun() && open > 0 && rebalance.moving() == 0 && rebalance.bytesLeft() == 0) {
            lines.add("Disks or groups have changed since the plan, or a disk lacks room, so it ends without " + Units.counted(open, "move")
                    + ". For a new one: objectio-cli cluster rebalance start");
        }
        lines.add("");
        Table table = new Table().column("DISK", 11).column("HOLDS", 9).column("THEN", 9).column("OF", 9).column("OSD", 0);
        for (DiskShare disk : rebalance.disks()) {
            table.row(List.of(Cell.of(disk.path()), Cell.of(Units.bytes(disk.bytesNow())), Cell.of(Units.bytes(disk.bytesThen())),
                    Cell.of(Units.bytes(disk.capacityBytes())), Cell.of(disk.osd().name())));
        }
        lines.addAll(table.lines(colour));
        return List.copyOf(lines);
    }

    @Override
    public Fields json() {
        return new Fields().put("begun", rebalance.begun()).put("moves", rebalance.moves()).put("done", rebalance.done())
                .put("moving", rebalance.moving()).put("bytes_left", rebalance.bytesLeft())
                .put("disks", rebalance.disks().stream().map(disk -> new Fields().put("osd", disk.osd().name()).put("disk", disk.path())
                        .put("bytes_now", disk.bytesNow()).put("bytes_then", disk.bytesThen()).put("capacity_bytes", disk.capacityBytes()))
                        .toList());
    }
}
