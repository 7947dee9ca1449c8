package io.objectio.osd.disk;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether large files of a device are written past the page cache (O_DIRECT), decided by the first of them: they are written both ways in turn, and
 * the cache is taken where it needed clearly less time for a byte, sync included. Copying into fresh pages of the cache costs more CPU than
 * everything else that a large PUT does, but a disk that turns may want the cache's larger requests. Threads: any.
 */
final class DirectChoice {
    private static final Logger log = LoggerFactory.getLogger(DirectChoice.class);
    /** Of each way. */
    private static final int TRIALS = 12;
    /**
     * How many times as fast the cache has to look. Beside files that are written past it, it looked 1.6 to 2.3 times as fast where a store that used it for
     * all of them was a quarter slower and took 2.4 CPU s more for each GiB. A disk that has to seek between pieces of many files is four times as slow.
     */
    private static final double CLEARLY = 3;
    /** Files after which a choice of the cache is looked at again: it costs twice the CPU time where it was wrong, as on a machine that was busy just then. */
    static final int LOOK_AGAIN = 256;

    private final String device;
    private int directTrials;
    private int plainTrials;
    private double directNanos;
    private double plainNanos;
    private long directBytes;
    private long plainBytes;
    private boolean decided;
    private int sinceDecided;
    private boolean possible = true;
    private boolean direct = true;
    private boolean turn = true;

    DirectChoice(String device) { this.device = device; }

    /** How the next file is to be written. */
    synchronized boolean tryDirect() {
        if (!decided) {
            turn = !turn;
            return turn;
        }
        return direct;
    }

    /** Where files are written past the cache it does not have them, and reading them through it would cost a copy more. */
    synchronized boolean readsDirect() {
        return direct;
    }

    synchronized boolean possible() { return possible; }

    /** Here it does not go; never asked again. */
    synchronized void cannot(String why) {
        if (!decided || direct) {
            decided = true;
            possible = false;
            direct = false;
            log.info("large files are written through the page cache device=\"{}\" cause=\"{}\"", device, why);
        }
    }

    /** So much of a file is written and synced. */
    synchronized void wrote(boolean wasDirect, long bytes, long nanos) {
        if (decided && !direct && possible && ++sinceDecided >= LOOK_AGAIN) {
            begin();
        }
        if (decided || bytes == 0) {
            return;
        }
        if (wasDirect) {
            directTrials++;
            directNanos += nanos;
            directBytes += bytes;
        } else {
            plainTrials++;
            plainNanos += nanos;
            plainBytes += bytes;
        }
        if (directTrials >= TRIALS && plainTrials >= TRIALS) {
            decided = true;
            sinceDecided = 0;
            direct = directNanos / directBytes <= CLEARLY * plainNanos / plainBytes;
            log.info("large files are written {} the page cache device=\"{}\" directNanosPerKiB={} cachedNanosPerKiB={}",
                    direct ? "past" : "through", device, (long) (directNanos / directBytes * 1024),
                    (long) (plainNanos / plainBytes * 1024));
        }
    }

    private void begin() {
        decided = false;
        directTrials = 0;
        plainTrials = 0;
        directNanos = 0;
        plainNanos = 0;
        directBytes = 0;
        plainBytes = 0;
    }
}
