package io.objectio.meta.service;

import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.admin.AdminResponse.CutOff;
import io.objectio.protocol.admin.AdminResponse.EndingCertificate;
import io.objectio.protocol.meta.MetaRequest.CannotCall;
import io.objectio.protocol.meta.MetaRequest.CertificateEnds;
import io.objectio.protocol.meta.MetaRequest.Notice;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The last notice of each kind from each node, in the leader's memory only. What a node says no more is forgotten. Threads: any, under its lock. */
final class Notices {
    private static final Duration KEPT = Notice.EVERY.multipliedBy(3);

    private record Heard<T>(T notice, long nanos) {}

    private final Ticker ticker;
    private final Map<String, Heard<CertificateEnds>> certificates = new TreeMap<>();
    private final Map<String, Heard<CannotCall>> calls = new TreeMap<>();

    Notices(Ticker ticker) { this.ticker = ticker; }

    synchronized MetaResponse take(String node, Notice notice) {
        switch (notice) {
            case CertificateEnds ends -> certificates.put(node, new Heard<>(ends, ticker.nanos()));
            case CannotCall cannot -> calls.put(node, new Heard<>(cannot, ticker.nanos()));
        }
        return new MetaResponse.Noted();
    }

    /** The earliest first. */
    synchronized List<EndingCertificate> ending() {
        certificates.values().removeIf(this::isOld);
        return certificates.entrySet().stream().map(one -> new EndingCertificate(one.getKey(), one.getValue().notice().at()))
                .sorted(Comparator.comparing(EndingCertificate::at)).toList();
    }

    /** answersTheLeader: of any other OSD the status tells already, and no caller is to blame. */
    synchronized List<CutOff> cutOff(Predicate<OsdId> answersTheLeader) {
        calls.values().removeIf(this::isOld);
        return calls.entrySet().stream()
                .map(one -> new CutOff(one.getKey(), one.getValue().notice().osds().stream().filter(answersTheLeader).toList()))
                .filter(cut -> !cut.osds().isEmpty()).toList();
    }

    private boolean isOld(Heard<?> heard) { return ticker.nanos() - heard.nanos() > KEPT.toNanos(); }
}
