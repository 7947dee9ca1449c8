package io.objectio.cli.command;

import io.objectio.cli.output.ErrorCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What every command takes that changes something which is hard to take back: it shows its plan first, and then asks. */
final class DangerOptions {
    @Option(names = "--dry-run", description = "Only show what it would do and what follows from it.")
    boolean dryRun;

    @Option(names = {"-y", "--yes"}, description = "Do not ask; for scripts. No guard is skipped by it.")
    boolean yes;

    /**
     * Asks to type one of the names; the plan has been shown before.
     *
     * @throws CliFailure NOT_CONFIRMED if something else was typed, or nobody is there to be asked
     */
    void confirm(Surroundings around, List<String> names) throws CliFailure {
        if (yes) {
            return;
        }
        if (!around.terminal()) {
            throw new CliFailure(ErrorCode.NOT_CONFIRMED, "nobody is there to be asked, and --yes was not given: nothing was changed");
        }
        around.err().print("Type " + names.getFirst() + " to go on: ");
        around.err().flush();
        Optional<String> typed = around.keyboard().line().map(String::strip).filter(text -> !text.isEmpty());
        if (typed.filter(names::contains).isEmpty()) {
            throw new CliFailure(ErrorCode.NOT_CONFIRMED, typed.map(text -> "'" + text + "' is not "
                    + names.getFirst() + ": nothing was changed").orElse("it was not confirmed: nothing was changed"));
        }
    }
}
