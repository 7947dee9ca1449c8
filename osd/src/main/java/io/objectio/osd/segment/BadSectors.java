package io.objectio.osd.segment;

import io.objectio.osd.disk.DiskIoException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pages of one disk's log that could not be read in a pass over it: a replay, or a compaction. One bad sector is not a bad disk: what was on it counts as damage, and the
 * rest of the log is taken in.
 *
 * <pre>
 * a page that cannot be read                    what follows
 * for the first time                            the pass fails, and is tried again later
 * and could not be in an earlier pass           it is given as bytes that no CRC takes for good
 * and is one of more than MOST_PAGES            the pass fails, each time
 * </pre>
 *
 * <p>Why not at once: a loose cable or a controller that resets lets reads fail on several disks together, and records that are good must not
 * count as lost on all of them.
 *
 * <p>Those of replays live as long as the process. One pass at a time.
 */
public final class BadSectors {
    /** Each costs seconds until the disk gives up, and a disk with many is about to die. */
    static final int MOST_PAGES = 16;
    private static final int PAGE_BYTES = 4096;
    /** Not zeros, which are room that was never written to. */
    private static final byte UNREADABLE = (byte) 0xff;
    private static final Logger log = LoggerFactory.getLogger(BadSectors.class);

    private record Page(long segment, long offset) {}

    /** With the pass in which it failed first. */
    private final Map<Page, Integer> failed = new HashMap<>();
    private int pass;

    /** Another pass begins. */
    void begin() { pass++; }

    /** The segment is removed. */
    void forget(long segment) { failed.keySet().removeIf(page -> page.segment() == segment); }

    int count() { return failed.size(); }

    /** As the segment's file reads, but for pages that are known to be bad. */
    int read(Segment segment, ByteBuffer target, long offset) throws DiskIoException {
        int from = target.position();
        try {
            return segment.file().read(target, offset);
        } catch (DiskIoException e) {
            if (e.kind() != DiskIoException.Kind.FAILED) {
                throw e;
            }
            return readPages(segment, target.position(from), offset, e);
        }
    }

    /** All pages before it fails, so that the next pass knows the whole place. */
    private int readPages(Segment segment, ByteBuffer target, long offset, DiskIoException failure) throws DiskIoException {
        int from = target.position();
        int limit = Math.clamp(segment.file().length() - offset + from, from, target.limit());
        boolean known = true;
        while (target.position() < limit) {
            int start = target.position();
            long at = offset + start - from;
            int end = (int) Math.min(limit, start + PAGE_BYTES - at % PAGE_BYTES);
            try {
                segment.file().read(target.limit(end), at);
            } catch (DiskIoException e) {
                known &= isKnown(new Page(segment.sequence(), at - at % PAGE_BYTES), e);
                for (int i = start; i < end; i++) {
                    target.put(i, UNREADABLE);
                }
                target.position(end);
            }
        }
        if (!known) {
            throw failure;
        }
        return limit - from;
    }

    private boolean isKnown(Page page, DiskIoException failure) throws DiskIoException {
        if (!failed.containsKey(page)) {
            if (failed.size() >= MOST_PAGES) {
                throw failure;
            }
            log.warn("log cannot be read segment={} offset={}", page.segment(), page.offset(), failure);
            failed.put(page, pass);
        }
        return failed.getOrDefault(page, pass) < pass;
    }

    /** Whether a page from offset on to the segment's end is bad. */
    boolean isBadBehind(long segment, long offset) {
        return failed.keySet().stream().anyMatch(page -> page.segment() == segment && page.offset() + PAGE_BYTES > offset);
    }
}
