package io.objectio.cli.output;

import io.objectio.protocol.admin.AdminResponse;
import java.util.List;
import java.util.Optional;

/** {@code repair start} (S31). waits: what it waits for. */
public record RepairStartedView(AdminResponse.RepairStarted started, Optional<String> waits) implements View {
    @Override
    public String schema() { return "repair.start/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        return List.of("Started pass " + started.pass() + " over " + started.scope(),
                waits.map("It waits: "::concat).orElse("See: objectio-cli repair status --watch"));
    }

    @Override
    public Fields json() { return new Fields().put("pass", started.pass()).put("scope", started.scope()).put("waits", waits); }
}
