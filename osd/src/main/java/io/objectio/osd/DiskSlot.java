package io.objectio.osd;

import io.objectio.common.id.DiskId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.report.DiskReports;
import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.DiskReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** One path of the configuration and what is there now. Changed under its own lock; store and identity are read without, on event loops. */
final class DiskSlot {
    private static final String NOT_TRIED = "not opened yet";
    /** Longer than it takes to see that nothing is there. */
    private static final long SLOW_OPENING_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int HOLD_TRIES = 50;
    private static final long HOLD_WAIT_MILLIS = 100;

    private final Path path;
    private volatile Optional<DiskStore> store = Optional.empty();
    private volatile Optional<DiskIdentity> lastIdentity = Optional.empty();
    private DiskState closedState = DiskState.AWAY;
    private String closedCause = NOT_TRIED;
    private String probeCause = "";
    private boolean opening;
    private Optional<Long> openingSince = Optional.empty();
    private long nextTryNanos = Long.MIN_VALUE;
    private int ticksAway;
    private Optional<Long> reviveAtNanos = Optional.empty();
    private Returns returns = new Returns();
    /** FAILED only until its inventory was compared. */
    private boolean held;
    /** The superblock file of the store that is open. */
    private Optional<Object> openFile = Optional.empty();
    /** The superblock file of what was found here and is not to be served; opening it again and again would only count its mounts. */
    private Optional<Object> keptOut = Optional.empty();

    DiskSlot(Path path) { this.path = path; }

    Path path() { return path; }

    Optional<DiskStore> store() { return store; }

    Optional<DiskIdentity> lastIdentity() { return lastIdentity; }

    synchronized DiskState state() { return store.map(open -> open.stats().state()).orElse(closedState); }

    synchronized String cause() { return store.map(open -> open.stats().stateCause()).orElse(closedCause); }

    /** The thread that has the path begins to read what is there. */
    synchronized void reading(long now) {
        openingSince = Optional.of(now);
    }

    /** What to tell of it while it has no store. */
    synchronized Disks.Closed shown(long now) {
        boolean slow = state() == DiskState.AWAY && openingSince.filter(since -> now - since >= SLOW_OPENING_NANOS).isPresent();
        return new Disks.Closed(state(), slow ? DiskReport.OPENING : cause());
    }

    boolean hadAnother(DiskId disk) { return lastIdentity.filter(last -> !last.disk().equals(disk)).isPresent(); }

    /** Whether this process saw it away. */
    synchronized boolean wasAway() {
        return state() == DiskState.AWAY && !cause().equals(NOT_TRIED);
    }

    /** Whether the caller is the one to open it now. */
    synchronized boolean beginOpening(long now) {
        if (opening || store.isPresent() || now < nextTryNanos) {
            return false;
        }
        opening = true;
        return true;
    }

    /** The store of a disk that was AWAY for so many looks that what is at the path now cannot be what it holds open; the caller replaces it. */
    synchronized Optional<DiskStore> beginReplacing(int looks) {
        if (opening || store.isEmpty()) {
            return Optional.empty();
        }
        ticksAway = store.get().stats().state() == DiskState.AWAY ? ticksAway + 1 : 0;
        if (ticksAway < looks) {
            return Optional.empty();
        }
        ticksAway = 0;
        opening = true;
        return store;
    }

    /** The store of a disk that failed by its I/O, when it is time to ask it again ({@link Returns}); the caller does, and replaces it. */
    synchronized Optional<DiskStore> beginReviving(long now) {
        boolean failed = store.isPresent() && store.get().stats().state() == DiskState.FAILED
                && !store.get().stats().stateCause().startsWith(DiskReports.BY_ORDER);
        boolean comparing = failed && store.get().stats().comparing();
        if (opening || !failed || comparing) {
            reviveAtNanos = failed && !comparing ? reviveAtNanos : Optional.empty();
            return Optional.empty();
        }
        if (reviveAtNanos.isEmpty()) {
            returns.failed(now);
            reviveAtNanos = Optional.of(now + returns.waitNanos());
        }
        if (now - reviveAtNanos.get() < 0) {
            return Optional.empty();
        }
        opening = true;
        return store;
    }

