package io.objectio.meta.raft;

import io.objectio.common.time.OwnPauses;
import java.time.Duration;

/**
 * Does a member apply what is committed? Nothing applied for long means that Ratis hands nothing over, or that the state hangs: then another member does
 * better, and this one ends. A command that only takes long is no reason to: it would take as long after the next start and on every other member, and
 * none of them would ever get past it. One thread.
 */
final class Standstill {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Less is what waiting costs by itself. On a crowded host a thread at work gets little more. */
    private static final Duration AT_WORK = Duration.ofMillis(20);

    enum Look {
        GOES_ON, SLOW, STANDS
    }

    private final OwnPauses pauses;
    private long applied = -2;
    private long since;
    private Duration computed = Duration.ZERO;

    Standstill(long nanos) {
        this.since = nanos;
        this.pauses = new OwnPauses(nanos);
    }

    /** nanos: of a ticker. computedNow: processor time that applying has taken since the start. */
    Look look(long nanos, long appliedNow, long committed, Duration computedNow) {
        boolean same = appliedNow == applied && appliedNow < committed;
        boolean due = pauses.mayJudge(nanos) && nanos - since > PATIENCE.toNanos();
        if (same && !due) {
            return Look.GOES_ON;
        }
        boolean works = computedNow.minus(computed).compareTo(AT_WORK) > 0;
        if (same && !works) {
            return Look.STANDS;
        }
        applied = appliedNow;
        since = nanos;
        computed = computedNow;
        return same ? Look.SLOW : Look.GOES_ON;
    }
}
