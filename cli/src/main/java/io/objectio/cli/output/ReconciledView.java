package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.List;

/** The end of {@code meta reconcile}: what the disks knew and the metadata did not; not healthy where something could not be taken in. */
public record ReconciledView(boolean dryRun, long blobs, long placed, long objects, long bytes, List<String> left) implements View {
    public ReconciledView { left = List.copyOf(left); }

    public static ReconciledView begin(boolean dryRun) { return new ReconciledView(dryRun, 0, 0, 0, 0, List.of()); }

    /** These sums and what one more request did. */
    public ReconciledView plus(AdminResponse.Reconciled more) {
        List<String> all = new ArrayList<>(left);
        all.addAll(more.left());
        return new ReconciledView(dryRun, blobs + more.blobs(), placed + more.placed(), objects + more.objects(), bytes + more.bytes(),
                all);
    }

    @Override
    public String schema() { return "meta.reconcile/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        if (blobs == 0 && left.isEmpty()) {
            return List.of(
                    "There is nothing to reconcile: the disks are empty, or removal goes on, and objects are taken in only while it is stopped.");
        }
        List<String> lines = new ArrayList<>();
        lines.add("Looked at:   " + Units.count(blobs) + " blobs on the disks");
        lines.add((dryRun ? "Would take:  " : "Taken in:    ") + Units.count(objects) + " objects that only the disks know, "
                + Units.bytes(bytes));
        lines.add((dryRun ? "Would mend:  " : "Mended:      ") + Units.count(placed)
                + " shards that are elsewhere than the metadata says, or nowhere");
        if (!left.isEmpty()) {
            lines.add("Left:        " + Units.count(left.size()) + " that could not be taken in");
            left.forEach(one -> lines.add("  " + Cell.of(one).text()));
        }
        lines.add("");
        lines.add(dryRun
                ? "Nothing was changed. To do it: objectio-cli meta reconcile"
                : "Nothing was deleted. To let removal go on: objectio-cli gc resume");
        return List.copyOf(lines);
    }

    @Override
    public Fields json() {
        return new Fields().put("dry_run", dryRun).put("blobs", blobs).put("objects", objects).put("bytes", bytes)
                .put("shards_mended", placed)
                .putTexts("left", left);
    }

    @Override
    public ExitCode exitCode() { return left.isEmpty() ? ExitCode.OK : ExitCode.NOT_HEALTHY; }
}
