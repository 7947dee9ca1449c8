package io.objectio.standalone;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Ratis warns of its tries to reach a member for as long as that is down, about two lines a second. Of warnings that differ only in their numbers this lets one a minute
 * through; another member or another cause is news at once. Named in logback.xml. Any thread.
 */
public final class RaftRetriesFilter extends Filter<ILoggingEvent> {
    private static final String CONNECTIONS = "org.apache.ratis.grpc.";
    private static final long EVERY_MILLIS = Duration.ofMinutes(1).toMillis();
    /** Counts, indices and Ratis' own note of repeats; not the digits within a name. */
    private static final Pattern NUMBERS = Pattern.compile(" \\(Repeated [^)]*\\)|(?<=[ =(:#])\\d+");

    private final Set<String> said = new HashSet<>();
    private long sinceMillis;

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean repeated = Level.WARN.equals(event.getLevel()) && event.getLoggerName().startsWith(CONNECTIONS)
                && !isNews(NUMBERS.matcher(event.getFormattedMessage()).replaceAll(""), event.getTimeStamp());
        return repeated ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private synchronized boolean isNews(String kind, long millis) {
        // The lines' clock may be set back.
        if (Math.abs(millis - sinceMillis) >= EVERY_MILLIS) {
            said.clear();
            sinceMillis = millis;
        }
        return said.add(kind);
    }
}
