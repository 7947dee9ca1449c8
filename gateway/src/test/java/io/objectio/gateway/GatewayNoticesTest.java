package io.objectio.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.SessionId;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.LocalAuthority;
import io.objectio.gateway.http.TlsCertificates;
import io.objectio.gateway.http.TlsFiles;
import io.objectio.gateway.read.LoggedFindings;
import io.objectio.protocol.meta.MetaRequest.HttpsEnds;
import io.objectio.protocol.meta.MetaRequest.WrongBlobRead;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayNoticesTest {
    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private final LoggedFindings findings = new LoggedFindings(() -> now);

    @Test
    void theEndOfTheHttpsCertificateIsToldBeforeAndAfter(@TempDir Path folder) throws IOException {
        LocalAuthority authority = new LocalAuthority(folder, () -> now, RandomSource.secure());
        authority.ensure(List.of("localhost"), List.of());
        TlsCertificates tls = new TlsCertificates(new TlsFiles(authority.serverFile(), authority.serverFile()), () -> now);
        GatewayNotices notices = new GatewayNotices(Optional.of(tls), findings, () -> now);

        now = tls.expires().minus(Duration.ofDays(31));
        assertThat(notices.due()).isEmpty();
        now = tls.expires().minus(Duration.ofDays(29));
        assertThat(notices.due()).containsExactly(new HttpsEnds(tls.expires(), false));
        now = tls.expires().plusSeconds(1);
        assertThat(notices.due()).containsExactly(new HttpsEnds(tls.expires(), true));
    }

    @Test
    void aBlobThatWasReadWrongIsToldForADay() {
        GatewayNotices notices = new GatewayNotices(Optional.empty(), findings, () -> now);
        assertThat(notices.due()).isEmpty();

        Instant then = now;
        findings.wrongBlob(new BlobId(new SessionId(1), 2), 3, 4);
        now = then.plus(Duration.ofHours(23));
        assertThat(notices.due()).containsExactly(new WrongBlobRead(then));
        now = then.plus(Duration.ofHours(25));
        assertThat(notices.due()).isEmpty();
    }
}
