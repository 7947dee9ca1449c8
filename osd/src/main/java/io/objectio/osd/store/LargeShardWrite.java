package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.segment.LogEntry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shard of 1 MiB or more: a file that is written as the cells come. At the end the file is synced, then its directory, and then the shard
 * begins to exist by a record in the log. Until that record is durable the file is nothing, and {@link LargeFiles} removes it after the next start.
 *
 * <p>A smaller one that found no memory is spilled: its file is not synced, but read back for the log and removed (decision 0036).
 *
 * <p>Steps run one after another on the disk's file threads; the chain's tail is the last step's result, and a bad one runs through to the end.
 */
final class LargeShardWrite implements ShardWrite {
    /** What a write needs of its store. */
    record Surroundings(DiskIo io, DiskLayout layout, LargeDirectories directories, DiskHealth health, Semaphore cells,
            SpilledShards spilled,
            Function<LogEntry.Write, CompletableFuture<WriteResult>> appendToLog) {
        Surroundings appendingBy(Function<LogEntry.Write, CompletableFuture<WriteResult>> other) {
            return new Surroundings(io, layout, directories, health, cells, spilled, other);
        }
    }

    /** How a cell gets into the file. */
    interface CellWriter {
        CellWriter AT_ONCE = (file, cell, offset) -> {
            file.write(cell, offset);
            return false;
        };

        /** True if the file was synced after the cell. */
        boolean write(DiskFile file, ByteBuffer cell, long offset) throws DiskIoException;
    }

    private static final Logger log = LoggerFactory.getLogger(LargeShardWrite.class);

    private final Surroundings store;
    private final WorkPool pool;
    private final CellWriter writer;
    private final ShardHead head;
    private final long fileNumber;
    private final Runnable onEnd;
    private final CellCheck check;
    private final Path path;
    /** Of steps that have not ended, by number of the step. */
    private final Map<Long, CompletableFuture<WriteResult>> unanswered = new HashMap<>();
    private long steps;
    private CompletableFuture<WriteResult> tail;
    private Optional<WriteResult> refused = Optional.empty();
    private boolean finishing;
    /** Touched by the steps alone. */
    private Optional<DiskFile> file = Optional.empty();
    private boolean synced;

    LargeShardWrite(Surroundings store, WorkPool pool, CellWriter writer, CellCheck check, long fileNumber, Runnable onEnd) {
        this.store = store;
        this.pool = pool;
        this.writer = writer;
        this.head = check.head();
        this.fileNumber = fileNumber;
        this.onEnd = onEnd;
        this.check = check;
        this.path = store.layout().largeFile(head.shard(), fileNumber);
        this.tail = CompletableFuture.completedFuture(new WriteResult.Taken(head.shard(), 0));
    }

    @Override
    public ShardHead head() { return head; }

    private ShardId shard() { return head.shard(); }

    private boolean spills() { return head.length() < DiskStore.LARGE_SHARD_BYTES; }

    @Override
    public synchronized CompletableFuture<WriteResult> append(CrcList granuleCrcs, Payload cell) {
        if (refused.isEmpty() && finishing) {
            refused = Optional.of(new WriteResult.BadLength(shard(), "a cell after the end"));
        }
        if (refused.isPresent()) {
            cell.release();
            return CompletableFuture.completedFuture(refused.get());
        }
        long offset = check.received();
        Optional<WriteResult> bad = check.accept(granuleCrcs, cell.bytes());
        if (bad.isEmpty() && !store.cells().tryAcquire()) {
            bad = Optional.of(new WriteResult.Busy(shard(), "too many cells wait for the disk"));
        }
        if (bad.isPresent()) {
            cell.release();
            giveUp(bad.get());
            return CompletableFuture.completedFuture(bad.get());
        }
        return step(before -> {
            try {
                return CompletableFuture.completedFuture(before instanceof WriteResult.Taken ? write(cell, offset) : before);
            } finally {
                store.cells().release();
                cell.release();
            }
        });
    }

