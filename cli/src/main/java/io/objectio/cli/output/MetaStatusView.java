package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.List;

/** {@code meta status} (S39, S40); not healthy without a leader that can write. */
public record MetaStatusView(AdminResponse.MetaStatus status) implements View {
    @Override
    public String schema() { return "meta.status/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>();
        lines.add("RAFT CLUSTER STATUS");
        lines.add("Leader:     " + status.leader().orElse(Units.UNKNOWN) + " (term: " + status.term() + ")");
        lines.add("Committed:  log index " + Units.count(status.committed()));
        lines.add("");
        Table table = new Table().column("NODE", 8).column("ROLE", 11).column("STATE", 9).column("LOG_INDEX", 12).column("BEHIND", 0);
        for (AdminResponse.Member member : status.members()) {
            table.row(
                    List.of(Cell.of(member.name()), Cell.of(role(member)),
                            Cell.of(state(member), isWell(member) ? Tone.GOOD : Tone.BAD),
                            Cell.of(Units.count(member.logIndex())), Cell.of(behind(member))));
        }
        status.syncing().stream().filter(node -> status.members().stream().noneMatch(member -> member.name().equals(node)))
                .forEach(node -> table.row(List.of(Cell.of(node), Cell.of("Joining"), Cell.of("Syncing", Tone.BAD), Cell.of(Units.UNKNOWN),
                        Cell.of(Units.UNKNOWN))));
        lines.addAll(table.lines(colour));
        return lines;
    }

    static boolean isWell(AdminResponse.Member member) {
        return member.healthy() && member.damage().isEmpty() && member.diverged().isEmpty();
    }

    private static String role(AdminResponse.Member member) { return member.leader() ? "Leader" : "Follower"; }

    private String state(AdminResponse.Member member) {
        if (status.syncing().contains(member.name())) {
            return "Syncing";
        }
        if (member.healthy() && member.diverged().isPresent()) {
            return "Diverged";
        }
        if (member.healthy()) {
            return member.damage().isPresent() ? "Damaged" : "Healthy";
        }
        return member.leader() ? "Stalled" : "Down";
    }

    private static String behind(AdminResponse.Member member) {
        String entries = member.leader() ? Units.UNKNOWN : Units.count(member.behind());
        return member.healthy()
                ? entries
                : entries + member.lastSeenMillis().map(millis -> " (" + Units.largest(millis) + " ago)").orElse("");
    }

    @Override
    public Fields json() {
        return new Fields().put("leader", status.leader()).put("term", status.term()).put("committed", status.committed()).put("members",
                status.members().stream()
                        .map(member -> new Fields().put("node", member.name()).put("role", role(member)).put("state", state(member))
                                .put("log_index", member.logIndex()).put("behind", member.behind())
                                .put("last_seen_ms", member.lastSeenMillis()).put("damage", member.damage())
                                .put("diverged", member.diverged()))
                        .toList())
                .putTexts("syncing", status.syncing());
    }

    @Override
    public ExitCode exitCode() {
        boolean stalled = status.members().stream().anyMatch(member -> member.leader() && !member.healthy());
        return status.leader().isEmpty() || stalled ? ExitCode.NOT_HEALTHY : ExitCode.OK;
    }
}
