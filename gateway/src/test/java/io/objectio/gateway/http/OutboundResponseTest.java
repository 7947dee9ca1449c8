package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OutboundResponseTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final InboundBody body = new InboundBody(0, true, false, 1, Duration.ofSeconds(1), new InboundBody.Flow() {
        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public void sendContinue() {}
    }, new BodyMemory(1 << 20));
    private final OutboundResponse response = new OutboundResponse(channel, body, false, () -> true, () -> Instant.EPOCH,
            Duration.ofSeconds(1));

    @Test
    void anAnswerWithAHeaderThatCannotBeWrittenMakesRoomForAnError() throws Exception {
        response.headers().set("no name", "x");
        assertThatThrownBy(() -> response.begin(200, 5)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> response.send(200, new byte[5])).isInstanceOf(IllegalArgumentException.class);
        assertThat(response.begun()).isFalse();
        response.headers().clear();
        response.send(500, new byte[0]);
        assertThat(channel.<HttpResponse>readOutbound().status().code()).isEqualTo(500);
    }
}
