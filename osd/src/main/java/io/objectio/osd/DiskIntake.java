package io.objectio.osd;

import io.objectio.common.files.FileLookup;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.disk.DiskLog;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens what lies at a path of this OSD and decides whether it is served: not another OSD's disk, not a second copy of one, and one that may lack shards only after it was
 * compared. Threads: any; its methods wait for the disk, so they run {@link #beside} the caller.
 */
final class DiskIntake {
    private static final Logger log = LoggerFactory.getLogger(DiskIntake.class);
    /** For what passes by itself: a disk that is not there, or whose lock is held. */
    private static final Duration RETRY_SOON = Duration.ofSeconds(1);
    /** For what a person has to mend: each try opens files and may write a line to the log. */
    private static final Duration RETRY_REFUSED = Duration.ofSeconds(30);
    /** For an opening that broke off anywhere: it may still hold the disk's lock, and each try would count as a mount. */
    private static final Duration NO_RETRY = Duration.ofDays(36_500);

    private final OsdId osd;
    private final List<DiskSlot> slots;
    /** Held while it is decided which of two copies of a disk is taken in. */
    private final Object taking = new Object();
    /** Threads that open, replace or revive a disk; some may have ended. */
    private final List<Thread> openings = new CopyOnWriteArrayList<>();
    private final OsdDisks.Opener opener;
    private final OsdDisks.Watcher watcher;
    private final Ticker ticker;
    private volatile boolean closed;

    /** slots: all of the OSD, as they come and go. */
    DiskIntake(OsdId osd, List<DiskSlot> slots, OsdDisks.Opener opener, OsdDisks.Watcher watcher, Ticker ticker) {
        this.osd = osd;
        this.slots = slots;
        this.opener = opener;
        this.watcher = watcher;
        this.ticker = ticker;
    }

    /** On a thread of its own, which {@link #close} knows of. */
    void beside(DiskSlot slot, Runnable work) {
        openings.removeIf(thread -> !thread.isAlive());
        openings.add(Thread.ofPlatform().name("open-" + slot.path().getFileName()).daemon().start(work));
    }

    /** Opens what is at the path of a slot that the caller holds; the slot has a store or a refusal afterwards. */
    void open(DiskSlot slot) {
        Optional<Object> superblock = superblockFile(slot.path());
        if (slot.isKeptOut(superblock)) {
            slot.later(ticker.nanos() + RETRY_SOON.toNanos());
            return;
        }
        slot.reading(ticker.nanos());
        OpenedDisk opened = new OpenedDisk(watcher);
        try {
            DiskStore store = opener.open(slot.path(), opened);
            if (isOtherCopy(store.identity())) {
                slot.toCompare();
            } else if (store.identity().mount().isFirst() || slot.hadAnother(store.identity().disk())) {
                // What was due at this path was due for the disk before it.
                slot.compared(ticker.nanos());
            }
            Optional<String> wrong = takeIn(slot, store, opened, superblock);
            if (wrong.isPresent()) {
                store.close();
                turnAway(slot, store.identity(), superblock, wrong.get());
            }
        } catch (DiskRefused e) {
            boolean passing = e.reason() == DiskRefused.Reason.ABSENT || e.reason() == DiskRefused.Reason.IN_USE;
            boolean broken = e.reason() == DiskRefused.Reason.SUPERBLOCK_LOST || e.reason() == DiskRefused.Reason.IO_ERROR;
            refused(slot, broken ? DiskState.FAILED : DiskState.AWAY, String.valueOf(e.getMessage()),
                    passing ? RETRY_SOON : RETRY_REFUSED);
        } catch (OutOfMemoryError | NoClassDefFoundError e) {
            // The second is a class that met the first while it was set up. Neither says anything of the disk.
            log.error("no memory or thread to open a disk path={}", slot.path(), e);
            refused(slot, DiskState.AWAY, "the OSD lacked memory or threads to open it; restart it with more: " + e.getMessage(), NO_RETRY);
        } catch (RuntimeException e) {
            log.error("disk cannot be opened path={}", slot.path(), e);
            refused(slot, DiskState.FAILED, String.valueOf(e.getMessage()), RETRY_REFUSED);
        }
    }

    /** Closes the store, and opens what is at its path now. */
    void letGo(DiskSlot slot, DiskStore old) {
        log.info("closing a disk to open anew what is at its path path={} disk={}", slot.path(), old.identity().disk());
        // Out of the slot before its lock is free: whoever opens it at its new path would take it for a copy.
        slot.takeOut(DiskState.AWAY, slot.cause()).ifPresent(DiskStore::close);
        open(slot);
    }

    /** For good, unless it is no copy: it has left the path where it is open, and has come here under another device number. */
    private void turnAway(DiskSlot slot, DiskIdentity found, Optional<Object> superblock, String why) {
        Optional<DiskSlot> holder = holder(slot, found.disk());
        if (!found.osd().equals(osd) || holder.filter(this::stillThere).isPresent()) {
            slot.keepOut(superblock);
        } else {
            holder.ifPresent(left -> left.beginLettingGo().ifPresent(old -> beside(left, () -> letGo(left, old))));
        }
        refused(slot, DiskState.AWAY, why, RETRY_REFUSED);
    }

    /** Returns why the disk is not this OSD's to serve; then it was not taken in. */
    private Optional<String> takeIn(DiskSlot slot, DiskStore store, OpenedDisk opened, Optional<Object> superblock) {
        DiskState before = slot.state();
        boolean isNew = store.identity().mount().isFirst();
        boolean another = slot.hadAnother(store.identity().disk());
        boolean back = (slot.wasAway() || another) && !isNew;
        if (before == DiskState.FAILED && !isNew && !another) {
            slot.toCompare();
        }
        Optional<String> doubt = back ? Optional.of("it is back") : store.replayStatus().doubt();
        String cause = slot.cause();
        if (slot.isHeld()) {
            store.hold(DiskState.FAILED, "it failed, or is another copy; " + DiskCondition.COMPARING);
        } else {
            doubt.ifPresent(why -> store.hold(DiskState.SUSPECT, why + "; " + DiskCondition.COMPARING));
        }
        boolean compare = slot.isHeld() || doubt.isPresent();
        synchronized (taking) {
            Optional<String> wrong = wrong(slot, store.identity());
            if (wrong.isPresent()) {
                return wrong;
            }
            slots.stream().filter(other -> other != slot).forEach(other -> other.forget(store.identity().disk()));
            slot.openedFrom(superblock);
            slot.opened(store);
        }
        if (closed) {
            slot.close().ifPresent(DiskStore::close);
            return Optional.empty();
        }
        DiskState now = store.stats().state();
        DiskLog.state(Optional.of(store.identity().disk()), slot.path(), before, now,
                now == DiskState.HEALTHY ? "opened, was: " + cause : "opened: " + store.stats().stateCause());
        watcher.opened(store.identity(), now);
        opened.known(store);
        if (compare) {
            watcher.toCompare(store);
        }
        return Optional.empty();
    }

    /** Why a disk that could be opened is not this OSD's to serve. */
    private Optional<String> wrong(DiskSlot slot, DiskIdentity found) {
        if (!found.osd().equals(osd)) {
            return Optional.of("disk " + found.disk() + " at " + slot.path() + " belongs to " + found.osd() + ", not to " + osd
                    + "; give that OSD this path");
        }
        return holder(slot, found.disk())
                .map(other -> "disk " + found.disk() + " is open at " + other.path() + " already; " + slot.path() + " is a copy of it");
    }

    private Optional<DiskSlot> holder(DiskSlot besides, DiskId disk) {
        return slots.stream()
                .filter(other -> other != besides && other.store().filter(open -> open.identity().disk().equals(disk)).isPresent())
                .findFirst();
    }

    /** It does not remember the opening that this process saw last, and may lack what came since. */
    private boolean isOtherCopy(DiskIdentity found) {
        for (DiskSlot other : slots) {
            Optional<DiskIdentity> known = other.lastIdentity().filter(identity -> identity.disk().equals(found.disk()));
            if (known.isPresent() && !found.mount().follows(known.get().mount().token())) {
                log.warn("another copy of a disk than was here before disk={} path={}", found.disk(), found.path());
                return true;
            }
        }
        return false;
    }

    private void refused(DiskSlot slot, DiskState state, String cause, Duration retry) {
        DiskState before = slot.state();
        if (slot.refused(state, cause, ticker.nanos() + retry.toNanos())) {
            Optional<DiskId> last = slot.lastIdentity().map(DiskIdentity::disk);
            DiskLog.state(last, slot.path(), before, state, cause);
            watcher.refused(slot.path(), last, state);
        }
    }

    /** The store that the slot holds open keeps the lock that the other path waits for. */
    boolean liesAtAnotherPath(DiskSlot slot) {
        return slots.stream().anyMatch(other -> other != slot && slot.isOpenFrom(superblockFile(other.path())));
    }

    /** Which file the superblock at this path is: device and inode; empty if there is none. */
    private static Optional<Object> superblockFile(Path path) {
        try {
            return FileLookup.key(path.resolve(SuperblockStore.FILE_A));
        } catch (IOException e) {
            log.debug("no superblock path={} cause={}", path, e.toString());
            return Optional.empty();
        }
    }

    /** Whether the path still leads to what the slot's store was opened from. */
    boolean stillThere(DiskSlot slot) {
        return slot.isOpenFrom(superblockFile(slot.path()));
    }

    boolean isClosed() { return closed; }

    /** Returns the threads that may still be at work: each closes what it opens from now on. */
    List<Thread> close() {
        closed = true;
        return List.copyOf(openings);
    }
}
