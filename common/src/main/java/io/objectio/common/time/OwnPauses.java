package io.objectio.common.time;

import java.time.Duration;

/**
 * Keeps a watcher from blaming others for a time in which it stood still itself: its virtual machine was moved, its process stopped or swapped out. All
 * deadlines have passed then, and nobody has had a turn to meet them. For one thread, which asks at least every few seconds.
 */
public final class OwnPauses {
    private static final long PAUSE_NANOS = Duration.ofSeconds(5).toNanos();
    /** Longer than from one heartbeat to the next. */
    private static final long GRACE_NANOS = Duration.ofSeconds(5).toNanos();

    private long askedAt;
    private long wokeAt;
    private boolean inGrace;

    /** now: nanoseconds of a ticker, here and below. */
    public OwnPauses(long now) { this.askedAt = now; }

    /** False for five seconds after a pause. A further pause does not prolong that, so a watcher that is always late still comes to judge. */
    public boolean mayJudge(long now) {
        if (inGrace) {
            inGrace = now - wokeAt < GRACE_NANOS;
        } else if (now - askedAt >= PAUSE_NANOS) {
            inGrace = true;
            wokeAt = now;
        }
        askedAt = now;
        return !inGrace;
    }
}
