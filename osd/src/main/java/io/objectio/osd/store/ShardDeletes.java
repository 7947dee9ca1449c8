package io.objectio.osd.store;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.segment.LogEntry;
import io.objectio.osd.segment.LogOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Deletes shards: tombstones first, and when those are durable the files of large ones. A log takes far more tombstones in a second than a disk removes files,
 * so the caller waits for these too, and they go one at a time on a thread that no client needs. What a crash or a close leaves is for {@link LargeFiles}. Any thread.
 */
final class ShardDeletes {
    private final StoreParts parts;
    private final StoreGate gate;
    private final Runnable deleted;

    /** deleted: run after each deletion that the log has. */
    ShardDeletes(StoreParts parts, StoreGate gate, Runnable deleted) {
        this.parts = parts;
        this.gate = gate;
        this.deleted = deleted;
    }

    CompletableFuture<List<DeleteResult>> delete(List<ShardId> shards) {
        Queue<Path> files = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<DeleteResult>> results = shards.stream().map(shard -> delete(shard, files::add)).toList();
        return CompletableFuture.allOf(results.toArray(new CompletableFuture<?>[0])).thenCompose(_ -> remove(files))
                .thenApply(_ -> results.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<DeleteResult> delete(ShardId shard, Consumer<Path> leftFile) {
        Optional<DeleteResult> refused = gate.unlessDeleting((state, why) -> new DeleteResult.Unavailable(shard, state, why));
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(refused.get());
        }
        Optional<CompletableFuture<LogOutcome>> outcome = parts.log().submit(new LogEntry.Delete(shard));
        if (outcome.isEmpty()) {
            return CompletableFuture.completedFuture(new DeleteResult.Busy(shard));
        }
        return outcome.get().thenApply(done -> switch (done) {
            case LogOutcome.Done(Optional<IndexEntry> replaced) -> {
                deleted.run();
                replaced.filter(entry -> entry.kind() == IndexEntry.Kind.LARGE)
                        .map(entry -> parts.layout().largeFile(shard, entry.fileNumber())).ifPresent(leftFile);
                yield new DeleteResult.Deleted(shard, replaced.isPresent());
            }
            case LogOutcome.Nothing _ -> new DeleteResult.Deleted(shard, false);
            case LogOutcome.Different _ -> throw new IllegalStateException("a deletion compares no bytes");
            case LogOutcome.NoSpace(String why) -> new DeleteResult.Unavailable(shard, gate.state(), why);
            case LogOutcome.Refused(String why) -> new DeleteResult.Unavailable(shard, gate.state(), why);
            case LogOutcome.Unknown(String why) -> new DeleteResult.Unavailable(shard, gate.state(), why);
        });
    }

    /** Says whether all were tried. */
    private CompletableFuture<Boolean> remove(Queue<Path> files) {
        return files.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : parts.backgroundFiles().submit(() -> unlink(files), _ -> false).orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private boolean unlink(Queue<Path> files) {
        while (!files.isEmpty() && gate.mayDelete()) {
            try {
                LargeFiles.unlink(parts.io(), files.remove());
            } catch (DiskIoException e) {
                parts.health().writeFailed(e);
            }
        }
        return files.isEmpty();
    }
}
