package io.objectio.gateway.cluster;

import java.time.Duration;

/**
 * How many of a disk's newest answers were late, and whether it was found slow for that. Percentiles of a minute do not show it, as a disk that became slow gives few
 * answers beside the many that it gave before. A slow disk is left alone for ten seconds, then some calls find out how it is; if it is as before, twice as long.
 * Any thread.
 */
final class LateAnswers {
    static final int NEWEST = 16;
    private static final long FIRST = Duration.ofSeconds(10).toNanos();
    private static final long LONGEST = Duration.ofSeconds(160).toNanos();

    /** A bit for each answer, the newest lowest. */
    private int late;
    /** Since it was last found slow. */
    private int answers = NEWEST + 1;
    /** When the first of those late answers came. */
    private long lateSince;
    private long stays;
    private long until;

    /**
     * Takes in the answer to a call that began at askedAt; returns how many of the newest speak against the disk. None do until a call is late that began after
     * the first late answer: one pause of process or device holds up all calls in flight, and whichever disk answered first would be blamed. A disk that was slow
     * just before needs no such proof, and one that is known to be slow says nothing new.
     */
    synchronized int answered(long askedAt, long now, boolean wasLate) {
        if (slow(now)) {
            return 0;
        }
        if (late == 0) {
            lateSince = now;
        }
        late = (late << 1 | (wasLate ? 1 : 0)) & ((1 << NEWEST) - 1);
        answers = Math.min(answers + 1, NEWEST + 1);
        boolean lasts = answers <= NEWEST || (wasLate && askedAt - lateSince >= 0);
        return lasts ? Integer.bitCount(late) : 0;
    }

    /** All of a slow disk: else each one that is found would speak against the next, to which its load goes. */
    synchronized int count(long now) {
        return slow(now) ? NEWEST : Integer.bitCount(late);
    }

    synchronized boolean slow(long now) { return stays > 0 && until - now > 0; }

    /** It is slow from now on; false if it was already. */
    synchronized boolean found(long now) {
        if (slow(now)) {
            return false;
        }
        stays = answers > NEWEST ? FIRST : Math.min(2 * stays, LONGEST);
        until = now + stays;
        late = 0;
        answers = 0;
        return true;
    }
}
