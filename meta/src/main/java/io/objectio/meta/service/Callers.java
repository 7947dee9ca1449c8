package io.objectio.meta.service;

import io.objectio.protocol.meta.MetaRequest.Caller;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Which daemons have asked this metadata node lately, and since when. Time is given in nanoseconds of a ticker. Any thread; nothing waits. */
final class Callers {
    /** A daemon asks the leader more often than this: an idle gateway renews its session every ten seconds. */
    static final Duration SILENCE = Duration.ofSeconds(15);

    /** Who starts, or has lost its leader, has tried all members in less. */
    private static final Duration SEARCH = Duration.ofSeconds(5);
    /** Less than a silence, so that the leader still knows of one that has found it and stopped since. */
    private static final Duration LATELY = Duration.ofSeconds(10);

    /** Requests with no silence between them. */
    private record Run(long first, long last) {
        boolean within(Duration time, long now) { return now - last <= time.toNanos(); }
    }

    private final Map<Caller, Run> runs = new ConcurrentHashMap<>();

    void asked(RpcPeer peer, long now) {
        if (peer.role() != RpcPeer.Role.META && peer.role() != RpcPeer.Role.CLIENT) {
            runs.compute(new Caller(peer.role(), peer.name()),
                    (_, run) -> new Run(run != null && run.within(SILENCE, now) ? run.first() : now, now));
        }
    }

    /** Those that come back again and again, by name: at a follower, they have found no better. */
    List<Caller> persistent(long now) {
        return runs.entrySet().stream()
                .filter(one -> one.getValue().within(LATELY, now) && one.getValue().last() - one.getValue().first() >= SEARCH.toNanos())
                .map(Map.Entry::getKey).sorted(Comparator.comparing(Caller::node)).toList();
    }

    /** Those of them that are silent here. */
    List<Caller> unheard(List<Caller> callers, long now) {
        forgetSilent(now);
        return callers.stream().filter(caller -> !runs.containsKey(caller)).toList();
    }

    /** Are they more than the gateways that are heard here, or more than such OSDs? Clients do not wait for a repair manager. */
    boolean outnumber(List<Caller> unheard, long now) {
        forgetSilent(now);
        return Stream.of(RpcPeer.Role.GATEWAY, RpcPeer.Role.OSD).anyMatch(role -> count(unheard, role) > count(runs.keySet(), role));
    }

    private void forgetSilent(long now) { runs.values().removeIf(run -> !run.within(SILENCE, now)); }

    private static long count(Collection<Caller> callers, RpcPeer.Role role) {
        return callers.stream().filter(caller -> caller.role() == role).count();
    }
}
