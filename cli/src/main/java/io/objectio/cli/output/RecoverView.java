package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** {@code meta recover --dry-run} (S49): which metadata node has the latest log, when too few are left to go on. */
public record RecoverView(List<Survivor> survivors) implements View {
    private static final Comparator<Log> LATEST = Comparator.comparingInt(Log::generation).thenComparingLong(Log::term)
            .thenComparingLong(Log::index);

    public RecoverView { survivors = List.copyOf(survivors); }

    /**
     * A metadata node, or what is left of one.
     *
     * @param node    its name, or where it should be
     * @param led     it answers and knows a leader
     * @param log     empty: nothing is known of it
     * @param where   it was seen
     * @param address where it answers
     */
    public record Survivor(String node, boolean led, Optional<Log> log, String where, Optional<String> address) {}

    /** How far a log goes; compared by generation of the group, term, index. */
    public record Log(int generation, long term, long index) {}

    /** Those with the latest log: any of them will do. */
    private List<Survivor> best() {
        Optional<Log> latest = survivors.stream().flatMap(survivor -> survivor.log().stream()).max(LATEST);
        return latest.isEmpty() ? List.of() : survivors.stream().filter(survivor -> survivor.log().equals(latest)).toList();
    }

    private boolean led() { return survivors.stream().anyMatch(Survivor::led); }

    @Override
    public String schema() { return "meta.recover/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Table table = new Table().column("NODE", 8).column("LAST_TERM", 11).column("LAST_INDEX", 13).column("SEEN", 0);
        List<Survivor> best = best();
        for (Survivor survivor : survivors) {
            Tone tone = best.contains(survivor) ? Tone.GOOD : Tone.PLAIN;
            table.row(List.of(Cell.of(survivor.node(), tone),
                    Cell.of(survivor.log().map(log -> Units.count(log.term())).orElse(Units.UNKNOWN)),
                    Cell.of(survivor.log().map(log -> Units.count(log.index())).orElse(Units.UNKNOWN)), Cell.of(survivor.where())));
        }
        List<String> lines = new ArrayList<>(table.lines(colour));
        lines.add("");
        lines.addAll(advice(best));
        return lines;
    }

    private List<String> advice(List<Survivor> best) {
        if (led()) {
            return List.of("The group has a leader: there is nothing to recover.");
        }
        if (best.isEmpty()) {
            return List.of("No metadata node answers and no log was found. Name the nodes' folders that are left:",
                    "  objectio-cli meta recover --dry-run /var/lib/objectio/meta");
        }
        String node = best.getFirst().node();
        if (!node.matches("meta\\d+")) {
            return List.of(
                    node + " has the latest log. Start its node once with --bootstrap-single, which refuses if anything would be missing.");
        }
        List<String> lines = new ArrayList<>();
        lines.add("If a majority of the members can be started, start them: nothing is lost then.");
        lines.add(
                "If not, " + node + " has the latest log" + (best.size() > 1 ? ", as have others" : "") + ". With all the others stopped:");
        lines.add("  objectio-meta --node-id " + node.substring("meta".length()) + " --bootstrap-single      on its host");
        lines.add("  objectio-meta --node-id N --join " + best.getFirst().address().orElse("HOST_OF_" + node + ":9101")
                + "      then each of the others on theirs");
        List<String> unknown = survivors.stream().filter(survivor -> survivor.log().isEmpty()).map(Survivor::node).toList();
        if (!unknown.isEmpty()) {
            lines.add("Not compared: " + String.join(", ", unknown)
                    + ". What only they have would be lost: look at them first, if they still exist"
                    + " (ls -la DATA_DIR/raft).");
        }
        return List.copyOf(lines);
    }

    @Override
    public Fields json() {
        return new Fields().put("leader_known", led()).put("take", best().stream().map(Survivor::node).findFirst()).put("members",
                survivors.stream()
                        .map(survivor -> new Fields().put("node", survivor.node()).put("generation", survivor.log().map(Log::generation))
                                .put("last_term", survivor.log().map(Log::term)).put("last_index", survivor.log().map(Log::index))
                                .put("seen", survivor.where()))
                        .toList());
    }

    @Override
    public ExitCode exitCode() { return led() ? ExitCode.OK : ExitCode.NOT_HEALTHY; }
}
