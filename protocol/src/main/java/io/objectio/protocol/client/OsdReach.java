package io.objectio.protocol.client;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which OSDs are UP and cannot be called from this node, as behind a firewall: nobody else sees that, while a gateway's clients get 503 or nothing can be rebuilt. It asks them,
 * with or without traffic, and tells the leader. Threads: any; nothing waits.
 */
public final class OsdReach {
    private static final Logger log = LoggerFactory.getLogger(OsdReach.class);
    /** So that a call has ended before the next round. */
    private static final Duration DEADLINE = MetaRequest.Notice.EVERY.minusSeconds(1);
    /** In a row. An OSD that restarts is back before. */
    private static final int MISSES = 3;
    /** Of an OSD: were all to call all, a large cluster would take their connections. */
    private static final int NEIGHBOURS = 4;

    private final Rpc rpc;
    private final Supplier<List<OsdRow>> whom;
    private final MetaChannel meta;
    /** Of each OSD that is called. */
    private Map<OsdId, Integer> misses = new HashMap<>();
    private List<OsdId> told = List.of();

    private OsdReach(Rpc rpc, Supplier<List<OsdRow>> whom, List<String> metaAddresses) {
        this.rpc = rpc;
        this.whom = whom;
        this.meta = new MetaChannel(rpc, metaAddresses);
    }

    /** Calls all. */
    public static OsdReach ofGateway(Rpc rpc, Supplier<ClusterMap> map, List<String> metaAddresses) {
        return new OsdReach(rpc, () -> up(map.get()).toList(), metaAddresses);
    }

    /** Calls the few whose names follow its own, in a ring. */
    public static OsdReach ofOsd(OsdId self, Rpc rpc, Supplier<Optional<ClusterMap>> map, List<String> metaAddresses) {
        return new OsdReach(rpc, () -> map.get().stream().flatMap(OsdReach::up).filter(osd -> !osd.id().equals(self))
                .sorted(Comparator.comparing(osd -> osd.id().compareTo(self) < 0)).limit(NEIGHBOURS).toList(), metaAddresses);
    }

    /** Calls all, by a map of its own: that of the tasks is fetched only when there are any. */
    public static OsdReach ofRepairManager(Rpc rpc, List<String> metaAddresses) {
        return new OsdReach(rpc, new Polled(new MetaChannel(rpc, metaAddresses))::upOfLastRound, metaAddresses);
    }

    private static final class Polled {
        private final MetaChannel meta;
        private volatile Optional<ClusterMap> map = Optional.empty();

        Polled(MetaChannel meta) { this.meta = meta; }

        List<OsdRow> upOfLastRound() {
            MetaChannel.then(meta.map(map, Duration.ZERO, DEADLINE), (newest, _) -> {
                if (newest != null) {
                    map = Optional.of(newest);
                }
            });
            return map.stream().flatMap(OsdReach::up).toList();
        }
    }

    private static Stream<OsdRow> up(ClusterMap map) { return map.osds().stream().filter(osd -> osd.state() == OsdState.UP); }

    /** Tells what earlier rounds found, and calls each OSD once. Every {@link MetaRequest.Notice#EVERY}, one at a time. */
    public void round() {
        List<OsdRow> up = whom.get();
        List<OsdId> cut = cutOffAmong(up);
        if (!cut.isEmpty() || !told.isEmpty()) {
            meta.tell(new MetaRequest.CannotCall(cut));
        }
        told = cut;
        up.forEach(this::call);
    }

    /** Is it half of them, or more? Then a balancer should send clients to another gateway. */
    public synchronized boolean halfAreCutOff() {
        return !misses.isEmpty() && misses.values().stream().filter(count -> count >= MISSES).count() * 2 >= misses.size();
    }

    private synchronized List<OsdId> cutOffAmong(List<OsdRow> up) {
        misses = up.stream().collect(Collectors.toMap(OsdRow::id, osd -> misses.getOrDefault(osd.id(), 0), Math::max, HashMap::new));
        return up.stream().map(OsdRow::id).filter(osd -> misses.getOrDefault(osd, 0) >= MISSES).toList();
    }

    private void call(OsdRow osd) {
        MetaChannel.then(rpc.call(osd.address(), new OsdRequest.Glance(), DEADLINE), (answer, failure) -> {
            if (answer instanceof OsdResponse.Glanced glanced && glanced.osd().equals(osd.id())) {
                answered(osd);
            } else if (!mayBeLoad(failure)) {
                missed(osd, failure == null ? "the answer is " + answer : String.valueOf(failure.getMessage()));
            }
        });
    }

    /** On a full link the call waits behind shards. A connection that carries nothing at all breaks soon, and the next cannot be made. */
    private static boolean mayBeLoad(@Nullable Throwable failure) {
        return RpcException.causeOf(failure) instanceof RpcException failed
                && (failed.code() == RpcException.Code.DEADLINE || failed.code() == RpcException.Code.BUSY);
    }

    private synchronized void answered(OsdRow osd) {
        if (misses.getOrDefault(osd.id(), 0) >= MISSES) {
            log.info("osd can be called again osd={} address={}", osd.id(), osd.address());
        }
        misses.replace(osd.id(), 0);
    }

    private synchronized void missed(OsdRow osd, String why) {
        misses.computeIfPresent(osd.id(), (_, count) -> count + 1);
        if (misses.getOrDefault(osd.id(), 0) == MISSES) {
            log.warn("osd is UP and cannot be called from here osd={} address={} cause=\"{}\"", osd.id(), osd.address(), why);
        }
    }
}
