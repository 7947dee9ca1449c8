package io.objectio.meta.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file to which Ratis appends. Where somebody has removed it, or put a copy of it or of the whole folder in its place, writes and syncs succeed and the next
 * start finds none of them. So each sync first looks whether the path still leads to it, with one call to the disk.
 *
 * <p>Names do not tell such a change from Ratis' own, which makes a segment of the same name after a truncation. Its private stream does. Threads: any.
 */
final class OpenSegment {
    private static final Logger log = LoggerFactory.getLogger(OpenSegment.class);
    private static final Field WORKER = field(SegmentedRaftLog.class, "fileLogWorker");
    private static final Field STREAM = field(WORKER.getType(), "out");

    private record Seen(Object stream, Path file, BasicFileAttributes attributes) {}

    private final Path group;
    private final BasicFileAttributes groupAtStart;
    private final Salvage salvage;
    private final BooleanSupplier alone;
    private Optional<Seen> seen = Optional.empty();

    /** group: Ratis' folder, before it opens the log. alone: is the member the whole group? */
    OpenSegment(Path group, Salvage salvage, BooleanSupplier alone) throws IOException {
        this.group = group;
        this.groupAtStart = attributes(group);
        this.salvage = salvage;
        this.alone = alone;
    }

    /** Ratis has opened the log. A follower may go on with the segment of its last run, and sync nothing for long. */
    void opened(RaftLog raftLog) {
        try {
            check(raftLog);
        } catch (IOException e) {
            log.debug("the next sync fails of this", e);
        }
    }

    /** The last chance for the {@link Salvage}. */
    void closes(RaftLog raftLog) {
        try (salvage) {
            if (alone.getAsBoolean()) {
                check(raftLog);
            }
        } catch (IOException e) {
            log.warn("the Raft log is not where the next start looks for it cause=\"{}\"", e.getMessage());
        }
    }

    /** Throws if what is written to the log now would not be found under its path, after the {@link Salvage} has done what it can. */
    synchronized void check(RaftLog raftLog) throws IOException {
        Object stream = stream(raftLog);
        try {
            if (stream != null) {
                look(stream);
            }
        } catch (IOException e) {
            // Ratis gives up its stream before it renames a segment.
            if (Objects.equals(stream, stream(raftLog))) {
                salvage.putBack();
                throw e;
            }
        }
    }

    private void look(Object stream) throws IOException {
        Optional<Seen> before = seen.filter(last -> last.stream().equals(stream));
        if (before.isPresent()) {
            refuseUnless(same(before.get().attributes(), attributes(before.get().file())), before.get().file());
            return;
        }
        long start = startOf(stream);
        Path file = LogFolder.open(group.resolve("current"), start);
        BasicFileAttributes now = attributes(file);
        if (alone.getAsBoolean()) {
            salvage.hold(file, start);
        } else {
            salvage.letGo();
        }
        refuseUnless(same(groupAtStart, attributes(group)), group);
        seen = Optional.of(new Seen(stream, file, now));
    }

    private static void refuseUnless(boolean asBefore, Path path) throws IOException {
        if (!asBefore) {
            throw new IOException(path + " was replaced while it was in use; stop a metadata node before its files are moved");
        }
    }

    private static boolean same(BasicFileAttributes one, BasicFileAttributes other) {
        return Objects.equals(one.fileKey(), other.fileKey());
    }

    private static BasicFileAttributes attributes(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new IOException(path + " was removed or moved while it was in use", e);
        }
    }

    private static long startOf(Object stream) {
        Matcher name = LogFolder.OPEN.matcher(stream.toString());
        if (!name.find()) {
            throw new IllegalStateException("this Ratis does not name the file of " + stream);
        }
        return Long.parseLong(name.group(1));
    }

    private static @Nullable Object stream(RaftLog raftLog) {
        try {
            return STREAM.get(WORKER.get(raftLog));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the stream of Ratis' log is out of reach", e);
        }
    }

    private static Field field(Class<?> of, String name) {
        try {
            Field field = of.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this Ratis keeps the stream of its log elsewhere", e);
        }
    }
}
