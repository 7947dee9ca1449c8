package io.objectio.meta.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of the log of a member that is alone, held open. Where {@link OpenSegment} finds that the log has lost its name, what was acknowledged last is in no other file, and
 * would go with the process: it is written into the member's folder, if that or a copy of it is at the path, and into the {@link FolderCopy copies} on other disks.
 *
 * <p>Threads: any.
 */
final class Salvage implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(Salvage.class);
    /** A copy that is seconds old may end in the one before the open one. */
    private static final int SEGMENTS = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** No channel: an interrupt would close that. */
    private record Held(long start, RandomAccessFile file) {
        byte[] read() throws IOException {
            byte[] bytes = new byte[Math.toIntExact(file.length())];
            file.seek(0);
            file.readFully(bytes);
            return bytes;
        }
    }

    private final Path member;
    private final Identity self;
    /** The member's folder and its copies, each with the lock of who writes there. */
    private final Map<Path, Object> folders = new ConcurrentHashMap<>();
    private final List<Held> held = new ArrayList<>();
    private boolean closed;
    private volatile boolean lost;

    Salvage(Path member, Identity self) {
        this.member = member;
        this.self = self;
        folders.put(member, new Object());
    }

    /** A {@link FolderCopy.Turn}. Once the log is lost, what is at the member's path is anybody's guess, and no copy goes by it. */
    LogPosition refresh(Path copy, CheckedSupplier<LogPosition, IOException> refresh) throws IOException {
        synchronized (folders.computeIfAbsent(copy, _ -> new Object())) {
            if (lost) {
                throw new IOException("the log in " + member + " is not the one that was written; " + copy + " stays as it is");
            }
            return refresh.get();
        }
    }

    /** The log goes on in this file, behind the one that was held last. */
    synchronized void hold(Path segment, long start) throws IOException {
        if (!closed && held.stream().noneMatch(one -> one.start() == start)) {
            held.add(new Held(start, new RandomAccessFile(segment.toFile(), "r")));
            keep(SEGMENTS);
        }
    }

    /** The member has others, and they have what it acknowledges. */
    synchronized void letGo() throws IOException { keep(0); }

    private void keep(int last) throws IOException {
        while (held.size() > last) {
            held.removeFirst().file().close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        letGo();
    }

    /** Does what it can and logs the rest. Each folder has a thread of its own, as its disk may hang. */
    synchronized void putBack() {
        lost = true;
        if (held.isEmpty()) {
            return;
        }
        try {
            NavigableMap<Long, byte[]> segments = new TreeMap<>();
            for (Held segment : held) {
                segments.put(segment.start(), segment.read());
            }
            List<Thread> writers = new ArrayList<>();
            folders.forEach((folder, lock) -> writers.add(Thread.ofPlatform().name("meta-salvage").daemon().start(() -> {
                synchronized (lock) {
                    putBack(segments, folder);
                }
            })));
            for (Thread writer : writers) {
                if (!writer.join(PATIENCE)) {
                    log.warn("a folder is slow to take the end of the metadata log, and is not waited for");
                }
            }
        } catch (IOException e) {
            log.error("the end of the metadata log cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void putBack(NavigableMap<Long, byte[]> segments, Path folder) {
        try {
            Path current = folder.resolve(FolderCopy.current(self.group()));
            boolean own = folder.equals(member);
            // A gap in the member's own log refuses its next start, as it should. In a copy it would only spoil that.
            if (FolderCopy.identity(folder).filter(self::equals).isEmpty()
                    || (!own && LogFolder.segments(current).stream().allMatch(there -> there.start() < segments.firstKey()))) {
                log.warn(
                        "the end of the metadata log is not saved here: what this folder has, or had when it was copied, may lack acknowledged writes folder={}",
                        folder);
                return;
            }
            for (Map.Entry<Long, byte[]> segment : segments.entrySet()) {
                complete(current, segment.getKey(), segment.getValue(), segment.getKey() < segments.lastKey());
            }
            if (!own) {
                FolderCopy.showEnd(folder);
            }
            log.warn("the end of the metadata log is saved folder={}", folder);
        } catch (IOException e) {
            log.error("the end of the metadata log cannot be saved folder={}", folder, e);
        }
    }

    /** Never makes a segment shorter. full: another one follows, so it is named after its end. */
    private static void complete(Path current, long start, byte[] bytes, boolean full) throws IOException {
        Optional<Path> there = LogFolder.segments(current).stream().filter(segment -> segment.start() == start)
                .map(LogFolder.Segment::file).findFirst();
        Path file = there.orElse(LogFolder.open(current, start));
        int good = SegmentScan.goodBytes(file, bytes, bytes.length);
        if (there.isEmpty() || SegmentScan.read(file).goodBytes() < good) {
            StableFiles.replace(file, Arrays.copyOf(bytes, good));
        }
        if (full) {
            long end = start + SegmentScan.read(file).positions().size() - 1;
            StableFiles.rename(file, current.resolve("log_" + start + "-" + end));
        }
    }
}
