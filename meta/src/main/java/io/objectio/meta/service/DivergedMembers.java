package io.objectio.meta.service;

import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Finds metadata nodes that have applied something else than this one, by their digests at the same index (R14), and those whose files have rotted. Blocking. */
final class DivergedMembers {
    private static final Logger log = LoggerFactory.getLogger(DivergedMembers.class);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** index: of the log, where both were compared; the difference may be older. */
    sealed interface Comparison {
        record Same(long index) implements Comparison {}

        record Differs(long index) implements Comparison {}

        record NotMade(String why) implements Comparison {}
    }

    private final MetaLog metaLog;
    private final Rpc rpc;

    DivergedMembers(MetaLog metaLog, Rpc rpc) {
        this.metaLog = metaLog;
        this.rpc = rpc;
    }

    /** A line for people about each. Those that are down or far behind are passed over: {@code meta status} shows them. */
    List<String> find() {
        String self = metaLog.member().self().node();
        return metaLog.member().status().members().stream()
                .flatMap(member -> damageOf(member.node()).or(() -> member.node().equals(self) ? Optional.empty() : problemOf(member, self))
                        .stream())
                .map(line -> line + " (operations.md, \"Metadata nodes\")").toList();
    }

    private Optional<String> damageOf(String node) {
        return metaLog.watch().damage(node).map(problem -> "metadata of " + node + " is damaged, " + problem + ": make it anew");
    }

    private Optional<String> problemOf(GroupStatus.Member member, String self) {
        Comparison found = compare(member);
        log.atLevel(found instanceof Comparison.NotMade ? Level.WARN : Level.INFO).log("metadata compared node={} result=\"{}\"",
                member.node(),
                found);
        return found instanceof Comparison.Differs(var index)
                ? Optional.of("metadata of " + member.node() + " differs from that of " + self + " at log index " + index
                        + ": make the odd one anew")
                : Optional.empty();
    }

    /** That member's state with this one's. Waits for {@link #PATIENCE} twice at most. */
    Comparison compare(GroupStatus.Member member) {
        try {
            Message answer = rpc.call(member.rpcAddress(), new MetaRequest.GetDigest(), PATIENCE).join();
            if (!(answer instanceof MetaResponse.DigestIs(var index, var theirs))) {
                return new Comparison.NotMade("it answered " + answer);
            }
            metaLog.member().whenApplied(index).copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
            return metaLog.digestAt(index)
                    .<Comparison>map(ours -> ours.equals(theirs) ? new Comparison.Same(index) : new Comparison.Differs(index))
                    .orElseGet(() -> new Comparison.NotMade("it is too far behind, at " + index));
        } catch (CompletionException e) {
            return new Comparison.NotMade(String.valueOf(e.getCause()));
        }
    }
}
