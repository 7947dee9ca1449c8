package io.objectio.meta.service;

import io.objectio.common.config.Durations;
import java.time.Duration;

/**
 * {@code [gc]}: when what nobody owns any more is given up.
 *
 * @param window   how long a blob without owner stays: time for readers that still stream it. Under disk pressure it shrinks to {@link #FLOOR}
 * @param testMode lets the window be below the floor: only where {@code [test]} is enabled
 */
public record RemovalConfig(Duration window, boolean testMode) {
    /** A download asks every five minutes where its object's bytes are now (StripeJobs): what it was told last is there until then, and for five more. */
    public static final Duration FLOOR = Duration.ofMinutes(10);
    private static final Duration ORPHANS_LEAST = Duration.ofSeconds(10);
    private static final Duration ORPHANS_MOST = Duration.ofDays(1);
    public static final RemovalConfig DEFAULT = new RemovalConfig(Duration.ofHours(1), false);

    public RemovalConfig {
        if (window.isNegative() || (window.compareTo(FLOOR) < 0 && !testMode)) {
            throw new IllegalArgumentException("a gc window of " + (window.isNegative() ? window.toString() : Durations.text(window))
                    + " is below its floor of " + Durations.text(FLOOR) + ": readers would lose what they are reading");
        }
    }

    /** How often the inventories are looked through for shards that nothing needs: with six hours for the default window. */
    Duration orphansEvery() {
        Duration six = window.multipliedBy(6);
        return six.compareTo(ORPHANS_LEAST) < 0 ? ORPHANS_LEAST : six.compareTo(ORPHANS_MOST) > 0 ? ORPHANS_MOST : six;
    }

    /** The window when space is short. */
    Duration underPressure() { return window.compareTo(FLOOR) < 0 ? window : FLOOR; }
}
