package io.objectio.common.placement;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;

/** A slot of a placement group that is to go from one disk to another. */
public record SlotMove(PgId pg, int slot, DiskId from, DiskId to) {
    /** OVERTAKEN: since it was planned, one of its disks has gone, or repair has changed its group so that it cannot be made. */
    public enum Stage {
        WAITING, MOVING, DONE, OVERTAKEN
    }

    /** bounds: of that map. */
    public Stage stage(ClusterMap map, SpreadBounds bounds) {
        return map.pg(pg).filter(group -> slot < group.slots().size()).map(group -> {
            Slot now = group.slots().get(slot);
            if (now.current().equals(to)) {
                return now.moving() ? Stage.MOVING : Stage.DONE;
            }
            return now.equals(Slot.of(from)) && map.there(from) && bounds.mayTake(group, slot, to) ? Stage.WAITING : Stage.OVERTAKEN;
        }).orElse(Stage.OVERTAKEN);
    }
}
