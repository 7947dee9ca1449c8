package io.objectio.meta.service;

import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.KeepFindings;
import io.objectio.meta.command.CommandLimits;
import io.objectio.protocol.meta.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes the state's rows follow the {@link OpenFindings} of one term, one command at a time. One thread at a time. */
final class KeptFindings {
    /** Leaves room for what each command writes besides. */
    private static final int PER_COMMAND = CommandLimits.MAX_ROWS_WRITTEN - 10;

    private final Map<ShardId, Finding> open;
    private final Set<ShardId> mayHaveARow = new HashSet<>();
    private final SequencedSet<ShardId> changed = new LinkedHashSet<>();
    private boolean underWay;

    /** open: only read. */
    KeptFindings(Map<ShardId, Finding> open) { this.open = open; }

    /** It was opened, settled, or found on another disk. */
    void changed(ShardId shard) {
        if (open.containsKey(shard) || mayHaveARow.contains(shard)) {
            changed.add(shard);
        } else {
            changed.remove(shard);
        }
    }

    /** Left by an earlier leader. */
    void hasRow(Finding finding) {
        mayHaveARow.add(finding.shard());
        if (finding.equals(open.get(finding.shard()))) {
            changed.remove(finding.shard());
        } else {
            changed.add(finding.shard());
        }
    }

    /**
     * The caller submits it, and tells {@link #ended}.
     *
     * @param listed as unrepairable: the state knows those, and each new try finds them again
     */
    Optional<KeepFindings> next(Predicate<ShardId> listed) {
        if (underWay || changed.isEmpty()) {
            return Optional.empty();
        }
        List<Finding> found = new ArrayList<>();
        List<ShardId> settled = new ArrayList<>();
        while (!changed.isEmpty() && found.size() + settled.size() < PER_COMMAND) {
            ShardId shard = changed.removeFirst();
            Finding finding = open.get(shard);
            if (finding == null) {
                settled.add(shard);
            } else if (!listed.test(shard)) {
                found.add(finding);
                mayHaveARow.add(shard);
            }
        }
        underWay = !found.isEmpty() || !settled.isEmpty();
        return underWay ? Optional.of(new KeepFindings(found, settled)) : Optional.empty();
    }

    void ended(KeepFindings command, boolean applied) {
        underWay = false;
        if (applied) {
            command.settled().forEach(mayHaveARow::remove);
        } else {
            Stream.concat(command.open().stream().map(Finding::shard), command.settled().stream()).forEach(changed::add);
        }
    }
}
