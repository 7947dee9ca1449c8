package io.objectio.common.ops;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** What a class logs as a warning or an error. */
public final class Warnings {
    private Warnings() {}

    /** While another test's thread sets SLF4J up, which it does under this lock, others would get a substitute. */
    static Logger logger(String name) {
        synchronized (LoggerFactory.class) {
            return (Logger) LoggerFactory.getLogger(name);
        }
    }

    /** The messages while the work runs, those of other tests in this process among them. One call at a time, as it sets the logger's level. */
    public static synchronized List<String> of(Class<?> type, Runnable work) {
        Logger logger = logger(type.getName());
        ListAppender<ILoggingEvent> written = new ListAppender<>();
        written.list = new CopyOnWriteArrayList<>();
        written.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(written);
        try {
            work.run();
        } finally {
            logger.detachAppender(written);
            logger.setLevel(null);
        }
        return written.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
