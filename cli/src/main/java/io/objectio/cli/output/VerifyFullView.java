package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The end of {@code verify --full} (S81): the sums of all pages, the problems found, and a verdict. */
public record VerifyFullView(long blobs, long shards, long corrupt, long missing, long unreachable, long unrecoverable, long unreferenced,
        List<String> problems, long problemsLeftOut, long millis) implements View {
    /** More lines than this help nobody; the rest is counted. */
    static final int MAX_PROBLEMS = 1000;

    public static final VerifyFullView NOTHING = new VerifyFullView(0, 0, 0, 0, 0, 0, 0, List.of(), 0, 0);

    public VerifyFullView { problems = List.copyOf(problems); }

    /** These sums and a page more. */
    public VerifyFullView plus(AdminResponse.VerifiedPage page, long millisSoFar) {
        List<String> all = new ArrayList<>(problems);
        page.problems().stream().limit(MAX_PROBLEMS - all.size()).forEach(all::add);
        return new VerifyFullView(blobs + page.blobs(), shards + page.shards(), corrupt + page.corrupt(), missing + page.missing(),
                unreachable + page.unreachable(), unrecoverable + page.unrecoverable(), unreferenced + page.unreferenced(), all,
                problemsLeftOut + problems.size() + page.problems().size() - all.size(), millisSoFar);
    }

    /** For a run that broke off, perhaps after hours. */
    public String soFar() {
        return "until then " + Units.counted(blobs, "blob") + " checked: " + Units.count(unrecoverable)
                + " with too few intact shards; shards: "
                + Units.count(corrupt) + " corrupt, " + Units.count(missing) + " missing, " + Units.count(unreachable) + " unreachable, "
                + Units.count(unreferenced) + " unnamed" + (problems.isEmpty() ? "" : "; the first problem: " + problems.getFirst());
    }

    @Override
    public String schema() { return "verify.full/v1"; }

    private String result() {
        return switch (exitCode()) {
            case OK -> "OK";
            case DATA_AT_RISK -> "DATA LOST OR AT RISK";
            default -> "PROBLEMS FOUND, everything is readable";
        };
    }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>(problems);
        if (problemsLeftOut > 0) {
            lines.add("... and " + Units.count(problemsLeftOut) + " more");
        }
        if (!lines.isEmpty()) {
            lines.add("");
        }
        lines.add("FULL VERIFICATION");
        Map<String, String> values = new LinkedHashMap<>();
        values.put("Blobs", Units.count(blobs) + " checked, " + Units.count(unrecoverable) + " with too few intact shards");
        values.put("Shards", Units.count(shards) + " checked");
        values.put("Corrupt", Units.counted(corrupt, "shard"));
        values.put("Missing", Units.counted(missing, "shard"));
        values.put("Unreachable", Units.counted(unreachable, "shard"));
        values.put("Unnamed", Units.counted(unreferenced, "shard") + " on disks that no metadata names");
        values.put("Took", Units.span(millis));
        Tone tone = exitCode() == ExitCode.OK ? Tone.GOOD : exitCode() == ExitCode.DATA_AT_RISK ? Tone.BAD : Tone.WARN;
        values.put("Result", colour ? tone.paint(result()) : result());
        values.forEach((label, value) -> lines.add(String.format("%-13s%s", label + ":", value)));
        if (corrupt + missing > 0) {
            lines.add("");
            lines.add("Repair knows of the corrupt and missing shards. Follow it with: objectio-cli repair status");
        }
        if (unrecoverable > 0 && corrupt > 0) {
            lines.add("It also uses the good parts of corrupt shards, which may be enough. What it cannot mend: objectio-cli repair lost");
        }
        if (unreferenced > 0) {
            lines.add("");
            lines.add("Unnamed shards are left by writes that were cut off, and on disks that came back. They are removed by themselves,");
            lines.add("every 6 hours by default, unless objectio-cli gc status says otherwise.");
        }
        return lines;
    }

    @Override
    public Fields json() {
        return new Fields().put("blobs", blobs).put("shards", shards).put("corrupt", corrupt).put("missing", missing)
                .put("unreachable", unreachable).put("unrecoverable", unrecoverable).put("unreferenced", unreferenced)
                .put("ok", exitCode() == ExitCode.OK).put("duration_ms", millis).putTexts("problems", problems)
                .put("problems_left_out", problemsLeftOut);
    }

    @Override
    public ExitCode exitCode() {
        boolean clean = corrupt == 0 && missing == 0 && unreachable == 0 && unreferenced == 0 && problems.isEmpty() && problemsLeftOut == 0;
        return unrecoverable > 0 ? ExitCode.DATA_AT_RISK : clean ? ExitCode.OK : ExitCode.NOT_HEALTHY;
    }
}
