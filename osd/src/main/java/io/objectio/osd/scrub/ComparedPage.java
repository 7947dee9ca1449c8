package io.objectio.osd.scrub;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import io.objectio.protocol.meta.MetaRequest.CompareInventory;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * What no walk of a disk meets: shards that the metadata has there and the disk knows nothing of (R10), and those that are sound and not the committed ones (R8).
 *
 * @param next empty if the page is compared to its end; else to be asked again behind this
 */
record ComparedPage(List<ShardId> absent, List<ShardId> different, Optional<ShardId> next) {
    /**
     * Blocks.
     *
     * @param page all that the disk has listed from some place at or before after; empty: it has nothing behind
     * @throws ExecutionException meta or the disk has not answered; try again
     */
    static ComparedPage of(DiskStore store, Findings meta, Optional<ShardId> after, List<ShardEntry> page)
            throws InterruptedException, ExecutionException {
        List<ShardId> listed = page.stream().map(ShardEntry::shard).toList();
        Optional<ShardId> upTo = listed.isEmpty() ? Optional.empty() : Optional.of(listed.getLast());
        CrcList crcs = CrcList.of(page.stream().mapToInt(ShardEntry::shardCrc).toArray());
        InventoryCompared answer = meta.compare(new CompareInventory(store.identity().disk(), after, upTo, listed, crcs)).get();
        List<ShardId> absent = new ArrayList<>();
        List<ShardId> different = new ArrayList<>();
        for (ShardId shard : answer.missing()) {
            int at = listed.indexOf(shard);
            if (at >= 0 && !page.get(at).lost()) {
                different.add(shard);
            } else if (at < 0 && isAbsent(store, shard)) {
                absent.add(shard);
            }
        }
        return new ComparedPage(absent, different, answer.next());
    }

    /** It may have come since the page was listed. */
    private static boolean isAbsent(DiskStore store, ShardId shard) throws InterruptedException, ExecutionException {
        return switch (store.verify(shard).get()) {
            case ShardVerification.Absent _,ShardVerification.Corrupt _ -> true;
            case ShardVerification.Intact _ -> false;
            case ShardVerification.Busy _,ShardVerification.Unavailable _ ->
                throw new ExecutionException(new IllegalStateException("the disk does not answer now"));
        };
    }
}
