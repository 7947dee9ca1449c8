package io.objectio.meta.state;

import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.KeepFindings;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.Rows;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.List;

/**
 * The leader's open findings, for who leads next. No command decides by them, and only the leader takes them away: also those of a blob that is gone.
 *
 * <pre>{@code group | 88 | PG 8 | blob 16 | slot 1 : the same shard 25 | disk 16 | kind 1}</pre>
 */
final class FindingCatalog {
    private FindingCatalog() {}

    static MutationAnswer keep(Step step, KeepFindings command) {
        for (Finding finding : command.open()) {
            FieldWriter value = RowFields.writer();
            Fields.putFinding(value, finding);
            step.rows().put(Family.TASKS, key(finding.shard()), value.toArray());
        }
        command.settled().forEach(shard -> step.rows().delete(Family.TASKS, key(shard)));
        return new MutationAnswer.Done();
    }

    static List<Finding> all(Rows rows) {
        List<Finding> found = new ArrayList<>();
        byte[] kind = Keys.start().u8(TaskCatalog.FINDING_INDEX).toArray();
        try (RowCursor cursor = rows.cursor(Family.TASKS, kind, Keys.behind(kind))) {
            for (; cursor.valid(); cursor.next()) {
                found.add(Fields.getFinding(RowFields.reader(cursor.value())));
            }
        }
        return found;
    }

    private static byte[] key(ShardId shard) { return Keys.start().u8(TaskCatalog.FINDING_INDEX).shard(shard).toArray(); }
}
