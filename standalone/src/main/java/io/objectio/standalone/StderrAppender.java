package io.objectio.standalone;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.objectio.common.ops.LogOutput;
import java.time.Duration;

/** The log of all daemons, named in logback.xml. Logback's AsyncAppender would lose the lines before a halt, which say why. */
public final class StderrAppender extends OutputStreamAppender<ILoggingEvent> {
    /** Less than the shortest timeout of an election. */
    private static final Duration PATIENCE = Duration.ofMillis(200);
    private static final int MAX_WAITING_BYTES = 4 << 20;

    @Override
    public void start() {
        setOutputStream(LogOutput.start(System.err, PATIENCE, MAX_WAITING_BYTES));
        super.start();
    }
}
