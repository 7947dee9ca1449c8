package io.objectio.meta.service;

import io.objectio.common.time.Ticker;
import io.objectio.protocol.admin.AdminResponse.EndingCertificate;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which nodes have said lately that their certificate ends; in the leader's memory only. One that has a new one says no more. Threads: any. */
final class EndingCertificates {
    private static final Duration KEPT = MetaRequest.CertificateEnds.EVERY.multipliedBy(3);

    private record Heard(EndingCertificate what, long nanos) {}

    private final Ticker ticker;
    private final Map<String, Heard> heard = new HashMap<>();

    EndingCertificates(Ticker ticker) { this.ticker = ticker; }

    synchronized MetaResponse note(String node, Instant at) {
        heard.put(node, new Heard(new EndingCertificate(node, at), ticker.nanos()));
        return new MetaResponse.Noted();
    }

    /** The earliest first. */
    synchronized List<EndingCertificate> all() {
        heard.values().removeIf(one -> ticker.nanos() - one.nanos() > KEPT.toNanos());
        return heard.values().stream().map(Heard::what)
                .sorted(Comparator.comparing(EndingCertificate::at).thenComparing(EndingCertificate::node)).toList();
    }
}
