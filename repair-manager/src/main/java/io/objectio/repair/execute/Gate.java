package io.objectio.repair.execute;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.osd.OsdResponse.Foreground;
import io.objectio.repair.budget.Pace;
import io.objectio.repair.budget.RateLimit;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets calls through as the budgets allow: so many in all and for a disk, so many bytes, none while paused, and none for a while to a disk that has
 * just failed. Waits on the caller's thread.
 */
final class Gate {
    private static final long FIRST_BAN_NANOS = Duration.ofMillis(500).toNanos();
    private static final int MAX_DOUBLINGS = 7;
    /** Repair has rested for as long as OSDs remember clients' requests: what they say then is quiet. */
    private static final long RESTED_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long STILL_QUIET_NANOS = Duration.ofSeconds(2).toNanos();
    /** A disk that got nothing for so long is no target any more. */
    private static final long TARGET_NANOS = Duration.ofSeconds(10).toNanos();
    /** Without an answer for so long it is no limit that holds repair up. */
    private static final long UNANSWERED_NANOS = Duration.ofSeconds(10).toNanos();

    /** A disk that failed: how often in a row, until when it is left alone, and why. */
    private record Ban(int failures, long until, String why) {}

    /** A call that may go. */
    final class Pass {
        private final Set<DiskId> disks;
        private final boolean endangered;
        private final long since;

        private Pass(Set<DiskId> disks, boolean endangered, long since) {
            this.disks = disks;
            this.endangered = endangered;
            this.since = since;
        }

        /** Bytes that were let through for the disk are for other calls: tries that fail at once must not use the limits up. */
        void refund(DiskId disk, long bytes) {
            Gate.this.refund(disk, bytes, endangered);
        }

        /** The call has ended without a word of clients. No rest follows: it may have waited for its deadline. */
        void end() {
            ended(this, Duration.ZERO);
        }

        /** The call has ended, and the OSD at that address says this of its clients. */
        void end(String osd, Foreground seen) {
            heard(osd, seen, since);
            ended(this, Duration.ofNanos(ticker.nanos() - since));
        }
    }

    private final RepairConfig config;
    private final Ticker ticker;
    private final Pace pace;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<DiskId, Integer> running = new HashMap<>();
    private final Map<DiskId, RateLimit> rates = new HashMap<>();
    private final Map<DiskId, Ban> bans = new HashMap<>();
    /** OSDs that have answered since repair last rested. */
    private final Set<String> answered = new HashSet<>();
    private final GateQueue queue = new GateQueue();
    private final RateLimit rate;
    private int calls;
    private long endedAt;
    private long waitingSince;
    private long restUntil;
    private boolean resting;
    private long restedNanos;
    private boolean lastEndangered;
    private boolean paused;
    private long recalls;
    /** Since the last recall; Long.MAX_VALUE for none. */
    private long highestLimit;

    Gate(RepairConfig config, Ticker ticker) {
        this.config = config;
        this.ticker = ticker;
        this.pace = new Pace(config.calls());
        this.rate = new RateLimit(config.bytesPerSecond().bytesPerSecond());
    }

