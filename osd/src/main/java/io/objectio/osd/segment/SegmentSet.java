package io.objectio.osd.segment;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.BlockMender;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FileIdentity;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of one disk: which there are, and those that are open. Opened when first read and kept open up to a bound, least recently used
 * closed first; what its CRCs begin with is kept of each, so that a shard in a segment that was closed is still one read. A read-only one changes nothing on the disk and refuses whoever wants to. Threads: any.
 */
public final class SegmentSet implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SegmentSet.class);

    private final DiskIo io;
    private final DiskLayout layout;
    private final DiskId disk;
    private final ClusterId cluster;
    private final Clock clock;
    private final RandomSource random;
    private final int maxOpen;
    private final SyncMethod syncs;
    private final TreeMap<Long, Long> fileBytes = new TreeMap<>();
    /** Of the headers that were read or written since the start: 100 bytes or so for each 256 MiB of the disk. */
    private final Map<Long, PlaceSeed> seeds = new HashMap<>();
    private final LinkedHashMap<Long, Segment> open = new LinkedHashMap<>(16, 0.75f, true);
    /** The sum of fileBytes: each look at the disk's state asks for it, and a large disk has tens of thousands. */
    private long totalBytes;
    /** The last known one whose file was not found. */
    private volatile Optional<Long> missed = Optional.empty();

    /** @param syncs how groups are to be made durable; NONE is a read-only one */
    public SegmentSet(DiskIo io, DiskLayout layout, DiskId disk, ClusterId cluster, Clock clock, RandomSource random, int maxOpen,
            SyncMethod syncs) {
        this.io = io;
        this.layout = layout;
        this.disk = disk;
        this.cluster = cluster;
        this.clock = clock;
        this.random = random;
        this.maxOpen = maxOpen;
        this.syncs = syncs;
    }

    DiskId disk() { return disk; }

    boolean readOnly() { return syncs == SyncMethod.NONE; }

    private void requireWritable(String operation, long sequence) throws DiskIoException {
        if (readOnly()) {
            throw new DiskIoException(DiskIoException.Kind.DENIED, operation, layout.segment(sequence), "the disk is read-only");
        }
    }

    /** Looks at the directory: half-made segments are removed, the others known from now on. */
    void scan() throws DiskIoException {
        if (!readOnly()) {
            removeDrafts(io, layout);
        }
        for (String name : io.list(layout.log())) {
            Optional<Long> sequence = DiskLayout.segmentSequence(name);
            if (sequence.isPresent()) {
                try (DiskFile file = io.open(layout.segment(sequence.get()), DiskIo.Mode.READ)) {
                    remember(sequence.get(), file.length());
                }
            }
        }
    }

    /** Removes the half-made segments of a log that is not open. On a full disk theirs may be the only space to be had. */
    public static void removeDrafts(DiskIo io, DiskLayout layout) throws DiskIoException {
        List<String> drafts = io.list(layout.log()).stream().filter(name -> name.endsWith(".tmp")).toList();
        for (String name : drafts) {
            io.unlink(layout.log().resolve(name));
        }
        if (!drafts.isEmpty()) {
            io.syncDirectory(layout.log());
        }
    }

    private synchronized void remember(long segment, long bytes) {
        totalBytes += bytes - Objects.requireNonNullElse(fileBytes.put(segment, bytes), 0L);
    }

    /** Sequences of all segments with their lengths, in order. */
    public synchronized NavigableMap<Long, Long> known() {
        return new TreeMap<>(fileBytes);
    }

    /** The segment after that one. */
    synchronized Optional<Long> after(long sequence) {
        return Optional.ofNullable(fileBytes.higherKey(sequence));
    }

    /** The oldest segment but for that one. */
    synchronized Optional<Long> oldestBesides(long sequence) {
        return fileBytes.keySet().stream().filter(other -> other != sequence).findFirst();
    }

    /** Bytes of all segment files. */
    public synchronized long totalBytes() { return totalBytes; }

    /** Bytes of the files of the segments before that one; cheap where few follow. */
    synchronized long bytesBefore(long sequence) {
        return totalBytes - fileBytes.tailMap(sequence).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Begins a segment of so many bytes. It is none, and a start removes its file, before {@link #add}. */
    SegmentDraft begin(long sequence, long bytes) throws DiskIoException {
        requireWritable("make", sequence);
        // Those that were written stay open too, and no read may ever open another.
        closeIdle();
        return SegmentDraft.begin(io, layout,
                new SegmentHeader(sequence, random.nextLong(), random.nextLong(), disk, cluster, clock.millis()),
                bytes);
    }

    /** Takes a segment that is written. The caller holds it, so that it stays open however many others are read meanwhile. */
    Segment add(SegmentDraft draft) throws DiskIoException {
        Segment segment = draft.finish(syncs == SyncMethod.DIRECT ? DiskIo.Mode.READ_WRITE_DIRECT : DiskIo.Mode.READ_WRITE_LARGE_DIRECT);
        segment.hold();
        synchronized (this) {
            remember(segment.sequence(), segment.fileBytes());
            seeds.put(segment.sequence(), segment.seed());
            open.put(segment.sequence(), segment);
        }
        return segment;
    }

    /** Opens the segment for the caller, who lets go of it; empty if there is no such segment (any more) or both its headers are bad. */
    public Optional<Segment> hold(long sequence) throws DiskIoException {
        Optional<Segment> held = holdOpen(sequence);
        if (held.isPresent() || !isKnown(sequence)) {
            return held;
        }
        Optional<Segment> opened = open(sequence);
        if (opened.isEmpty()) {
            return opened;
        }
        boolean kept;
        synchronized (this) {
            // Meanwhile another thread may have opened it too, or compaction removed it.
            kept = fileBytes.containsKey(sequence) && open.putIfAbsent(sequence, opened.get()) == null;
            if (kept) {
                seeds.put(sequence, opened.get().seed());
            }
            held = holdOpen(sequence);
        }
        if (!kept) {
            opened.get().letGo();
        }
        closeIdle();
        return held;
    }

    private synchronized Optional<Segment> holdOpen(long sequence) { return Optional.ofNullable(open.get(sequence)).filter(Segment::hold); }

    /** Without the lock, as the disk may hang: then only those wait who want this segment. */
    private Optional<Segment> open(long sequence) throws DiskIoException {
        DiskFile file;
        try {
            file = io.open(layout.segment(sequence), readOnly() ? DiskIo.Mode.READ : DiskIo.Mode.READ_WRITE);
        } catch (DiskIoException e) {
            if (isKnown(sequence)) {
                if (e.kind() == DiskIoException.Kind.NOT_FOUND) {
                    missed = Optional.of(sequence);
                }
                throw e;
            }
            return Optional.empty();
        }
        try {
            Optional<PlaceSeed> seed = knownSeed(sequence);
            if (seed.isEmpty()) {
                seed = readSeed(file, sequence);
            }
            if (seed.isEmpty()) {
                file.close();
                return Optional.empty();
            }
            return Optional
                    .of(new Segment(seed.get(), file, file.length(), () -> io.open(layout.segment(sequence), DiskIo.Mode.READ_DIRECT)));
        } catch (DiskIoException e) {
            file.close();
            throw e;
        }
    }

    /** From the first copy of the header that is good, of this disk if there is one; fails if there is none such and one cannot be read. */
    private Optional<PlaceSeed> readSeed(DiskFile file, long sequence) throws DiskIoException {
        Optional<SegmentHeader> foreign = Optional.empty();
        Optional<DiskIoException> unreadable = Optional.empty();
        for (int copy = 0; copy < SegmentHeader.COPIES; copy++) {
            ByteBuffer header = ByteBuffer.allocateDirect(SegmentHeader.BYTES);
            try {
                file.read(header, (long) copy * SegmentHeader.BYTES);
                Optional<SegmentHeader> good = SegmentHeader.decode(header.flip(), sequence);
                if (good.filter(found -> found.disk().equals(disk)).isPresent()) {
                    return good.map(SegmentHeader::seed);
                }
                foreign = foreign.or(() -> good);
            } catch (DiskIoException e) {
                log.warn("a copy of a segment's header cannot be read segment={} copy={}", sequence, copy, e);
                unreadable = Optional.of(e);
            }
        }
        if (unreadable.isPresent()) {
            throw unreadable.get();
        }
        return foreign.map(SegmentHeader::seed);
    }

    /** Mends the copies of a segment's header. Nothing unless a good one was read since the start, as it is with any of its shards. */
    void checkHeader(long sequence, BlockMender mender) throws DiskIoException {
        requireWritable("mend", sequence);
        Optional<PlaceSeed> seed = knownSeed(sequence);
        for (int copy = 0; seed.isPresent() && copy < SegmentHeader.COPIES; copy++) {
            SegmentHeader header = new SegmentHeader(sequence, seed.get().nonceHigh(), seed.get().nonceLow(), disk, cluster,
                    clock.millis());
            mender.check(layout.segment(sequence), (long) copy * SegmentHeader.BYTES,
                    block -> SegmentHeader.decode(block, sequence).map(SegmentHeader::seed).equals(seed),
                    () -> header.encode().limit(SegmentHeader.BYTES));
        }
    }

    private synchronized Optional<PlaceSeed> knownSeed(long sequence) { return Optional.ofNullable(seeds.get(sequence)); }

    private void closeIdle() throws DiskIoException {
        while (true) {
            Segment victim = null;
            synchronized (this) {
                if (open.size() > maxOpen) {
                    for (Iterator<Map.Entry<Long, Segment>> i = open.entrySet().iterator(); victim == null && i.hasNext();) {
                        Segment candidate = i.next().getValue();
                        if (candidate.idle()) {
                            i.remove();
                            victim = candidate;
                        }
                    }
                }
            }
            if (victim == null) {
                return;
            }
            victim.letGo();
        }
    }

    /** Whether the segment is known, good or bad. */
    public synchronized boolean isKnown(long sequence) {
        return fileBytes.containsKey(sequence);
    }

    /** Sequences of the segments that are open. */
    synchronized NavigableSet<Long> openNow() { return new TreeSet<>(open.keySet()); }

    /** A segment whose file somebody wanted and did not find since the last call. */
    Optional<Long> takeMissed() {
        Optional<Long> last = missed;
        missed = Optional.empty();
        return last;
    }

    /** Whether the segment's path leads to no file, or to another than is open. Not so of one that {@link #remove} has taken. */
    boolean hasLostItsName(long sequence) throws DiskIoException {
        if (!isKnown(sequence)) {
            return false;
        }
        Optional<FileIdentity> held = identityOfOpen(sequence);
        Optional<FileIdentity> named = io.identify(layout.segment(sequence));
        return (named.isEmpty() || (held.isPresent() && !held.equals(named))) && isKnown(sequence);
    }

    /** Not by {@code get}, which would count as a use. */
    private synchronized Optional<FileIdentity> identityOfOpen(long sequence) {
        return open.values().stream().filter(one -> one.sequence() == sequence).findFirst().map(one -> one.file().identity());
    }

    /** Cuts a segment and syncs it. */
    void truncate(Segment segment, long length) throws DiskIoException {
        requireWritable("truncate", segment.sequence());
        segment.file().truncate(length);
        segment.file().sync();
        remember(segment.sequence(), length);
    }

    /** Takes the segment out of the set and unlinks it; those who hold it go on reading. */
    void remove(long sequence) throws DiskIoException {
        requireWritable("remove", sequence);
        Segment present;
        long bytes;
        synchronized (this) {
            bytes = Objects.requireNonNullElse(fileBytes.remove(sequence), 0L);
            totalBytes -= bytes;
            seeds.remove(sequence);
            present = open.remove(sequence);
        }
        try {
            try {
                io.unlink(layout.segment(sequence));
            } catch (DiskIoException e) {
                // It is still there, so the tombstones of its shards are still needed.
                remember(sequence, bytes);
                throw e;
            }
            io.syncDirectory(layout.log());
        } finally {
            if (present != null) {
                present.letGo();
            }
        }
    }

    @Override
    public void close() throws DiskIoException {
        while (true) {
            Segment next;
            synchronized (this) {
                Map.Entry<Long, Segment> first = open.pollFirstEntry();
                if (first == null) {
                    return;
                }
                next = first.getValue();
            }
            next.letGo();
        }
    }
}
