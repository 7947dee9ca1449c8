package io.objectio.common.ops;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LimitedLogTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private final LimitedLog log;

    LimitedLogTest() {
        Logger logger = Warnings.logger(UUID.randomUUID().toString());
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(written);
        written.start();
        log = new LimitedLog(logger, nanos::get);
    }

    @Test
    @DisplayName("S33: a day of failing requests is a line a minute that counts the others, and hides no line of another kind")
    void aFloodIsCounted() {
        for (int second = 0; second < 86_400; second++) {
            log.warn("request not served request={}", second);
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        log.error("something else");

        assertThat(lines()).hasSize(LimitedLog.BURST + 1_440).startsWith("request not served request=0", "request not served request=1")
                .endsWith("request not served request=86340 leftOut=59", "something else");
    }

    @Test
    void aQuietTimeAllowsABurstAgainAndNoLargerOne() {
        log.warn("try {}", 0);
        nanos.addAndGet(Duration.ofDays(1).toNanos());
        for (int i = 0; i < 1_000; i++) {
            log.warn("try {}", i, new IOException("read-only"));
        }

        assertThat(lines()).hasSize(1 + LimitedLog.BURST);
        assertThat(written.list.getLast().getThrowableProxy().getMessage()).isEqualTo("read-only");
    }

    private List<String> lines() { return written.list.stream().map(ILoggingEvent::getFormattedMessage).toList(); }
}
