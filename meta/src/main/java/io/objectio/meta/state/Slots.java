package io.objectio.meta.state;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the shards of a blob are, as far as it differs from the slots of its group. Blobs that have this in common are counted together, so that
 * what is lost of them at this moment is computed and not searched.
 *
 * <pre>missing slots 4 | settled slots 4 | for each shard elsewhere, by index: slot 1 | disk 16 | incarnation 8;   a bit for each slot</pre>
 *
 * @param missing   nowhere
 * @param settled   without exception row, behind the cursor of a moving slot
 * @param elsewhere where exception rows say
 */
public record Slots(int missing, int settled, List<At> elsewhere) {
    /** A shard on the life of a disk. */
    public record At(int slot, DiskId disk, Incarnation incarnation) {}

    public Slots { elsewhere = List.copyOf(elsewhere); }

    /** exceptions: all of the blob, in order of index. */
    static Slots of(PgRow pg, BlobId blob, List<ShardException> exceptions) {
        int missing = 0;
        int named = 0;
        List<At> elsewhere = new ArrayList<>();
        for (ShardException exception : exceptions) {
            named |= 1 << exception.index();
            if (exception.elsewhere().isPresent()) {
                elsewhere.add(new At(exception.index(), exception.elsewhere().get().disk(), exception.elsewhere().get().incarnation()));
            } else {
                missing |= 1 << exception.index();
            }
        }
        int settled = 0;
        for (int slot = 0; slot < pg.slots().size(); slot++) {
            settled |= pg.slots().get(slot).settled(blob) ? 1 << slot : 0;
        }
        return new Slots(missing, settled & ~named, elsewhere);
    }

    /** The shards that are not there at this moment, a bit for each: nowhere, or only on disks that are FAILED, AWAY, of a DOWN OSD or of another life. */
    public int gone(ClusterMap map, PgRow pg) {
        int gone = missing;
        int named = missing;
        for (At at : elsewhere) {
            named |= 1 << at.slot();
            boolean good = map.there(at.disk())
                    && map.disk(at.disk()).map(DiskRow::incarnation).filter(at.incarnation()::equals).isPresent();
            gone |= good ? 0 : 1 << at.slot();
        }
        for (int index = 0; index < pg.slots().size(); index++) {
            int bit = 1 << index;
            Slot slot = pg.slots().get(index);
            if ((named & bit) == 0) {
                boolean onCurrent = (!slot.moving() || (settled & bit) != 0) && map.there(slot.current());
                boolean onPrevious = slot.previous().filter(disk -> map.there(disk)).isPresent();
                gone |= onCurrent || onPrevious ? 0 : bit;
            }
        }
        return gone;
    }

    /** Is a shard gone or due to leave its stand-in, and does a disk that has none of the good ones take shards? Repair may still find that disk unfit. */
    boolean placeable(ClusterMap map, SpreadBounds bounds, PgRow pg, int gone) {
        boolean due = gone != 0 || elsewhere.stream().anyMatch(at -> map.writable(pg.slots().get(at.slot()).current())
                || map.disk(at.disk()).filter(disk -> disk.state() == DiskState.DRAINING).isPresent());
        return due
                ? map.writableDisks().stream().anyMatch(disk -> free(pg, gone, disk))
                : elsewhere.stream().anyMatch(at -> canBeSpread(map, bounds, pg, at));
    }

    private boolean free(PgRow pg, int gone, DiskRow disk) {
        return IntStream.range(0, pg.slots().size()).noneMatch(index -> (gone >>> index & 1) == 0 && home(pg, index).equals(disk.id()));
    }

    /** Has the failure domain of a stand-in more of the shards than can be spared, while another could take one? */
    private boolean canBeSpread(ClusterMap map, SpreadBounds bounds, PgRow pg, At at) {
        List<DiskRow> others = IntStream.range(0, pg.slots().size()).filter(index -> index != at.slot())
                .mapToObj(index -> map.disk(home(pg, index))).flatMap(Optional::stream).toList();
        return map.disk(at.disk()).filter(disk -> !bounds.of(pg.scheme()).allows(others, disk)).isPresent()
                && bounds.takers(pg, others).anyMatch(disk -> free(pg, 0, disk));
    }

    /** How many of the shards are on that disk and nowhere else yet: of a slot that moves from it, those that the new disk lacks. */
    int on(PgRow pg, DiskId disk) {
        int count = 0;
        for (int index = 0; index < pg.slots().size(); index++) {
            count += (missing >>> index & 1) == 0 && home(pg, index).equals(disk) ? 1 : 0;
        }
        return count;
    }

    /** Where a shard that is not missing lies; of a slot that moves: the old disk, until the new one has it. */
    DiskId home(PgRow pg, int index) {
        Slot slot = pg.slots().get(index);
        return elsewhere(index).map(At::disk).orElse(settled(index) ? slot.current() : slot.previous().orElse(slot.current()));
    }

    /** Every disk whose loss may change what is {@link #gone}. */
    List<DiskId> disks(PgRow pg) {
        return Stream.concat(pg.disks(), elsewhere.stream().map(At::disk)).toList();
    }

    Slots without(int slot) { return new Slots(missing | 1 << slot, settled, elsewhere); }

    Slots withoutSettled(int slot) { return new Slots(missing, settled & ~(1 << slot), elsewhere); }

    boolean settled(int slot) { return (settled >>> slot & 1) != 0; }

    Optional<At> elsewhere(int slot) { return elsewhere.stream().filter(at -> at.slot() == slot).findFirst(); }

    FieldWriter put(FieldWriter out) {
        out.i32(missing).i32(settled);
        for (At at : elsewhere) {
            Fields.putDisk(out.u8(at.slot()), at.disk());
            Fields.putIncarnation(out, at.incarnation());
        }
        return out;
    }

    static Slots get(FieldReader in) {
        int missing = in.i32();
        int settled = in.i32();
        List<At> elsewhere = new ArrayList<>();
        while (in.remaining() > 0) {
            int slot = in.u8();
            DiskId disk = Fields.getDisk(in);
            elsewhere.add(new At(slot, disk, Fields.getIncarnation(in)));
        }
        return new Slots(missing, settled, elsewhere);
    }
}
