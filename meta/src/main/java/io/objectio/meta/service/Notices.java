package io.objectio.meta.service;

import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.admin.AdminResponse.Noticed;
import io.objectio.protocol.meta.MetaRequest.CannotAskVotes;
import io.objectio.protocol.meta.MetaRequest.CannotCall;
import io.objectio.protocol.meta.MetaRequest.Notice;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last notice of each kind from each node, in the leader's memory only. What a node says no more is forgotten. Threads: any, under its lock. */
final class Notices {
    private static final Duration KEPT = Notice.EVERY.multipliedBy(3);

    private record Subject(RpcPeer.Role role, String node, Class<? extends Notice> kind) {}

    private record Heard(Noticed what, long nanos) {}

    private final Ticker ticker;
    private final Map<Subject, Heard> heard = new HashMap<>();
    private final Map<OsdId, Long> registered = new HashMap<>();
    /** Since when the leader has heard each member at every look. */
    private Map<String, Long> presentSince = Map.of();

    Notices(Ticker ticker) { this.ticker = ticker; }

    synchronized MetaResponse take(RpcPeer.Role role, String node, Notice notice) {
        news(node, notice).ifPresent(
                news -> heard.put(new Subject(role, node, news.getClass()), new Heard(new Noticed(role, node, news), ticker.nanos())));
        return new MetaResponse.Noted();
    }

    /** The members that this node, as their leader, hears in Raft, itself among them; every {@link Notice#EVERY}. */
    synchronized void present(List<String> members) {
        presentSince = members.stream()
                .collect(Collectors.toMap(node -> node, node -> presentSince.getOrDefault(node, ticker.nanos()), Math::min));
    }

    /** Of a member that is away the status tells already, and when it is back the others learn of that with their next probes. */
    private Optional<Notice> news(String from, Notice notice) {
        if (notice instanceof CannotAskVotes(var nodes)) {
            List<String> left = nodes.stream().filter(this::longPresent).toList();
            return left.isEmpty() || !longPresent(from) ? Optional.empty() : Optional.of(new CannotAskVotes(left));
        }
        return Optional.of(notice);
    }

    private boolean longPresent(String member) { return isOld(presentSince.getOrDefault(member, ticker.nanos())); }

    /** After a restart it answers the leader at once, and the others learn of that with their next calls. */
    synchronized void registered(OsdId osd) {
        registered.put(osd, ticker.nanos());
    }

    /** By the names of their nodes. answersTheLeader: of any other OSD the status tells already, and no caller is to blame. */
    synchronized List<Noticed> all(Predicate<OsdId> answersTheLeader) {
        heard.values().removeIf(one -> isOld(one.nanos()));
        registered.values().removeIf(this::isOld);
        Predicate<OsdId> counts = answersTheLeader.and(osd -> !registered.containsKey(osd));
        return heard.values().stream().flatMap(one -> only(counts, one.what())).sorted(Comparator.comparing(Noticed::node))
                .toList();
    }

    private boolean isOld(long nanos) { return ticker.nanos() - nanos > KEPT.toNanos(); }

    private static Stream<Noticed> only(Predicate<OsdId> counts, Noticed one) {
        if (one.notice() instanceof CannotCall(var osds)) {
            List<OsdId> left = osds.stream().filter(counts).toList();
            return left.isEmpty() ? Stream.empty() : Stream.of(new Noticed(one.role(), one.node(), new CannotCall(left)));
        }
        return Stream.of(one);
    }
}
