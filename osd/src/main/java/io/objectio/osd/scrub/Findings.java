package io.objectio.osd.scrub;

import io.objectio.common.id.ShardId;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.MetaRequest.CompareInventory;
import io.objectio.protocol.meta.MetaResponse.InventoryCompared;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The metadata service as a scrub needs it. Threads: any; must not wait. */
public interface Findings {
    /** Fails if it does not answer in time. */
    CompletableFuture<InventoryCompared> compare(CompareInventory page);

    /** Shards that cannot be read any more, some of them more than once. Ends when the metadata service has answered, however long that takes. */
    CompletableFuture<Void> damaged(DiskStore store, List<ShardId> shards);

    /** Shards that repair is to compare with their commits; at most a page. Fails if it does not answer in time. */
    CompletableFuture<?> doubted(DiskStore store, List<ShardId> shards);
}
