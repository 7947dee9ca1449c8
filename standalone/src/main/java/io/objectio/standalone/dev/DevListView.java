package io.objectio.standalone.dev;

import io.objectio.cli.output.Fields;
import io.objectio.cli.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code dev-cluster list}. */
record DevListView(List<Entry> entries) implements View {
    /** pid: empty if it does not run. */
    record Entry(DevNode node, Optional<Long> pid) {
        String state() { return pid.isPresent() ? "running" : "stopped"; }

        List<String> addresses() { return Stream.of(node.address(), node.ops()).filter(address -> !address.isEmpty()).toList(); }
    }

    DevListView { entries = List.copyOf(entries); }

    @Override
    public String schema() { return "dev-cluster.list/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>();
        lines.add(line("NODE", "DAEMON", "PID", "STATE", "ADDRESSES", "DIRECTORIES"));
        for (Entry entry : entries) {
            lines.add(line(entry.node().name(), entry.node().daemon(), entry.pid().map(String::valueOf).orElse("-"), entry.state(),
                    String.join(" ", entry.addresses()),
                    String.join(" ", entry.node().directories().stream().map(String::valueOf).toList())));
        }
        return lines;
    }

    private static String line(String node, String daemon, String pid, String state, String addresses, String directories) {
        return String.format("%-11s%-10s%-10s%-10s%-37s %s", node, daemon, pid, state, addresses, directories).strip();
    }

    @Override
    public Fields json() {
        return new Fields().put("nodes", entries.stream()
                .map(entry -> new Fields().put("node", entry.node().name()).put("daemon", entry.node().daemon()).put("pid", entry.pid())
                        .putTexts("addresses", entry.addresses())
                        .putTexts("directories", entry.node().directories().stream().map(String::valueOf).toList())
                        .put("state", entry.state()))
                .toList());
    }
}
