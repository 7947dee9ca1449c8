package io.objectio.common.cluster;

import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.PgId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A placement group: slots.get(i) is where shard i of its blobs is, unless an exception row says otherwise. */
public record PgRow(PgId id, CodingScheme scheme, Epoch epoch, List<Slot> slots) {
    public PgRow {
        slots = List.copyOf(slots);
        if (slots.size() != scheme.shardCount()) {
            throw new IllegalArgumentException(id + " has " + slots.size() + " slots for a scheme of " + scheme);
        }
        if (slots.stream().map(Slot::current).distinct().count() != slots.size()) {
            throw new IllegalArgumentException(id + " has two slots on one disk: " + slots);
        }
    }

    /** Is any slot on its way to another disk? */
    public boolean moving() { return slots.stream().anyMatch(Slot::moving); }

    /** Is the disk a place of any slot, now or before a move? */
    public boolean names(DiskId disk) {
        for (Slot slot : slots) {
            if (slot.names(disk)) {
                return true;
            }
        }
        return false;
    }

    /** All that it {@link #names}. */
    public Stream<DiskId> disks() {
        return slots.stream().flatMap(slot -> Stream.concat(Stream.of(slot.current()), slot.previous().stream()));
    }

    /** The row with one slot replaced, under that epoch. */
    public PgRow with(int index, Slot slot, Epoch newEpoch) {
        List<Slot> changed = new ArrayList<>(slots);
        changed.set(index, slot);
        return new PgRow(id, scheme, newEpoch, changed);
    }
}
