package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse.LostObject;
import java.util.ArrayList;
import java.util.List;

/** {@code repair lost}: a row for each object. more: there are further ones than were asked for. */
public record LostObjectsView(List<LostObject> objects, boolean more) implements View {
    public LostObjectsView { objects = List.copyOf(objects); }

    @Override
    public String schema() { return "repair.lost/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        if (objects.isEmpty()) {
            return List.of("No object is known to have too few shards.",
                    "If repair status counts some, they are parts of unfinished uploads: abort those with an S3 client.");
        }
        Table table = new Table().column("SIZE", 10).column("LOST", 10).column("OBJECT", 0);
        objects.forEach(object -> table.row(List.of(Cell.of(Units.bytes(object.size())), Cell.of(Units.bytes(object.lostBytes())),
                Cell.of(object.bucket() + "/" + object.key()))));
        List<String> lines = new ArrayList<>(table.lines(colour));
        if (more) {
            lines.add("... and more: --limit 0 shows all");
        }
        return List.copyOf(lines);
    }

    @Override
    public Fields json() {
        return new Fields().put("more", more).put("objects", objects.stream().map(object -> new Fields().put("bucket", object.bucket())
                .put("key", object.key()).put("size", object.size()).put("lost_bytes", object.lostBytes())).toList());
    }

    @Override
    public ExitCode exitCode() { return objects.isEmpty() ? ExitCode.OK : ExitCode.DATA_AT_RISK; }
}
