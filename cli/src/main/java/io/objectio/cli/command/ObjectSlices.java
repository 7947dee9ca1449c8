package io.objectio.cli.command;

import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.rpc.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Asks about one slice of an object after the other, and shows how far it is where there are several. */
final class ObjectSlices {
    /** For one slice. The service waits a minute for a disk, and two for the repair managers. */
    static final Duration PATIENCE = Duration.ofSeconds(135);

    private ObjectSlices() {}

    /** The answers in order: one at least. */
    static <A extends Message> List<A> all(Session session, MetaLink meta, Function<Optional<ObjectCursor>, Message> request, Class<A> type,
            Function<A, Optional<ObjectCursor>> next) throws CliFailure {
        List<A> answers = new ArrayList<>(List.of(meta.ask(request.apply(Optional.empty()), type)));
        Optional<ObjectCursor> cursor = next.apply(answers.getLast());
        if (cursor.isEmpty()) {
            return answers;
        }
        long total = cursor.get().size() >> 20;
        ProgressReport progress = session.progress("MiB");
        try {
            for (; cursor.isPresent(); cursor = next.apply(answers.getLast())) {
                progress.at(cursor.get().offset() >> 20, total);
                answers.add(session.insist(meta, request.apply(cursor), type));
            }
            progress.at(total, total);
        } finally {
            progress.end();
        }
        return answers;
    }
}
