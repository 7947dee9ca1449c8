package io.objectio.osd.segment;

/**
 * How far a {@link LogWalk} has come.
 *
 * @param offset      of the next record, or of the next group
 * @param recordsLeft of the group that it is in; 0: a group begins here
 * @param liveBytes   of the segment's records before it that the index named
 */
public record LogCursor(long segment, long offset, int recordsLeft, long liveBytes) {
    public static final LogCursor START = before(0);

    public static LogCursor before(long segment) { return new LogCursor(segment, SegmentHeader.GROUPS_AT, 0, 0); }

    public LogCursor nextSegment() { return before(segment + 1); }
}
