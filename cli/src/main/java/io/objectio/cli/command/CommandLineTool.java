package io.objectio.cli.command;

import io.objectio.cli.bench.ObjectSizes;
import io.objectio.cli.output.ErrorCode;
import io.objectio.cli.output.ErrorView;
import io.objectio.cli.output.Format;
import io.objectio.cli.output.Printer;
import io.objectio.common.config.ByteRate;
import io.objectio.common.config.Durations;
import io.objectio.common.config.Nearest;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.osd.OsdRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs one command line: finds the command, runs it, and turns every failure into a sentence, a code and an exit code. */
public final class CommandLineTool {
    private final Surroundings around;
    private final CommandLine commands;
    private Format errorFormat = Format.table;

    public CommandLineTool(Surroundings around) {
        this.around = around;
        RootCommand root = new RootCommand();
        Session session = new Session(around, root.options);
        this.commands = new CommandLine(root);
        group("osd", "OSDs and their disks.", "objectio-cli osd list", "objectio-cli osd disk-status osd1", new OsdListCommand(session),
                new OsdStatusCommand(session), new DiskStatusCommand(session), new DiskFailCommand(session), new DiskInitCommand(session),
                new DiskAddCommand(session), new DrainCommand(session), new DrainStatusCommand(session), new UndrainCommand(session),
                new OsdRemoveCommand(session));
        group("meta", "The metadata service.", "objectio-cli meta status", "objectio-cli meta status --watch",
                new MetaStatusCommand(session), new AddPeerCommand(session), new RemovePeerCommand(session),
                new TransferLeaderCommand(session), new RecoverCommand(session),
                new ReconcileCommand(session));
        group("cluster", "The cluster as a whole.", "objectio-cli cluster status", "objectio-cli cluster status -o json",
                new ClusterStatusCommand(session), new TopologyCommand(session), new OkToStopCommand(session),
                new RebalanceCommand(session),
                new ClusterInitCommand(session));
        group("object", "Single objects.", "objectio-cli object verify BUCKET/KEY", "objectio-cli object verify --help",
                new ObjectVerifyCommand(session), new ObjectRepairCommand(session));
        group("repair", "Rebuilding of what is missing or damaged; it goes on by itself.", "objectio-cli repair status --watch",
                "objectio-cli repair list --state unrepairable", new RepairStatusCommand(session), new RepairListCommand(session),
                new RepairLostCommand(session), new RepairStartCommand(session), new RepairControlCommand.Cancel(session),
                new RepairControlCommand.Pause(session),
                new RepairControlCommand.Resume(session),
                new RepairControlCommand.Throttle(session));
        group("scrub", "Reading of all that the disks hold, to find what rots; by schedule, or by order.",
                "objectio-cli scrub status --watch", "objectio-cli scrub start osd1", new ScrubCommands.Start(session),
                new ScrubCommands.Stop(session), new ScrubCommands.Status(session));
        group("user", "Users and their keys.", "objectio-cli user add alice", "objectio-cli user list", new UserAddCommand(session),
                new UserListCommand(session));
        group("gc", "Removal of what nobody owns any more.", "objectio-cli gc status", "objectio-cli gc resume",
                new GcStatusCommand(session),
                new GcResumeCommand(session));
        group("test", "Drills: faults that end by themselves.", "objectio-cli test fail-disk osd1 /dev/vdc --duration 5m",
                "objectio-cli test fail-disk --help", new TestFailDiskCommand(session),
                new TestFailOsdCommand(session), new TestPartitionCommand(session));
        commands.addSubcommand(new VerifyCommand(session));
        commands.addSubcommand(new BenchCommand(session));
        commands.addSubcommand(new ExplainCommand(session));
        commands.addSubcommand(new CompletionCommand(session));
        commands.getCommandSpec().usageMessage().footer("", "Examples:", "  objectio-cli --data ./objectio-data osd list",
                "  objectio-cli object verify photos/cat.jpg");
        configure();
    }

    private void group(String noun, String description, String firstExample, String secondExample, Object... verbs) {
        CommandLine group = new CommandLine(new CommandGroup());
        commands.addSubcommand(noun, group);
        group.getCommandSpec().usageMessage().description(description).footer("", "Examples:", "  " + firstExample, "  " + secondExample);
        for (Object verb : verbs) {
            group.addSubcommand(verb);
        }
    }

