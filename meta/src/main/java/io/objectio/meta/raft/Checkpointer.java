package io.objectio.meta.raft;

import io.objectio.common.time.Ticker;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Orders checkpoints by the {@link CheckpointRule}. */
final class Checkpointer {
    static final Duration PERIOD = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Checkpointer.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** A follower says nothing while it checks a snapshot, or starts again. */
    private static final Duration FOLLOWER_LIVES = Duration.ofMinutes(2);

    private final RaftServer.Division division;
    private final File folder;
    private final Ticker ticker;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private long ordered;
    private boolean putOff;
    private volatile FolderSpace space = FolderSpace.UNKNOWN;

    /** group: Ratis' folder, by the path that people know. */
    Checkpointer(RaftServer.Division division, Path group, Ticker ticker) {
        this.division = division;
        this.folder = group.resolve("current").toFile();
        this.ticker = ticker;
        this.ordered = ticker.nanos();
    }

    /** On one thread, which may hang with the disk. Ends when the checkpoint that it ordered, if any, was taken or has failed. */
    CompletableFuture<?> look() {
        // Ratis takes no such order from a newcomer.
        if (!division.getInfo().getLifeCycleState().isRunning() || !isTime()) {
            return CompletableFuture.completedFuture(null);
        }
        ordered = ticker.nanos();
        return order().whenComplete((_, failure) -> {
            if (failure != null) {
                log.warn("checkpoint of the metadata failed, tried again later", failure);
            }
        });
    }

    private boolean isTime() {
        long applied = division.getInfo().getLastAppliedIndex();
        long last = Optional.ofNullable(division.getStateMachine().getLatestSnapshot()).map(SnapshotInfo::getIndex).orElse(-1L);
        measure();
        CheckpointRule rule = new CheckpointRule(applied - last, Duration.ofNanos(ticker.nanos() - ordered), bytesIn(folder.toPath()),
                space.free(), Runtime.getRuntime().maxMemory());
        if (!rule.due()) {
            return false;
        }
        List<String> behind = Followers.behind(division, Math.max(last, applied - RaftSettings.KEPT_ENTRIES), FOLLOWER_LIVES);
        if (!behind.isEmpty() && !rule.mayWait()) {
            log.warn("checkpoint cannot be put off any longer, and members that catch up may have to begin again"
                    + " (operations.md, Metadata nodes) peers={} at={}", behind, rule);
        } else if (!behind.isEmpty() && !putOff) {
            log.info("checkpoint put off while members catch up peers={}", behind);
        }
        putOff = !behind.isEmpty() && rule.mayWait();
        return !putOff;
    }

    private void measure() {
        FolderSpace now = new FolderSpace(folder.getUsableSpace(), folder.getTotalSpace());
        if (now.runningOut().isPresent() && space.runningOut().isEmpty()) {
            log.warn("space runs out under the metadata, and this node ends when none is left folder={} freeMiB={}", folder,
                    now.free() >> 20);
        }
        space = now;
    }

    /** As of the last look. Any thread. */
    FolderSpace space() { return space; }

    private static long bytesIn(Path folder) {
        long bytes = 0;
        try {
            for (Path file : StableFiles.list(folder)) {
                bytes += Files.size(file);
            }
        } catch (IOException e) {
            // A segment that is purged or renamed while we look.
            log.debug("log folder changed while it was measured", e);
        }
        return bytes;
    }

    /** Whatever the rule says; ends with its index. Any thread. */
    CompletableFuture<Long> order() {
        return division.getRaftServer()
                .snapshotManagementAsync(SnapshotManagementRequest.newCreate(client, division.getId(), division.getMemberId().getGroupId(),
                        callIds.incrementAndGet(), TIMEOUT.toMillis()))
                .thenCompose(reply -> reply.isSuccess()
                        ? CompletableFuture.completedFuture(reply.getLogIndex())
                        : CompletableFuture.failedFuture(reply.getException()));
    }
}
