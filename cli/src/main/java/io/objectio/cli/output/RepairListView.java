package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse.Repair;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import java.util.ArrayList;
import java.util.List;

/** {@code repair list}: a row for each thing to repair. more: there are further ones than were asked for; unrepairableBehind: and such among them. */
public record RepairListView(List<Repair> repairs, boolean more, boolean unrepairableBehind) implements View {
    public RepairListView { repairs = List.copyOf(repairs); }

    @Override
    public String schema() { return "repair.list/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Table table = new Table().column("STATE", 14).column("WHAT", 12).column("GROUP", 18).column("OBJECTS", 10).column("SPARES", 8)
                .column("OBJECT", wide ? 24 : 16);
        if (wide) {
            table.column("BLOB", 24);
        }
        table.column("DETAIL", 0);
        for (Repair repair : repairs) {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(repair.state().name(), tone(repair)), Cell.of(repair.what()),
                    Cell.of(repair.pg().toString()), Cell.of(Units.count(repair.objects())), Cell.of(Integer.toString(repair.spares())),
                    Cell.of(repair.object().map(name -> repair.objects() > 1 ? name + " +" + (repair.objects() - 1) : name)
                            .orElse(Units.UNKNOWN))));
            if (wide) {
                row.add(Cell.of(repair.blob().map(Object::toString).orElse(Units.UNKNOWN)));
            }
            row.add(Cell.of(repair.detail()));
            table.row(row);
        }
        List<String> lines = new ArrayList<>(table.lines(colour));
        if (more) {
            lines.add(unrepairableBehind
                    ? "... and more, of which some cannot be repaired: --state unrepairable"
                    : "... and more: --limit 0 shows all");
        }
        return lines;
    }

    private static Tone tone(Repair repair) {
        return switch (repair.state()) {
            case QUEUED -> Tone.PLAIN;
            case ACTIVE -> Tone.GOOD;
            case WAITING -> Tone.WARN;
            case UNREPAIRABLE -> Tone.BAD;
        };
    }

    @Override
    public Fields json() {
        return new Fields().put("more", more).put("repairs", repairs.stream().map(repair -> new Fields().put("state", repair.state().name())
                .put("what", repair.what()).put("group", repair.pg().toString()).put("blob", repair.blob().map(Object::toString))
                .put("objects", repair.objects()).put("spares", repair.spares()).put("object", repair.object())
                .put("detail", repair.detail()))
                .toList());
    }

    @Override
    public ExitCode exitCode() {
        return unrepairableBehind || repairs.stream().anyMatch(repair -> repair.state() == RepairState.UNREPAIRABLE)
                ? ExitCode.DATA_AT_RISK
                : ExitCode.OK;
    }
}
