package io.objectio.osd.service;

import io.objectio.common.id.ShardId;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.NotListedException;
import io.objectio.osd.store.ShardEntry;
import io.objectio.protocol.osd.OsdResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A page of a disk's inventory. What is lost is left out: it counts as missing. */
final class InventoryPage {
    /** 10,000 rows of 37 bytes fit a frame many times. */
    static final int MAX_LIMIT = 10_000;

    private InventoryPage() {}

    /** The last page is the one with more = false; every other one has at least one row, from which the next page begins. */
    static CompletableFuture<OsdResponse> read(DiskStore store, Optional<ShardId> after, int limit, boolean lookAtFiles) {
        return store.list(after, limit, lookAtFiles).thenCompose(entries -> {
            boolean more = entries.size() == limit;
            List<OsdResponse.ShardEntry> shards = entries.stream().filter(entry -> !entry.lost())
                    .map(entry -> new OsdResponse.ShardEntry(entry.shard(), entry.length(), entry.shardCrc())).toList();
            if (shards.isEmpty() && more) {
                ShardEntry last = entries.getLast();
                return read(store, Optional.of(last.shard()), limit, lookAtFiles);
            }
            return CompletableFuture.completedFuture(new OsdResponse.ShardPage(shards, more));
        }).exceptionallyCompose(failure -> failure.getCause() instanceof NotListedException why
                ? CompletableFuture.completedFuture(Reasons.unavailable(store.stats().state(), String.valueOf(why.getMessage())))
                : CompletableFuture.failedFuture(failure));
    }
}
