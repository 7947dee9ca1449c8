package io.objectio.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ClusterId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import io.objectio.common.tls.NodeTls;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateNoticeTest {
    private final List<Message> told = new ArrayList<>();
    private final MetaChannel meta = new MetaChannel(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            told.add(request);
            return CompletableFuture.completedFuture(new MetaResponse.Noted());
        }

        @Override
        public void close() {}
    }, List.of("meta1:9101"));
    private Instant now = Clock.system().now();

    @Test
    void aNodeThatHasRunForYearsTellsTheLeaderFromAMonthBeforeTheEnd(@TempDir Path directory) throws Exception {
        ClusterAuthority authority = new ClusterAuthority(directory.resolve("ca.pem"), () -> now, RandomSource.secure());
        NodeTls own = new NodeTls(
                Files.writeString(directory.resolve("osd1.pem"), authority.newNode(new NodeName(new ClusterId(1, 2), "osd", "osd1"))),
                Files.writeString(directory.resolve("ca.crt"), authority.certificate()), () -> now);
        CertificateNotice notice = new CertificateNotice(own, meta, () -> now);

        now = own.expires().minus(Duration.ofDays(31));
        notice.run();
        assertThat(told).isEmpty();

        now = own.expires().minus(Duration.ofDays(29));
        notice.run();
        now = own.expires().plusSeconds(1);
        notice.run();
        assertThat(told).hasSize(2).containsOnly(new MetaRequest.CertificateEnds(own.expires()));
    }
}
