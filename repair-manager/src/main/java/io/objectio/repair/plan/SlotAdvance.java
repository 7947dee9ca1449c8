package io.objectio.repair.plan;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far a moving slot's cursor may go over the blobs of a slice, and which of them it finds on the new disk.
 *
 * <pre>
 * the blob                                     the cursor
 * is durable on the new disk                   passes it
 * has an exception row for the slot            passes it
 * cannot be rebuilt from what there is         passes it: it becomes an exception, and stops nothing
 * cannot be rebuilt while the whole group is   stops before it, unless a later blob could be rebuilt: sources that are away come back, and
 * held up                                      a row for each blob of the group would be the price of impatience
 * failed because of the target                 stops before it
 * </pre>
 *
 * @param to     the last blob passed
 * @param placed those that are durable on the new disk
 */
public record SlotAdvance(BlobId to, List<BlobId> placed) {
    public SlotAdvance { placed = List.copyOf(placed); }

    /** A blob of the slice in order of id; outcome: empty where the slot had nothing to do for it. */
    public record Step(BlobId blob, Optional<Outcome> outcome) {}

    /** Empty if the cursor stays where it is. */
    public static Optional<SlotAdvance> over(List<Step> steps) {
        int lastDurable = -1;
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).outcome().orElse(null) instanceof Outcome.Durable) {
                lastDurable = i;
            }
        }
        List<BlobId> placed = new ArrayList<>();
        Optional<BlobId> to = Optional.empty();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            boolean passes = step.outcome().isEmpty() || switch (step.outcome().get()) {
                case Outcome.Durable() -> placed.add(step.blob());
                case Outcome.Unrepairable(var _, var passing) -> !passing || i < lastDurable;
                case Outcome.NotNow(var _) -> false;
            };
            if (!passes) {
                break;
            }
            to = Optional.of(step.blob());
        }
        return to.map(last -> new SlotAdvance(last, placed));
    }

    /** Do too few disks of the group's slots answer for any blob at that place, unless it has shards on others? */
    public static boolean heldUp(PgRow group, BlobId at, Predicate<DiskId> answers) {
        return group.slots().stream().filter(slot -> answers.test(slot.home(at))).count() < group.scheme().k();
    }

    /** Has a moving slot neither of its disks? It stays so while a blob that cannot be read has a shard on the new one. */
    public static boolean stranded(ClusterMap map, Slot slot) {
        return !map.there(slot.current()) && slot.previous().filter(disk -> !map.there(disk)).isPresent();
    }
}
