package io.objectio.osd.store;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** What is asked of a disk's shards, on its read threads; the answers of {@link DiskStore}. Any thread. */
final class ShardReads {
    private final StoreParts parts;
    private final StoreGate gate;
    private final ShardReader reader;
    private final SmallShardsReader smallReader;
    private final Inventory inventory;
    private final AtomicLong served = new AtomicLong();

    ShardReads(StoreParts parts, StoreGate gate, ShardReader reader, Inventory inventory) {
        this.parts = parts;
        this.gate = gate;
        this.reader = reader;
        this.inventory = inventory;
        this.smallReader = new SmallShardsReader(parts);
    }

    long served() { return served.get(); }

    CompletableFuture<ShardRead> read(ShardId shard, long offset, int length) {
        Optional<ShardRead> known = refused(shard, offset, length).or(() -> reader.readCached(shard, offset, length));
        return parts.way().ofClient(known.isPresent()
                ? CompletableFuture.completedFuture(known.get())
                : read(shard, parts.reads(), () -> reader.read(shard, offset, length, false)));
    }

    CompletableFuture<ShardRead> readInBackground(ShardId shard, long offset, int length) {
        Optional<ShardRead> refused = refused(shard, offset, length);
        return refused.isPresent()
                ? CompletableFuture.completedFuture(refused.get())
                : read(shard, parts.backgroundReads(), () -> parts.way().withArm(() -> reader.read(shard, offset, length, true)));
    }

    private Optional<ShardRead> refused(ShardId shard, long offset, int length) {
        if (offset < 0 || offset % Crc.GRANULE_BYTES != 0 || length < 1 || length > DiskStore.MAX_READ_BYTES) {
            throw new IllegalArgumentException("read of " + length + " bytes at " + offset + " of " + shard);
        }
        Optional<ShardRead> refused = gate.unlessServing((state, why) -> new ShardRead.Unavailable(shard, state, why));
        if (refused.isEmpty()) {
            served.incrementAndGet();
        }
        return refused;
    }

    private CompletableFuture<ShardRead> read(ShardId shard, WorkPool pool, Supplier<ShardRead> read) {
        return pool.submit(read, why -> new ShardRead.Unavailable(shard, gate.state(), why))
                .orElseGet(() -> CompletableFuture.completedFuture(new ShardRead.Busy(shard)));
    }

    CompletableFuture<ShardsRead> readSmall(List<ShardId> shards) {
        if (gate.unlessServing((_, _) -> true).isPresent()) {
            return CompletableFuture.completedFuture(ShardsRead.nothing(shards.size()));
        }
        served.addAndGet(shards.size());
        return parts.backgroundReads()
                .submit(() -> parts.way().withArm(() -> smallReader.read(shards)), _ -> ShardsRead.nothing(shards.size()))
                .orElseGet(() -> CompletableFuture.completedFuture(ShardsRead.nothing(shards.size())));
    }

    CompletableFuture<Set<ShardId>> unknown(List<ShardId> shards) {
        if (gate.unlessServing((_, _) -> true).isPresent()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        return parts.backgroundReads().<Set<ShardId>>submit(() -> smallReader.unknown(shards), _ -> Set.of())
                .orElseGet(() -> CompletableFuture.completedFuture(Set.of()));
    }

    CompletableFuture<ShardLookup> describe(ShardId shard) {
        Optional<ShardLookup> refused = gate.unlessServing((state, why) -> new ShardLookup.Unavailable(shard, state, why));
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(refused.get());
        }
        return parts.reads().<ShardLookup>submit(() -> reader.describe(shard), why -> new ShardLookup.Unavailable(shard, gate.state(), why))
                .orElseGet(() -> CompletableFuture.completedFuture(new ShardLookup.Busy(shard)));
    }

    CompletableFuture<ShardVerification> verify(ShardId shard) {
        Optional<ShardVerification> refused = gate.unlessServing((state, why) -> new ShardVerification.Unavailable(shard, state, why));
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(refused.get());
        }
        return parts.backgroundReads()
                .<ShardVerification>submit(() -> reader.verify(shard), why -> new ShardVerification.Unavailable(shard, gate.state(), why))
                .orElseGet(() -> CompletableFuture.completedFuture(new ShardVerification.Busy(shard)));
    }

    CompletableFuture<List<ShardEntry>> list(Optional<ShardId> after, int limit, boolean lookAtFiles) {
        if (limit < 1 || limit > 10_000) {
            throw new IllegalArgumentException("a page of " + limit + " shards is outside 1..10000");
        }
        // No page is something else than an empty one, which says that there is nothing behind.
        return parts.backgroundReads().<Listed>submit(() -> listNow(after, limit, lookAtFiles), why -> new Listed(List.of(), why))
                .map(queued -> queued.thenApply(Listed::page))
                .orElseGet(() -> CompletableFuture.failedFuture(new NotListedException("the read queue is full or closed")));
    }

    /** givenUp: why there is no page; empty: there is one. */
    private record Listed(List<ShardEntry> entries, String givenUp) {
        List<ShardEntry> page() {
            if (!givenUp.isEmpty()) {
                throw new NotListedException(givenUp);
            }
            return entries;
        }
    }

    private Listed listNow(Optional<ShardId> after, int limit, boolean lookAtFiles) {
        try {
            return new Listed(inventory.page(after, limit, lookAtFiles), "");
        } catch (NotListedException e) {
            return new Listed(List.of(), String.valueOf(e.getMessage()));
        } catch (DiskIoException e) {
            parts.health().readFailed(e);
            return new Listed(List.of(), "no inventory: " + e.getMessage());
        } catch (IndexException e) {
            parts.health().report(e.event(DiskEvent.READ_ERROR), String.valueOf(e.getMessage()));
            return new Listed(List.of(), "no inventory: " + e.getMessage());
        }
    }
}
