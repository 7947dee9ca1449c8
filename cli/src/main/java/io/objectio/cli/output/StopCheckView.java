package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import java.util.ArrayList;
import java.util.List;

/** {@code cluster ok-to-stop}: what would happen without a part of the cluster; exit code 8 if clients would feel it. */
public record StopCheckView(AdminResponse.StopCheck check) implements View {
    @Override
    public String schema() { return "cluster.ok-to-stop/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        Tone tone = check.ok() ? Tone.GOOD : Tone.BAD;
        String verdict = check.ok() ? "YES" : "NO";
        List<String> lines = new ArrayList<>();
        lines.add("OK to stop " + check.target() + (check.parts().equals(check.target()) ? "" : " (" + check.parts() + ")") + ": "
                + (colour ? tone.paint(verdict) : verdict));
        check.effects().forEach(effect -> lines.add("- " + effect));
        return lines;
    }

    @Override
    public Fields json() {
        return new Fields().put("target", check.target()).put("parts", check.parts()).put("ok", check.ok()).putTexts("effects",
                check.effects());
    }

    @Override
    public ExitCode exitCode() { return check.ok() ? ExitCode.OK : ExitCode.NOT_HEALTHY; }
}
