package io.objectio.osd.disk;

import io.objectio.common.files.FileLookup;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskRefused.Reason;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What operators do with a disk before an OSD serves it: makes one, and takes it into service in a second step. Whether the cluster can spare
 * what lies at the path is not known here. Blocking; one call at a time for a path.
 */
public final class DiskAdmission {
    /** All that a disk of ours has in its directory; the superblocks come first. Only earlier builds wrote compare.note. */
    private static final List<String> FILES = List.of(SuperblockStore.FILE_A, SuperblockStore.FILE_B, SuperblockStore.FILE_NEW,
            DiskProbe.FILE, "scrub.note", "scrub.note.new", "close.note", "close.note.new", "compare.note", "compare.note.new");
    private static final List<String> DIRECTORIES = List.of("index", "large", "log", "quarantine", FileLookup.LOST_AND_FOUND,
            DiskLayout.METADATA);
    private static final List<String> OF_EVERY_DISK = List.of("index", "large", "log", "quarantine");

    private final DiskIo io;
    private final DiskFormatter formatter;

    public DiskAdmission(DiskIo io, Clock clock, RandomSource random) {
        this.io = io;
        this.formatter = new DiskFormatter(io, clock, random);
    }

    /**
     * Whether a disk could be made at the path; changes nothing. Missing and empty directories are fine; wipe also allows what a disk of the same
     * cluster and OSD has left, if nobody has it open.
     *
     * @return the disk that would be wiped, if its superblock says which
     * @throws DiskRefused with a message that says what to do
     */
    public Optional<DiskId> check(Path root, ClusterId cluster, OsdId osd, boolean wipe) throws DiskRefused {
        try {
            if (wipe && !io.identify(root).isEmpty()) {
                return refuseStrangers(root, cluster, osd);
            }
            formatter.refuseWhatHoldsAnything(root, Set.of());
            return Optional.empty();
        } catch (DiskRefused e) {
            throw e.reason() == Reason.ALREADY_FORMATTED ? described(root, cluster, osd, e) : e;
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
    }

    /** Makes a disk that waits for {@link #add}. With wipe, what the OSD had there is deleted, its superblocks first. */
    public DiskId make(Path root, ClusterId cluster, OsdId osd, Incarnation incarnation, boolean wipe) throws DiskRefused {
        check(root, cluster, osd, wipe);
        try {
            if (wipe && !io.identify(root).isEmpty()) {
                wipe(root);
            }
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
        return formatter.format(root, cluster, osd, incarnation, Superblock.NOT_ADDED, wipe ? Set.of(DiskLayout.METADATA) : Set.of());
    }

    /** Who the disk at the path is that may be added; it is checked to be of this cluster and OSD and in nobody's use. */
    public Superblock find(Path root, ClusterId cluster, OsdId osd) throws DiskRefused {
        Superblock found = read(root, cluster, osd);
        if (found.state() == Superblock.REMOVED) {
            throw new DiskRefused(Reason.REMOVED, root + " is disk " + found.disk() + ", which was taken out of the cluster: what is left"
                    + " there is nobody's. To use the directory again: osd disk-init " + osd + " " + root + " --force");
        }
        return found;
    }

    /** Marks a disk that is out of the cluster, so that no start opens it; nothing if it is not at the path. */
    public void remove(Path root, DiskId disk) throws DiskRefused {
        try (SuperblockStore superblocks = SuperblockStore.open(io, root)) {
            if (superblocks.current().disk().equals(disk)) {
                superblocks.remove();
            }
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
    }

    private Superblock read(Path root, ClusterId cluster, OsdId osd) throws DiskRefused {
        try (SuperblockStore superblocks = SuperblockStore.open(io, root)) {
            refuseOthers(root, cluster, osd, superblocks.current());
            return superblocks.current();
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
    }

    /** Marks it as in use, durably; nothing if it is so already. */
    public DiskId add(Path root, ClusterId cluster, OsdId osd) throws DiskRefused {
        find(root, cluster, osd);
        try (SuperblockStore superblocks = SuperblockStore.open(io, root)) {
            refuseOthers(root, cluster, osd, superblocks.current());
            if (superblocks.current().state() == Superblock.NOT_ADDED) {
                superblocks.add();
            }
            return superblocks.current().disk();
        } catch (DiskIoException e) {
            throw DiskRefused.of(root, e);
        }
    }

    private static void refuseOthers(Path root, ClusterId cluster, OsdId osd, Superblock found) throws DiskRefused {
        if (!found.cluster().equals(cluster)) {
            throw new DiskRefused(Reason.OTHER_CLUSTER, root + " is disk " + found.disk() + " of another cluster (" + found.cluster()
                    + ", this one is " + cluster + "): nothing was changed. If nobody needs it, empty the directory by hand");
        }
        if (!found.osd().equals(osd)) {
            throw new DiskRefused(Reason.OTHER_CLUSTER, root + " is disk " + found.disk() + " of " + found.osd() + ", not of " + osd
                    + ": nothing was changed. Name that OSD");
        }
    }

    /** Says whose disk it is that must not be made anew. */
    private DiskRefused described(Path root, ClusterId cluster, OsdId osd, DiskRefused known) {
        try {
            Superblock found = read(root, cluster, osd);
            return new DiskRefused(Reason.ALREADY_FORMATTED, root + " is disk " + found.disk() + " of " + found.osd()
                    + (found.state() == Superblock.NOT_ADDED
                            ? ", made and not added yet: go on with osd disk-add"
                            : " with all that it holds; nothing was changed. If it is to be wiped: --force"));
        } catch (DiskRefused e) {
            return e.reason() == Reason.SUPERBLOCK_LOST
                    ? new DiskRefused(Reason.ALREADY_FORMATTED, e.getMessage() + ". If the directory is to be wiped: --force", known)
                    : e;
        }
    }

    private Optional<DiskId> refuseStrangers(Path root, ClusterId cluster, OsdId osd) throws DiskIoException, DiskRefused {
        List<String> names = io.list(root);
        Optional<String> stranger = names.stream().filter(name -> !FILES.contains(name) && !DIRECTORIES.contains(name)).findFirst();
        if (stranger.isPresent()) {
            throw new DiskRefused(Reason.NOT_EMPTY, root + " holds '" + stranger.get()
                    + "', which no disk of ours has: it is not wiped, also not by force. Remove it by hand, or name another directory");
        }
        if (names.contains(SuperblockStore.FILE_A) || names.contains(SuperblockStore.FILE_B)) {
            try {
                return Optional.of(read(root, cluster, osd).disk());
            } catch (DiskRefused e) {
                if (e.reason() != Reason.SUPERBLOCK_LOST) {
                    throw e;
                }
            }
        } else if (!names.containsAll(OF_EVERY_DISK)) {
            // Others have a log/ or an index/ too. A wipe that was cut short has left all four.
            formatter.refuseWhatHoldsAnything(root, Set.of(DiskLayout.METADATA));
        }
        return Optional.empty();
    }

    /** The superblocks go first: a crash after that leaves what is refused as no disk, and never half of one. */
    private void wipe(Path root) throws DiskIoException {
        List<String> names = io.list(root);
        for (String name : FILES) {
            if (names.contains(name)) {
                io.unlink(root.resolve(name));
            }
        }
        io.syncDirectory(root);
        DiskLayout layout = new DiskLayout(root);
        // What lies deeper first, as only an empty directory can be unlinked.
        List<Path> directories = new ArrayList<>();
        directories.addAll(inside(layout.large(), DiskLayout::isLargeDirectory));
        directories.addAll(inside(layout.quarantine(), name -> name.startsWith(DiskLayout.INDEX_ASIDE)));
        directories.addAll(List.of(layout.log(), layout.large(), layout.index(), layout.quarantine()));
        for (Path directory : directories) {
            List<Path> entries = inside(directory, _ -> true);
            for (Path entry : entries) {
                io.unlink(entry);
            }
            if (!entries.isEmpty()) {
                io.syncDirectory(directory);
            }
        }
    }

    /** Nothing if the directory is not there. */
    private List<Path> inside(Path directory, Predicate<String> wanted) throws DiskIoException {
        return io.identify(directory).isEmpty()
                ? List.of()
                : io.list(directory).stream().filter(wanted).map(directory::resolve).toList();
    }
}
