package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.net.FreePorts;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real members for tests. */
final class Members {
    /** A running member, its state and what its fault handler heard. */
    record Member(RaftMember<Long> raft, TestState.Opener opener, List<String> faults) implements AutoCloseable {
        TestState state() { return opener.last.orElseThrow(); }

        CompletableFuture<Long> put(String command) { return raft.propose(command.getBytes(StandardCharsets.UTF_8)); }

        long putNow(String command) throws Exception { return put(command).get(20, TimeUnit.SECONDS); }

        /** The answer ends when a sync of the log has come to stand. */
        CompletableFuture<Void> stallSyncsUntil(CompletableFuture<Void> end) {
            CompletableFuture<Void> reached = new CompletableFuture<>();
            raft.running().machine().beforeSync(_ -> {
                reached.complete(null);
                end.join();
            });
            return reached;
        }

        /** With the calls that are under way on it: only without the interrupt would Ratis let them end. */
        void breakConnectionTo(Member other) {
            Thread.currentThread().interrupt();
            ((RaftServerRpcWithProxy<?, ?>) raft.running().server().getServerRpc()).getProxies()
                    .resetProxy(other.raft.running().server().getId());
            Thread.interrupted();
        }

        void awaitReady() throws Exception { raft.whenReady().get(20, TimeUnit.SECONDS); }

        @Override
        public void close() throws IOException { raft.close(); }
    }

    private static final Logger log = LoggerFactory.getLogger(Members.class);

    private Members() {}

    static Member startAlone(Path directory) throws Exception { return startAlone(directory, new TestState.Opener()); }

    static Member startAlone(Path directory, TestState.Opener opener) throws Exception {
        int port = FreePorts.one();
        NodeId node = new NodeId("meta1");
        RaftMemberConfig.Peer self = new RaftMemberConfig.Peer(node, "127.0.0.1:" + port, "local:" + node);
        return start(new RaftMemberConfig(self, directory, new RaftMemberConfig.Begin.AsGroup(List.of(self), Optional.empty()),
                Optional.empty(), "127.0.0.1", port, RaftTimeouts.DEFAULT, Optional.empty(), List.of()), opener);
    }

    static Member start(RaftMemberConfig config) throws Exception { return start(config, new TestState.Opener()); }

    private static Member start(RaftMemberConfig config, TestState.Opener opener) throws Exception {
        List<String> faults = new CopyOnWriteArrayList<>();
        FaultHandler handler = (what, cause) -> {
            log.error("fault: {}", what, cause);
            faults.add(what + ": " + cause);
        };
        RaftMember<Long> raft = new RaftMember<>(config, opener, TestState.FRAMING, handler, Ticker.system(), RandomSource.secure());
        raft.start();
        return new Member(raft, opener, faults);
    }

    static List<RaftMemberConfig> group(Path root, int count) throws IOException { return group(root, count, TestTimeouts.PATIENT); }

    static List<RaftMemberConfig> group(Path root, int count, RaftTimeouts timeouts) throws IOException {
        List<RaftMemberConfig.Peer> peers = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            peers.add(peer("meta" + i));
        }
        UUID group = UUID.randomUUID();
        return peers.stream().map(peer -> config(root, peer, new RaftMemberConfig.Begin.AsGroup(peers, Optional.of(group)), timeouts))
                .toList();
    }

    static RaftMemberConfig.Peer peer(String name) throws IOException {
        return new RaftMemberConfig.Peer(new NodeId(name), "127.0.0.1:" + FreePorts.one(), "local:" + name);
    }

    static RaftMemberConfig config(Path root, RaftMemberConfig.Peer peer, RaftMemberConfig.Begin begin, RaftTimeouts timeouts) {
        int port = Integer.parseInt(peer.address().substring(peer.address().indexOf(':') + 1));
        return new RaftMemberConfig(peer, root.resolve(peer.node().name()), begin, Optional.empty(), "127.0.0.1", port, timeouts,
                Optional.empty(), List.of());
    }

    /** Looks again and again, for 20 s at most. */
    static void await(String what, BooleanSupplier condition) {
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(ticker.nanos()).as(what).isLessThan(end);
            LockSupport.parkNanos(2_000_000);
        }
    }

    /** Of a new group, once each member has an entry: Ratis counts no vote of a member whose log is empty, so till then the leader cannot be replaced. */
    static Member firstLeader(List<Member> members) {
        await("each has an entry", () -> members.stream().allMatch(member -> member.raft().committed() >= 0));
        return leader(members);
    }

    /** Waits for one that leads. */
    static Member leader(List<Member> members) {
        await("a leader", () -> members.stream().anyMatch(member -> member.raft().leading()));
        return members.stream().filter(member -> member.raft().leading()).findFirst().orElseThrow();
    }
}
