package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.SlotMove;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.common.placement.TargetPlanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Chooses the disks that slots move to in one round, and counts each choice against its disk. One thread. */
final class MoveTargets {
    /** Of a disk: its reserve, which is a twentieth at most, and a little for what clients write meanwhile. */
    private static final double KEPT_FREE = 0.07;

    /** free: bytes, by the last heartbeat; slotBytes: of all shards of one slot of a group. */
    record Sizes(ToLongFunction<DiskRow> free, ToLongFunction<PgId> slotBytes) {
        /** A slot of the group, beside so many other bytes. */
        boolean fits(PgId pg, DiskRow disk, long beside) {
            return slotBytes.applyAsLong(pg) + beside <= room(disk);
        }

        /** Bytes that moves may bring to it; may be negative. */
        long room(DiskRow disk) {
            return free.applyAsLong(disk) - (long) Math.ceil(KEPT_FREE * disk.capacityBytes());
        }
    }

    private final ClusterMap map;
    private final SpreadBounds bounds;
    private final Sizes sizes;
    private final Map<DiskId, Integer> slots = new HashMap<>();
    /** The groups whose slots are on their way to a disk; all their bytes count, also those that have arrived. */
    private final Map<DiskId, List<PgId>> coming = new HashMap<>();
    /** Their sum, once it was asked for: most rounds choose no disk, and one that does asks every disk for each slot. */
    private final Map<DiskId, Long> comingBytes = new HashMap<>();

    MoveTargets(ClusterMap map, Sizes sizes) {
        this.map = map;
        this.bounds = new SpreadBounds(map);
        this.sizes = sizes;
        map.pgs().forEach(pg -> pg.slots().forEach(slot -> count(pg, slot.current(), slot.moving())));
    }

    ToLongFunction<PgId> slotBytes() { return sizes.slotBytes(); }

    SpreadBounds bounds() { return bounds; }

    /** As {@link TargetPlanner#target}. */
    Optional<DiskId> take(PgRow pg, int slot) {
        return taken(pg, TargetPlanner.target(bounds, pg, slot, slots, disk -> hasRoom(disk, pg)));
    }

    /** As {@link TargetPlanner#targetWithRoom}. */
    Optional<DiskId> takeWithRoom(PgRow pg, int slot) {
        return taken(pg, TargetPlanner.targetWithRoom(bounds, pg, slot, slots, disk -> hasRoom(disk, pg)));
    }

    boolean takeIfItFits(SlotMove move) {
        return map.pg(move.pg()).flatMap(pg -> taken(pg, map.disk(move.to()).filter(disk -> hasRoom(disk, pg)).map(DiskRow::id)))
                .isPresent();
    }

    /** As {@link TargetPlanner#furtherApart}, for a group that is empty. */
    Optional<DiskId> takeFurtherApart(PgRow pg, int slot) {
        return taken(pg, TargetPlanner.furtherApart(bounds, pg, slot, slots));
    }

    private boolean hasRoom(DiskRow disk, PgRow pg) {
        return sizes.fits(pg.id(), disk, comingBytes.computeIfAbsent(disk.id(),
                id -> coming.getOrDefault(id, List.of()).stream().mapToLong(sizes.slotBytes()).sum()));
    }

    private Optional<DiskId> taken(PgRow pg, Optional<DiskId> target) {
        target.ifPresent(disk -> count(pg, disk, true));
        return target;
    }

    private void count(PgRow pg, DiskId disk, boolean moving) {
        slots.merge(disk, 1, Integer::sum);
        if (moving) {
            coming.computeIfAbsent(disk, _ -> new ArrayList<>()).add(pg.id());
            comingBytes.remove(disk);
        }
    }
}
