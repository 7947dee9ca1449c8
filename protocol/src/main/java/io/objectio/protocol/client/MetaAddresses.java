package io.objectio.protocol.client;

import io.objectio.protocol.meta.MetaResponse;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a daemon looks for the leader of the metadata: the configured addresses, and behind them that of a leader which is none of these, as a node may have joined
 * since the file was written. Only the last one that was named is kept, so an address that cannot be reached from here costs one try in a round. Threads: any.
 */
public final class MetaAddresses {
    private static final Logger log = LoggerFactory.getLogger(MetaAddresses.class);

    private final List<String> configured;
    private volatile List<String> all;

    /** configured: host:port of metadata nodes, at least one. */
    public MetaAddresses(List<String> configured) {
        if (configured.isEmpty()) {
            throw new IllegalArgumentException("no address of a metadata node");
        }
        this.configured = List.copyOf(configured);
        this.all = this.configured;
    }

    /** May be one more at the next call. */
    public int size() { return all.size(); }

    /** Of any number: they are counted round. */
    public String get(int number) {
        List<String> now = all;
        return now.get(Math.floorMod(number, now.size()));
    }

    /** A follower has said who leads. */
    public void learn(MetaResponse.LeaderIs leader) {
        if (!all.contains(leader.address())) {
            log.info("the leader of the metadata is at no address of [cluster] meta, and is asked too address={}", leader.address());
            all = Stream.concat(configured.stream(), Stream.of(leader.address())).toList();
        }
    }
}
