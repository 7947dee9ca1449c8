package io.objectio.protocol.node;

import io.objectio.common.time.Clock;
import io.objectio.common.tls.NodeTls;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells of the end of this node's certificate from a month before: the log once a day, and the leader, for {@code cluster status}, at each run. Those of a cluster
 * end on the same day, and open connections hide that until they break. Threads: one at a time; does not wait.
 */
final class CertificateNotice implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(CertificateNotice.class);
    private static final Duration BEFORE = Duration.ofDays(30);
    private static final Duration LOG_EVERY = Duration.ofDays(1);

    private final NodeTls own;
    private final MetaChannel meta;
    private final Clock clock;
    private Instant nextLine = Instant.MIN;

    CertificateNotice(NodeTls own, MetaChannel meta, Clock clock) {
        this.own = own;
        this.meta = meta;
        this.clock = clock;
    }

    @Override
    public void run() {
        Instant now = clock.now();
        Instant end = own.expires();
        if (now.plus(BEFORE).isBefore(end)) {
            return;
        }
        if (!now.isBefore(nextLine)) {
            nextLine = now.plus(LOG_EVERY);
            log.warn("this node's certificate is valid until={} and no connection can be made after that;"
                    + " make new ones with 'objectio-cli cluster init'", end);
        }
        meta.tell(new MetaRequest.CertificateEnds(end));
    }
}