    /** Ends a reviving that found the disk as broken as before. */
    synchronized void stillFailed(long now) {
        reviveAtNanos = Optional.of(now + returns.waitNanos());
        free();
    }

    /** True if the cause is news. */
    synchronized boolean probeFailed(String cause) {
        boolean news = !cause.equals(probeCause);
        probeCause = cause;
        return news;
    }

    synchronized boolean keepsFailing() { return returns.tooMany(); }

    synchronized void drillEnded() { returns.excuse(); }

    /** It works again, and its inventory is being compared. */
    synchronized void revived() {
        returns.cameBack();
        probeCause = "";
        reviveAtNanos = Optional.empty();
        held = true;
    }

    /** What is found here is to be compared before it is served as whole. */
    synchronized void toCompare() { held = true; }

    synchronized boolean isHeld() { return held; }

    /** The comparison is done. */
    synchronized void compared(long now) {
        held = false;
        returns.compared(now);
    }

    /** Ends an opening or replacing. */
    synchronized void opened(DiskStore now) {
        free();
        if (lastIdentity.filter(last -> last.disk().equals(now.identity().disk())).isEmpty() || now.identity().mount().isFirst()) {
            returns = new Returns();
        }
        store = Optional.of(now);
        lastIdentity = Optional.of(now.identity());
        ticksAway = 0;
    }

    /** The store, for the caller to close; empty if somebody else is at work on the path. */
    synchronized Optional<DiskStore> beginLettingGo() {
        if (opening || store.isEmpty()) {
            return Optional.empty();
        }
        opening = true;
        return store;
    }

    /** The disk is served at another path now. */
    synchronized void forget(DiskId disk) {
        if (lastIdentity.filter(identity -> identity.disk().equals(disk)).isPresent()) {
            lastIdentity = Optional.empty();
            held = false;
        }
    }

    synchronized boolean isKeptOut(Optional<Object> superblock) { return keptOut.isPresent() && keptOut.equals(superblock); }

    synchronized void keepOut(Optional<Object> superblock) { keptOut = superblock; }

    /** From which superblock file the store was opened. */
    synchronized void openedFrom(Optional<Object> superblock) {
        openFile = superblock;
    }

    /** Is the superblock file now at the path the one that the store was opened from? */
    synchronized boolean isOpenFrom(Optional<Object> superblock) {
        return superblock.isPresent() && openFile.equals(superblock);
    }

    /** Takes the path for work on what lies there, after whoever opens it now; false if that takes too long. An open store stays open. */
    synchronized boolean hold() throws InterruptedException {
        for (int i = 0; i < HOLD_TRIES && opening; i++) {
            wait(HOLD_WAIT_MILLIS);
        }
        if (opening) {
            return false;
        }
        opening = true;
        return true;
    }

    /** Wakes who waits in {@link #hold}; the lock is held. */
    private void free() {
        opening = false;
        openingSince = Optional.empty();
        notifyAll();
    }

    /** Takes the store out for good, while the path is held. */
    synchronized Optional<DiskStore> takeOut(DiskState state, String cause) {
        Optional<DiskStore> open = store;
        store = Optional.empty();
        closedState = state;
        closedCause = cause;
        return open;
    }

    /** Ends an opening that was not tried. */
    synchronized void later(long tryAgainNanos) {
        free();
        nextTryNanos = tryAgainNanos;
    }

    /** Ends a replacing that found nothing to replace with. */
    synchronized void kept() { free(); }

    /** Ends an opening that failed; true if state or cause are news. */
    synchronized boolean refused(DiskState state, String cause, long tryAgainNanos) {
        boolean news = state != closedState || !cause.equals(closedCause) || store.isPresent();
        free();
        store = Optional.empty();
        closedState = state;
        closedCause = cause;
        nextTryNanos = tryAgainNanos;
        return news;
    }

    /** Takes the store out for closing. */
    synchronized Optional<DiskStore> close() {
        Optional<DiskStore> open = store;
        store = Optional.empty();
        opening = true;
        closedCause = "closed";
        return open;
    }
}
