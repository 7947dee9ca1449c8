package io.objectio.osd.segment;

import io.objectio.osd.disk.DiskIoException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the next segment ready, so that the writer does not wait for zeros to be written. They are written as the segment in use fills, ahead of it:
 * all at once they held up the syncs of every disk of the device, for seconds where all disks come to the end of a segment at the same time.
 * While groups are large, as in a rebuild, space is only reserved: zeros would double what the disk writes, to spare few syncs their metadata.
 * Sizes double from one segment to the next, up to the bound or as far as there is space. Used by the writer's thread; the making runs on the background thread.
 */
final class SegmentMaker {
    /** How much faster than the segment in use the next one fills: it is ready when that one is half full. */
    private static final int LEAD = 2;
    /** Written and synced at a time: some milliseconds. */
    private static final long STEP_BYTES = 4 << 20;

    /** Groups of half this size already went faster into unwritten blocks than into written ones, zeros included; at 4 KiB zeros win. */
    private static final int LARGE_GROUP_BYTES = 128 << 10;
    /** About so many of the last groups make the usual one. */
    private static final int GROUPS_REMEMBERED = 16;

    /** Where a segment finds no space, sizes begin anew with this: some thousand tombstones, by which space comes back. */
    private static final long SCANT_BYTES = 128 << 10;

    private final SegmentSet segments;
    private final Executor background;
    private final long minBytes;
    private final long maxBytes;
    private final long firstSequence;
    private long nextSequence;
    private long nextBytes;
    private Making next;
    private final AtomicInteger usualGroupBytes = new AtomicInteger();

    SegmentMaker(SegmentSet segments, Executor background, LogConfig config, long firstSequence) {
        this.segments = segments;
        this.background = background;
        this.minBytes = config.minSegmentBytes();
        this.maxBytes = config.maxSegmentBytes();
        this.firstSequence = firstSequence;
        this.nextSequence = firstSequence;
        this.nextBytes = config.minSegmentBytes();
        this.next = new Making(nextSequence++, nextBytes);
        next.hurry();
    }

    long minBytes() { return minBytes; }

    /** Higher than every segment of an earlier start. */
    long firstSequence() { return firstSequence; }

    /** The segment in use is written up to there, last by a group of groupBytes. */
    void inUse(long offset, long fileBytes, int groupBytes) {
        usualGroupBytes.addAndGet((groupBytes - usualGroupBytes.get()) / GROUPS_REMEMBERED);
        next.want((long) ((double) offset / fileBytes * LEAD * next.bytes));
    }

    /** The next segment, with room for a group of at least groupBytes; the one after it is begun. Waits if it is not ready. */
    Segment take(int groupBytes) throws DiskIoException {
        try {
            return takeNext(groupBytes);
        } catch (DiskIoException e) {
            if (e.kind() == DiskIoException.Kind.NO_DESCRIPTOR) {
                // That may have been long ago.
                return takeNext(groupBytes);
            }
            if (e.kind() != DiskIoException.Kind.NO_SPACE) {
                throw e;
            }
            nextBytes = Math.max(Math.min(SCANT_BYTES, minBytes), GroupHeader.align(groupBytes) + SegmentHeader.GROUPS_AT);
            make(nextBytes);
            return takeNext(groupBytes);
        }
    }

