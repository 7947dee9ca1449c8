package io.objectio.osd.scrub;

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
 * What the metadata has on a disk and the disk knows nothing of (R10). No walk of the disk meets those.
 *
 * @param next empty if the page is compared to its end; else to be asked again behind this
 */
record AbsentShards(List<ShardId> shards, Optional<ShardId> next) {
    /**
     * Blocks.
     *
     * @param page all that the disk has listed from some place at or before after; empty: it has nothing behind
     * @throws ExecutionException meta or the disk has not answered; try again
     */
    static AbsentShards among(DiskStore store, Findings meta, Optional<ShardId> after, List<ShardEntry> page)
            throws InterruptedException, ExecutionException {
        List<ShardId> listed = page.stream().map(ShardEntry::shard).toList();
        Optional<ShardId> upTo = listed.isEmpty() ? Optional.empty() : Optional.of(listed.getLast());
        InventoryCompared answer = meta.compare(new CompareInventory(store.identity().disk(), after, upTo, listed)).get();
        List<ShardId> absent = new ArrayList<>();
        for (ShardId shard : answer.missing()) {
            // It may have come since the page was listed.
            switch (store.verify(shard).get()) {
                case ShardVerification.Absent _,ShardVerification.Corrupt _ -> absent.add(shard);
                case ShardVerification.Intact _ -> {
                }
                case ShardVerification.Busy _,ShardVerification.Unavailable _ ->
                    throw new ExecutionException(new IllegalStateException("the disk does not answer now"));
            }
        }
        return new AbsentShards(absent, answer.next());
    }
}
