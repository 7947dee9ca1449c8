package io.objectio.cli.output;

import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.Noticed;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.rpc.RpcPeer.Role;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What {@code cluster status} says of that which nodes have told the leader about themselves. */
final class NoticeProblems {
    private static final int NAMED = 10;
    /** LimitNOFILE of the units in systemd/. */
    private static final int UNITS_LIMIT = 65_536;

    private NoticeProblems() {}

    static List<Problem> of(ClusterStatus status) { return status.alarms().notices().stream().map(one -> of(one, status)).toList(); }

    /** Those of {@link #of(ClusterStatus)} that may be the cause of any other. */
    static List<Problem> causes(ClusterStatus status) {
        return status.alarms().notices().stream().filter(one -> one.notice() instanceof MetaRequest.ThreadsStuck)
                .map(one -> of(one, status)).toList();
    }

    private static Problem of(Noticed one, ClusterStatus status) {
        return switch (one.notice()) {
            case MetaRequest.CannotCall(var osds) -> cutOff(one, osds, status);
            case MetaRequest.CutFromLeader(var callers) -> cutFromLeader(one.node(), callers);
            case MetaRequest.MembersClosed(var nodes) -> new Problem(false,
                    "The metadata leader, " + one.node() + ", hears " + some(nodes)
                            + " in Raft and cannot call there as daemons do: such a node may serve nobody when it leads.",
                    "look at firewall, routes and MTU on the way to its 'advertise' address (port 9101 by default)");
            case MetaRequest.CannotAskVotes(var nodes) -> new Problem(false,
                    "Metadata node " + one.node() + " cannot reach " + some(nodes)
                            + " in Raft, though the leader hears them all: if the leader fails, the others may elect none.",
                    "look at firewall, routes, MTU and names between those hosts (Raft's port is 9103 by default); the log of " + one.node()
                            + " has the cause");
            case MetaRequest.CopiesBehind(var upToDate, var wanted) -> new Problem(false,
                    upToDate + " of " + wanted + " copies of the metadata are up to date: "
                            + (upToDate == 0 ? "the names of new objects are in one folder only." : "it survives the loss of fewer disks."),
                    "the store's log says why ('cannot be copied', 'not copied now'); a first copy of large metadata only takes its time");
            case MetaRequest.CertificateEnds(var at) -> new Problem(false,
                    "The certificate of " + one.node() + " is valid until " + at + "; after that it can make no connection.",
                    "objectio-cli cluster init as at first, then copy each NODE.pem to its host: docs/operations.md, Certificates");
            case MetaRequest.HttpsEnds(var at, var ended) -> new Problem(ended,
                    "The https certificate of " + one.node()
                            + (ended
                                    ? " ended at " + at + ": S3 clients refuse it."
                                    : " is valid until " + at + "; after that S3 clients refuse it."),
                    "put a new one into its files, which needs no restart; if that was done, the gateway's log says why it was not taken");
            case MetaRequest.WrongBlobRead(var at) -> new Problem(false,
                    one.node() + " broke a read off at " + at.truncatedTo(ChronoUnit.SECONDS)
                            + ": sound shards gave other bytes than were written, which no repair can mend.",
                    "keep its log, which names the blob and any client's request ('plain CRC'); upload that object again (of a copy: the source), and test the gateways' memory");
            case MetaRequest.NotScrubbed(var disks, var since) -> new Problem(false,
                    "No scrub has read " + Units.counted(disks, "disk") + " of " + one.node() + " whole for half a year (since "
                            + LocalDate.ofInstant(since, ZoneOffset.UTC) + "): rot goes unnoticed there.",
                    "objectio-cli scrub status, scrub start; look at [scrub] in the configuration, or at the cron job");
            case MetaRequest.DescriptorsRunOut(var open, var limit) -> new Problem(false,
                    process(one, status) + " has " + Units.count(open) + " files and sockets open, and may have "
                            + Units.count(limit)
                            + ": beyond that it can open no file and no connection.",
                    "raise LimitNOFILE or ulimit -n; without a restart, as root: prlimit --pid PID --nofile="
                            + Math.max(UNITS_LIMIT, 2 * limit));
            case MetaRequest.ThreadsStuck(var threads) -> new Problem(clientsNeed(one, status),
                    process(one, status) + " has " + Units.counted(threads.size(), "stuck thread") + " (" + some(threads)
                            + "): requests or repairs may hang there.",
                    "restart that process, and report what its log has under 'a thread is stuck'");
            case MetaRequest.SpaceRunsOut(var free) -> new Problem(false,
                    "Metadata node " + one.node() + " has " + Units.bytes(free) + " free on its disk, and ends when nothing is left.",
                    "make room on that file system, or enlarge it; the node's log names the folder");
        };
    }

    /** They do without one OSD, one follower and the repair manager. */
    private static boolean clientsNeed(Noticed teller, ClusterStatus status) {
        return teller.role() == Role.GATEWAY || Problem.isStandalone(status)
                || (teller.role() == Role.META && status.meta().leader().equals(Optional.of(teller.node())));
    }

    private static String process(Noticed teller, ClusterStatus status) {
        return Problem.isStandalone(status) ? "The store's process" : "The process of " + teller.node();
    }

    private static Problem cutOff(Noticed caller, List<OsdId> osds, ClusterStatus status) {
        boolean gateway = caller.role() == Role.GATEWAY;
        boolean stopped = gateway
                && Problem.takingShards(status).filter(disk -> !osds.contains(disk.osd())).count() < Problem.SHARDS_TO_WRITE;
        String ofClients = stopped ? "its clients cannot write, and may not read" : "its clients do without those disks";
        String names = some(osds.stream().map(OsdId::name).toList());
        return new Problem(stopped,
                caller.node() + " cannot call " + names + ", which the metadata leader can: " + (gateway ? ofClients : "rebuilds may fail")
                        + ".",
                "look at firewall, routes, MTU and names between the caller's host and the addresses in objectio-cli osd list; its log has the cause");
    }

    private static Problem cutFromLeader(String leader, List<MetaRequest.Caller> callers) {
        boolean gateway = callers.stream().anyMatch(caller -> caller.role() == Role.GATEWAY);
        return new Problem(gateway,
                some(callers.stream().map(MetaRequest.Caller::node).toList()) + " can call another metadata node and not the leader, "
                        + leader
                        + (gateway ? ": such a gateway serves no client." : "."),
                "look at firewall, routes, MTU and names on the way to " + leader + "; until then: objectio-cli meta transfer-leader");
    }

    private static String some(List<String> names) {
        return names.stream().limit(NAMED).collect(Collectors.joining(", "))
                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
    }
}
