package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Shards of known blobs that are not where the rows say: they were moved or made anew in the part of the log that was lost. The rows are told what the disks
 * have, and repair does the rest. Blocking: for virtual threads.
 */
final class StrayShards {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Blobs of a group that one look-up answers. */
    private static final int LOOK_UP = 1_000;

    /** named: the disk that lacks it or is gone; empty where the rows have it as MISSING. found: where the shard is, if anywhere. */
    private record Stray(ShardId shard, Optional<DiskId> named, Optional<DiskId> found) {}

    private record Looked(List<Stray> strays, long losses) {}

    private final FreshReads reads;
    private final MetaLog metaLog;
    private final Rpc rpc;

    StrayShards(FreshReads reads, MetaLog metaLog, Rpc rpc) {
        this.reads = reads;
        this.metaLog = metaLog;
        this.rpc = rpc;
    }

    /** How many there are, and were mended unless this is a dry run. */
    int mend(ClusterMap map, Inventories.Page page, boolean dryRun) {
        Looked looked = reads.view(reader -> new Looked(strays(reader, map, page), reader.lossesSeen())).join();
        List<Stray> sure = looked.strays().stream()
                .filter(stray -> stray.named().filter(map::there).map(disk -> lacks(map, disk, stray.shard())).orElse(true)).toList();
        if (!dryRun) {
            Map<DiskId, List<ShardId>> lost = new HashMap<>();
            sure.forEach(stray -> stray.named().ifPresent(disk -> lost.computeIfAbsent(disk, _ -> new ArrayList<>()).add(stray.shard())));
            lost.forEach((disk, shards) -> map.disk(disk).ifPresent(row -> lost(row, shards)));
            long losses = reads.view(MetaReader::lossesSeen).join();
            CompletableFuture<?>[] placed = sure.stream().flatMap(stray -> stray.found().flatMap(map::disk)
                    .map(row -> submit(new Mutation.ShardPlaced(stray.shard(), row.id(), row.incarnation(), losses))).stream())
                    .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(placed).join();
        }
        return sure.size();
    }

    private void lost(DiskRow disk, List<ShardId> shards) {
        for (int from = 0; from < shards.size(); from += Mutation.ShardsLost.MAX_SHARDS) {
            submit(new Mutation.ShardsLost(disk.id(), disk.incarnation(),
                    shards.subList(from, Math.min(shards.size(), from + Mutation.ShardsLost.MAX_SHARDS)))).join();
        }
    }

    private CompletableFuture<?> submit(Mutation mutation) { return metaLog.submit(new Command.Outside(mutation)); }

    private static List<Stray> strays(MetaReader reader, ClusterMap map, Inventories.Page page) {
        Map<PgId, Map<BlobId, Inventories.Blob>> groups = new HashMap<>();
        page.blobs().forEach(blob -> groups.computeIfAbsent(blob.pg(), _ -> new HashMap<>()).put(blob.blob(), blob));
        List<Stray> strays = new ArrayList<>();
        groups.forEach((pg, blobs) -> {
            List<BlobId> all = List.copyOf(blobs.keySet());
            for (int from = 0; from < all.size(); from += LOOK_UP) {
                List<BlobId> some = all.subList(from, Math.min(all.size(), from + LOOK_UP));
                if (reader.answer(new MetaRequest.GetRepairBlobs(pg, some)) instanceof MetaResponse.RepairBlobs rows) {
                    rows.blobs()
                            .forEach(row -> strays(map, rows.group(), row, Objects.requireNonNull(blobs.get(row.row().blob())), page,
                                    strays));
                }
            }
        });
        return strays;
    }

    private static void strays(ClusterMap map, PgRow group, RepairBlob row, Inventories.Blob there, Inventories.Page page,
            List<Stray> strays) {
        for (int index = 0; index < group.slots().size(); index++) {
            ShardId shard = there.shard(index);
            List<Inventories.Copy> copies = there.copies().stream().filter(copy -> copy.index() == shard.index()).toList();
            List<DiskId> holders = copies.stream().map(Inventories.Copy::disk).toList();
            Optional<DiskId> found = copies.stream().filter(copy -> copy.crc() == row.row().shardCrcs().get(shard.index()))
                    .map(Inventories.Copy::disk).filter(map::there).findFirst();
            Predicate<DiskId> lacking = disk -> page.asked().contains(disk) && !holders.contains(disk);
            Optional<DiskId> named = ObjectNames.place(group, row, index);
            if (named.filter(lacking).isPresent() || (found.isPresent() && named.filter(map::there).isEmpty())) {
                strays.add(new Stray(shard, named, found));
            }
            if (row.row().exceptions().stream().noneMatch(exception -> exception.index() == shard.index())) {
                // The rows count on the disk that a move is leaving, too.
                group.slots().get(index).previous().filter(lacking).filter(left -> !named.equals(Optional.of(left)))
                        .ifPresent(left -> strays.add(new Stray(shard, Optional.of(left), Optional.empty())));
            }
        }
    }

    /** The disk is asked once more: the shard may have come between its list and the rows. */
    private boolean lacks(ClusterMap map, DiskId disk, ShardId shard) {
        Optional<String> address = map.disk(disk).map(DiskRow::osd).flatMap(map::osd).map(OsdRow::address);
        return address.isPresent() && rpc.call(address.get(), new OsdRequest.VerifyShards(disk, List.of(shard)), DEADLINE)
                .handle((answer, _) -> answer instanceof OsdResponse.Verified(var checks) && checks.size() == 1
                        && checks.getFirst() instanceof ShardCheck.Missing)
                .join();
    }
}
