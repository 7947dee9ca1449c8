package io.objectio.repair.budget;

import io.objectio.protocol.osd.OsdResponse.Foreground;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * How many calls run at a time: as many as the config allows while clients are served as fast as when repair rests, fewer while they wait, and
 * never none.
 *
 * <p>The measure is what OSDs say with each answer: the p99 of gateways' newest requests, of a few seconds. What was usual at each of them before
 * repair began is remembered as quiet; one that is above {@value #BEND_FACTOR} times that complains. A rebuild may take days, and clients may get busier meanwhile: what they
 * still see at the least pace is not of repair's making, and counts as quiet for ten minutes (decision 0033).
 *
 * <pre>
 * an answer                       the level
 * complains with a new number     falls by a quarter or by half (by less where few of many OSDs complain), then rests until the measure can show what that did
 * complains as before             stays: a p99 is the time of one request, and where requests are few an OSD remembers it for ten seconds
 * other, many OSDs complain       stays
 * other                           climbs by a call a second; with each answer where no OSD has clients
 * </pre>
 *
 * <p>Below one call the level is a share of time: a pause follows each call. What can lose nothing more is not slowed below one call. Threads: any,
 * under its lock. Time comes with the calls.
 */
public final class Pace {
    /** Clients may wait this much longer than in quiet times before repair gives way; twice is what they are promised. */
    private static final double BEND_FACTOR = 1.5;
    private static final double FALL = 0.75;
    /** Where they wait for more than twice of what they may. */
    private static final double DEEP_FALL = 0.5;
    private static final double CLIMB_PER_SECOND = 1;
    /** Where nobody waits there is nobody to wait for. */
    private static final double CLIMB_ALONE = 1;
    /** Begins with a part of what it may: the first answers say whether clients bear more. */
    private static final double FIRST_SHARE = 0.34;
    /** A quarter of the time of one call: a slot of a million small blobs still ends within hours. */
    private static final double LEAST = 0.25;
    /** As long as OSDs remember clients' requests. A call that would earn more has waited for one slow disk, and all others would rest for it. */
    private static final long LONGEST_REST_NANOS = Duration.ofSeconds(10).toNanos();
    /** Fewer requests than this say nothing of a p99. */
    private static final int MIN_SAMPLES = 50;
    /** Answers faster than this are nobody's complaint. */
    private static final int FLOOR_MICROS = 5_000;
    /** On a disk that seeks a client waits for one request of repair, however few the calls are; for two with a write and its flush. */
    private static final int SEEK_MICROS = 50_000;
    /** Nobody gets used to this. */
    private static final int OVERLOAD_MICROS = 1_000_000;
    /** Below one call for so long, no OSD remembers more of repair than that. */
    private static final long CRAWL_NANOS = Duration.ofSeconds(20).toNanos();
    private static final long BUSY_NANOS = Duration.ofMinutes(10).toNanos();
    /** Where repair began without a look at quiet times: what most people take for slow. */
    private static final int UNKNOWN_MICROS = 50_000;
    /** How far the memory of quiet times moves with a new look. */
    private static final double QUIET_WEIGHT = 0.2;
    /** What OSDs remember of clients' requests where many come: sooner, a fall cannot be seen in their figures. So long a word of theirs holds. */
    private static final long WORD_NANOS = Duration.ofSeconds(2).toNanos();
    /** Of a hundred OSDs some always complain, by chance. */
    private static final double MANY = 0.25;
    private static final int MAX_HEARD = 256;
    /** Longer pauses between answers say nothing of what clients bear. */
    private static final double MAX_STEP_SECONDS = 0.5;
    private static final long NEVER = Long.MIN_VALUE;

    private record Word(long at, boolean complains, int micros, double quietMicros) {}

    private final int maxCalls;
    /** The newest p99s above the bound. */
    private final SequencedSet<Integer> heard = new LinkedHashSet<>();
    /** By OSD, as their disks differ. */
    private final Map<String, Double> quietMicros = new HashMap<>();
    /** The last one of each OSD that has clients. */
    private final Map<String, Word> words = new HashMap<>();
    private double level;
    private long fellAt = NEVER;
    private long answeredAt = NEVER;
    private long crawlsSince = NEVER;
    /** The last complaint at the least pace. */
    private Optional<Word> busy = Optional.empty();

    public Pace(int maxCalls) {
        this.maxCalls = maxCalls;
        this.level = Math.max(1, maxCalls * FIRST_SHARE);
    }

    /** An OSD's first answer after repair had rested: what its clients have seen lately is the quiet they are used to. */
    public synchronized void quiet(String osd, Foreground seen) {
        if (seen.samples() >= MIN_SAMPLES) {
            quietMicros.merge(osd, (double) seen.p99Micros(), (before, now) -> before + QUIET_WEIGHT * (now - before));
        }
    }

    /** An answer came while repair runs. An OSD that had no clients in quiet times is held to the slowest of the others. */
    public synchronized void answered(String osd, Foreground seen, long now) {
        double quiet = quietOf(osd, now);
        double bound = (quiet == 0 ? UNKNOWN_MICROS : Math.max(FLOOR_MICROS, BEND_FACTOR * quiet)) + (seen.seeks() ? SEEK_MICROS : 0);
        double seconds = answeredAt == NEVER ? 0 : Math.min(MAX_STEP_SECONDS, (now - answeredAt) / 1e9);
        answeredAt = now;
        words.values().removeIf(word -> now - word.at() >= WORD_NANOS);
        boolean complains = seen.samples() >= MIN_SAMPLES && seen.p99Micros() > bound;
        if (seen.samples() >= MIN_SAMPLES) {
            words.put(osd, new Word(now, complains, seen.p99Micros(), quiet));
        }
        if (level >= 1 || crawlsSince == NEVER) {
            crawlsSince = now;
        }
        if (complains && level == LEAST && now - crawlsSince >= CRAWL_NANOS && seen.p99Micros() < OVERLOAD_MICROS) {
            busy = Optional.ofNullable(words.get(osd));
        } else if (complains) {
            fall(seen.p99Micros(), bound, now);
        } else if (words.isEmpty()) {
            level = Math.min(maxCalls, level + CLIMB_ALONE);
        } else if (complaining() < MANY) {
            level = Math.min(maxCalls, level + seconds * CLIMB_PER_SECOND);
        }
    }

    /** The share of the OSDs that have clients, of which there is one at least. */
    private double complaining() {
        return (double) words.values().stream().filter(Word::complains).count() / words.size();
    }

    /** Zero if it is not known. */
    private double quietOf(String osd, long now) {
        double before = Optional.ofNullable(quietMicros.get(osd)).or(() -> quietMicros.values().stream().max(Double::compare)).orElse(0.0);
        return Math.max(before, busy.filter(word -> now - word.at() < BUSY_NANOS).map(Word::micros).orElse(0));
    }

    private void fall(int micros, double bound, long now) {
        if (heard.add(micros) && (fellAt == NEVER || now - fellAt >= WORD_NANOS)) {
            double loss = 1 - (micros > 2 * bound ? DEEP_FALL : FALL);
            level = Math.max(LEAST, level * (1 - loss * Math.min(1, complaining() / MANY)));
            fellAt = now;
        }
        if (heard.size() > MAX_HEARD) {
            heard.removeFirst();
        }
    }

    /** Calls that may run at once; one at least. */
    public synchronized int calls() { return Math.max(1, (int) level); }

    /** How long to rest after a call that took so long. endangered: the next loss would be data. */
    public synchronized Duration rest(Duration took, boolean endangered) {
        return level >= 1 || endangered
                ? Duration.ZERO
                : Duration.ofNanos(Math.min(LONGEST_REST_NANOS, (long) (took.toNanos() * (1 / level - 1))));
    }

    /** For people. */
    public synchronized String reason() {
        if (level >= maxCalls) {
            return "at its limit of " + maxCalls + " calls at a time" + (words.isEmpty() ? "" : "; clients' reads go first");
        }
        return words.values().stream().filter(Word::complains).max(Comparator.comparingInt(Word::micros))
                .map(word -> String.format("gives way to clients: their p99 is %.1f ms", word.micros() / 1e3)
                        + (word.quietMicros() == 0 ? "" : String.format(", without repair about %.1f ms", word.quietMicros() / 1e3)))
                .orElse("climbing as clients bear it") + String.format("; %.1f of %d calls at a time", level, maxCalls);
    }
}
