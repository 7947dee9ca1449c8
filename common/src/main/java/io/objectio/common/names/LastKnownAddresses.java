package io.objectio.common.names;

import io.objectio.common.ops.LimitedLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The system's resolver, but a name that was found once keeps its addresses while that fails or is slow, as in RFC 8767. The JDK's cache stands in front.
 * Nothing is forgotten: the names are those of the cluster's nodes. Threads: any; only the first lookup of a name waits as long as the system does.
 */
public final class LastKnownAddresses implements InetAddressResolver {
    /** A name server that is gone costs the system five seconds and more, and the next one is asked only then. */
    private static final Duration PATIENCE = Duration.ofMillis(300);
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(LastKnownAddresses.class));

    private final InetAddressResolver system;
    private final Duration patience;
    private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();
    private final Map<String, Thread> asking = new ConcurrentHashMap<>();

    /** Named in META-INF/services: all of the process resolves through it, Ratis' gRPC too. */
    public static final class Provider extends InetAddressResolverProvider {
        @Override
        public InetAddressResolver get(Configuration platform) { return new LastKnownAddresses(platform.builtinResolver(), PATIENCE); }

        @Override
        public String name() { return "last known addresses"; }
    }

    LastKnownAddresses(InetAddressResolver system, Duration patience) {
        this.system = system;
        this.patience = patience;
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        if (!known.containsKey(host)) {
            ask(host, policy);
        } else {
            try {
                asking.computeIfAbsent(host, _ -> Thread.ofVirtual().name("name-lookup").start(() -> askAgain(host, policy)))
                        .join(patience);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return known.getOrDefault(host, List.of()).stream();
    }

    private void ask(String host, LookupPolicy policy) throws UnknownHostException {
        known.put(host, system.lookupByName(host, policy).toList());
    }

    /** A late answer is kept for the next lookup. */
    private void askAgain(String host, LookupPolicy policy) {
        try {
            ask(host, policy);
        } catch (UnknownHostException e) {
            log.warn("a name is not resolved now, and keeps its last address: look at DNS before this daemon restarts last={} cause=\"{}\"",
                    known.get(host), e.getMessage());
        } finally {
            asking.remove(host);
        }
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException { return system.lookupByAddress(address); }
}
