package io.objectio.common.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptFailuresTest {
    @Test
    void aListenerWithoutFileDescriptorsSaysWhatToLookAt() {
        EmbeddedChannel listener = new EmbeddedChannel();
        AcceptFailures.logThoseOf(listener);

        List<String> warnings = Warnings.of(AcceptFailures.class,
                () -> listener.pipeline().fireExceptionCaught(new IOException("Too many open files")));

        listener.checkException();
        assertThat(listener.isOpen()).isTrue();
        assertThat(warnings).singleElement().asString().contains("LimitNOFILE", "Too many open files");
    }
}
