package io.objectio.meta.state;

import io.objectio.meta.command.Command.ResumeRemoval;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldReader;
import java.util.Optional;

/**
 * Whether anything may be removed: metadata that lost its memory must not be able to erase data.
 *
 * <p>A row {@code generation 2 | reason text} says for which generation removal is allowed; a reason stops it. A new generation, a disk that is
 * new to the metadata but has shards, members that have diverged, and many orphans that may be forgotten objects stop all removal until an operator says {@code gc resume}.
 */
final class RemovalSwitch {
    private static final byte[] KEY = Keys.utf8("removal");

    private RemovalSwitch() {}

    /** The first command of a cluster: there is nothing yet that could be lost. */
    static void begin(RowBatch rows, int generation) {
        put(rows, generation, "");
    }

    /** Stops removal; the first reason stays. */
    static void stop(Step step, String reason) {
        if (stopped(step.rows(), step.generation()).isEmpty()) {
            put(step.rows(), step.generation(), reason);
        }
    }

    static MutationAnswer resume(Step step, ResumeRemoval command) {
        if (command.generation() == step.generation()) {
            put(step.rows(), step.generation(), "");
        }
        return new MutationAnswer.Done();
    }

    /** Why nothing may be removed, for people; empty where it may. */
    static Optional<String> stopped(Rows rows, int generation) {
        Optional<byte[]> row = rows.get(Family.STATE, KEY);
        if (row.isEmpty()) {
            return Optional.of("it was never allowed");
        }
        FieldReader in = RowFields.reader(row.get());
        int allowed = in.u16();
        String reason = in.text();
        if (allowed != generation) {
            return Optional.of("the metadata is of generation " + generation + ", removal was last allowed in generation " + allowed
                    + ": 'objectio-cli meta reconcile' takes in what it may have forgotten");
        }
        return reason.isEmpty() ? Optional.empty() : Optional.of(reason);
    }

    /** Has nobody allowed it since the last recovery? */
    static boolean recovered(Rows rows, int generation) {
        return rows.get(Family.STATE, KEY).filter(row -> RowFields.reader(row).u16() != generation).isPresent();
    }

    static void require(Step step) throws Refusal {
        Optional<String> reason = stopped(step.rows(), step.generation());
        if (reason.isPresent()) {
            throw new Refusal(MetaError.REMOVAL_STOPPED, "nothing is removed: " + reason.get());
        }
    }

    private static void put(RowBatch rows, int generation, String reason) {
        rows.put(Family.STATE, KEY, RowFields.writer().u16(generation).text(reason).toArray());
    }
}
