package io.objectio.osd.segment;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.index.ReplayPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds that a log ends before the place up to which the index has it: the files are older copies, or the device has lost what it called synced. Their lengths do not
 * tell, as they are written in advance. Of a log that is whole the last MiB and the last group are read. At a start, on its thread.
 */
final class LostEnd {
    private static final Logger log = LoggerFactory.getLogger(LostEnd.class);
    /** Each is read whole where it is all zeros. What lies further back is left to the scrub. */
    private static final int MAX_SEGMENTS = 4;

    private LostEnd() {}

    /** All between the last whole group and that position, a stretch for each segment; none as a rule. */
    static List<LogDamage> before(ReplayPosition position, SegmentSet segments) throws DiskIoException {
        List<LogDamage> lost = new ArrayList<>();
        Map.Entry<Long, Long> next = Map.entry(position.segment(), position.offset());
        while (next != null) {
            long good = endOfGroups(segments, next.getKey(), next.getValue());
            if (good >= next.getValue()) {
                break;
            }
            lost.add(new LogDamage(next.getKey(), good, next.getValue() - good, Optional.empty(), "the log ends before what was synced"));
            next = good <= SegmentHeader.GROUPS_AT && lost.size() < MAX_SEGMENTS ? segments.known().lowerEntry(next.getKey()) : null;
        }
        return lost;
    }

    /** The start needs none of these bytes, so a bad sector only puts the segment in doubt. */
    private static long endOfGroups(SegmentSet segments, long sequence, long border) throws DiskIoException {
        Optional<Segment> held = segments.hold(sequence);
        if (held.isEmpty()) {
            return 0;
        }
        try (SegmentScanner scanner = new SegmentScanner(held.get(), (segment, target, offset) -> segment.file().read(target, offset))) {
            return scanner.endOfGroupsBefore(border);
        } catch (DiskIoException e) {
            if (e.kind() != DiskIoException.Kind.FAILED) {
                throw e;
            }
            log.warn("the end of the log cannot be read segment={} cause=\"{}\"", sequence, e.getMessage());
            return 0;
        } finally {
            held.get().letGo();
        }
    }
}
