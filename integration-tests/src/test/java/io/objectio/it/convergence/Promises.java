package io.objectio.it.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.common.placement.TargetPlanner;
import io.objectio.meta.state.Counts;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has to be true of a cluster. Each check throws an AssertionError. */
final class Promises {
    private final ModelCluster cluster;
    private final ClusterMap map;
    private final List<NamedShards> blobs;

    Promises(ModelCluster cluster) {
        this.cluster = cluster;
        this.map = cluster.map();
        this.blobs = cluster.blobs();
    }

    void always() {
        each("a shard is not where the rows say", blob -> blob.copies().stream()
                .allMatch(copy -> cluster.disk(copy.disk()).state == DiskState.FAILED || held(copy) || rotten(copy)));
        each("a disk has two of its shards",
                blob -> blob.copies().stream().map(NamedShards.Copy::disk).distinct().count() == blob.copies().size());
    }

    /** While the faults stay. */
    void atRest() {
        always();
        each("it lacks a shard that a free disk could take", blob -> there(blob) == blob.group().slots().size() || !readable(blob)
                || free(blob).allMatch(disk -> keptByAMove(blob, disk))
                || blob.copies().stream().anyMatch(copy -> rotten(copy) && beyondProof(copy.disk())));
        each("rot stays on a disk that takes shards", blob -> !readable(blob)
                || blob.copies().stream().noneMatch(copy -> rotten(copy) && map.writable(copy.disk()) && only(blob, copy)));
        if (map.disks().stream().map(DiskRow::id).noneMatch(this::beyondProof)) {
            countsAreTrue();
        }
        each("it keeps a disk from being drained", blob -> blob.copies().stream().noneMatch(copy -> couldBeDrained(blob, copy)));
    }

    /** At rest, when all disks are well again. */
    void whenAllIsWell() {
        always();
        each("it is not whole", blob -> there(blob) == blob.group().slots().size());
        each("its group still moves", blob -> !blob.group().moving());
        each("a shard is not at home", blob -> blob.row().exceptions().isEmpty() || swapped(blob));
        countsAreTrue();
        each("it has a copy too many", blob -> swapped(blob) || cluster.disks.stream().flatMap(disk -> disk.all().stream())
                .filter(shard -> shard.blob().equals(blob.row().blob())).count() == blob.copies().size());
        Set<BlobId> kept = blobs.stream().map(blob -> blob.row().blob()).collect(Collectors.toSet());
        assertThat(cluster.disks.stream().flatMap(disk -> disk.all().stream()).filter(shard -> !kept.contains(shard.blob())))
                .as("left: of deleted objects").isEmpty();
        each("a host has more of its shards than it may", blob -> TargetPlanner.bound(map, blob.group().scheme())
                .excess(blob.copies().stream().map(copy -> row(copy.disk())).toList()) == 0);
        each("its group stands on fewer hosts or racks than it once did",
                blob -> !cluster.domains(blob.group()).fewerThan(cluster.widest.get(blob.group().id())));
    }

    private void countsAreTrue() {
        Counts told = cluster.read(cluster.leader::health);
        long[] lacking = new long[told.missing().size() + 1];
        blobs.forEach(blob -> lacking[Math.min(lacking.length - 1, blob.group().slots().size() - counted(blob))]++);
        assertThat(Stream.concat(told.missing().stream(), Stream.of(told.lost())).toList())
                .as("operators are told: objects by the shards that they lack")
                .isEqualTo(Arrays.stream(lacking).boxed().toList());
    }

    /** A shard whose new copy has rotted is told as missing, though the disk that it leaves still has it. */
    private int counted(NamedShards blob) {
        Set<ShardId> spoilt = blob.copies().stream()
                .filter(copy -> rotten(copy) && map.there(copy.disk())
                        && blob.group().slots().get(copy.shard().index()).current().equals(copy.disk()))
                .map(NamedShards.Copy::shard).collect(Collectors.toSet());
        return blob.shards(copy -> map.there(copy.disk()) && held(copy) && !spoilt.contains(copy.shard()));
    }

    /** Shards that stand on each other's homes stay there if the first has no disk to step aside to. */
    private boolean swapped(NamedShards blob) {
        return blob.copies().stream().allMatch(copy -> blob.group().names(copy.disk())) && blob.row().exceptions().size() > 1
                && blob.row().exceptions().stream().anyMatch(row -> !couldMove(blob, blob.copies().get(row.index())));
    }

    /** A move that waits for unreadable blobs keeps both of its disks, though this blob may need one of them only. */
    private boolean keptByAMove(NamedShards blob, DiskRow disk) {
        return anyUnreadable() && blob.copies().stream().filter(copy -> map.there(copy.disk()))
                .map(copy -> blob.group().slots().get(copy.shard().index())).anyMatch(slot -> slot.moving() && slot.names(disk.id()));
    }

    /** Not asked where another shard has a stand-in: a slot moves only where all blobs of its group can. */
    private boolean couldBeDrained(NamedShards blob, NamedShards.Copy copy) {
        return row(copy.disk()).state() == DiskState.DRAINING && map.there(copy.disk()) && only(blob, copy) && couldMove(blob, copy)
                && blob.row().exceptions().stream().allMatch(row -> row.index() == copy.shard().index()) && !anyUnreadable();
    }

    /** Repair can neither look at its shards nor have them mended in place: a finding there stays open, and counts, true or not. */
    private boolean beyondProof(DiskId disk) {
        return map.there(disk) && !map.writable(disk) && cluster.cut.equals(List.of(row(disk).osd().name(), ModelRpc.CALLER));
    }

    private boolean anyUnreadable() { return !blobs.stream().allMatch(this::readable); }

    /** To a disk with plenty of room: good shards move slot by slot. */
    private boolean couldMove(NamedShards blob, NamedShards.Copy copy) {
        List<DiskRow> others = blob.copies().stream().filter(other -> !other.shard().equals(copy.shard())).map(other -> row(other.disk()))
                .toList();
        return free(blob).filter(disk -> cluster.disk(disk.id()).limit == ModelDisk.CAPACITY)
                .anyMatch(disk -> TargetPlanner.bound(map, blob.group().scheme()).allows(others, disk));
    }

    private Stream<DiskRow> free(NamedShards blob) {
        return map.disks().stream().filter(disk -> map.writable(disk.id()) && !blob.uses(disk.id()));
    }

    /** No detour is sought for what only a FAILED disk has. */
    private boolean readable(NamedShards blob) {
        return blob.shards(copy -> (cluster.cut.isEmpty() ? map.readable(copy.disk()) : map.there(copy.disk())) && held(copy)) >= blob
                .group().scheme().k();
    }

    private int there(NamedShards blob) { return blob.shards(copy -> map.there(copy.disk()) && held(copy)); }

    private static boolean only(NamedShards blob, NamedShards.Copy copy) {
        return blob.copies().stream().filter(other -> other.shard().equals(copy.shard())).count() == 1;
    }

    private boolean rotten(NamedShards.Copy copy) { return cluster.disk(copy.disk()).rotten.contains(copy.shard()); }

    private boolean held(NamedShards.Copy copy) { return cluster.disk(copy.disk()).shards.contains(copy.shard()); }

    private DiskRow row(DiskId disk) { return map.disk(disk).orElseThrow(); }

    private void each(String otherwise, Predicate<NamedShards> kept) {
        for (NamedShards blob : blobs) {
            if (!kept.test(blob)) {
                throw new AssertionError(otherwise + ": " + blob.row().blob() + " of " + blob.group() + " with " + blob.row().exceptions());
            }
        }
    }
}
