package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.List;

/** {@code meta add-peer}, {@code remove-peer}, {@code transfer-leader} (S51); not healthy where something is left to do. */
public record GroupChangedView(AdminResponse.GroupChanged changed) implements View {
    @Override
    public String schema() { return "meta.group/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) { return changed.message().lines().toList(); }

    @Override
    public Fields json() { return new Fields().put("done", changed.done()).put("message", changed.message()); }

    @Override
    public ExitCode exitCode() { return changed.done() ? ExitCode.OK : ExitCode.NOT_HEALTHY; }
}
