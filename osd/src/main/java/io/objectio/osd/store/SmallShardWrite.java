package io.objectio.osd.store;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.osd.segment.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A shard below 1 MiB whose cells are copied together, and go to the log as one record after the last one. No cell is kept: inside one process it is the
 * sender's memory, which it needs for the next one.
 */
final class SmallShardWrite implements ShardWrite {
    private final ShardHead head;
    private final CellCheck check;
    private final Function<LogEntry.Write, CompletableFuture<WriteResult>> appendToLog;
    private final Consumer<ShardWrite> onEnd;
    private final Payload whole;
    private Optional<WriteResult> ended = Optional.empty();

    /** whole: room for the shard, taken over. */
    SmallShardWrite(CellCheck check, Payload whole, Function<LogEntry.Write, CompletableFuture<WriteResult>> appendToLog,
            Consumer<ShardWrite> onEnd) {
        this.head = check.head();
        this.check = check;
        this.whole = whole;
        this.appendToLog = appendToLog;
        this.onEnd = onEnd;
    }

    @Override
    public ShardHead head() { return head; }

    @Override
    public synchronized CompletableFuture<WriteResult> append(CrcList granuleCrcs, Payload cell) {
        try (cell) {
            if (ended.isEmpty()) {
                int offset = (int) check.received();
                check.accept(granuleCrcs, cell.bytes()).ifPresentOrElse(this::end, () -> whole.bytes().position(offset).put(cell.bytes()));
            }
        }
        return CompletableFuture.completedFuture(ended.orElseGet(() -> new WriteResult.Taken(head.shard(), check.received())));
    }

    @Override
    public synchronized CompletableFuture<WriteResult> finish(int shardCrc, Bytes manifest) {
        ShardHead sealed = head.sealedWith(manifest);
        if (ended.isEmpty()) {
            Optional<WriteResult> bad = check.complete(shardCrc);
            if (bad.isEmpty()) {
                whole.retain();
                end(new WriteResult.Abandoned(head.shard()));
                return appendToLog
                        .apply(new LogEntry.Put(head.shard(), head.scheme(), sealed.manifest(), check.crcs(), shardCrc, List.of(whole)));
            }
            end(bad.get());
        }
        return CompletableFuture.completedFuture(ended.orElseThrow());
    }

    @Override
    public synchronized void abandon() {
        if (ended.isEmpty()) {
            end(new WriteResult.Abandoned(head.shard()));
        }
    }

    private void end(WriteResult result) {
        ended = Optional.of(result);
        whole.release();
        onEnd.accept(this);
    }
}
