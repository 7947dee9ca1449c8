package io.objectio.osd.disk;

import io.objectio.common.id.DiskId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.time.Ticker;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/** The condition of one disk and who wants to know of its changes. Threads: any; the listener is called outside of the lock, in no promised order. */
public final class DiskHealth {
    /** Told each time that the shown state changes. */
    @FunctionalInterface
    public interface Listener {
        void changed(DiskState before, DiskState after, String cause);
    }

    private static final LimitedLog limited = new LimitedLog(LoggerFactory.getLogger(DiskHealth.class));

    private final DiskId disk;
    private final Path path;
    private final Ticker ticker;
    private final Listener listener;
    private final BooleanSupplier present;
    private final FailureLimits limits;
    private final Set<String> unreadable = new HashSet<>();
    private volatile DiskCondition condition = DiskCondition.GOOD;

    /** @param present looks whether the path still leads to the disk, and reports VANISHED itself if not */
    public DiskHealth(DiskId disk, Path path, Ticker ticker, Listener listener, BooleanSupplier present, FailureLimits limits) {
        this.disk = disk;
        this.path = path;
        this.ticker = ticker;
        this.listener = listener;
        this.present = present;
        this.limits = limits;
    }

    public DiskState state() { return condition.state(); }

    public DiskCondition condition() { return condition; }

    /** Something happened; cause is for people. */
    public void report(DiskEvent event, String cause) {
        change(now -> now.after(event, cause, ticker.nanos(), limits.readErrors()), cause, true);
    }

    /** Shows the disk as FAILED or SUSPECT until its inventory was compared. The caller logs it. */
    public void hold(DiskState shown, String cause) {
        change(now -> now.held(shown, cause), cause, false);
    }

    private void change(UnaryOperator<DiskCondition> step, String cause, boolean logged) {
        DiskState before;
        DiskState after;
        synchronized (this) {
            before = condition.state();
            condition = step.apply(condition);
            after = condition.state();
        }
        if (before != after) {
            if (logged) {
                DiskLog.state(Optional.of(disk), path, before, after, cause);
            }
            listener.changed(before, after, cause);
        }
    }

    /**
     * A failed read of a file. Clients, scrub, repair and compaction all meet the same bad sector, and each of them again: a file counts once, until the
     * disk's read errors are forgotten.
     */
    public void readFailed(DiskIoException failure) {
        if (isAway(failure) || failure.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
            return;
        }
        synchronized (this) {
            if (condition.readErrors().isEmpty()) {
                unreadable.clear();
            }
            if (!unreadable.add(failure.path())) {
                return;
            }
        }
        report(DiskEvent.READ_ERROR, String.valueOf(failure.getMessage()));
    }

    /** As {@link #readFailed}. True if the disk works and only these bytes are lost: as with other damage, a repair may write them again here. */
    public boolean isBadSector(DiskIoException failure) {
        readFailed(failure);
        return failure.kind() == DiskIoException.Kind.FAILED && present.getAsBoolean() && !condition.failed();
    }

    /**
     * A failed write, sync, truncate or rename: out of space or the end of the disk's writes, by the kind of the failure. A path that leads
     * nowhere because the whole directory is gone is neither: the disk is away, and nothing is unknown of the bytes it has. Nor is a
     * lack of descriptors: that call has not reached the disk.
     */
    public void writeFailed(DiskIoException failure) {
        if (isAway(failure)) {
            return;
        }
        if (failure.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
            limited.warn("no file descriptor left, see `ulimit -n` disk={} path={} cause=\"{}\"", disk, path, failure.getMessage());
            return;
        }
        report(failure.kind() == DiskIoException.Kind.NO_SPACE ? DiskEvent.SPACE_LOW : DiskEvent.WRITE_ERROR,
                String.valueOf(failure.getMessage()));
    }

    private boolean isAway(DiskIoException failure) { return failure.kind() == DiskIoException.Kind.NOT_FOUND && !present.getAsBoolean(); }
}
