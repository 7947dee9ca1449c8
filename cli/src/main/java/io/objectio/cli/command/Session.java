package io.objectio.cli.command;

import io.objectio.cli.output.Format;
import io.objectio.cli.output.Printer;
import io.objectio.cli.output.View;
import io.objectio.common.config.Credentials;
import io.objectio.common.config.Durations;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a command works with: the options, the surroundings, and ways to ask and to show. */
final class Session {
    /** A question to the metadata service. */
    interface Question<R> {
        R ask(MetaLink meta) throws CliFailure;
    }

    /** A restart or a new leader takes seconds; a host that is mended, minutes. */
    private static final Duration AWAY = Duration.ofMinutes(5);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(2);

    private final Surroundings around;
    private final GlobalOptions options;

    Session(Surroundings around, GlobalOptions options) {
        this.around = around;
        this.options = options;
    }

    Surroundings around() { return around; }

    GlobalOptions options() { return options; }

    Credentials credentials() throws CliFailure { return options.credentials(around); }

    /** Asks over one connection, which is closed behind it. */
    <R> R ask(Question<R> question) throws CliFailure {
        return askPatiently(Duration.ZERO, question);
    }

    /** The same for what takes its time: waits at least so long for each answer, or longer if --timeout says so. */
    <R> R askPatiently(Duration least, Question<R> question) throws CliFailure {
        Credentials credentials = credentials();
        Duration patience = options.timeout.compareTo(least) < 0 ? least : options.timeout;
        try (Rpc rpc = around.connector().connect(credentials)) {
            return question.ask(new MetaLink(rpc, List.of(credentials.meta().split(",", -1)), patience, around.ticker(), this::paused));
        }
    }

    /**
     * A question in the middle of long work, whose beginning was answered: asked again for some minutes while nobody can answer, as in a restart of
     * the store.
     */
    <A extends Message> A insist(MetaLink meta, Message request, Class<A> type) throws CliFailure {
        long end = around.ticker().nanos() + AWAY.toNanos();
        boolean said = false;
        while (true) {
            try {
                return meta.ask(request, type);
            } catch (CliFailure failure) {
                if (!failure.code().passesByItself() || around.ticker().nanos() >= end) {
                    throw failure;
                }
                if (!said && peopleRead()) {
                    around.err()
                            .print((around.terminal() ? "\n" : "") + "objectio-cli: " + failure.getMessage() + "  [" + failure.code().id()
                                    + "]; asking again for " + Durations.text(AWAY) + "\n");
                    around.err().flush();
                }
                said = true;
                if (!paused(ASK_AGAIN)) {
                    throw failure;
                }
            }
        }
    }

    private boolean paused(Duration duration) {
        try {
            return around.pause().forDuration(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Asks each metadata node for itself; empty for one that does not answer. */
    <A extends Message> Map<String, Optional<A>> askEach(Message request, Class<A> type) throws CliFailure {
        Credentials credentials = credentials();
        Map<String, Optional<A>> answers = new LinkedHashMap<>();
        try (Rpc rpc = around.connector().connect(credentials)) {
            for (String address : credentials.meta().split(",", -1)) {
                answers.put(address, one(new MetaLink(rpc, List.of(address), options.timeout, around.ticker(), _ -> false), request, type));
            }
        }
        return answers;
    }

    private static <A extends Message> Optional<A> one(MetaLink node, Message request, Class<A> type) throws CliFailure {
        try {
            return Optional.of(node.ask(request, type));
        } catch (CliFailure failure) {
            if (!failure.code().passesByItself()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** Of the store, whether it is there or not. */
    Path dataDirectory() { return options.directory(around); }

    /** Progress of long work on stderr; scripts that read documents get none. */
    ProgressReport progress(String what) {
        return new ProgressReport(around.err(), around.terminal(), peopleRead(), what);
    }

    private boolean peopleRead() { return options.format == Format.table || options.format == Format.wide; }

    /** Shows what comes before a question or a result, on stderr so that stdout has the result alone; nothing for scripts that read documents. */
    void announce(View view) {
        if (peopleRead()) {
            new Printer(around.err(), around.colour()).print(view, options.format);
        }
    }

    /** Prints the view in the wanted format. */
    int show(View view) {
        new Printer(around.out(), around.colour()).print(view, options.format);
        return view.exitCode().code();
    }
}
