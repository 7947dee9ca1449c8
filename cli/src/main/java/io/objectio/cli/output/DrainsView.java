package io.objectio.cli.output;

import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Drain;
import java.util.ArrayList;
import java.util.List;

/** {@code osd drain-status}: how far disks are that are being emptied. */
public record DrainsView(AdminResponse.DrainsAre drains) implements View {
    @Override
    public String schema() { return "osd.drain-status/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        if (drains.drains().isEmpty()) {
            return List.of("No disk is being drained.");
        }
        Table table = new Table().column("DISK", 11).column("STATUS", 10).column("LEFT", 10).column("OF", 10).column("DONE", 6)
                .column("ETA", 9).column("OSD", 0);
        for (Drain drain : drains.drains()) {
            table.row(List.of(Cell.of(drain.disk().path()), Cell.of(drain.disk().state().name(), Tone.of(drain.disk().state())),
                    Cell.of(Units.count(drain.left())), Cell.of(Units.count(drain.begun())), Cell.of(percent(drain) + "%"),
                    Cell.of(drain.etaSeconds().map(seconds -> Units.span(seconds * 1000)).orElse(Units.UNKNOWN)),
                    Cell.of(drain.disk().osd().name())));
        }
        List<String> lines = new ArrayList<>(table.lines(colour));
        lines.add("");
        lines.add("Speed: " + drains.pace());
        drains.drains().stream().filter(drain -> drain.left() == 0).forEach(drain -> lines
                .add("Empty: objectio-cli osd remove " + drain.disk().osd() + " " + drain.disk().path()));
        return List.copyOf(lines);
    }

    private static long percent(Drain drain) {
        return drain.left() == 0 ? 100 : Math.min(99, 100 * (drain.begun() - drain.left()) / Math.max(1, drain.begun()));
    }

    @Override
    public Fields json() {
        return new Fields().put("disks", drains.drains().stream()
                .map(drain -> DiskStatusView.fields(drain.disk()).put("shards_left", drain.left())
                        .put("shards_at_the_beginning", drain.begun())
                        .put("eta_seconds", drain.etaSeconds()))
                .toList()).put("speed", drains.pace());
    }
}
