package io.objectio.gateway.cluster;

/** What all disks take for one kind of call, and whether an answer is late beside that. Any thread. */
final class PeerPace {
    /** Times the median of all. */
    private static final long FACTOR = 8;
    /** The same for the time from one answer to the next. */
    private static final long TURN_FACTOR = 2;

    private final LatencyWindow all = new LatencyWindow();
    private final long floorNanos;
    private final long minSamples;

    /** Below the floor, and before there were so many answers, nothing is late. */
    PeerPace(long floorNanos, long minSamples) {
        this.floorNanos = floorNanos;
        this.minSamples = minSamples;
    }

    /**
     * Takes an answer in. One that only stood in the queue of a busy disk is not late: to read around that disk would take four seeks for one.
     *
     * @param turns how many calls the disk has served in that time, with this one
     */
    boolean late(long now, long nanos, long turns) {
        all.record(now, nanos);
        LatencyWindow.Percentiles usual = all.percentiles(now);
        return nanos > floorNanos && usual.count() >= minSamples && nanos > FACTOR * usual.p50()
                && nanos / turns > TURN_FACTOR * usual.p50();
    }

    long median(long now) { return all.percentiles(now).p50(); }
}
