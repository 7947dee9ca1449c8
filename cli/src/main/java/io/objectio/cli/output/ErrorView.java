package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import java.util.List;

/** A failure, for stderr: three lines for people, a document for scripts. next may be more to the point than the code's own. */
public record ErrorView(ErrorCode code, String message, String next) implements View {
    @Override
    public String schema() { return "error/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        return List.of("objectio-cli: " + message + "  [" + code.id() + "]", "  why:  " + code.why(), "  next: " + next);
    }

    @Override
    public Fields json() {
        return new Fields().put("code", code.id()).put("message", message).put("why", code.why()).put("next", next).put("exit_code",
                exitCode().code());
    }

    @Override
    public ExitCode exitCode() { return code.exitCode(); }
}
