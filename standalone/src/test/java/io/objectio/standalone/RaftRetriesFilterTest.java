package io.objectio.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

/** The messages are those of Ratis 3.3.1. */
class RaftRetriesFilterTest {
    private static final String APPENDER = "org.apache.ratis.grpc.server.GrpcLogAppender";
    private static final String RETRY = "meta1@1@group-9C9A1B4E4D9C->%s@1-BoundedAppender: Follower failed (request=null, errorCount=%d);"
            + " keep nextIndex (%d) unchanged and retry.";
    private static final String FAILED = "meta1@1@group-9C9A1B4E4D9C->meta2@1-AppendLogResponseHandler: Failed appendEntries";

    private final RaftRetriesFilter filter = new RaftRetriesFilter();
    private long millis = 1_800_000_000_000L;

    private boolean passes(String logger, Level level, String message) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setLevel(level);
        event.setMessage(message);
        event.setTimeStamp(millis);
        return filter.decide(event) != FilterReply.DENY;
    }

    private boolean passes(String warning) { return passes(APPENDER, Level.WARN, warning); }

    @Test
    void aMemberThatStaysDownIsToldOfOnceAMinute() {
        assertThat(passes(RETRY.formatted("meta2", 1, 81))).isTrue();
        millis += 59_000;
        assertThat(passes(RETRY.formatted("meta2", 25, 106))).isFalse();
        assertThat(passes(RETRY.formatted("meta2", 26, 106) + " (Repeated 22 times in the last 5.004s)")).isFalse();
        millis += 1_000;
        assertThat(passes(RETRY.formatted("meta2", 27, 106))).isTrue();
        millis -= 3_600_000;
        assertThat(passes(RETRY.formatted("meta2", 28, 106))).as("the clock was set back").isTrue();
    }

    @Test
    void anotherMemberOrCauseIsNews() {
        assertThat(passes(RETRY.formatted("meta2", 1, 81))).isTrue();
        assertThat(passes(RETRY.formatted("meta3", 1, 81))).isTrue();
        assertThat(passes(FAILED + ": UNAVAILABLE: io exception\n  Caused by: Connection refused")).isTrue();
        assertThat(passes(FAILED + ": UNAVAILABLE: io exception\n  Caused by: No route to host")).isTrue();
    }

    @Test
    void standsBeforeTheLogOfEveryDaemon() throws JoranException {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(RaftRetriesFilter.class.getResource("/logback.xml"));
        try {
            assertThat(context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("STDERR").getCopyOfAttachedFiltersList())
                    .hasAtLeastOneElementOfType(RaftRetriesFilter.class);
        } finally {
            context.stop();
        }
    }

    @Test
    void errorsAndWhatOthersSayAllPass() {
        for (int i = 0; i < 2; i++) {
            assertThat(passes(APPENDER, Level.ERROR, FAILED)).isTrue();
            assertThat(passes("org.apache.ratis.server.raftlog.RaftLog", Level.WARN, FAILED)).isTrue();
        }
    }
}
