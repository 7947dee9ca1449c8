package io.objectio.common.ops;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AcceptFailuresTest {
    @Test
    void aListenerWithoutFileDescriptorsSaysWhatToLookAt() {
        Logger logger = (Logger) LoggerFactory.getLogger(AcceptFailures.class);
        ListAppender<ILoggingEvent> written = new ListAppender<>();
        written.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(written);
        EmbeddedChannel listener = new EmbeddedChannel();
        AcceptFailures.logThoseOf(listener);

        listener.pipeline().fireExceptionCaught(new IOException("Too many open files"));

        logger.detachAppender(written);
        listener.checkException();
        assertThat(listener.isOpen()).isTrue();
        assertThat(written.list).singleElement().extracting(ILoggingEvent::getFormattedMessage).asString()
                .contains("LimitNOFILE", "Too many open files");
    }
}
