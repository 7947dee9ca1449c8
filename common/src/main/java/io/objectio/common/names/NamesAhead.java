package io.objectio.common.names;

import io.objectio.common.config.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the hosts of nodes that this one calls only after a failure, so that {@link LastKnownAddresses} has them by then. Threads: any; nothing waits. */
public final class NamesAhead {
    /** How often to call {@link #lookUp}. */
    public static final Duration PERIOD = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(NamesAhead.class);

    interface Lookup {
        void find(String host) throws UnknownHostException;
    }

    private final Lookup lookup;
    private final Executor threads;
    /** Found, or being looked up. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    public NamesAhead() { this(InetAddress::getAllByName, task -> Thread.ofVirtual().name("name-ahead").start(task)); }

    NamesAhead(Lookup lookup, Executor threads) {
        this.lookup = lookup;
        this.threads = threads;
    }

    /** Each host:port until it was found once. */
    public void lookUp(Stream<String> addresses) {
        addresses.filter(taken::add).forEach(address -> threads.execute(() -> find(address)));
    }

    private void find(String address) {
        try {
            lookup.find(HostPort.parse(address).host());
        } catch (UnknownHostException | IllegalArgumentException e) {
            // Whoever calls there says so.
            log.debug("not found ahead address={}", address, e);
            taken.remove(address);
        }
    }
}
