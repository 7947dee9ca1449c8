package io.objectio.gateway;

import io.objectio.common.time.Clock;
import io.objectio.gateway.http.TlsCertificates;
import io.objectio.gateway.read.LoggedFindings;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a gateway's clients meet and no other node sees, for {@code cluster status}. Threads: any. */
record GatewayNotices(Optional<TlsCertificates> tls, LoggedFindings findings, Clock clock) {
    /** A gateway does not learn that the object was deleted or written anew. */
    private static final Duration WRONG_BLOB_TOLD_FOR = Duration.ofDays(1);

    /** Those that are true now. */
    List<Notice> due() {
        Instant now = clock.now();
        Stream<Notice> https = tls.stream().filter(shown -> shown.endsSoon(now))
                .map(shown -> new MetaRequest.HttpsEnds(shown.expires(), now.isAfter(shown.expires())));
        Stream<Notice> wrong = findings.lastWrongBlob().stream().filter(at -> now.isBefore(at.plus(WRONG_BLOB_TOLD_FOR)))
                .map(MetaRequest.WrongBlobRead::new);
        return Stream.concat(https, wrong).toList();
    }
}
