package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.meta.command.Command;

/** The log's line for a step of a move, with the disks as an operator knows them. Pure. */
final class MoveLine {
    private MoveLine() {}

    /** map: as it is before the command. */
    static String of(ClusterMap map, Command command) {
        return switch (command) {
            case Command.BeginMove(var pg, var slot, var from, var to, _) -> line(map, "begins", pg, slot, from, to);
            case Command.EndMove(var pg, var slot, var to, var from, _) -> line(map, "ends", pg, slot, from, to);
            case Command.CancelMove(var pg, var slot, var to, var from, _) -> line(map, "is called off", pg, slot, from, to);
            case Command.RetargetMove(var pg, var slot, var instead, var to, _) ->
                place("turns", pg, slot) + " to=" + name(map, to) + " insteadOf=" + name(map, instead);
            default -> "slot move command=" + command;
        };
    }

    private static String line(ClusterMap map, String step, PgId pg, int slot, DiskId from, DiskId to) {
        return place(step, pg, slot) + " from=" + name(map, from) + " to=" + name(map, to);
    }

    /** Slots count from 1, as in repair list. */
    private static String place(String step, PgId pg, int slot) {
        return "slot move " + step + " pg=" + pg + " slot=" + (slot + 1);
    }

    /** A disk that came back empty, or was removed, has left nothing to name. */
    private static String name(ClusterMap map, DiskId disk) {
        return map.disk(disk).map(row -> row.osd() + ":" + row.path()).orElse("none");
    }
}
