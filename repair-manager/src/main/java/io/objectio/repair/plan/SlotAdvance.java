package io.objectio.repair.plan;

import io.objectio.common.id.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How far a moving slot's cursor may go over the blobs of a slice, and which of them it finds on the new disk.
 *
 * <pre>
 * the blob                                     the cursor
 * is durable on the new disk                   passes it
 * has an exception row for the slot            passes it
 * cannot be rebuilt from what there is         passes it: it becomes an exception, and stops nothing
 * cannot be rebuilt while others cannot be     stops before it, unless a later blob could be rebuilt: sources that are away come back, and
 * asked                                        a row for each blob of the group would be the price of impatience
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
}
