package io.objectio.standalone;

import io.objectio.cli.command.VersionOfBuild;
import io.objectio.common.exit.ExitCode;
import io.objectio.standalone.dev.DevClusterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code objectio}: the store's own command. */
@Command(name = "objectio", description = "S3 object store on your own disks.", subcommands = {StandaloneCommand.class,
        DevClusterCommand.class,
        CommandLine.HelpCommand.class}, mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND")
public final class StandaloneMain implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.@org.jspecify.annotations.Nullable CommandSpec spec;

    private StandaloneMain() {}

    public static void main(String[] arguments) {
        CommandLine root = new CommandLine(new StandaloneMain()).setCaseInsensitiveEnumValuesAllowed(true);
        giveVersion(root);
        System.exit(root.execute(arguments));
    }

    private static void giveVersion(CommandLine command) {
        command.getCommandSpec().versionProvider(new VersionOfBuild());
        command.getSubcommands().values().forEach(StandaloneMain::giveVersion);
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(java.util.Objects.requireNonNull(spec).commandLine(),
                "Which command? 'objectio standalone' starts the store on this machine, 'objectio dev-cluster' a cluster of daemons (exit code "
                        + ExitCode.USAGE.code() + ").");
    }
}
