package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.Command.AdoptObjects;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.Fields;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the disks may know and the metadata does not, since the end of its log was lost: blobs of sessions that were open at the last entry that is left, or
 * came after it. What an older session wrote and nobody committed is an orphan for certain.
 *
 * <pre>{@code state, forgotten/GENERATION : last session 8 | list of sessions that were open 8}</pre>
 */
final class ForgottenCatalog {
    private static final int MAX_SESSIONS = 100_000;

    private ForgottenCatalog() {}

    /** The generation of this step ends, as commands of it may have been lost. */
    static void begin(Step step) {
        step.rows().put(Family.STATE, key(step.generation()), RowFields.writer().i64(lastKnown(step).value())
                .list(SessionCatalog.open(step.rows(), MAX_SESSIONS), Fields::putSession).toArray());
    }

    /** The counter runs on over generations. Where it has not moved in this one, another group may have given out any number. */
    private static SessionId lastKnown(Step step) {
        long before = IntStream.range(1, step.generation()).boxed().flatMap(ended -> step.rows().get(Family.STATE, key(ended)).stream())
                .mapToLong(row -> Fields.getSession(RowFields.reader(row)).counter()).max().orElse(0);
        SessionId last = SessionCatalog.last(step);
        return last.counter() == before ? SessionId.of(step.generation(), 0) : last;
    }

    /** Not while the session is open: its gateway may be about to commit the blob. */
    static boolean may(Rows rows, PgId pg, BlobId blob) {
        SessionId session = blob.session();
        Optional<byte[]> row = rows.get(Family.STATE, key(session.generation()));
        if (row.isEmpty() || SessionCatalog.find(rows, session).filter(SessionRow::open).isPresent()) {
            return false;
        }
        FieldReader in = RowFields.reader(row.get());
        SessionId last = Fields.getSession(in);
        List<SessionId> open = in.list(Fields::getSession);
        byte[] prefix = Keys.blob(pg, blob);
        return (session.compareTo(last) > 0 || open.contains(session)) && !rows.any(Family.CONDEMNED, prefix, Keys.behind(prefix));
    }

    static MutationAnswer adopt(Step step, AdoptObjects command, SharedCommits.Single single) throws Refusal {
        Refusal.badUnless(RemovalSwitch.stopped(step.rows(), step.generation()).isPresent(),
                () -> "removal goes on: what only the disks know may be half erased");
        PlacementCatalog.adoptPgs(step, command.groups());
        Iterator<Instant> times = command.written().iterator();
        return SharedCommits.each(step, command.objects(), (own, mutation) -> {
            Instant written = times.hasNext() ? Collections.min(List.of(times.next(), step.time())) : step.time();
            WrittenBody body = mutation instanceof Mutation.MoveExtent move ? move.to() : ((Mutation.CommitObject) mutation).body();
            // What can be read is enough: disks may have been lost with the log, and repair knows only blobs that have a row.
            BlobCatalog.createJudged(own, ShardJudge.judge(own.rows(), body.blobs(), ForgottenCatalog::admit, CodingScheme::k));
            return mutation instanceof Mutation.CommitObject object
                    ? ObjectCatalog.commit(own, object, written)
                    : single.carryOut(own, mutation);
        });
    }

    private static void admit(Rows rows, WrittenBlob blob) throws Refusal {
        if (!may(rows, blob.pg(), blob.blob())) {
            throw new Refusal(MetaError.BLOB_CONDEMNED, "blob " + blob.blob() + " was never committed, or was given up");
        }
    }

    private static byte[] key(int generation) { return Keys.utf8("forgotten/" + generation); }
}
