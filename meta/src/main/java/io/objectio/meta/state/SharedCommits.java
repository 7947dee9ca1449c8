package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowBatch;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.CommitShared;
import io.objectio.protocol.meta.Mutation.OfBody;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.ArrayList;
import java.util.List;

/** Commits of bodies that share a blob: its shards are judged once, and what one owner is refused for does not concern the others. */
final class SharedCommits {
    /** Carries out one mutation; refuses with its answer. */
    interface Single {
        MutationAnswer carryOut(Step step, Mutation mutation) throws Refusal;
    }

    private SharedCommits() {}

    /** Carries out one after the other; what one is refused for changes nothing and does not concern the others. */
    static MutationAnswer.Each each(Step step, List<? extends OfBody> bodies, Single single) {
        List<MutationAnswer> answers = new ArrayList<>();
        for (OfBody body : bodies) {
            RowBatch own = new RowBatch(step.rows());
            try {
                answers.add(single.carryOut(new Step(own, step.time(), step.generation(), step.rows().rowsWritten()), body));
                own.addTo(step.rows());
            } catch (Refusal refusal) {
                answers.add(refusal.answer());
            }
        }
        return new MutationAnswer.Each(answers);
    }

    static MutationAnswer commit(Step step, CommitShared command, Single single) throws Refusal {
        BlobCatalog.create(step, List.of(command.blob()));
        MutationAnswer.Each each = each(step, command.owners(), single);
        PgId pg = command.blob().pg();
        BlobId blob = command.blob().blob();
        // Where nobody names it, it has no row, and its writer gives it up. What was answered as done was done before.
        BlobRecord owned = BlobCatalog.find(step.rows(), pg, blob).filter(record -> record.life() == BlobRecord.Life.LIVE)
                .orElseThrow(() -> new Refusal(each));
        BlobRecord complete = owned.complete(step.time());
        if (complete.isSparse() != owned.isSparse()) {
            step.rows().put(Family.BLOBS, Keys.blob(pg, blob), complete.toBytes());
            SparseCatalog.follow(step.rows(), pg, blob, owned, complete);
        }
        return each;
    }
}
