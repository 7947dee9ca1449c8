package io.objectio.osd.store;

import io.objectio.osd.disk.DiskEvent;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskProbe;
import io.objectio.osd.disk.DiskSpace;
import io.objectio.osd.disk.DiskState;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.osd.OsdRequest;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free bytes and inodes of a disk and keeps the reserve of each: at it the disk is FULL, and a sixteenth above it no more, so that it does not
 * flap. Asked once a second; between two looks the log takes at most a segment or two, for which the reserve has room. Where a write found no space though
 * the file system says that there is (a quota), a written file has to prove it. A disk that had no room for a shard just
 * above the reserve is FULL too, until it has: only then do others take its place.
 */
final class SpaceKeeper {
    private static final Logger log = LoggerFactory.getLogger(SpaceKeeper.class);

    private final DiskIo io;
    private final Path root;
    private final long device;
    private final SpaceLedger ledger;
    private final DiskHealth health;
    private final int reservePercent;
    private final long maxReserveBytes;
    private final DiskProbe probe;
    private volatile DiskSpace space;
    /** Of the shard for which it is FULL; else 0. */
    private volatile long refusedBytes;

    SpaceKeeper(DiskIo io, Path root, long device, SpaceLedger ledger, DiskHealth health, DiskProbe probe, DiskStoreConfig config)
            throws DiskIoException {
        this.io = io;
        this.root = root;
        this.device = device;
        this.ledger = ledger;
        this.health = health;
        this.probe = probe;
        this.reservePercent = config.reservePercent();
        this.maxReserveBytes = config.maxReserveBytes();
        this.space = io.space(root);
        if (space.inodes().free() < space.freeBytes() / OsdRequest.LARGE_SHARD_BYTES) {
            log.warn("the disk may be FULL early: it has less than an inode for each free MiB, see df -i path={} freeInodes={} freeMiB={}",
                    root, space.inodes().free(), space.freeBytes() >> 20);
        }
    }

    DiskSpace space() { return space; }

    long reserveBytes() { return Math.min(space.totalBytes() / 100 * reservePercent, maxReserveBytes); }

    void look() throws DiskIoException {
        space = io.space(root);
        long reserve = reserveBytes();
        DiskSpace.Inodes inodes = space.inodes();
        if (space.freeBytes() < reserve) {
            health.report(DiskEvent.SPACE_LOW, "free " + space.freeBytes() + " of " + space.totalBytes() + " bytes, reserve " + reserve);
        } else if (inodes.free() < inodes.reserve()) {
            health.report(DiskEvent.SPACE_LOW,
                    DiskReport.NO_INODES + ": free " + inodes.free() + " of " + inodes.total() + ", reserve " + inodes.reserve());
        } else if (isClearOf(space.freeBytes(), reserve) && isClearOf(inodes.free(), inodes.reserve()) && hasRoomFor(refusedBytes)
                && (health.state() != DiskState.FULL || takesBytes())) {
            refusedBytes = 0;
            health.report(DiskEvent.SPACE_BACK, "free " + space.freeBytes() + " of " + space.totalBytes() + " bytes, reserve " + reserve);
        }
    }

    private static boolean isClearOf(long free, long reserve) { return free >= reserve + reserve / 16; }

    private boolean takesBytes() {
        try {
            probe.run(root);
            return true;
        } catch (DiskIoException e) {
            health.writeFailed(e);
            return false;
        }
    }

    private boolean hasRoomFor(long bytes) { return bytes <= space.freeBytes() - reserveBytes(); }

    boolean promise(long bytes) {
        if (!hasRoomFor(bytes)) {
            refusedBytes = bytes;
            health.report(DiskEvent.SPACE_LOW,
                    "no room for a shard of " + bytes + " bytes: free " + space.freeBytes() + ", reserve " + reserveBytes());
            return false;
        }
        return ledger.promise(device, bytes, space.totalBytes(), space.freeBytes(), reserveBytes());
    }

    void giveBack(long bytes) { ledger.giveBack(device, bytes); }

    long promised() { return ledger.promised(device); }
}