    private Segment takeNext(int groupBytes) throws DiskIoException {
        while (true) {
            Segment segment;
            try {
                next.hurry();
                segment = next.made.join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof DiskIoException failure) {
                    // The next call tries anew, which only matters when space or descriptors have come back.
                    make(nextBytes);
                    throw failure;
                }
                throw e;
            }
            boolean fits = segment.fileBytes() - SegmentHeader.GROUPS_AT >= groupBytes;
            if (fits) {
                nextBytes = Math.min(maxBytes, nextBytes * 2);
                make(nextBytes);
                return segment;
            }
            nextBytes = Math.max(nextBytes, GroupHeader.align(groupBytes) + SegmentHeader.GROUPS_AT);
            make(nextBytes);
            remove(segment);
        }
    }

    private void make(long bytes) { next = new Making(nextSequence++, bytes); }

    /**
     * Sizes begin anew with the smallest, as little is stored. False while the next segment is not ready or larger, which is then removed and made
     * anew: ask again. Never waits for zeros to be written.
     */
    boolean startSmall() throws DiskIoException {
        nextBytes = minBytes;
        if (next.bytes <= minBytes) {
            next.hurry();
            return next.made.isDone();
        }
        boolean gone = next.discard();
        if (!gone && !next.made.isDone()) {
            return false;
        }
        Optional<Segment> unused = gone ? Optional.empty() : made();
        // first, as the writer may need it before it asks again
        make(minBytes);
        next.hurry();
        if (unused.isPresent()) {
            remove(unused.get());
        }
        return false;
    }

    private void remove(Segment unused) throws DiskIoException {
        try {
            segments.remove(unused.sequence());
        } finally {
            unused.letGo();
        }
    }

    /** Waits for the next segment; empty if it could not be made. */
    private Optional<Segment> made() {
        return next.made.handle((segment, _) -> Optional.ofNullable(segment)).join();
    }

    /** Ends what is being made, so that nothing is written after this, and lets go of it. */
    void finish() throws DiskIoException {
        boolean _ = next.discard();
        Optional<Segment> unused = made();
        if (unused.isPresent()) {
            unused.get().letGo();
        }
    }

    /** One segment in the making: filled by one task at a time, as far as is wanted. */
    private final class Making {
        private final long sequence;
        private final long bytes;
        private final CompletableFuture<Segment> made = new CompletableFuture<>();
        private Optional<SegmentDraft> draft = Optional.empty();
        private long wanted;
        private boolean filled;
        private boolean discarded;
        private boolean running;

        Making(long sequence, long bytes) {
            this.sequence = sequence;
            this.bytes = bytes;
        }

        void hurry() { want(bytes); }

        /** False if it is ready, or as good as that. */
        boolean discard() {
            synchronized (this) {
                if (filled || made.isDone()) {
                    return false;
                }
                discarded = true;
            }
            hurry();
            return true;
        }

        void want(long upTo) {
            synchronized (this) {
                long steps = Math.min(bytes, (upTo + STEP_BYTES - 1) / STEP_BYTES * STEP_BYTES);
                if (steps <= wanted && !discarded) {
                    return;
                }
                wanted = Math.max(wanted, steps);
                if (running || made.isDone()) {
                    return;
                }
                running = true;
            }
            background.execute(this::run);
        }

        private void run() {
            try {
                Optional<Long> upTo = nextStep();
                while (upTo.isPresent()) {
                    if (draft.isEmpty()) {
                        draft = Optional.of(segments.begin(sequence, bytes));
                    }
                    if (usualGroupBytes.get() >= LARGE_GROUP_BYTES) {
                        draft.get().reserve(upTo.get());
                    } else {
                        draft.get().fill(upTo.get());
                    }
                    upTo = nextStep();
                }
            } catch (DiskIoException | RuntimeException | OutOfMemoryError e) {
                made.completeExceptionally(e);
            }
        }

        /** Up to where to write next; empty if as much is written as is wanted, or nothing is wanted any more. */
        private Optional<Long> nextStep() throws DiskIoException {
            long written = draft.map(SegmentDraft::written).orElse(0L);
            boolean unwanted;
            synchronized (this) {
                unwanted = discarded;
                if (!unwanted && written < wanted) {
                    return Optional.of(Math.min(wanted, written + STEP_BYTES));
                }
                filled = !unwanted && written == bytes;
                running = unwanted || filled;
            }
            if (unwanted) {
                if (draft.isPresent()) {
                    draft.get().discard();
                }
                made.completeExceptionally(new IllegalStateException("not needed any more"));
            } else if (written == bytes) {
                made.complete(segments.add(draft.orElseThrow()));
            }
            return Optional.empty();
        }
    }
}
