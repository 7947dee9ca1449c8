package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileLookup;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.protocol.wire.WireException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of a member's folder in other places, brought up to date while the member runs or after it: its newest checkpoint, and the log behind that as
 * far as it is written.
 *
 * <p>A copy has the shape of a member's folder, so that whoever reads those reads it too, but neither guard nor vote: nothing says what was acknowledged
 * after it was made, so a member that is started from it begins the group anew, and only where that is accepted ({@link SoleSurvivor}). Cut short at any
 * step, a copy is as good as it was before. One thread; waits for the disks.
 */
public final class FolderCopy {
    private static final Logger LOG = LoggerFactory.getLogger(FolderCopy.class);
    private static final String RAFT = "raft";
    private static final String CURRENT = "current";
    private static final List<String> IDENTITY = List.of("identity.a", "identity.b");
    private static final int MAX_TRIES = 3;

    /** Returns when the member's log is on stable storage up to that index, and so can never be shorter than a copy of it. */
    interface Synced {
        void await(long index) throws IOException;
    }

    /** Runs a refresh of that copy, or refuses to: the {@link Salvage} writes there too. */
    interface Turn {
        LogPosition take(Path copy, CheckedSupplier<LogPosition, IOException> refresh) throws IOException;
    }

    private final Path member;
    private final UUID group;
    private final Synced synced;
    private final Turn turn;
    private final Mending mending;
    private final CopyScrub scrub;
    /** Segments that this instance has written, by first index; what an earlier one left may end in entries that the member has lost since. */
    private final Map<Long, Written> written = new HashMap<>();
    /** The first index of the latest of them. */
    private long reached = -1;

    /** copies: asked for a file that is damaged at the member. group: the one that the member is in. */
    FolderCopy(Path member, List<Path> copies, UUID group, Synced synced, Turn turn) {
        this.mending = new Mending(Stream.concat(Stream.of(member), copies.stream()).toList());
        this.scrub = new CopyScrub(mending, current(group));
        this.member = member;
        this.group = group;
        this.synced = synced;
        this.turn = turn;
    }

    static Path current(UUID group) { return Path.of(RAFT, group.toString(), CURRENT); }

    /** The next refreshes read the whole copy, a part each, and mend it; the first ones do so by themselves. */
    public void beginScrub() {
        scrub.begin();
    }

    public boolean isScrubbed() { return scrub.isDone(); }

    /** How much of a segment a copy has. */
    private record Written(long bytes, LogPosition last) {
        static final Written NOTHING = new Written(0, LogPosition.NONE);
    }

    /**
     * A copy that was found.
     *
     * @param last the last entry that it has
     */
    public record Found(Path folder, ClusterId cluster, int generation, LogPosition last) implements Comparable<Found> {
        private static final Comparator<Found> ORDER = Comparator.comparingInt(Found::generation).thenComparing(Found::last);

        /** The later one has more. */
        @Override
        public int compareTo(Found other) { return ORDER.compare(this, other); }
    }

    /** Whether there is anything to copy: a new member has no checkpoint before it is asked for one. */
    public boolean possible() throws IOException {
        return !Checkpoints.in(member).list().isEmpty();
    }

