package io.objectio.osd;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLog;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import java.nio.file.Files;
import java.nio.file.Path;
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

/**
 * The paths of this OSD and the disks found there, by the identity in their superblocks and never by their place in the list (D9). What is not
 * there is AWAY: shown, looked for every second, and taken in when it comes back. Each opening has a thread of its own, so that a disk that
 * hangs holds up no other. Threads: any; {@link #tick} by one.
 */
final class OsdDisks implements Disks, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OsdDisks.class);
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
    private final DiskIntake intake;
    private final DiskRevival revival;
    private final Watcher watcher;
    private final Supplier<Optional<ClusterMap>> map;
    private final Ticker ticker;

    OsdDisks(OsdId osd, List<Path> paths, Opener opener, Prober prober, Watcher watcher, Supplier<Optional<ClusterMap>> map,
            Ticker ticker) {
        this.osd = osd;
        this.slots = new CopyOnWriteArrayList<>(paths.stream().map(DiskSlot::new).toList());
        this.intake = new DiskIntake(osd, slots, opener, watcher, ticker);
        this.revival = new DiskRevival(intake, prober, map, ticker);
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
                slot.beginReviving(ticker.nanos()).ifPresent(old -> intake.beside(slot, () -> revival.revive(slot, old)));
            }
        }
    }

    private void openBeside(DiskSlot slot, Runnable tried) {
        if (intake.isClosed() || !slot.beginOpening(ticker.nanos())) {
            tried.run();
            return;
        }
        intake.beside(slot, () -> {
            try {
                intake.open(slot);
            } finally {
                tried.run();
            }
        });
    }

    private void replaceBeside(DiskSlot slot, DiskStore old) {
        intake.beside(slot, () -> {
            boolean found = Files.exists(slot.path().resolve(SuperblockStore.FILE_A)) || intake.liesAtAnotherPath(slot);
            // The store is asked last: its own files may have come back since it looked.
            if (found && !old.present()) {
                intake.letGo(slot, old);
            } else {
                slot.kept();
            }
        });
    }

    /** The inventory of the store was compared. */
    void compared(DiskStore store) {
        slots.stream().filter(slot -> slot.store().filter(store::equals).isPresent()).forEach(slot -> slot.compared(ticker.nanos()));
        store.compared();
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
        return intake.stillThere(slot);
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
            DiskLog.state(Optional.of(store.identity().disk()), slot.path(), store.stats().state(), state, cause);
            watcher.changed(store.identity(), state, cause);
            store.close();
        });
    }

    /** Opens what is at a path that the caller holds; returns when it is open or refused. */
    void openHeld(DiskSlot slot) {
        slot.keepOut(Optional.empty());
        intake.open(slot);
    }

    /** The same on a thread of its own: the disk may hang, or have a long log. */
    void openHeldBeside(DiskSlot slot) {
        intake.beside(slot, () -> openHeld(slot));
    }

    /** Closes every store, side by side, also those that are being opened; what hangs is left behind after that time. */
    void close(Duration patience) throws InterruptedException {
        List<Thread> left = new ArrayList<>(intake.close());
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
