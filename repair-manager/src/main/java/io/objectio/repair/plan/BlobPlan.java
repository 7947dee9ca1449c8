package io.objectio.repair.plan;

import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import java.util.ArrayList;
import java.util.List;

/**
 * What to do for one blob, in one reading.
 *
 * @param blob    its rows, as the plan was made from them
 * @param sources where good shards may be read, in the order to ask
 * @param away    are there shards that nobody wants made anew and that cannot be asked, as their disks are away?
 * @param targets shards to make; none: nothing to do
 * @param stuck   shards that are not good and that no disk can take now, with the reason for each
 */
public record BlobPlan(RepairBlob blob, List<Place> sources, boolean away, List<Target> targets, List<Stuck> stuck) {
    public BlobPlan {
        sources = List.copyOf(sources);
        targets = List.copyOf(targets);
        stuck = List.copyOf(stuck);
    }

    /** Who has to be told when the shard is durable. */
    public enum Purpose {
        /** The slot's cursor passes the blob. */
        ADVANCE,
        /** An exception row closes or changes. */
        PLACE,
        /** The state names a disk whose copy is damaged, gone or in the way, and is to name this one instead. */
        REPLACE,
        /** Nobody: the shard is where it should be, it was only not good there. */
        MEND
    }

    /** A shard to make, and what for. */
    public record Target(Place place, Purpose purpose) {}

    /** A shard that has to wait. */
    public record Stuck(int index, String why) {}

    public ShardId shard(int index) { return new ShardId(blob.row().pg(), blob.row().blob(), index); }

    /** Its OSD makes all the shards, as a rule. Only where there are targets. */
    public Place firstTarget() {
        return targets.getFirst().place();
    }

    /** Are there k sources, not counting those that are only searched for? */
    public boolean hopeful(CodingScheme scheme) {
        return sources.stream().map(Place::index).distinct()
                .filter(index -> blob.row().exceptions().stream().noneMatch(row -> row.index() == index && row.elsewhere().isEmpty()))
                .count() >= scheme.k();
    }

    /** What the OSD that makes them is asked. */
    public RebuildBlob request(CodingScheme scheme) {
        List<Place> places = new ArrayList<>(targets.size());
        for (Target target : targets) {
            places.add(target.place());
        }
        BlobRow row = blob.row();
        return new RebuildBlob(row.pg(), row.blob(), row.length(), row.pgEpoch(), row.shardCrcs(), scheme, sources, places);
    }
}
