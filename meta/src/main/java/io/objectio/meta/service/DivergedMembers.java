package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Finds metadata nodes that have applied something else than the rest, by their digests at the same index (R14), and those whose files have rotted. Any thread. */
final class DivergedMembers {
    /** For a member to apply the entry that it is asked about. */
    static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration DEADLINE = PATIENCE.plusSeconds(1);
    private static final Logger log = LoggerFactory.getLogger(DivergedMembers.class);

    private final MetaLog metaLog;
    private final Rpc rpc;

    DivergedMembers(MetaLog metaLog, Rpc rpc) {
        this.metaLog = metaLog;
        this.rpc = rpc;
    }

    /** A line for people about each. Those that are down or far behind are passed over: {@code meta status} shows them. Blocking. */
    List<String> find() {
        GroupStatus status = metaLog.member().status();
        DigestTally tally = tally(status).join();
        log.atLevel(tally.silent().isEmpty() ? Level.INFO : Level.WARN).log("metadata compared index={} agree={} not_compared=\"{}\"",
                tally.index(), tally.majority(), tally.silent());
        return status.members().stream().map(GroupStatus.Member::node)
                .flatMap(node -> metaLog.watch().damage(node).map(problem -> "is damaged, " + problem + ": make it anew")
                        .or(() -> tally.finding(node)
                                .map(finding -> finding + (tally.majority().isEmpty() ? ": make none anew yet" : ": make it anew")))
                        .map(line -> "metadata of " + node + " " + line + " (operations.md, \"Metadata nodes\")").stream())
                .toList();
    }

    /** Only a leader knows that. */
    static boolean isAway(GroupStatus status, GroupStatus.Member member) {
        return status.leading() && (!member.healthy() || status.syncing().contains(member.node()));
    }

    /** At the last entry that is applied here. Does not wait; ends within {@link #DEADLINE}, and fails only if this member has stopped. */
    CompletableFuture<DigestTally> tally(GroupStatus status) {
        long index = metaLog.appliedIndex();
        Map<String, Bytes> digests = new ConcurrentHashMap<>();
        Map<String, String> silent = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(status.members().stream().map(member -> {
            String node = member.node();
            if (node.equals(metaLog.member().node().name())) {
                return metaLog.digestAt(index, PATIENCE).thenAccept(own -> own.ifPresentOrElse(digest -> digests.put(node, digest),
                        () -> silent.put(node, "its state was replaced")));
            }
            if (isAway(status, member)) {
                silent.put(node, "it is away");
                return CompletableFuture.completedFuture(null);
            }
            return rpc.call(member.rpcAddress(), new MetaRequest.GetDigest(index), DEADLINE)
                    .handle((answer, failure) -> answer instanceof MetaResponse.DigestIs is
                            ? digests.put(node, is.digest())
                            : silent.put(node, String.valueOf(failure == null ? answer : failure)));
        }).toArray(CompletableFuture<?>[]::new)).thenApply(_ -> new DigestTally(index, digests, silent));
    }
}
