package io.objectio.meta.service;

import io.objectio.meta.state.Volume;
import io.objectio.protocol.meta.RepairReport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Foretells when a repair is done. A shard costs time for itself and for each of its bytes, and small ones are often made before large ones, so neither
 * objects nor bytes alone say how much is left:
 *
 * <pre>seconds = a * shards + b * bytes</pre>
 *
 * <p>a and b are the least squares over what was made lately, and as long as all shards were alike, a guess says how their cost is
 * shared. What repair has become slower or faster in the last minute counts on top, as clients come before it. Small shards that are held back look like
 * those of a disk that seeks, whose large ones would be cheap: so pauses are no part of a and b, and the guess knows of a limit. Pure; times are
 * nanoseconds of a ticker.
 */
final class RepairForecast {
    /** The guess: a shard costs beside its bytes what so many bytes cost; measured on solid-state disks. */
    private static final double SHARD_BYTES = 32 << 10;
    /** But no byte costs more than this, 100 MB/s: what takes longer is the way of a spinning disk's heads. */
    private static final double SLOWEST_BYTE = 10e-9;
    /** How much the guess counts against what was seen. */
    private static final double GUESS = 0.03;
    private static final double STEP_SECONDS = 1;
    private static final double HALF_LIFE_SECONDS = 300;
    private static final double LATELY_SECONDS = 60;
    /** Without a shard for so long it is a rest, and no speed. */
    private static final double REST_SECONDS = 15;
    /** Of a step, whatever is said of pauses: they are told when they begin. */
    private static final double LEAST_WORKED = 0.1;

    /** worked: the seconds without the pauses. */
    private record Step(double seconds, double worked, double shards, double bytes) {}

    private final Deque<Step> lately = new ArrayDeque<>();
    private Optional<Volume> last = Optional.empty();
    /** When the step under way began; a rest begins it anew. */
    private long lastAt;
    private long reportedAt;
    /** Without another shard by then, repair stands still. */
    private long nextDue;
    private long lastRested;
    /** Seconds; 0 without a limit. */
    private double byteAtTheLimit;
    private double shardsShards;
    private double shardsBytes;
    private double bytesBytes;
    private double shardsSeconds;
    private double bytesSeconds;

    /** Other limits than before: what was learnt holds no more. */
    void forget() {
        lately.clear();
        last = Optional.empty();
        shardsShards = 0;
        shardsBytes = 0;
        bytesBytes = 0;
        shardsSeconds = 0;
        bytesSeconds = 0;
    }

    /** Repair begins anew after a rest. */
    void begin() {
        lately.clear();
        last = Optional.empty();
    }

    /** all: the sum of what was made since any moment; brakes: of all workers together. */
    void made(Volume all, RepairReport.Brakes brakes, long now) {
        byteAtTheLimit = brakes.bytesPerSecond() == 0 ? 0 : 1.0 / brakes.bytesPerSecond();
        long rested = brakes.restedNanos();
        double seconds = (now - lastAt) / 1e9;
        boolean nobodyWasThere = (now - reportedAt) / 1e9 > REST_SECONDS;
        reportedAt = now;
        if (last.isEmpty() || nobodyWasThere || (all.shards() == last.get().shards() && seconds > REST_SECONDS)) {
            beginStep(all, rested, now);
        } else if (seconds >= STEP_SECONDS && all.shards() > last.get().shards()) {
            Volume more = all.minus(last.get());
            double worked = Math.max(LEAST_WORKED * seconds, seconds - (rested - lastRested) / 1e9);
            // Where bytes wait for the limit longer than for disks and pauses, pauses slow only what shards cost beside their bytes.
            boolean limitRules = byteAtTheLimit * worked > SLOWEST_BYTE * seconds;
            learn(new Step(seconds, limitRules ? seconds : worked, more.shards(), more.bytes()));
            nextDue = now + (long) (1e9 * (REST_SECONDS + byteAtTheLimit * (double) more.bytes()));
            beginStep(all, rested, now);
        }
    }

    private void beginStep(Volume all, long rested, long now) {
        last = Optional.of(all);
        lastRested = rested;
        lastAt = now;
    }

    private void learn(Step step) {
        double keep = Math.pow(0.5, step.seconds() / HALF_LIFE_SECONDS);
        shardsShards = keep * shardsShards + step.shards() * step.shards();
        shardsBytes = keep * shardsBytes + step.shards() * step.bytes();
        bytesBytes = keep * bytesBytes + step.bytes() * step.bytes();
        shardsSeconds = keep * shardsSeconds + step.shards() * step.worked();
        bytesSeconds = keep * bytesSeconds + step.bytes() * step.worked();
        lately.add(step);
        while (lately.stream().mapToDouble(Step::seconds).sum() - lately.getFirst().seconds() > LATELY_SECONDS) {
            lately.removeFirst();
        }
    }

    /** Seconds until that much more is made; empty while nothing is, unless the last bytes are still being paid for at the limit. */
    Optional<Long> seconds(Volume left, long now) {
        if (lately.isEmpty() || now - nextDue > 0) {
            return Optional.empty();
        }
        Costs costs = costs();
        double foretold = lately.stream().mapToDouble(step -> costs.of(step.shards(), step.bytes())).sum();
        double slower = lately.stream().mapToDouble(Step::seconds).sum() / foretold;
        double seconds = Math.max(slower * costs.of((double) left.shards(), (double) left.bytes()), byteAtTheLimit * (double) left.bytes());
        return Optional.of(Math.max(1, Math.round(seconds)));
    }

    /** What a shard costs beside its bytes, in bytes. Under a low limit it is made while the bytes before it are paid for, and may cost nothing. */
    private double guess() {
        double notOfBytes = (shardsSeconds / Math.max(SLOWEST_BYTE, byteAtTheLimit) - shardsBytes) / shardsShards;
        return Math.max(byteAtTheLimit > SLOWEST_BYTE ? 0 : SHARD_BYTES, notOfBytes);
    }

    private record Costs(double shard, double oneByte) {
        double of(double shards, double bytes) { return shard * shards + oneByte * bytes; }
    }

    /** The guess is one more observation, that shard - guess * byte = 0; neither can be negative. */
    private Costs costs() {
        double guess = guess();
        double weight = GUESS * shardsShards;
        double ss = shardsShards + weight;
        double sb = shardsBytes - weight * guess;
        double bb = bytesBytes + weight * guess * guess;
        double determinant = ss * bb - sb * sb;
        double shard = (shardsSeconds * bb - bytesSeconds * sb) / determinant;
        double oneByte = (bytesSeconds * ss - shardsSeconds * sb) / determinant;
        if (oneByte <= 0) {
            return new Costs(shardsSeconds / shardsShards, 0);
        }
        return shard <= 0 ? new Costs(0, bytesSeconds / bytesBytes) : new Costs(shard, oneByte);
    }
}