    @Override
    public synchronized CompletableFuture<WriteResult> finish(int shardCrc, Bytes manifest) {
        ShardHead sealed = head.sealedWith(manifest);
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(refused.get());
        }
        Optional<WriteResult> bad = finishing
                ? Optional.of(new WriteResult.BadLength(shard(), "finished twice"))
                : check.complete(shardCrc);
        if (bad.isPresent()) {
            giveUp(bad.get());
            return CompletableFuture.completedFuture(bad.get());
        }
        finishing = true;
        return step(before -> before instanceof WriteResult.Taken ? complete(shardCrc, sealed) : discard(before));
    }

    @Override
    public synchronized void abandon() {
        if (!finishing && refused.isEmpty()) {
            giveUp(new WriteResult.Abandoned(shard()));
        }
    }

    /** The disk hangs: answers who waits. The steps go on if the disk ever does. */
    synchronized void answerHung(WriteResult result) {
        for (CompletableFuture<WriteResult> answer : unanswered.values()) {
            answer.complete(result);
        }
        unanswered.clear();
    }

    private void giveUp(WriteResult why) {
        refused = Optional.of(why);
        if (!finishing) {
            finishing = true;
            CompletableFuture<WriteResult> discarded = step(_ -> discard(why));
            log.debug("write given up shard={} why={} done={}", shard(), why, discarded.isDone());
        }
    }

    private CompletableFuture<WriteResult> step(Function<WriteResult, CompletableFuture<WriteResult>> work) {
        CompletableFuture<WriteResult> answer = new CompletableFuture<>();
        long number = steps++;
        unanswered.put(number, answer);
        tail = tail.thenComposeAsync(work, pool::goOnWith);
        tail = tail.whenComplete((result, failure) -> {
            synchronized (this) {
                unanswered.remove(number);
            }
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else {
                answer.complete(result);
            }
        });
        return answer;
    }

    private WriteResult write(Payload cell, long offset) {
        try {
            if (file.isEmpty()) {
                store.directories().make(shard());
                DiskFile opened = store.io().open(path, spills() ? DiskIo.Mode.CREATE_NEW : DiskIo.Mode.CREATE_LARGE);
                file = Optional.of(opened);
                // in one run of blocks, though other files grow beside it
                boolean _ = !spills() && opened.reserve(head.length());
            }
            synced = writer.write(file.get(), cell.bytes(), offset);
            return new WriteResult.Taken(shard(), offset + cell.length());
        } catch (DiskIoException e) {
            return failed(e);
        }
    }

    private WriteResult failed(DiskIoException e) {
        store.health().writeFailed(e);
        if (e.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
            return new WriteResult.Busy(shard(), String.valueOf(e.getMessage()));
        }
        return e.kind() == DiskIoException.Kind.NO_SPACE
                ? new WriteResult.Full(shard(), 0, head.length())
                : new WriteResult.Unavailable(shard(), store.health().state(), String.valueOf(e.getMessage()));
    }

    private CompletableFuture<WriteResult> moveToLog(int shardCrc, ShardHead sealed) {
        try {
            Payload whole = store.spilled().read(path, file.orElseThrow(), (int) head.length(), shardCrc);
            return store.appendToLog()
                    .apply(new LogEntry.Put(shard(), head.scheme(), sealed.manifest(), check.crcs(), shardCrc, List.of(whole)))
                    .thenComposeAsync(this::discard, pool::goOnWith);
        } catch (DiskIoException e) {
            return discard(failed(e));
        } catch (TimeoutException e) {
            return discard(new WriteResult.Busy(shard(), String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return discard(new WriteResult.Abandoned(shard()));
        }
    }

    private CompletableFuture<WriteResult> complete(int shardCrc, ShardHead sealed) {
        if (spills()) {
            return moveToLog(shardCrc, sealed);
        }
        try {
            DiskFile whole = file.orElseThrow();
            if (!synced) {
                whole.sync();
            }
            whole.close();
            file = Optional.empty();
            store.io().syncDirectory(store.layout().largeDirectory(shard()));
        } catch (DiskIoException e) {
            return file.isPresent() ? discard(failed(e)) : unlink(failed(e));
        }
        return store.appendToLog()
                .apply(new LogEntry.Complete(shard(), head.scheme(), sealed.manifest(), check.crcs(), shardCrc, head.length(),
                        fileNumber))
                .thenComposeAsync(result -> switch (result) {
                    case WriteResult.Stored stored when !stored.alreadyThere() -> {
                        onEnd.run();
                        yield CompletableFuture.completedFuture(result);
                    }
                    // The record may be durable: the file stays for the next start to judge.
                    case WriteResult.Indeterminate _ -> {
                        onEnd.run();
                        yield CompletableFuture.completedFuture(result);
                    }
                    default -> unlink(result);
                }, pool::goOnWith);
    }

    /** Ends without the file. */
    private CompletableFuture<WriteResult> discard(WriteResult result) {
        boolean made = file.isPresent();
        try {
            if (made) {
                file.get().close();
            }
        } catch (DiskIoException e) {
            store.health().writeFailed(e);
        }
        file = Optional.empty();
        if (made) {
            return unlink(result);
        }
        onEnd.run();
        return CompletableFuture.completedFuture(result);
    }

    private CompletableFuture<WriteResult> unlink(WriteResult result) {
        try {
            // On a failed disk nothing is changed any more; LargeFiles removes it after the next opening.
            if (store.health().state().takesDeletes()) {
                LargeFiles.unlink(store.io(), path);
            }
        } catch (DiskIoException e) {
            store.health().writeFailed(e);
        }
        onEnd.run();
        return CompletableFuture.completedFuture(result);
    }
}
