package io.objectio.meta;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.Invitation;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a node into a group that exists: an invitation before its folder is made, and, once its Raft listens, the wish to be taken in,
 * repeated until it is.
 */
public final class Joining implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Joining.class);
    private static final Duration CALL = Duration.ofSeconds(5);
    /** Long enough for a cold node on a busy host. */
    private static final Duration LATER_GROUP = Duration.ofSeconds(10);
    private static final Duration REFUSED_WITHIN = Duration.ofSeconds(1);
    private static final int LATER_GROUP_TRIES = 3;
    /** The newcomer gets a snapshot and the log in this time; without an answer it asks again. */
    private static final Duration ADMISSION = Duration.ofSeconds(60);
    private static final Duration INVITED_WITHIN = Duration.ofMinutes(5);
    /** The leader may still believe that an earlier life of this node is alive. */
    private static final Duration REFUSAL_STANDS = Duration.ofSeconds(8);
    private static final long PAUSE_MILLIS = 500;

    private final Rpc rpc;
    private final List<String> addresses;
    private final Ticker ticker;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** addresses: where metadata nodes of the group answer; any will do. */
    public Joining(Rpc rpc, List<String> addresses, Ticker ticker) {
        this.rpc = rpc;
        this.addresses = List.copyOf(addresses);
        this.ticker = ticker;
    }

    /** Who answers, by address; a host without power costs the deadline, once for all. */
    private Map<String, MetaResponse.MemberIs> present() throws InterruptedException {
        Map<String, CompletableFuture<Message>> calls = new LinkedHashMap<>();
        addresses.forEach(address -> calls.put(address, rpc.call(address, new MetaRequest.GetMember(), CALL)));
        Map<String, MetaResponse.MemberIs> present = new LinkedHashMap<>();
        for (Map.Entry<String, CompletableFuture<Message>> call : calls.entrySet()) {
            try {
                if (call.getValue().get() instanceof MetaResponse.MemberIs member) {
                    present.put(call.getKey(), member);
                }
            } catch (ExecutionException e) {
                log.debug("no metadata node there address={}", call.getKey(), e);
            }
        }
        return present;
    }

    /** A cluster whose metadata lives must not be made a second time, with the same id and without its names. */
    void refuseWhereSomebodyAnswers() throws StartRefused, InterruptedException {
        for (String address : present().keySet()) {
            throw new StartRefused(ExitCode.REFUSED, "a metadata node of this cluster answers at " + address
                    + ": --bootstrap would make the cluster anew, without its names. Start this node with --join " + address);
        }
    }

    /** Two that live must not become two groups. */
    void refuseToGoOnWithout() throws StartRefused, InterruptedException {
        for (Map.Entry<String, MetaResponse.MemberIs> other : present().entrySet()) {
            throw new StartRefused(ExitCode.REFUSED, other.getValue().peer() + " answers at " + other.getKey()
                    + ", and --bootstrap-single would go on without it. "
                    + (other.getValue().led()
                            ? "Its group has a leader: there is nothing to recover, start this node without --bootstrap-single."
                            : "If a majority of the members can be started, start them, and nothing is lost. If not: stop that one, and take"
                                    + " the one with the latest log (objectio-cli meta recover --dry-run)."));
        }
    }

    /** The highest that those of these OSDs know of that answer. */
    int generationSeenBy(List<String> osds) throws InterruptedException {
        Map<String, CompletableFuture<Message>> calls = new LinkedHashMap<>();
        osds.forEach(address -> calls.put(address, rpc.call(address, new OsdRequest.GetGeneration(), CALL)));
        int highest = 0;
        for (Map.Entry<String, CompletableFuture<Message>> call : calls.entrySet()) {
            try {
                if (call.getValue().get() instanceof OsdResponse.GenerationIs(var generation)) {
                    highest = Math.max(highest, generation);
                }
            } catch (ExecutionException e) {
                log.warn("an OSD does not say which metadata it has seen address={} cause=\"{}\"", call.getKey(), e.getMessage());
            }
        }
        return highest;
    }

    /**
     * Where a group of this cluster answers that began anew after the one of that generation was lost. A member of a living group of that generation
     * settles it; else all are waited for. A port where nobody listens refuses at once; silence may be a busy host, and is asked again.
     */
    Optional<String> laterGroup(int generation) throws InterruptedException {
        for (int i = 1;; i++) {
            long begun = ticker.nanos();
            Optional<Optional<String>> settled = askForLaterGroup(generation);
            if (settled.isPresent() || i == LATER_GROUP_TRIES || ticker.nanos() - begun < REFUSED_WITHIN.toNanos()) {
                return settled.flatMap(found -> found);
            }
        }
    }

    /** Empty: nobody could tell. */
    private Optional<Optional<String>> askForLaterGroup(int generation) throws InterruptedException {
        CompletableFuture<Optional<Optional<String>>> settled = new CompletableFuture<>();
        List<CompletableFuture<Void>> calls = addresses.stream()
                .map(address -> rpc.call(address, new MetaRequest.GetMember(), LATER_GROUP).<Void>handle((answer, _) -> {
                    if (answer instanceof MetaResponse.MemberIs member && member.generation() > generation) {
                        settled.complete(Optional.of(Optional.of(address)));
                    } else if (answer instanceof MetaResponse.MemberIs member && member.generation() == generation && member.led()) {
                        settled.complete(Optional.of(Optional.empty()));
                    }
                    return null;
                })).toList();
        var _ = CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).thenRun(() -> settled.complete(Optional.empty()));
        try {
            return settled.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("nothing completes it with a failure", e);
        }
    }

    /** Did the living group of that generation go on without this life of a node? Nobody who answers knows it as a member then. */
    boolean wentOnWithout(String peer, int generation) throws InterruptedException {
        List<MetaResponse.MemberIs> group = present().values().stream().filter(member -> member.generation() == generation).toList();
        return group.stream().anyMatch(MetaResponse.MemberIs::led) && group.stream().noneMatch(member -> member.members().contains(peer));
    }

    /** Asks until somebody invites. */
    public Invitation invitation(NodeId node) throws StartRefused, InterruptedException {
        long begun = ticker.nanos();
        String why = "";
        for (int i = 0; ticker.nanos() - begun < INVITED_WITHIN.toNanos(); i++) {
            DaemonProcess.throwIfStopping();
            String address = addresses.get(i % addresses.size());
            try {
                Message answer = rpc.call(address, new MetaRequest.Invite(node), CALL).get();
                if (answer instanceof MetaResponse.Invited(var cluster, var group, var generation, var incarnation)) {
                    log.info("invited to a metadata group by={} cluster={} group={} incarnation={}", address, cluster, group, incarnation);
                    return new Invitation(cluster, group, generation, incarnation);
                }
                why = address + ": " + answer;
                if (answer instanceof MetaResponse.Failed(var error, var message)) {
                    why = address + ": " + message;
                    if (error == MetaError.BAD_REQUEST && ticker.nanos() - begun > REFUSAL_STANDS.toNanos()) {
                        throw new StartRefused(ExitCode.REFUSED, node + " cannot join: " + message);
                    }
                }
            } catch (ExecutionException e) {
                why = String.valueOf(e.getMessage());
            }
            if (closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                break;
            }
        }
        throw new StartRefused(ExitCode.UNREACHABLE,
                "nobody at " + addresses + " let " + node + " join within " + INVITED_WITHIN.toMinutes()
                        + " min; last: " + why);
    }

    /** Asks until the node is in the group, on a thread of its own. */
    void begin(MetaNode node, RaftMemberConfig.Peer self) {
        Thread.ofVirtual().name("join").start(() -> {
            try {
                join(self, node.incarnation(), node::isMember);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Asks until it is over, or this is closed. The leader's yes does not end it: the node may lack the entry that says so for a while. */
    public void join(RaftMemberConfig.Peer self, int incarnation, BooleanSupplier over) throws InterruptedException {
        MetaRequest wish = new MetaRequest.Admit(self.node(), incarnation, self.address(), self.rpcAddress());
        Map<String, String> said = new HashMap<>();
        for (int i = 0; !over.getAsBoolean(); i++) {
            String address = addresses.get(i % addresses.size());
            String why;
            try {
                Message answer = rpc.call(address, wish, ADMISSION).get();
                why = answer instanceof MetaResponse.Failed(var error, var message) ? error + ": " + message : String.valueOf(answer);
            } catch (ExecutionException e) {
                why = String.valueOf(e.getMessage());
            }
            if (!why.equals(said.put(address, why))) {
                log.info("asked to be taken in to the metadata group node={} address={} answer=\"{}\"", self.node(), address, why);
            }
            if (closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    @Override
    public void close() { closed.countDown(); }
}