    /**
     * Brings the copy up to the member; makes it if it is not there, but not the directory above it.
     *
     * @return the last entry that it has now, on stable storage
     */
    public LogPosition refresh(Path copy) throws IOException {
        for (int tries = 1;; tries++) {
            try {
                return turn.take(copy, () -> refreshOnce(copy));
            } catch (NoSuchFileException e) {
                // The member renames a segment that is full, and removes old ones and old checkpoints.
                if (tries == MAX_TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Whether the folder is still this group's copy up to that entry, and was not emptied or exchanged. Goes by two names, and opens nothing. */
    public boolean stillEndsAt(Path copy, LogPosition last) {
        return Files.isDirectory(copy.resolve(current(group))) && Files.exists(LatestLink.path(copy.resolve(RAFT), last));
    }

    private LogPosition refreshOnce(Path copy) throws IOException {
        refuseOlder();
        Path log = copy.resolve(current(group));
        boolean anew = !FileLookup.isDirectory(log);
        if (anew) {
            refuseStranger(copy);
            StableFiles.deleteTree(copy);
            for (Path directory : List.of(copy, copy.resolve(RAFT), copy.resolve(RAFT).resolve(group.toString()), log)) {
                StableFiles.createDirectory(directory);
            }
        }
        if (anew || written.isEmpty()) {
            MemberFolder.makePrivate(copy);
        }
        Checkpoints here = Checkpoints.in(copy);
        Checkpoints.Checkpoint checkpoint = Checkpoints.in(member).list().stream().findFirst()
                .orElseThrow(() -> new IOException("the metadata has no checkpoint yet"));
        here.clearScratch();
        Checkpoints.Checkpoint taken = here.take(checkpoint, mending);
        LogPosition last = copyLog(log, checkpoint.position());
        for (String name : IDENTITY) {
            replaceUnlessSame(member.resolve(name), copy.resolve(name));
        }
        here.retain(1);
        dropBefore(log, checkpoint.position().index());
        link(copy).show(last);
        scrub.step(copy, taken);
        return last;
    }

    /** On stable storage: a start goes by the link when it asks whether a copy has more than the member. */
    static void showEnd(Path copy) throws IOException {
        link(copy).show(logOf(copy).last());
        StableFiles.syncDirectory(copy.resolve(RAFT));
    }

    private static LatestLink link(Path copy) throws IOException {
        return new LatestLink(copy.resolve(RAFT), Path.of("..", IDENTITY.getFirst()));
    }

    /** A backup that was put back while the member ran: the next start has to find that the copies have more. */
    private void refuseOlder() throws IOException {
        if (reached >= 0 && LogFolder.segments(member.resolve(current(group))).stream().allMatch(segment -> segment.start() < reached)) {
            throw new NoSuchFileException(member.toString(), null,
                    "its log has lost the entries from " + reached + " on, which the copy has");
        }
    }

    /** Only a group of this cluster that was given up makes way. A disk that was mounted late may have all that is left of another. */
    private void refuseStranger(Path copy) throws IOException {
        Optional<Identity> there = identity(copy).filter(found -> !found.group().equals(group));
        if (there.isPresent() && identity(member)
                .filter(own -> own.cluster().equals(there.get().cluster()) && own.generation() > there.get().generation()).isEmpty()) {
            throw new IOException(copy + " holds other metadata, of cluster " + there.get().cluster() + " in generation "
                    + there.get().generation() + ": it is left as it is");
        }
    }

    static Optional<Identity> identity(Path folder) throws IOException {
        if (!MemberFolder.inUse(folder)) {
            return Optional.empty();
        }
        try (TwinFile identity = new TwinFile(folder, "identity", MemberFolder.IDENTITY_KIND)) {
            return identity.read().map(Identity::decode);
        } catch (TwinFile.DamagedException | WireException e) {
            return Optional.empty();
        }
    }

    private LogPosition copyLog(Path target, LogPosition checkpoint) throws IOException {
        LogPosition last = checkpoint;
        for (LogFolder.Segment segment : LogFolder.segments(member.resolve(current(group)))) {
            if (segment.end().isEmpty() || segment.end().get() > checkpoint.index()) {
                LogPosition end = copySegment(segment, target);
                last = end.index() > last.index() ? end : last;
            }
        }
        StableFiles.syncDirectory(target);
        return last;
    }

    /** Appends what the copy lacks of the whole entries, without the zeros that the member has written in advance, and renames it as the member did. */
    private LogPosition copySegment(LogFolder.Segment segment, Path target) throws IOException {
        Path closed = target.resolve(segment.file().getFileName());
        Path open = LogFolder.open(target, segment.start());
        Written known = written.getOrDefault(segment.start(), Written.NOTHING);
        if (segment.end().filter(end -> end == known.last().index()).isPresent() && Files.exists(closed)) {
            return known.last();
        }
        Written have = Files.exists(open) && Files.size(open) >= known.bytes() ? known : Written.NOTHING;
        SegmentScan scan = SegmentScan.read(segment.file(), have.bytes());
        LogPosition last = scan.positions().isEmpty() ? have.last() : scan.positions().getLast();
        refuseDamaged(segment, scan, last);
        if (scan.goodBytes() > have.bytes()) {
            synced.await(last.index());
            Path to = have.bytes() == 0 ? target.resolve("log.new") : open;
            StableFiles.copy(segment.file(), to, have.bytes(), scan.goodBytes());
            Files.move(to, open, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            written.put(segment.start(), new Written(scan.goodBytes(), last));
            reached = Math.max(reached, segment.start());
        }
        if (segment.end().isPresent()) {
            Files.move(open, closed, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        return last;
    }

    /** What the copy has of it is better. An append beside the scan looks like damage, too, but not at a second look. */
    private static void refuseDamaged(LogFolder.Segment segment, SegmentScan scan, LogPosition last) throws IOException {
        if (segment.end().filter(end -> last.index() < end).isPresent()
                || (scan.goodBehind().isPresent() && SegmentScan.read(segment.file(), scan.goodBytes()).positions().isEmpty())) {
            throw new IOException(segment.file() + " is damaged " + scan.damage().orElse("or cut short"));
        }
    }

    private void dropBefore(Path log, long checkpoint) throws IOException {
        List<LogFolder.Segment> segments = LogFolder.segments(log);
        for (int i = 0; i < segments.size() - 1; i++) {
            if (segments.get(i + 1).start() <= checkpoint + 1) {
                Files.delete(segments.get(i).file());
                written.remove(segments.get(i).start());
            }
        }
    }

    private static void replaceUnlessSame(Path from, Path to) throws IOException {
        if (!Files.exists(to) || Files.mismatch(from, to) >= 0) {
            StableFiles.replace(to, from);
        }
    }

    /** What is in a folder, if it is a copy that can be used. */
    public static Optional<Found> find(Path copy) throws IOException {
        Optional<LogPosition> last = LatestLink.find(copy.resolve(RAFT));
        return last.isEmpty()
                ? Optional.empty()
                : identity(copy).map(found -> new Found(copy, found.cluster(), found.generation(), last.get()));
    }

    /** The one to go on with first: by what their logs have, as a copy may have lost its end or a file since its link was written. */
    public static List<Found> bestFirst(List<Found> copies) {
        record Rank(Found copy, long reached, boolean whole) {}
        List<Rank> ranks = new ArrayList<>();
        for (Found copy : copies) {
            try {
                SurvivingLog log = logOf(copy.folder());
                // Damage within a file may be mended from another copy, also from a shorter one.
                boolean mendable = log.problem().isPresent() && !log.lacksAFile();
                ranks.add(new Rank(copy, mendable ? copy.last().index() : Math.min(log.last().index(), copy.last().index()),
                        log.problem().isEmpty()));
            } catch (IOException e) {
                LOG.warn("the log of a copy of the metadata cannot be read folder={} cause=\"{}\"", copy.folder(), e.toString());
                ranks.add(new Rank(copy, copy.last().index(), false));
            }
        }
        return ranks.stream().sorted(Comparator.<Rank>comparingInt(rank -> rank.copy().generation()).thenComparingLong(Rank::reached)
                .thenComparing(Rank::whole).reversed()).map(Rank::copy).toList();
    }

    static SurvivingLog logOf(Path copy) throws IOException {
        LogPosition checkpoint = checkpointOf(copy);
        UUID group = identity(copy).orElseThrow(() -> new IOException("it has no identity any more")).group();
        return SurvivingLog.read(copy.resolve(RAFT).resolve(group.toString()), checkpoint);
    }

    private static LogPosition checkpointOf(Path folder) throws IOException {
        return Checkpoints.in(folder).list().stream().findFirst().map(Checkpoints.Checkpoint::position).orElse(LogPosition.NONE);
    }

    /** Before a member starts: takes damaged entries of its log from copies, the latest first. What none of them has is left for the start to judge. */
    public static void mendLog(Path member, List<Path> copies) throws IOException {
        for (Path group : StableFiles.list(member.resolve(RAFT)).stream().filter(Files::isDirectory).toList()) {
            new Mending(copies).raftLog(member, member.relativize(group.resolve(CURRENT)));
        }
    }

    /** The last entry that a member's folder has: read from the log itself, as after a crash the folder's link may be older. */
    public static LogPosition lastOf(Path member) throws IOException, StartRefused {
        LogPosition checkpoint = checkpointOf(member);
        try (MemberFolder folder = MemberFolder.open(member)) {
            return SurvivingLog.read(folder.groupFolder(folder.identity().group()), checkpoint).last();
        }
    }

    /** Puts a copy in the place of a member's folder that is gone or empty; the folder appears when it is whole. */
    public static void restore(Path copy, Path member) throws IOException, StartRefused {
        if (!RaftMember.isEmpty(member)) {
            throw new StartRefused(ExitCode.REFUSED,
                    member + " is not empty: a copy of the metadata only takes the place of a folder that is gone");
        }
        if (Files.isDirectory(member, LinkOption.NOFOLLOW_LINKS)
                && !Files.getAttribute(member, "unix:dev").equals(Files.getAttribute(member.resolve(".."), "unix:dev"))) {
            throw new StartRefused(ExitCode.REFUSED, member + " is a mount point, and a copy of the metadata cannot take its place."
                    + " Unmount it for this start; then stop the store, move what the folder holds to that file system, and mount it again.");
        }
        Path next = member.resolveSibling(member.getFileName() + ".restoring");
        StableFiles.deleteTree(next);
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(found -> !Files.isSymbolicLink(found)).toList()) {
                Files.copy(file, next.resolve(copy.relativize(file).toString()));
            }
        }
        Checkpoints.syncTree(next);
        for (Path left : StableFiles.list(member)) {
            Files.move(left, next.resolve(left.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.deleteIfExists(member);
        Files.move(next, member, StandardCopyOption.ATOMIC_MOVE);
        StableFiles.syncNameOf(member);
    }
}
