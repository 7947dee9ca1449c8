package io.objectio.osd;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskCondition;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.report.DiskReports;
import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The paths of this OSD and the disks found there, by the identity in their superblocks and never by their place in the list (D9). What is not
 * there is AWAY: shown, looked for every second, and taken in when it comes back. Each opening has a thread of its own, so that a disk that
 * hangs holds up no other. Threads: any; {@link #tick} by one.
 */
final class OsdDisks implements Disks, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OsdDisks.class);
    /** For what passes by itself: a disk that is not there, or whose lock is held. */
    private static final Duration RETRY_SOON = Duration.ofSeconds(1);
    /** For what a person has to mend: each try opens files and may write a line to the log. */
    private static final Duration RETRY_REFUSED = Duration.ofSeconds(30);
    /** For an opening that broke off anywhere: it may still hold the disk's lock, and each try would count as a mount. */
    private static final Duration NO_RETRY = Duration.ofDays(36_500);
    /** A store sees its own files return within a second; what is there after three is something else. */
    private static final int LOOKS_BEFORE_REPLACING = 3;

    /** Opens the store at a path. */
    interface Opener {
        DiskStore open(Path path, DiskHealth.Listener listener) throws DiskRefused;
    }

    /** Asks a disk whether it can be written and read. */
    interface Prober {
        void probe(Path path) throws DiskIoException;
    }

    /** Is told what becomes of the disks; on any thread. */
    interface Watcher {
        void opened(DiskIdentity disk, DiskState state);

        /** It is shown as less than HEALTHY until meta was asked what it lacks; whoever has done that calls {@link OsdDisks#compared}. */
        void toCompare(DiskStore store);

        void changed(DiskIdentity disk, DiskState state, String cause);

        /** What is at the path could not be opened, for another reason than before. last: the disk that was open there in this process. */
        void refused(Path path, Optional<DiskId> last, DiskState state);
    }

    private final OsdId osd;
    private final List<DiskSlot> slots;
    /** Held while it is decided which of two copies of a disk is taken in. */
    private final Object taking = new Object();
    /** Threads that open, replace or revive a disk; some may have ended. */
    private final List<Thread> openings = new CopyOnWriteArrayList<>();
    private final Opener opener;
    private final Prober prober;
    private final Watcher watcher;
    private final Supplier<Optional<ClusterMap>> map;
    private final Ticker ticker;
    private volatile boolean closed;

    OsdDisks(OsdId osd, List<Path> paths, Opener opener, Prober prober, Watcher watcher, Supplier<Optional<ClusterMap>> map,
            Ticker ticker) {
        this.osd = osd;
        this.slots = new CopyOnWriteArrayList<>(paths.stream().map(DiskSlot::new).toList());
        this.opener = opener;
        this.prober = prober;
        this.watcher = watcher;
        this.map = map;
        this.ticker = ticker;
    }

    /** Opens all disks side by side; returns when all have been tried, or after that time, when the slow ones go on by themselves. */
    void start(Duration patience) throws InterruptedException {
        CountDownLatch tried = new CountDownLatch(slots.size());
        for (DiskSlot slot : slots) {
            openBeside(slot, tried::countDown);
        }
        if (!tried.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            log.warn("disks still opening after={}s left={}", patience.toSeconds(), tried.getCount());
        }
    }

    /** Once a second: open stores look after themselves, closed ones are tried again. */
    void tick() {
        for (DiskSlot slot : slots) {
            slot.store().ifPresent(DiskStore::tick);
            if (slot.store().isEmpty()) {
                openBeside(slot, () -> {});
            } else {
                slot.beginReplacing(LOOKS_BEFORE_REPLACING).ifPresent(old -> replaceBeside(slot, old));
                slot.beginReviving(ticker.nanos()).ifPresent(old -> reviveBeside(slot, old));
            }
        }
    }

    private void openBeside(DiskSlot slot, Runnable tried) {
        if (closed || !slot.beginOpening(ticker.nanos())) {
            tried.run();
            return;
        }
        beside(slot, () -> {
            try {
                open(slot);
            } finally {
                tried.run();
            }
        });
    }

    private void replaceBeside(DiskSlot slot, DiskStore old) {
        beside(slot, () -> {
            if (!Files.exists(slot.path().resolve(SuperblockStore.FILE_A)) && !liesAtAnotherPath(slot)) {
                slot.kept();
                return;
            }
            letGo(slot, old);
        });
    }

    private void letGo(DiskSlot slot, DiskStore old) {
        log.info("disk is not at its path any more, closing it path={} disk={}", slot.path(), old.identity().disk());
        // Out of the slot before its lock is free: whoever opens it at its new path would take it for a copy.
        slot.takeOut(DiskState.AWAY, slot.cause()).ifPresent(DiskStore::close);
        open(slot);
    }

    /** The store that the slot holds open keeps the lock that the other path waits for. */
    private boolean liesAtAnotherPath(DiskSlot slot) {
        return slots.stream().anyMatch(other -> other != slot && slot.isOpenFrom(superblockFile(other.path())));
    }

    /** A disk that failed by its I/O is opened anew if it can be written and read now, and stays FAILED until its inventory was compared. */
    private void reviveBeside(DiskSlot slot, DiskStore old) {
        beside(slot, () -> {
            if (!stillThere(slot) && liesAtAnotherPath(slot)) {
                letGo(slot, old);
                return;
            }
            if (slot.keepsFailing() && stillThere(slot) && isDoneWithout(old)) {
                slot.stillFailed(ticker.nanos());
                return;
            }
            if (isUnmounted(slot.path())) {
                log.info("failed disk is unmounted, closing it path={} disk={}", slot.path(), old.identity().disk());
            } else if (!passesProbe(slot, old.identity().disk())) {
                slot.stillFailed(ticker.nanos());
                return;
            }
            old.close();
            slot.revived();
            open(slot);
        });
    }

    /** A probe would write to the file system below. And while files of the disk are open, it can be neither checked nor mounted afresh. */
    private static boolean isUnmounted(Path path) {
        return Files.notExists(path.resolve(SuperblockStore.FILE_A)) && Files.notExists(path.resolve(SuperblockStore.FILE_B));
    }

    private boolean passesProbe(DiskSlot slot, DiskId disk) {
        try {
            prober.probe(slot.path());
            log.info("disk works again, opening it for comparison path={} disk={}", slot.path(), disk);
            return true;
        } catch (DiskIoException e) {
            if (slot.probeFailed(String.valueOf(e.getMessage()))) {
                log.info("disk still failed path={} disk={} cause=\"{}\"", slot.path(), disk, e.getMessage());
            }
            return false;
        }
    }

    /** Says so, the first time. */
    private boolean isDoneWithout(DiskStore store) {
        DiskIdentity disk = store.identity();
        if (map.get().filter(known -> !Returns.isNeeded(known, disk.disk())).isEmpty()) {
            return false;
        }
        String cause = store.stats().stateCause();
        if (!cause.startsWith(DiskReports.KEEPS_FAILING)) {
            log.error(
                    "disk has come back {} times and failed again, it stays out unless it is needed: replace it path={} disk={} cause=\"{}\"",
                    Returns.TOO_MANY, disk.path(), disk.disk(), cause);
            store.fail(DiskReports.KEEPS_FAILING + ": " + cause);
        }
        return true;
    }

    /** The inventory of the store was compared. */
    void compared(DiskStore store) {
        slots.stream().filter(slot -> slot.store().filter(store::equals).isPresent()).forEach(slot -> slot.compared(ticker.nanos()));
        store.compared();
    }

    private void beside(DiskSlot slot, Runnable work) {
        openings.removeIf(thread -> !thread.isAlive());
        openings.add(Thread.ofPlatform().name("open-" + slot.path().getFileName()).daemon().start(work));
    }

    private void open(DiskSlot slot) {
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

    private Optional<DiskSlot> holder(DiskSlot besides, DiskId disk) {
        return slots.stream()
                .filter(other -> other != besides && other.store().filter(open -> open.identity().disk().equals(disk)).isPresent())
                .findFirst();
    }

    /** Which file the superblock at this path is: device and inode; empty if there is none. */
    private static Optional<Object> superblockFile(Path path) {
        try {
            return Optional.ofNullable(Files.readAttributes(path.resolve(SuperblockStore.FILE_A), BasicFileAttributes.class).fileKey());
        } catch (IOException e) {
            log.debug("no superblock path={} cause={}", path, e.toString());
            return Optional.empty();
        }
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
        log.atLevel(now == DiskState.HEALTHY ? Level.INFO : Level.WARN).log("disk state path={} disk={} before={} after={} cause=\"{}\"",
                slot.path(), store.identity().disk(), before, now,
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
            log.warn("disk state path={} before={} after={} cause={}", slot.path(), before, state, cause);
            watcher.refused(slot.path(), slot.lastIdentity().map(DiskIdentity::disk), state);
        }
    }

    @Override
    public Optional<DiskStore> find(DiskId disk) {
        for (DiskSlot slot : slots) {
            Optional<DiskStore> store = slot.store();
            if (store.isPresent() && store.get().identity().disk().equals(disk)) {
                return store;
            }
        }
        return Optional.empty();
    }

    @Override
    public List<DiskStore> open() { return slots.stream().flatMap(slot -> slot.store().stream()).toList(); }

    @Override
    public boolean isAway(DiskId disk) {
        boolean seen = slots.stream().anyMatch(slot -> slot.lastIdentity().filter(identity -> identity.disk().equals(disk)).isPresent());
        return find(disk).isEmpty()
                && (seen || map.get().flatMap(known -> known.disk(disk)).filter(row -> row.osd().equals(osd)).isPresent());
    }

    /** By what was open in this process, else by the path: what cannot be opened does not say who it is. */
    @Override
    public Closed closed(DiskRow disk) {
        return slots.stream().filter(slot -> slot.store().isEmpty())
                .filter(slot -> slot.lastIdentity().map(identity -> identity.disk().equals(disk.id()))
                        .orElseGet(() -> slot.path().toString().equals(disk.path())))
                .findFirst().map(slot -> slot.shown(ticker.nanos())).orElse(new Closed(DiskState.AWAY, ""));
    }

    List<DiskSlot> slots() { return slots; }

    Optional<DiskSlot> slot(Path path) { return slots.stream().filter(slot -> slot.path().equals(path)).findFirst(); }

    /** Whether the path still leads to what the slot's store was opened from. */
    boolean stillThere(DiskSlot slot) {
        return slot.isOpenFrom(superblockFile(slot.path()));
    }

    /** One path more, held by the caller, who ends that by {@link #openHeld}. */
    DiskSlot addHeld(Path path) {
        DiskSlot slot = new DiskSlot(path);
        slot.beginOpening(ticker.nanos());
        slots.add(slot);
        return slot;
    }

    /** The path is not looked at any more; its store was taken out. */
    void drop(DiskSlot slot) { slots.remove(slot); }

    /** Closes the store of a path that the caller holds, and says so to meta. */
    void close(DiskSlot slot, DiskState state, String cause) {
        Optional<DiskStore> open = slot.takeOut(state, cause);
        open.ifPresent(store -> {
            log.warn("disk state path={} disk={} before={} after={} cause={}", slot.path(), store.identity().disk(), store.stats().state(),
                    state,
                    cause);
            watcher.changed(store.identity(), state, cause);
            store.close();
        });
    }

    /** Opens what is at a path that the caller holds; returns when it is open or refused. */
    void openHeld(DiskSlot slot) {
        slot.keepOut(Optional.empty());
        open(slot);
    }

    /** The same on a thread of its own: the disk may hang, or have a long log. */
    void openHeldBeside(DiskSlot slot) {
        beside(slot, () -> openHeld(slot));
    }

    /** Closes every store, side by side, also those that are being opened; what hangs is left behind after that time. */
    void close(Duration patience) throws InterruptedException {
        closed = true;
        // An opening closes what it has opened when it finds this closed.
        List<Thread> left = new ArrayList<>(openings);
        for (DiskSlot slot : slots) {
            slot.close().ifPresent(
                    store -> left.add(Thread.ofPlatform().name("close-" + slot.path().getFileName()).daemon().start(store::close)));
        }
        long end = ticker.nanos() + patience.toNanos();
        for (Thread thread : left) {
            thread.join(Duration.ofNanos(end - ticker.nanos()));
        }
        left.removeIf(thread -> !thread.isAlive());
        if (!left.isEmpty()) {
            log.error("disks did not close, left behind after={}s count={}", patience.toSeconds(), left.size());
        }
    }

    @Override
    public void close() {
        try {
            close(Duration.ofSeconds(30));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.warn("interrupted while disks were closing", e);
        }
    }
}
