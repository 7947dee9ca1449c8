package io.objectio.osd.store;

import io.objectio.osd.segment.LogDamage;
import java.util.List;
import java.util.Optional;

/**
 * What a start did.
 *
 * @param recordsReplayed records after the last checkpoint that were applied (R36)
 * @param tornBytesCut    bytes of a group that was never acknowledged
 * @param damage          what was bad although it had been synced: to be rebuilt from the other disks
 * @param indexRebuilt    the index could not be used and was made anew from the whole log
 * @param asItWasClosed   it was closed in order and has what it had then, see {@link CloseNote}
 */
public record ReplayStatus(long recordsReplayed, long tornBytesCut, List<LogDamage> damage, boolean indexRebuilt, boolean asItWasClosed) {
    public ReplayStatus { damage = List.copyOf(damage); }

    /** Why meta must be asked which shards this disk lacks before it counts as HEALTHY, for people; empty if it need not. */
    public Optional<String> doubt() {
        if (tornBytesCut > 0 || !damage.isEmpty()) {
            return Optional.of("its log was cut or damaged at the start");
        }
        if (!asItWasClosed) {
            return Optional.of("it was not closed in order, or has changed since");
        }
        return indexRebuilt ? Optional.of("its index was made anew") : Optional.empty();
    }
}
