package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.store.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How shards lie over the failure domains: by the counts, so with stand-ins and losses, of which the groups' rows know nothing. Valid as long as its reader; one thread. */
public final class ShardSpread {
    private record Alike(PgId pg, Slots slots) {}

    private final Rows rows;
    private final ClusterMap map;
    private final SpreadBounds bounds;
    private final List<Loss> losses;

    ShardSpread(Rows rows, ClusterMap map) {
        this.rows = rows;
        this.map = map;
        this.bounds = new SpreadBounds(map);
        this.losses = CountCatalog.losses(rows, map);
    }

    /** Objects that lack no shard and would not survive one failure domain, though the disks allow better. */
    public long exposedObjects() {
        return losses.stream().filter(loss -> loss.slots().gone(map, group(loss.pg())) == 0 && excess(loss) > 0)
                .mapToLong(loss -> loss.sum().pairs()).sum();
    }

    /** So many shards of objects have to move at least: they are on stand-ins, or a failure domain holds more than could be spared. */
    public long misplacedShards() {
        return losses.stream().mapToLong(loss -> Math.max(onStandIns(loss), excess(loss))
                * (loss.sum().blobs() - loss.sum().garbage())).sum();
    }

    /** Of the groups that have blobs. */
    public Map<PgId, Long> objectsByGroup() {
        return losses.stream().collect(Collectors.toMap(Loss::pg, loss -> loss.sum().pairs(), Long::sum));
    }

    /** All objects, with these damaged shards taken for missing ones. */
    public List<LayoutCheck.Holding> holdings(List<DamagedBlob> damaged) {
        Map<Alike, Long> objects = new HashMap<>();
        losses.forEach(loss -> objects.put(new Alike(loss.pg(), loss.slots()), loss.sum().pairs()));
        for (DamagedBlob blob : damaged) {
            Slots slots = BlobCatalog.slots(rows, blob.pg(), blob.blob());
            objects.merge(new Alike(blob.pg(), slots), (long) -blob.owners(), Long::sum);
            for (var shard : blob.shards()) {
                slots = slots.without(shard.shard().index());
            }
            objects.merge(new Alike(blob.pg(), slots), (long) blob.owners(), Long::sum);
        }
        List<LayoutCheck.Holding> holdings = new ArrayList<>();
        objects.forEach((alike, count) -> {
            PgRow pg = group(alike.pg());
            holdings.add(new LayoutCheck.Holding(pg, count, alike.slots().disks(pg),
                    after -> pg.slots().size() - Integer.bitCount(alike.slots().gone(after, pg))));
        });
        return holdings;
    }

    /** Not those that are gone: they are missing. */
    private long onStandIns(Loss loss) {
        PgRow pg = group(loss.pg());
        int gone = loss.slots().gone(map, pg);
        return loss.slots().elsewhere().stream()
                .filter(at -> (gone >>> at.slot() & 1) == 0 && !at.disk().equals(pg.slots().get(at.slot()).current())).count();
    }

    private long excess(Loss loss) {
        PgRow pg = group(loss.pg());
        return bounds.of(pg.scheme())
                .excess(IntStream.range(0, pg.slots().size()).filter(index -> (loss.slots().missing() >>> index & 1) == 0)
                        .mapToObj(index -> map.disk(loss.slots().home(pg, index))).flatMap(Optional::stream).toList());
    }

    private PgRow group(PgId pg) { return map.pg(pg).orElseThrow(); }
}