    private void configure() {
        commands.registerConverter(Duration.class, converter(Durations::parse));
        commands.registerConverter(ObjectSizes.class, converter(ObjectSizes::parse));
        commands.registerConverter(OsdId.class, converter(OsdId::new));
        commands.registerConverter(NodeId.class, converter(NodeId::new));
        commands.registerConverter(Account.Policy.class, converter(CommandLineTool::policy));
        commands.registerConverter(ByteRate.class, converter(CommandLineTool::limit));
        commands.registerConverter(AdminResponse.RepairState.class, word(AdminResponse.RepairState.class, "a state"));
        commands.registerConverter(AdminRequest.RebalanceAction.class, word(AdminRequest.RebalanceAction.class, "an order"));
        commands.registerConverter(OsdRequest.DiskFault.class, word(OsdRequest.DiskFault.class, "a way in which disks break"));
        commands.setOut(around.out());
        commands.setErr(around.err());
        commands.setColorScheme(CommandLine.Help.defaultColorScheme(around.colour() ? Ansi.ON : Ansi.OFF));
        commands.setParameterExceptionHandler((failure, words) -> badUsage(failure));
        commands.setExecutionExceptionHandler((failure, command, parsed) -> failed(failure));
    }

    /** For tests that look at every command. */
    CommandLine commands() { return commands; }

    /** Runs the command line and returns the process's exit code (see ExitCode). */
    public int run(String... words) {
        errorFormat = format(words);
        int exit = words.length == 0 ? help() : commands.execute(words);
        around.out().flush();
        around.err().flush();
        return exit;
    }

    /** The format that the words ask for, found without understanding the rest: also a wrong command line is reported in it. */
    private static Format format(String... words) {
        for (int i = 0; i < words.length; i++) {
            for (Format format : Format.values()) {
                boolean behind = i + 1 < words.length && words[i + 1].equals(format.name())
                        && (words[i].equals("-o") || words[i].equals("--output"));
                if (behind || words[i].equals("-o" + format) || words[i].equals("-o=" + format) || words[i].equals("--output=" + format)) {
                    return format;
                }
            }
        }
        return Format.table;
    }

    private int help() {
        commands.usage(around.err());
        return ErrorCode.USAGE.exitCode().code();
    }

    private int failed(Exception failure) throws Exception {
        if (failure instanceof CliFailure known) {
            return report(known.code(), String.valueOf(known.getMessage()), known.code().next());
        }
        throw failure;
    }

    private int badUsage(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().getFirst();
            message = "unknown " + (word.startsWith("-") ? "option" : "command or word") + " '" + word + "'" + suggestion(command, word);
        }
        return report(ErrorCode.USAGE, message, command.getCommandSpec().qualifiedName() + " --help shows what it takes.");
    }

    private static String suggestion(CommandLine command, String word) {
        var known = word.startsWith("-")
                ? command.getCommandSpec().options().stream().flatMap(option -> Arrays.stream(option.names())).toList()
                : command.getSubcommands().keySet().stream().toList();
        return Nearest.to(word, known).map(near -> "; did you mean '" + near + "'?").orElse("");
    }

    private int report(ErrorCode code, String message, String next) {
        new Printer(around.err(), false).print(new ErrorView(code, message, next), errorFormat);
        return code.exitCode().code();
    }

    /** One of the type's words in small letters. */
    private static <E extends Enum<E>> ITypeConverter<E> word(Class<E> type, String what) {
        List<String> words = Arrays.stream(type.getEnumConstants()).map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
        return converter(text -> {
            int index = words.indexOf(text.toLowerCase(Locale.ROOT));
            if (index < 0) {
                throw new IllegalArgumentException("not " + what + ": '" + text + "' (" + String.join(", ", words) + ")");
            }
            return type.getEnumConstants()[index];
        });
    }

    /** {@code 50MiB/s}, or {@code off}, which is 0. */
    private static ByteRate limit(String text) {
        ByteRate rate = text.equals("off") ? new ByteRate(0) : ByteRate.parse(text);
        if (rate.bytesPerSecond() == 0 && !text.equals("off")) {
            throw new IllegalArgumentException("a limit of nothing would never end: write off for no limit, or pause it");
        }
        return rate;
    }

    private static Account.Policy policy(String text) {
        Map<String, Account.Policy> known = Map.of("read-only", Account.Policy.READ_ONLY, "read-write", Account.Policy.READ_WRITE, "admin",
                Account.Policy.ADMIN);
        Account.Policy policy = known.get(text.toLowerCase(Locale.ROOT));
        if (policy == null) {
            throw new IllegalArgumentException("not a policy: '" + text + "' (read-write, read-only or admin)");
        }
        return policy;
    }

    private static <T> ITypeConverter<T> converter(ITypeConverter<T> parser) {
        return text -> {
            try {
                return parser.convert(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        };
    }
}
