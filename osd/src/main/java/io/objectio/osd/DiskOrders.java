package io.objectio.osd;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Scheduler;
import io.objectio.osd.disk.DiskAdmission;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.MountTable;
import io.objectio.osd.disk.Superblock;
import io.objectio.osd.disk.SwitchedDiskIo;
import io.objectio.osd.report.DiskReports;
import io.objectio.osd.service.DiskControl;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.ControlDisk;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.DiskControlled;
import io.objectio.protocol.rpc.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails, makes and adds disks while the OSD runs; no other disk notices (S14). Whether the data can spare it has been asked of meta before; here
 * is looked at what lies at the path. One order at a time, on a thread of its own; a repeated order finds its work done.
 */
final class DiskOrders implements DiskControl, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DiskOrders.class);
    static final String BY_OPERATOR = "failed by operator";
    /** A directory that is made there is one in memory. */
    private static final Path DEVICES = Path.of("/dev");
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final Duration MAX_FAULT = Duration.ofHours(24);
    private static final Duration BEFORE_SILENCE = Duration.ofMillis(200);

    private final OsdId osd;
    private final ClusterId cluster;
    private final OsdDisks disks;
    private final DiskAdmission admission;
    private final OsdNode.PathKeeper keeper;
    private final Optional<SwitchedDiskIo> switches;
    private final Silence silence;
    private final Scheduler scheduler;
    private final ExecutorService thread;
    /** Every start has these, whoever remembers the others. */
    private final List<Path> configured;
    /** Faults that are armed, by disk; touched by the thread alone. */
    private final Map<DiskId, Fault> faults = new HashMap<>();
    private long armings;

    DiskOrders(OsdId osd, ClusterId cluster, OsdDisks disks, DiskAdmission admission, OsdNode.Orders orders, Silence silence,
            Scheduler scheduler) {
        this.osd = osd;
        this.cluster = cluster;
        this.disks = disks;
        this.admission = admission;
        this.configured = disks.slots().stream().map(DiskSlot::path).toList();
        this.keeper = orders.keeper();
        this.switches = orders.faultSwitches();
        this.silence = silence;
        this.scheduler = scheduler;
        this.thread = Executors.newSingleThreadExecutor(Thread.ofPlatform().name(osd + "-disk-orders").daemon().factory());
    }

    @Override
    public CompletableFuture<OsdResponse> control(ControlDisk order) {
        return CompletableFuture.supplyAsync(() -> {
            DiskControlled answer = carryOut(order);
            log.info("disk order osd={} action={} path={} disk={} force={} dryRun={} done={} message=\"{}\"", osd, order.action(),
                    order.path(),
                    answer.disk(), order.force(), order.dryRun(), answer.done(), answer.message());
            return answer;
        }, thread);
    }

    /** A disk that behaves as broken until the time is over; the path of one that vanished is held as long. */
    private record Fault(DiskSlot slot, DiskFault kind, long number, Scheduler.Cancellable end) {}

    @Override
    public CompletableFuture<OsdResponse> fault(OsdRequest.ArmFault order) {
        return CompletableFuture.supplyAsync(() -> {
            DiskControlled answer = arm(order);
            log.warn("fault switch osd={} disk={} fault={} millis={} done={} message=\"{}\"", osd, order.disk(), order.fault(),
                    order.millis(),
                    answer.done(), answer.message());
            return answer;
        }, thread);
    }

    private DiskControlled arm(OsdRequest.ArmFault order) {
        if (switches.isEmpty()) {
            return refused("fault switches are off on " + osd + ": they are for drills. A store that serves people does well without;"
                    + " [test] enabled = true in osd.toml turns them on, and standalone has them on");
        }
        if (order.millis() < 1 || order.millis() > MAX_FAULT.toMillis()) {
            return refused("a fault of " + order.millis() + " ms: at least 1 ms and at most " + MAX_FAULT.toHours() + " h");
        }
        if (order.disk().equals(OsdRequest.NO_DISK)) {
            // The answer to this order has to get out first.
            scheduler.schedule(BEFORE_SILENCE, () -> silence.begin(Duration.ofMillis(order.millis())));
            return new DiskControlled(order.disk(), true, "answers nobody and reaches nobody");
        }
        Optional<Fault> armed = Optional.ofNullable(faults.get(order.disk()));
        if (armed.filter(fault -> fault.kind() != order.fault()).isPresent()) {
            return refused("the disk behaves as " + armed.get().kind() + " already: another fault can begin when that has ended");
        }
        Optional<DiskSlot> slot = armed.map(Fault::slot).or(() -> disks.slots().stream()
                .filter(one -> one.store().filter(store -> store.identity().disk().equals(order.disk())).isPresent()).findFirst());
        if (slot.isEmpty()) {
            return refused("disk " + order.disk() + " is not open here: there is nothing to fail");
        }
        armed.ifPresent(fault -> fault.end().cancel());
        if (armed.isEmpty() && !begin(slot.get(), order.fault(), switches.get())) {
            return busy(slot.get().path());
        }
        long number = ++armings;
        Scheduler.Cancellable end = scheduler.schedule(Duration.ofMillis(order.millis()),
                () -> thread.execute(() -> timeIsOver(order.disk(), number)));
        faults.put(order.disk(), new Fault(slot.get(), order.fault(), number, end));
        return new DiskControlled(order.disk(), true, "behaves as broken: " + order.fault());
    }

    /** False if somebody else is at work on the path. */
    private boolean begin(DiskSlot slot, DiskFault kind, SwitchedDiskIo io) {
        if (!kind.closes()) {
            io.switchOn(slot.path(), kind);
            return true;
        }
        if (!held(slot)) {
            return false;
        }
        disks.close(slot, kind == DiskFault.DEAD ? DiskState.FAILED : DiskState.AWAY, DiskReports.BY_ORDER + DiskReport.BY_TEST);
        return true;
    }

    /** It may have waited behind an order that gave the fault another end. */
    private void timeIsOver(DiskId disk, long number) {
        Fault fault = faults.get(disk);
        if (fault != null && fault.number() == number) {
            disarm(disk, disks::openHeldBeside);
        }
    }

    private void disarm(DiskId disk, Consumer<DiskSlot> open) {
        Fault fault = faults.remove(disk);
        if (fault == null) {
            return;
        }
        fault.end().cancel();
        fault.slot().drillEnded();
        log.info("fault switch is over osd={} disk={} fault={}", osd, disk, fault.kind());
        if (fault.kind().closes()) {
            open.accept(fault.slot());
        } else {
            // One that failed meanwhile is asked again by itself, and compared.
            switches.ifPresent(io -> io.switchOff(fault.slot().path()));
        }
    }

    private DiskControlled carryOut(ControlDisk order) {
        if (order.action() == OsdRequest.DiskAction.FAIL) {
            return fail(order);
        }
        if (order.action() == OsdRequest.DiskAction.REMOVE) {
            return remove(order);
        }
        Path path;
        try {
            path = Path.of(order.path()).normalize();
        } catch (InvalidPathException e) {
            return refused("'" + order.path() + "' is no path: " + e.getReason());
        }
        if (!path.isAbsolute()) {
            return refused("'" + path + "' is not an absolute path: name the directory on the machine of " + osd + " from / on");
        }
        if (Files.isRegularFile(path)) {
            return refused(path + " is a file: name a directory, or a device that is mounted");
        }
        boolean device = Files.exists(path) ? !Files.isDirectory(path) : path.startsWith(DEVICES) && !path.startsWith(SHARED_MEMORY);
        return device ? onDevice(order, path) : inDirectory(order, path);
    }

    /** A device stands for the directory that it is mounted at. */
    private DiskControlled onDevice(ControlDisk order, Path device) {
        Optional<Path> mounted;
        try {
            mounted = MountTable.read().of(device);
        } catch (IOException e) {
            return refused("where " + device + " is mounted cannot be found out: " + e + "; name the directory");
        }
        // Under the systemd units an OSD sees what is mounted, but no devices.
        if (mounted.isEmpty() && !Files.exists(device)) {
            return refused(osd + " sees no " + device + ", and nothing is mounted from it: mount it, and name the directory");
        }
        if (mounted.isEmpty()) {
            return refused(device + " is not mounted: make a file system on it (mkfs.xfs " + device
                    + "), mount it for good (a line in /etc/fstab),"
                    + " and say this again");
        }
        // What is known of a disk, and what speaks against wiping it, is known of its directory.
        return order.force()
                ? refused(device + " is mounted at " + mounted.get() + ": to wipe what is there, name the directory")
                : inDirectory(order, mounted.get());
    }

    private DiskControlled inDirectory(ControlDisk order, Path path) {
        Optional<DiskSlot> around = disks.slots().stream()
                .filter(slot -> !slot.path().equals(path) && (slot.path().startsWith(path) || path.startsWith(slot.path()))).findFirst();
        if (around.isPresent()) {
            return refused(path + " and the disk " + around.get().path() + " lie inside one another");
        }
        // A call that hangs for a drill would hold up this thread, which is to end the drill.
        if (faults.values().stream().anyMatch(fault -> fault.slot().path().equals(path))) {
            return refused(path + " is in a drill: nothing was changed. Wait for its end, or give test fail-disk again with --duration 1s");
        }
        return order.action() == OsdRequest.DiskAction.INIT ? init(order, path) : add(order, path);
    }

    private DiskControlled fail(ControlDisk order) {
        Optional<DiskStore> store = disks.find(order.disk());
        if (!order.dryRun()) {
            store.ifPresent(open -> open.fail(DiskReports.BY_ORDER + BY_OPERATOR));
        }
        return new DiskControlled(order.disk(), true, store.isPresent() ? "takes no more shards" : "is not open here");
    }

    /** Lets go of a disk that is out of the cluster, so that it can be unmounted, and sees to it that no start opens it again. */
    private DiskControlled remove(ControlDisk order) {
        Optional<DiskSlot> known = disks.slots().stream()
                .filter(slot -> slot.lastIdentity().filter(identity -> identity.disk().equals(order.disk())).isPresent()).findFirst();
        if (known.isEmpty()) {
            return new DiskControlled(order.disk(), true, "its OSD does not have it open");
        }
        DiskSlot slot = known.get();
        disarm(order.disk(), DiskSlot::kept);
        if (!held(slot)) {
            return busy(slot.path());
        }
        slot.takeOut(DiskState.AWAY, "is taken out of the cluster").ifPresent(DiskStore::close);
        disks.drop(slot);
        try {
            keeper.removed(osd, slot.path());
            admission.remove(slot.path(), order.disk());
            return new DiskControlled(order.disk(), true, "it is closed and may be unmounted");
        } catch (DiskRefused e) {
            return new DiskControlled(order.disk(), true, "it is closed, and could not be marked as removed: " + e.getMessage());
        } catch (IOException e) {
            return refused(slot.path() + " is closed, and the next start may look for it: " + e.getMessage());
        }
    }

    private DiskControlled init(ControlDisk order, Path path) {
        Optional<DiskSlot> slot = disks.slot(path);
        if (slot.isPresent() && !held(slot.get())) {
            return busy(path);
        }
        try {
            Optional<DiskStore> open = slot.filter(disks::stillThere).flatMap(DiskSlot::store);
            Optional<String> obstacle = open.flatMap(store -> inService(store, order.force()));
            if (obstacle.isPresent()) {
                return refused(obstacle.get());
            }
            DiskId found = open.isPresent()
                    ? open.get().identity().disk()
                    : admission.check(path, cluster, osd, order.force()).orElse(OsdRequest.NO_DISK);
            if (order.dryRun()) {
                return new DiskControlled(found, true, found.equals(OsdRequest.NO_DISK) ? "can be made" : "can be wiped");
            }
            if (!found.equals(order.disk())) {
                return refused(path + " holds another disk than a moment ago: nothing was changed. Look again");
            }
            // what was open is given up, or is not what lies there now
            slot.flatMap(one -> one.takeOut(DiskState.FAILED, "is being made anew")).ifPresent(DiskStore::close);
            DiskId made = admission.make(path, cluster, osd, order.incarnation(), order.force());
            return new DiskControlled(made, true, "made in " + path);
        } catch (DiskRefused e) {
            return refused(String.valueOf(e.getMessage()));
        } finally {
            slot.ifPresent(DiskSlot::kept);
        }
    }

    private Optional<String> inService(DiskStore store, boolean force) {
        DiskState state = store.stats().state();
        String who = store.identity().path() + " is disk " + store.identity().disk() + ", " + state + ", with " + store.stats().shardCount()
                + " shards";
        return state != DiskState.FAILED && state != DiskState.AWAY
                ? Optional.of(who + ", in service: nothing was changed. To give it up: osd disk-fail " + osd + " "
                        + store.identity().path())
                : force ? Optional.empty() : Optional.of(who + ": nothing was changed. If it is to be wiped: --force");
    }

    private DiskControlled add(ControlDisk order, Path path) {
        Optional<DiskSlot> known = disks.slot(path);
        Optional<DiskStore> open = known.filter(disks::stillThere).flatMap(DiskSlot::store);
        if (open.filter(store -> store.stats().state() == DiskState.FAILED && !store.stats().comparing()).isPresent()) {
            return refused(path + " is FAILED, and adding does not undo that: replace it, or wipe it with osd disk-init --force " + osd
                    + " " + path);
        }
        if (open.isPresent()) {
            return new DiskControlled(open.get().identity().disk(), true, "is in service already" + howLong(path));
        }
        if (known.isPresent() && !held(known.get())) {
            return busy(path);
        }
        boolean opening = false;
        try {
            Superblock found = admission.find(path, cluster, osd);
            if (order.dryRun()) {
                return new DiskControlled(found.disk(), true, "can be taken into service" + howLong(path));
            }
            if (known.isEmpty()) {
                keeper.added(osd, path);
            }
            admission.add(path, cluster, osd);
            DiskSlot slot = known.isPresent() ? known.get() : disks.addHeld(path);
            slot.takeOut(DiskState.AWAY, "is being added").ifPresent(DiskStore::close);
            opening = true;
            disks.openHeld(slot);
            return slot.store().map(store -> new DiskControlled(store.identity().disk(), true, "in service" + howLong(path)))
                    .orElseGet(() -> refused(path + " was added and cannot be opened: " + slot.cause()));
        } catch (DiskRefused e) {
            return refused(e.reason() == DiskRefused.Reason.ABSENT || e.reason() == DiskRefused.Reason.NOT_A_DISK
                    ? path + " is no disk yet: first osd disk-init " + osd + " " + path
                    : String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return refused(path + " cannot be remembered for the next start, so it was not added: " + e.getMessage());
        } finally {
            if (!opening) {
                known.ifPresent(DiskSlot::kept);
            }
        }
    }

    private String howLong(Path path) {
        return keeper.remembers() || configured.contains(path)
                ? ", now and at every later start"
                : "; add it to `disks` in osd.toml, or the next start does without it";
    }

    private static boolean held(DiskSlot slot) {
        try {
            return slot.hold();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static DiskControlled busy(Path path) { return refused(path + " is being opened at this moment: try again"); }

    private static DiskControlled refused(String why) { return new DiskControlled(OsdRequest.NO_DISK, false, why); }

    @Override
    public void close() {
        thread.shutdownNow();
        // What hangs would hold up the closing of its disk.
        switches.ifPresent(SwitchedDiskIo::switchOff);
    }
}