    /** An operator's word; 0 bytes per second: as the config says. */
    void limits(boolean pausedNow, long bytesPerSecond) {
        lock.lock();
        try {
            paused = pausedNow;
            long own = config.bytesPerSecond().bytesPerSecond();
            rate.limit(lower(own, bytesPerSecond), ticker.nanos());
            long limit = rate.limit() == 0 ? Long.MAX_VALUE : rate.limit();
            boolean recall = paused || limit < highestLimit / 2;
            recalls += recall ? 1 : 0;
            highestLimit = recall ? limit : Math.max(highestLimit, limit);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** All tasks are to tell what is done, and end. */
    void recall() {
        lock.lock();
        try {
            recalls++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Tasks from before it last grew get no more calls through. It also grows with a pause, and when the limit falls below half: their calls would be bursts, and
     * meta would hear nothing of them for minutes.
     */
    long recalls() {
        lock.lock();
        try {
            return recalls;
        } finally {
            lock.unlock();
        }
    }

    boolean recalled(GateQueue.Call call) {
        lock.lock();
        try {
            return paused || call.recalls() != recalls;
        } finally {
            lock.unlock();
        }
    }

    /** Of two limits, where 0 is none. */
    private static long lower(long one, long other) {
        return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
    }

    /** What the limits let through to one disk in that time; Long.MAX_VALUE without a limit. */
    long bytesIn(Duration time, boolean endangered) {
        lock.lock();
        try {
            long limit = lower(rate.limit(), endangered ? 0 : config.bytesPerSecondPerDisk().bytesPerSecond());
            return limit == 0 ? Long.MAX_VALUE : (long) (limit * (time.toNanos() / 1e9));
        } finally {
            lock.unlock();
        }
    }

    /** The limit for a disk counts once for each disk that was written to lately. */
    RepairReport.Brakes brakes() {
        lock.lock();
        try {
            long since = ticker.nanos() - TARGET_NANOS;
            long ofDisks = lastEndangered
                    ? 0
                    : rates.values().stream().filter(one -> one.usedSince(since)).mapToLong(RateLimit::limit).sum();
            return new RepairReport.Brakes(lower(rate.limit(), ofDisks), restedNanos);
        } finally {
            lock.unlock();
        }
    }

    /** Why the disk is not to be asked now; empty: it may. */
    Optional<String> banned(DiskId disk) {
        lock.lock();
        try {
            return Optional.ofNullable(bans.get(disk)).filter(ban -> ban.until() - ticker.nanos() > 0).map(Ban::why);
        } finally {
            lock.unlock();
        }
    }

    /** Waits for its turn; disk: whose OSD does the work. Empty if that disk is banned or the call recalled by then. */
    Optional<Pass> enter(DiskId disk, GateQueue.Call call) throws InterruptedException {
        lock.lockInterruptibly();
        GateQueue.Ticket ticket = queue.join(call, ticker.nanos());
        try {
            while (banned(disk).isEmpty() && !recalled(call)) {
                long now = ticker.nanos();
                if (couldGo(call, now) && queue.isNext(ticket, other -> couldGo(other, now))) {
                    return Optional.of(pass(call, now));
                }
                long wait = waitNanos(call, now);
                long _ = changed.awaitNanos(wait > 0 ? wait : TimeUnit.SECONDS.toNanos(1));
            }
            return Optional.empty();
        } finally {
            queue.leave(ticket);
            // Where all places are taken, the end of a call wakes them.
            if (calls < pace.calls()) {
                changed.signalAll();
            }
            lock.unlock();
        }
    }

    private boolean couldGo(GateQueue.Call call, long now) {
        return calls < pace.calls() && waitNanos(call, now) <= 0
                && call.bytes().keySet().stream().allMatch(one -> running.getOrDefault(one, 0) < config.callsPerDisk());
    }

    /** For the limits of bytes and the rest after a call. */
    private long waitNanos(GateQueue.Call call, long now) {
        long wait = rate.waitNanos(now);
        if (!call.endangered()) {
            wait = Math.max(wait, resting ? restUntil - now : 0);
            wait = Math.max(wait, call.bytes().keySet().stream().mapToLong(one -> ofDisk(one).waitNanos(now)).max().orElse(0));
        }
        return wait;
    }

    private Pass pass(GateQueue.Call call, long now) {
        if (calls == 0 && now - endedAt > RESTED_NANOS) {
            answered.clear();
        }
        waitingSince = calls == 0 ? now : waitingSince;
        calls++;
        lastEndangered = call.endangered();
        call.bytes().forEach((one, length) -> {
            running.merge(one, 1, Integer::sum);
            // What does not wait for a limit must not run up a debt with it, which others would pay for hours.
            if (!call.endangered()) {
                ofDisk(one).went(length, now);
            }
        });
        rate.went(call.allBytes(), now);
        return new Pass(Set.copyOf(call.bytes().keySet()), call.endangered(), now);
    }

    private RateLimit ofDisk(DiskId disk) {
        return rates.computeIfAbsent(disk, _ -> new RateLimit(config.bytesPerSecondPerDisk().bytesPerSecond()));
    }

    private void heard(String osd, Foreground seen, long calledAt) {
        lock.lock();
        try {
            long now = ticker.nanos();
            if (answered.add(osd) && now - calledAt < STILL_QUIET_NANOS) {
                pace.quiet(osd, seen);
            } else {
                pace.answered(osd, seen, now);
            }
        } finally {
            lock.unlock();
        }
    }

    private void ended(Pass pass, Duration worked) {
        lock.lock();
        try {
            long now = ticker.nanos();
            calls--;
            pass.disks.forEach(disk -> running.merge(disk, -1, Integer::sum));
            endedAt = now;
            waitingSince = now;
            Duration rest = pace.rest(worked, pass.endangered);
            resting = !rest.isZero();
            restUntil = now + rest.toNanos();
            restedNanos += rest.toNanos();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void refund(DiskId disk, long bytes, boolean endangered) {
        lock.lock();
        try {
            ofDisk(disk).refund(endangered ? 0 : bytes);
            rate.refund(bytes);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The disk could not take a shard: it is left alone for a while, longer each time in a row. */
    void failed(DiskId disk, String why) {
        lock.lock();
        try {
            long now = ticker.nanos();
            Ban before = bans.get(disk);
            if (before != null && before.until() - now > 0) {
                return;
            }
            int failures = before == null ? 1 : before.failures() + 1;
            bans.put(disk, new Ban(failures, now + (FIRST_BAN_NANOS << Math.min(failures - 1, MAX_DOUBLINGS)), why));
        } finally {
            lock.unlock();
        }
    }

    void succeeded(DiskId disk) {
        lock.lock();
        try {
            bans.remove(disk);
        } finally {
            lock.unlock();
        }
    }

    String reason() {
        lock.lock();
        try {
            long now = ticker.nanos();
            if (paused) {
                return "paused by an operator";
            }
            if (calls > 0 && now - waitingSince > UNANSWERED_NANOS) {
                return "no call to an OSD has been answered for " + TimeUnit.NANOSECONDS.toSeconds(now - waitingSince)
                        + " s; each is given up after " + config.deadline().toSeconds() + " s";
            }
            if (rate.waitNanos(now) > 0) {
                return "at its limit of bytes per second";
            }
            if (calls < pace.calls() && !lastEndangered && rates.values().stream().anyMatch(one -> one.waitNanos(now) > 0)) {
                return "at its limit of bytes per second for a disk";
            }
            if (calls < pace.calls() && running.containsValue(config.callsPerDisk())) {
                return "at its limit of " + config.callsPerDisk() + " calls at a time for a disk";
            }
            return pace.reason();
        } finally {
            lock.unlock();
        }
    }
}
