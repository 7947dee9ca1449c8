package io.objectio.cli.command;

import io.objectio.cli.output.ClusterInitView;
import io.objectio.cli.output.ErrorCode;
import io.objectio.common.config.ConfigException;
import io.objectio.common.files.FileErrors;
import io.objectio.common.setup.ClusterSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "init", description = {
        "Makes what the nodes of a new cluster need to know each other: its id, its certificate authority, a certificate"
                + " and a configuration for each node, its secret, and the first administrator's keys. Needs no running cluster.",
        "Said again with more nodes it adds them, and renews certificates that end within half a year; all else stays."}, footer = {"",
                "Examples:",
                "  objectio-cli cluster init --out ./c meta1=h1:9101 osd1=h1:9200",
                "  objectio-cli cluster init --out ./c meta1=h1:9101 osd4=h4:9200"})
final class ClusterInitCommand implements Callable<Integer> {
    private static final Pattern NODE = Pattern.compile("((meta|osd|gateway|repair)[A-Za-z0-9_.-]+)(?:=(.+:\\d{1,5}))?");
    private final Session session;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Folder for all of it. It holds the authority's key: keep it off the cluster's hosts.")
    @Nullable
    Path out;

    @Option(names = "--install-dir", paramLabel = "DIR", defaultValue = "/etc/objectio", description = "Where a node's files will lie on its host, for its configuration (default /etc/objectio).")
    Path installDir = Path.of("/etc/objectio");

    @Parameters(paramLabel = "NODE=HOST:PORT", arity = "1..*", description = "Nodes and where the others call them: meta1, meta2, ... (port 9101), osd1, ... (9200), gateway1, ... (9000), repair1, ... (no address). At least one metadata node; those of earlier runs stay listed.")
    List<String> nodes = List.of();

    ClusterInitCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        Path folder = out;
        if (folder == null) {
            throw new IllegalStateException("picocli lets no command run without its options");
        }
        Path at = session.around().workingDirectory().resolve(folder).normalize();
        try {
            ClusterSetup setup = new ClusterSetup(at, java.util.Optional.of(installDir), session.around().clock(),
                    session.around().random());
            return session.show(new ClusterInitView(at, setup.make(parsed())));
        } catch (ConfigException e) {
            throw new CliFailure(ErrorCode.BAD_CREDENTIALS, String.join("; ", e.problems()), e);
        } catch (IOException e) {
            throw new CliFailure(ErrorCode.INTERNAL, "the folder " + at + " cannot be made: " + FileErrors.reason(e), e);
        }
    }

    private List<ClusterSetup.Node> parsed() throws CliFailure {
        List<ClusterSetup.Node> all = new ArrayList<>();
        for (String text : nodes) {
            Matcher matcher = NODE.matcher(text);
            boolean whole = matcher.matches();
            boolean addressed = whole && matcher.group(3) != null;
            if (!whole || addressed == matcher.group(2).equals("repair")
                    || (matcher.group(2).equals("meta") && !matcher.group(1).matches("meta[1-9]\\d*"))) {
                throw new CliFailure(ErrorCode.USAGE,
                        "'" + text + "' is no node: meta1=HOST:PORT, osd1=HOST:PORT, gateway1=HOST:PORT, or repair1"
                                + " without an address");
            }
            all.add(new ClusterSetup.Node(matcher.group(2), matcher.group(1), addressed ? matcher.group(3) : ""));
        }
        if (all.stream().noneMatch(node -> node.role().equals("meta"))) {
            throw new CliFailure(ErrorCode.USAGE, "no metadata node was named; one, three or five are needed, like meta1=host1:9101");
        }
        return all;
    }
}
