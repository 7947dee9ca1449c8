package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileLookup;
import io.objectio.common.files.PinnedFolder;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.protocol.wire.WireException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one member: the lock that keeps a second process out, identity and guard in stable storage, and the places of the rest.
 *
 * <pre>
 * lock | identity.a, identity.b | guard.a, guard.b | raft/GROUP/current/... (Ratis) | raft/latest-term-T-index-N | raft.lost/GROUP (of before a recovery) | state/ | snapshots/TERM_INDEX/ | scratch/
 * </pre>
 */
final class MemberFolder implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MemberFolder.class);
    private static final String FORMER = "former-";
    static final int IDENTITY_KIND = 1;
    private static final int GUARD_KIND = 2;

    private final Path root;
    private final Optional<Object> rootKey;
    private final FileChannel lockChannel;
    private final FileLock lock;
    private final TwinFile identityFile;
    private final TwinFile guardFile;
    private volatile Optional<PinnedFolder> pinnedRaft = Optional.empty();

    private MemberFolder(Path root, Optional<Object> rootKey, FileChannel lockChannel, FileLock lock) {
        this.root = root;
        this.rootKey = rootKey;
        this.lockChannel = lockChannel;
        this.lock = lock;
        this.identityFile = new TwinFile(root, "identity", IDENTITY_KIND);
        this.guardFile = new TwinFile(root, "guard", GUARD_KIND);
    }

    static MemberFolder open(Path root) throws IOException, StartRefused {
        StableFiles.createDirectories(root);
        Optional<Object> rootKey = FileLookup.key(root);
        FileChannel channel = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable
        FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            throw locked(root);
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw locked(root);
        }
        return new MemberFolder(root, rootKey, channel, lock);
    }

    /** Does its path still lead to it? */
    boolean isInPlace() throws IOException { return FileLookup.key(root).equals(rootKey); }

    /** Log and state hold the secret keys of all accounts. Where the folder is not ours to change, that is said, and the store serves. */
    static void makePrivate(Path root) {
        try {
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            log.warn("the metadata holds secret keys; see to it that other users cannot read it folder={} cause=\"{}\"", root,
                    e.toString());
        }
    }

    /** Does it hold the identity of a member? Without opening it. */
    static boolean inUse(Path root) {
        return Files.exists(root.resolve("identity.a")) || Files.exists(root.resolve("identity.b"));
    }

    /** What a folder may hold that has no member. */
    static boolean isNothing(Path file) {
        String name = file.getFileName().toString();
        return staysInPlace(name) || name.endsWith(".new") || name.startsWith(FORMER);
    }

    private static boolean staysInPlace(String name) { return name.equals("lock") || name.equals(FileLookup.LOST_AND_FOUND); }

    private static StartRefused locked(Path root) {
        return new StartRefused(ExitCode.REFUSED, "The metadata folder " + root + " is in use by another process. Stop that one first.");
    }

    /** Whose folder it is; it must be one. */
    Identity identity() throws IOException, StartRefused {
        try {
            return Identity.decode(identityFile.read()
                    .orElseThrow(() -> new StartRefused(ExitCode.REFUSED, "The metadata folder " + root + " holds no identity")));
        } catch (TwinFile.DamagedException | WireException e) {
            throw unreadable(e);
        }
    }

    /** A log that cannot be written ends its member, so none starts that soon would. */
    void refuseWithoutSpace() throws IOException, StartRefused {
        FileStore disk = Files.getFileStore(root);
        long free = disk.getUsableSpace();
        long needed = new FolderSpace(free, disk.getTotalSpace()).neededAtStart();
        if (free < needed) {
            throw new StartRefused(ExitCode.REFUSED, "The disk under the metadata folder " + root + " has " + (free >> 20)
                    + " MiB of free space, and a metadata node starts with " + (needed >> 20)
                    + " at least. Make space there and start it again.");
        }
    }

    /**
     * Makes room for a new life: what is here is of a group that the cluster has left behind. It stays in {@code former-...}, the identity goes
     * there last, so that a crash in the middle is gone on with.
     */
    void putAside(ClusterId cluster) throws IOException, StartRefused {
        Identity old = identity();
        if (!old.cluster().equals(cluster)) {
            throw new StartRefused(ExitCode.REFUSED,
                    "The metadata folder " + root + " is of cluster " + old.cluster() + ", not of " + cluster + ": nothing was changed.");
        }
        Path aside = root.resolve(FORMER + old.peerName() + "-generation-" + old.generation());
        StableFiles.createDirectories(aside);
        List<Path> found = StableFiles.list(root);
        for (boolean identities : new boolean[]{false, true}) {
            for (Path file : found) {
                String name = file.getFileName().toString();
                if (name.startsWith("identity.") == identities && !staysInPlace(name) && !file.equals(aside)) {
                    if (name.startsWith(FORMER)) {
                        StableFiles.deleteTree(file);
                    } else {
                        Files.move(file, aside.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                    }
                }
            }
            StableFiles.syncDirectory(aside);
            StableFiles.syncDirectory(root);
        }
    }

    Path raft() { return root.resolve("raft"); }

    /** For Ratis, which would write votes and segments into whatever has taken the path (decision 0059). Once; good until this is closed. */
    PinnedFolder pinRaft() throws IOException {
        PinnedFolder pinned = PinnedFolder.of(raft());
        pinnedRaft = Optional.of(pinned);
        return pinned;
    }

    /** What is left of a group that was lost: Ratis would open it, too, where the living one is. */
    Path lostRaft() {
        return root.resolve("raft.lost");
    }

    Path state() { return root.resolve("state"); }

    Checkpoints checkpoints() { return Checkpoints.in(root); }

    Path groupFolder(UUID group) { return raft().resolve(group.toString()); }

    TwinFile guardFile() { return guardFile; }

    /** Writes a guard that follows from nothing that the file has, which may be damaged. */
    void replaceGuard(Guard guard) throws IOException {
        try {
            guardFile.read();
        } catch (TwinFile.DamagedException e) {
            log.info("a damaged guard is replaced reason={}", e.getMessage());
        }
        guardFile.write(guard.encode());
    }

    /** Who this member is; a new identity only where the folder holds nothing at all of an older life. */
    Identity identity(RaftMemberConfig config, RandomSource random) throws IOException, StartRefused {
        Optional<byte[]> stored;
        try {
            stored = identityFile.read();
            if (stored.isEmpty()) {
                return newIdentity(config, random);
            }
            Identity identity = Identity.decode(stored.get());
            checkIdentity(identity, config);
            if (!identity.used() && config.begin() instanceof RaftMemberConfig.Begin.AsNewcomer(var invitation)
                    && invitation.incarnation() != identity.incarnation()) {
                Identity invited = new Identity(invitation.cluster(), identity.node(), invitation, true);
                put(invited);
                return invited;
            }
            return identity;
        } catch (TwinFile.DamagedException | WireException e) {
            throw unreadable(e);
        }
    }

    private StartRefused unreadable(Exception e) {
        return new StartRefused(ExitCode.REFUSED, "This node's identity in " + root + " cannot be read (" + e.getMessage()
                + "). Put identity.a or identity.b back from a copy, or empty the folder and start the node with --join HOST:PORT of another"
                + " metadata node.", e);
    }

    private Identity newIdentity(RaftMemberConfig config, RandomSource random) throws IOException, StartRefused {
        for (Path left : StableFiles.list(root)) {
            String name = left.getFileName().toString();
            if (!isNothing(left)) {
                throw new StartRefused(ExitCode.REFUSED,
                        "The metadata folder " + root + " holds " + name + " but no identity: a part of it was"
                                + " removed. Put identity.a or identity.b back, or start with an empty folder as a new member.");
            }
        }
        Identity identity = switch (config.begin()) {
            case RaftMemberConfig.Begin.AsGroup(var _, var group) -> {
                ClusterId cluster = config.cluster().orElseGet(() -> new ClusterId(random.nextLong(), random.nextLong()));
                UUID id = group.orElseGet(() -> new UUID(random.nextLong(), random.nextLong()));
                yield new Identity(cluster, config.node(), new Invitation(cluster, id, 1, 1), false);
            }
            case RaftMemberConfig.Begin.AsNewcomer(var invitation) -> new Identity(invitation.cluster(), config.node(), invitation, true);
            case RaftMemberConfig.Begin.AsSurvivor _ -> throw new StartRefused(ExitCode.REFUSED, "The metadata folder " + root
                    + " is empty: there is nothing in it that --bootstrap-single could keep. Start it on the node that has the latest data:"
                    + " objectio-cli meta recover --dry-run");
            case RaftMemberConfig.Begin.Not() -> throw new StartRefused(ExitCode.REFUSED,
                    "The metadata folder " + root + " is empty: " + config.node()
                            + " is not a member of anything yet, or has lost its folder."
                            + " Start it once with --join HOST:PORT of another metadata node, or, as the very first node of a new cluster, with"
                            + " --bootstrap.");
        };
        put(identity);
        return identity;
    }

    private void checkIdentity(Identity identity, RaftMemberConfig config) throws StartRefused {
        if (!identity.node().equals(config.node())) {
            throw new StartRefused(ExitCode.REFUSED,
                    "The metadata folder " + root + " belongs to node " + identity.node() + ", this is node "
                            + config.node() + ". Give the right folder or node id.");
        }
        if (config.cluster().isPresent() && !config.cluster().get().equals(identity.cluster())) {
            throw new StartRefused(ExitCode.REFUSED, "The metadata folder " + root + " belongs to cluster " + identity.cluster()
                    + ", this node is of cluster " + config.cluster().get() + ". Give the right folder.");
        }
    }

    void put(Identity identity) throws IOException { identityFile.write(identity.encode()); }

    /** The guard of a member that has been in use. */
    Guard guard(Identity identity) throws IOException, StartRefused {
        try {
            Guard guard = guardFile.read().map(Guard::decode).orElseThrow(() -> new StartRefused(ExitCode.REFUSED,
                    "Both copies of the guard (" + root.resolve("guard.a") + ", guard.b) are gone, although this member has been in use:"
                            + " nothing says how long its log must be. " + next()));
            if (!guard.group().equals(identity.group()) || !guard.peer().equals(identity.peerName())) {
                throw new StartRefused(ExitCode.REFUSED,
                        "The guard in " + root + " is of group " + guard.group() + ", member " + guard.peer()
                                + "; the identity is of group " + identity.group() + ", member " + identity.peerName()
                                + ": the folder is mixed from two members. " + next());
            }
            return guard;
        } catch (TwinFile.DamagedException | WireException e) {
            throw new StartRefused(ExitCode.REFUSED, "Both copies of the guard in " + root + " are damaged (" + e.getMessage()
                    + "): nothing says how long the log must be. " + next(), e);
        }
    }

    private static String next() {
        return "Put one copy back. Or, while other members live, empty the folder and start the node with --join HOST:PORT of one; if this is the only one, start"
                + " it once with --bootstrap-single, which first says what would be missing.";
    }

    @Override
    public void close() throws IOException {
        pinnedRaft.ifPresent(PinnedFolder::close);
        identityFile.close();
        guardFile.close();
        lock.release();
        lockChannel.close();
    }
}
