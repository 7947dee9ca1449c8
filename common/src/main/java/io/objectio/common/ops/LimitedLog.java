package io.objectio.common.ops;

import io.objectio.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * For lines that come with each request or each try while a fault lasts: they must not push the line that tells its cause out of the journal. Of each format
 * {@value #BURST} are written at once and then one a minute, which ends with {@code leftOut=N}. Any thread.
 */
public final class LimitedLog {
    static final int BURST = 50;
    private static final long EVERY_NANOS = Duration.ofMinutes(1).toNanos();

    /** paidUntil: when the lines so far would have been written, at one a minute. */
    private record Written(long paidUntil, long leftOut) {}

    private final Logger log;
    private final Ticker ticker;
    private final Map<String, Written> byFormat = new HashMap<>();

    /** By the system's time, as the lines' own is. */
    public LimitedLog(Logger log) { this(log, Ticker.system()); }

    LimitedLog(Logger log, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
    }

    /** As {@link Logger}'s, here and below. format: one of few, as each is remembered. */
    public void info(String format, @Nullable Object... arguments) {
        write(Level.INFO, format, arguments);
    }

    public void warn(String format, @Nullable Object... arguments) { write(Level.WARN, format, arguments); }

    public void error(String format, @Nullable Object... arguments) { write(Level.ERROR, format, arguments); }

    private void write(Level level, String format, @Nullable Object[] arguments) {
        admit(format).ifPresent(leftOut -> log.atLevel(level).log(leftOut == 0 ? format : format + " leftOut=" + leftOut, arguments));
    }

    /** How many were left out before this line; empty if it is left out itself. */
    private synchronized OptionalLong admit(String format) {
        long now = ticker.nanos();
        Written before = byFormat.getOrDefault(format, new Written(now, 0));
        long debt = Math.max(0, before.paidUntil() - now);
        if (debt > (BURST - 1) * EVERY_NANOS) {
            byFormat.put(format, new Written(before.paidUntil(), before.leftOut() + 1));
            return OptionalLong.empty();
        }
        byFormat.put(format, new Written(now + debt + EVERY_NANOS, 0));
        return OptionalLong.of(before.leftOut());
    }
}
