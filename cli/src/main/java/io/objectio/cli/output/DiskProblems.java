package io.objectio.cli.output;

import io.objectio.common.cluster.DiskState;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.meta.DiskReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What {@code cluster status} says of single disks and of their space. */
final class DiskProblems {
    /** Of eight disks that are fuller, seven have no room for what one had. */
    private static final int NEARLY_FULL_PERCENT = 85;
    static final String MAKE_ROOM = "delete objects (their space comes back later: objectio-cli gc status), or add a disk: osd disk-init, osd disk-add;"
            + " where others have room: cluster rebalance start";

    private DiskProblems() {}

    static Optional<Problem> of(Disk disk, ClusterStatus status) {
        String which = "Disk " + disk.path() + " of " + disk.osd() + " is " + disk.state()
                + (disk.errorText().isEmpty() ? "" : " (" + disk.errorText() + ")");
        if (disk.errorText().equals(DiskReport.COMPARING)) {
            return Optional.of(new Problem(false, which + ": the shards that it lacks are being counted.",
                    "wait; that ends by itself: objectio-cli osd disk-status"));
        }
        if (disk.errorText().equals(DiskReport.OPENING)) {
            return Optional.of(new Problem(false, which + ": its OSD is reading it, all of its log if the index was lost.",
                    "wait; the OSD's log says how far it is. If that stays silent, look at dmesg"));
        }
        if (disk.errorText().equals(DiskReport.BY_TEST)) {
            return Optional.of(new Problem(false, which + ".", "wait; it comes back by itself when the time of test fail-disk is over"));
        }
        if (disk.errorText().equals(DiskReport.READ_ONLY)) {
            return Optional.of(new Problem(false, which + ": its OSD may not write there.",
                    "look at its mount options, its owner and dmesg; if it stays so: docs/operations.md, Rescue a dying disk"));
        }
        if (status.lost() > 0 && (disk.state() == DiskState.FAILED || disk.state() == DiskState.AWAY)) {
            return Optional.of(new Problem(false, which + ".",
                    (disk.state() == DiskState.AWAY ? "mount it again" : "leave it in, repair reads what it still gives")
                            + "; keep it while objects have too few shards, as it may have one that they need"));
        }
        // A path that two disks have names neither.
        boolean shared = status.disks().stream().filter(one -> one.osd().equals(disk.osd()) && one.path().equals(disk.path())).count() > 1;
        String name = disk.osd() + " " + (shared ? disk.id() : disk.path());
        return switch (disk.state()) {
            case HEALTHY, DRAINING -> Optional.empty();
            case SUSPECT -> Optional.of(new Problem(false, which + ": it is used and watched.", disk.errorText().equals(DiskReport.SLOW)
                    ? "objectio-cli osd disk-status -o wide has its times; if it lasts, replace it: objectio-cli osd disk-fail " + name
                    : "look at its kernel messages: dmesg"));
            case FULL -> Optional.of(new Problem(false, which + ": it takes no new shards.", disk.errorText().equals(DiskReport.NO_INODES)
                    ? "see df -i; delete large objects, or give it a file system with more: docs/operations.md, File systems"
                    : MAKE_ROOM));
            case AWAY -> Optional.of(new Problem(false, which + ".", (shared
                    ? "another disk has come to its path; if this one is gone for good:"
                    : "mount it again, and it comes back by itself; or replace it:") + " objectio-cli osd disk-fail " + name));
            case FAILED -> Optional.of(new Problem(false, which + ".",
                    "replace it: a new disk at " + disk.path() + ", then objectio-cli osd"
                            + " disk-init and disk-add " + disk.osd() + " " + disk.path() + "; or osd remove " + name));
        };
    }

    /** Not where a small store lies on a disk that others have filled, and could double. */
    static Optional<Problem> nearlyFull(ClusterStatus status) {
        record Room(Disk disk, long free, long percent) {}
        // Of all disks, as they may be directories of one file system.
        long stored = status.disks().stream().mapToLong(disk -> disk.usedBytes().orElse(0L)).sum();
        List<Room> little = status.disks().stream().filter(disk -> disk.state().writable() && status.freeBytes().containsKey(disk.id()))
                .map(disk -> {
                    long free = status.freeBytes().getOrDefault(disk.id(), 0L);
                    return new Room(disk, free,
                            disk.capacityBytes().filter(all -> all > 0).map(all -> (all - free) * 100 / all).orElse(0L));
                }).filter(room -> room.percent() >= NEARLY_FULL_PERCENT && room.free() < stored).toList();
        return little.stream().max(Comparator.comparingLong(Room::percent)).map(least -> new Problem(false,
                "Space runs out on " + Units.counted(little.size(), "disk") + ": " + least.disk().path() + " of " + least.disk().osd()
                        + " is " + least.percent() + "% full, " + Units.bytes(least.free())
                        + " are free. The shards of a lost disk may find no room.",
                MAKE_ROOM));
    }
}
