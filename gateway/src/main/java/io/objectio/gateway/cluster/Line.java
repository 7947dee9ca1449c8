package io.objectio.gateway.cluster;

import java.util.OptionalLong;

/**
 * What is known of the way to one OSD or disk: neither a host that loses its power nor a disk that hangs closes a connection, so only silence tells. It is silent from the moment on at
 * which it was asked something and answered nothing at all. Any thread.
 */
final class Line {
    private int waiting;
    private long calls;
    private long overtaken;
    private long quietSince;
    private OptionalLong brokenUntil = OptionalLong.empty();

    /** The number of the call. */
    synchronized long asked(long now) {
        if (waiting++ == 0 || overtaken == calls) {
            quietSince = now;
        }
        return ++calls;
    }

    /** heard: the call ended with a word from the OSD, and not because nobody waits any more. */
    synchronized void ended(boolean heard, long now) {
        waiting--;
        if (heard) {
            brokenUntil = OptionalLong.empty();
            quietSince = now;
        }
    }

    /** That call was answered, so those before it that still wait do so for their disks and say nothing of the way. */
    synchronized void answered(long call) {
        overtaken = Math.max(overtaken, call);
    }

    /** How long it has left all calls unanswered; 0 when none waits. */
    synchronized long silentNanos(long now) {
        return waiting == 0 || overtaken == calls ? 0 : Math.max(0, now - quietSince);
    }

    /** No connection could be had. That is believed until then, or until a word comes. */
    synchronized void broke(long until) {
        brokenUntil = OptionalLong.of(until);
    }

    synchronized boolean broken(long now) { return brokenUntil.isPresent() && brokenUntil.getAsLong() - now > 0; }
}
