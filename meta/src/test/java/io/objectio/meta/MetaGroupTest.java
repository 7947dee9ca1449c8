package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.SessionId;
import io.objectio.common.net.FreePorts;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.meta.raft.TestTimeouts;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.meta.store.RocksMemory;
import io.objectio.meta.store.RocksRowStore;
import io.objectio.meta.store.RowStore;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three metadata nodes in one process: the leader goes, the rest go on, and all end with the same state. S38, S40, R14. */
@Order(1)
class MetaGroupTest {
    @TempDir
    Path directory;
    private final NodeFixture fixture = new NodeFixture();
    private final List<NodeFixture.Node> nodes = new ArrayList<>();
    private final List<MetaConfig> configs = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        List<RaftMemberConfig.Peer> peers = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            NodeId id = new NodeId("meta" + i);
            peers.add(new RaftMemberConfig.Peer(id, "127.0.0.1:" + FreePorts.one(), "local:" + id));
        }
        ClusterId cluster = new ClusterId(7, 7);
        UUID group = new UUID(8, 8);
        for (RaftMemberConfig.Peer peer : peers) {
            int port = Integer.parseInt(peer.address().substring(peer.address().indexOf(':') + 1));
            configs.add(new MetaConfig(peer, directory.resolve(peer.node().name()),
                    new RaftMemberConfig.Begin.AsGroup(peers, Optional.of(group)), Optional.of(cluster), Optional.empty(), "127.0.0.1",
                    port, TestTimeouts.PATIENT, Optional.empty(), MetaServiceConfig.DEFAULT.withFaultSwitches(true), 32L << 20, List.of()));
            nodes.add(fixture.start(configs.getLast()));
        }
        for (NodeFixture.Node node : nodes) {
            node.node().whenReady().get(30, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void close() throws Exception {
        for (NodeFixture.Node node : nodes) {
            node.close();
        }
        assertThat(fixture.faults).isEmpty();
        fixture.close();
    }

    private static void await(String what, BooleanSupplier condition) {
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(ticker.nanos()).as(what).isLessThan(end);
            LockSupport.parkNanos(5_000_000);
        }
    }

    private NodeFixture.Node leader() {
        await("a leader", () -> nodes.stream().anyMatch(node -> node.node().leading()));
        return nodes.stream().filter(node -> node.node().leading()).findFirst().orElseThrow();
    }

    @Test
    void goesOnWithoutItsLeaderAndEndsWithEqualDigests() throws Exception {
        NodeFixture.Node first = leader();
        SessionId session = fixture.openSession(first.address());
        BucketId bucket = fixture.createBucket(first.address(), session, 1, "photos");
        fixture.submit(first.address(), session, 2, NodeFixture.emptyObject(bucket, "before", session, 1));

        NodeFixture.Node follower = nodes.stream().filter(node -> !node.equals(first)).findFirst().orElseThrow();
        assertThat(fixture.ask(follower.address(), new MetaRequest.GetBucket("photos"))).as("a follower answers no read")
                .isEqualTo(new MetaResponse.LeaderIs(first.address()));
        try (Rpc member = fixture.rpc(RpcPeer.Role.META, "meta9")) {
            assertThat(member.call(follower.address(), new MetaRequest.CertificateEnds(Instant.EPOCH), Duration.ofSeconds(20)).get())
                    .as("a member's file may not name the leader either").isEqualTo(new MetaResponse.LeaderIs(first.address()));
        }
        AdminResponse.MetaStatus status = (AdminResponse.MetaStatus) fixture.ask(follower.address(), new AdminRequest.GetMetaStatus());
        assertThat(status.members()).as("asked of a follower").hasSize(3).allMatch(AdminResponse.Member::healthy);
        assertThat(status.members()).filteredOn(AdminResponse.Member::leader).hasSize(1);

        nodes.remove(first);
        first.close();
        NodeFixture.Node second = leader();
        assertThat(fixture.submit(second.address(), session, 2, NodeFixture.emptyObject(bucket, "before", session, 1)))
                .as("a repeat after a change of leader is answered, not done again").isInstanceOf(MutationAnswer.Committed.class);
        fixture.submit(second.address(), session, 3, NodeFixture.emptyObject(bucket, "after", session, 2));
        for (String key : List.of("before", "after")) {
            assertThat(fixture.ask(second.address(), new MetaRequest.Lookup(bucket, new ObjectKey(key), Optional.empty())))
                    .isInstanceOf(MetaResponse.ObjectFound.class);
        }
        await("both have applied the same and have the same digest",
                this::haveOneDigest);
        assertThat(verifyRows()).as("with one of them down").isEmpty();
    }

    @Test
    @DisplayName("S51: a leader that is to go has its successor take it out")
    void aLeaderDoesNotTakeItselfOut() throws Exception {
        NodeFixture.Node first = leader();
        NodeId leaving = configs.get(nodes.indexOf(first)).node();

        assertThat(fixture.ask(first.address(), new AdminRequest.RemovePeer(leaving)))
                .isInstanceOfSatisfying(AdminResponse.GroupChanged.class, answer -> assertThat(answer.done()).isTrue());

        assertThat(nodes).as("without an election afterwards").anyMatch(node -> !node.equals(first) && node.node().leading());
        assertThat(((AdminResponse.MetaStatus) fixture.ask(leader().address(), new AdminRequest.GetMetaStatus())).members()).hasSize(2);
        await("it is told", first.node()::isRemoved);
    }

    @Test
    @DisplayName("S80: a second partition takes the place of the first on both sides of the cut")
    void aPartitionCanBeCutShort() throws Exception {
        NodeFixture.Node leader = leader();
        int follower = (nodes.indexOf(leader) + 1) % nodes.size();
        for (long millis : List.of(600_000L, 1L)) {
            assertThat(fixture.ask(leader.address(), new AdminRequest.TestPartition(List.of(configs.get(follower).node()), millis)))
                    .isInstanceOfSatisfying(AdminResponse.GroupChanged.class, answer -> assertThat(answer.done()).isTrue());
        }
        await("it is heard again",
                () -> leader.rpc().call(nodes.get(follower).address(), new AdminRequest.GetMetaStatus(), Duration.ofSeconds(5))
                        .handle((_, failure) -> failure == null).join());
    }

    @Test
    @DisplayName("R25: a leader that the only gateway cannot call lets the member lead that it can")
    void theMemberLeadsThatTheGatewayReaches() {
        NodeFixture.Node reached = nodes.get((nodes.indexOf(leader()) + 1) % nodes.size());

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            fixture.nanosAhead.addAndGet(Duration.ofMillis(300).toNanos());
            return fixture.ask(reached.address(), new MetaRequest.GetMap(Optional.empty(), 0)) instanceof MetaResponse.MapIs;
        });
    }

    @Test
    void aMemberThatStartsInAnotherYearAndLeadsDatesNothingByIt() throws Exception {
        NodeFixture.Node first = leader();
        int follower = (nodes.indexOf(first) + 1) % nodes.size();
        nodes.get(follower).close();
        nodes.set(follower, fixture.start(configs.get(follower), () -> Clock.system().now().plus(Duration.ofDays(365))));
        NodeFixture.Node wrong = nodes.get(follower);
        await("it leads", () -> {
            var _ = first.rpc().call(leader().address(), new AdminRequest.TransferLeader(Optional.of(configs.get(follower).node())),
                    Duration.ofSeconds(20)).join();
            return wrong.node().leading();
        });

        SessionId session = fixture.openSession(wrong.address());
        BucketId bucket = fixture.createBucket(wrong.address(), session, 1, "photos");

        assertThat(
                ((MutationAnswer.Committed) fixture.submit(wrong.address(), session, 2, NodeFixture.emptyObject(bucket, "key", session, 1)))
                        .modified())
                .isCloseTo(Clock.system().now(), within(Duration.ofMinutes(10)));
        assertThat(((AdminResponse.GcStatus) fixture.ask(wrong.address(), new AdminRequest.GetGcStatus())).stopped())
                .hasValueSatisfying(why -> assertThat(why).contains("ahead of another's"));
        assertThat(((AdminResponse.ClusterStatus) fixture.ask(wrong.address(), new AdminRequest.GetClusterStatus())).removalStopped()).get()
                .asString().contains("set the one that is wrong");
    }

    @Test
    void verifyNamesEachMemberWithARottenTableThatNobodyReads() throws Exception {
        await("all have applied the same", this::haveOneDigest);
        for (int i = 0; i < nodes.size(); i++) {
            // A start takes a checkpoint, well before the first step of the scrub.
            nodes.get(i).close();
            nodes.set(i, fixture.start(configs.get(i)));
            Path table = Trees.files(configs.get(i).directory().resolve("snapshots")).stream()
                    .filter(file -> file.toString().endsWith(".sst"))
                    .findFirst().orElseThrow();
            // RocksDB has read the footer for good.
            Rot.at(table, Files.size(table) - 1);
        }

        await("the scrubs find them", () -> nodes.stream().allMatch(node -> ((AdminResponse.MetaStatus) node.rpc()
                .call(node.address(), new AdminRequest.GetMetaStatus(), Duration.ofSeconds(20)).join()).members().stream()
                .allMatch(member -> member.damage().isPresent())));
        assertThat(verifyRows()).map(line -> line.split(",", 2)[0]).containsExactlyInAnyOrder("metadata of meta1 is damaged",
                "metadata of meta2 is damaged", "metadata of meta3 is damaged");
    }

    private Message askLeader(AdminRequest request) {
        NodeFixture.Node leader = leader();
        return leader.rpc().call(leader.address(), request, Duration.ofSeconds(20)).join();
    }

    private AdminResponse.MetaStatus status() { return (AdminResponse.MetaStatus) askLeader(new AdminRequest.GetMetaStatus()); }

    private boolean haveOneDigest() {
        var request = new MetaRequest.GetDigest(status().committed());
        List<Message> answers = nodes.stream().map(node -> node.rpc().call(node.address(), request, Duration.ofSeconds(20)).join())
                .distinct().toList();
        return answers.size() == 1 && answers.getFirst() instanceof MetaResponse.DigestIs;
    }

    private List<String> verifyRows() throws Exception {
        List<String> problems = new ArrayList<>();
        for (String cursor = "r:"; !cursor.isEmpty();) {
            var page = (AdminResponse.VerifiedPage) fixture.ask(leader().address(), new AdminRequest.VerifyFull(cursor));
            problems.addAll(page.problems());
            cursor = page.cursor();
        }
        return problems;
    }

    @Test
    @DisplayName("R14, R47: a member that has left out an entry is named unasked, stops removal for as long as it is there, and as leader answers nothing and gives way")
    void namesAMemberThatHasDiverged() throws Exception {
        MetaConfig odd = configs.get((nodes.indexOf(leader()) + 1) % 3);
        Path state = odd.directory().resolve("state");
        Path older = directory.resolve("older");
        nodes.remove(configs.indexOf(odd)).close();
        try (RocksMemory memory = new RocksMemory(32L << 20)) {
            try (RowStore store = RocksRowStore.open(state, memory)) {
                store.checkpoint(older);
            }
            nodes.add(fixture.start(odd));
            fixture.openSession(leader().address());
            await("all have the same", this::haveOneDigest);
            nodes.removeLast().close();
            try (RowStore right = RocksRowStore.open(state, memory); RowStore wrong = RocksRowStore.open(older, memory)) {
                wrong.commit(wrong.batch(), right.applied());
                wrong.flush();
            }
        }
        Files.move(state, directory.resolve("right"));
        Files.move(older, state);
        nodes.add(fixture.start(odd));
        fixture.openSession(leader().address());
        await("removal is stopped", () -> stoppedFor(odd));
        assertThat(verifyRows()).singleElement().asString().startsWith("metadata of " + odd.node() + " differs");

        assertThat(fixture.ask(leader().address(), new AdminRequest.ResumeGc())).isInstanceOf(AdminResponse.GcStatus.class);
        await("and stopped again", () -> stoppedFor(odd));

        NodeFixture.Node outvoted = nodes.getLast();
        await("it knows", () -> outvoted.rpc().call(outvoted.address(), new AdminRequest.GetMetaStatus(), Duration.ofSeconds(20))
                .join() instanceof AdminResponse.MetaStatus own && own.members().stream().anyMatch(one -> one.diverged().isPresent()));
        var transfer = new AdminRequest.TransferLeader(Optional.of(odd.node()));
        await("it has led", () -> askLeader(transfer) instanceof AdminResponse.GroupChanged(var done, var _) && done);
        await("it has given way, and told nothing from its rows", () -> {
            Message answer = fixture.send(outvoted.address(), new MetaRequest.ListBuckets(Optional.empty(), Optional.empty(), 1)).join();
            assertThat(answer).isNotInstanceOf(MetaResponse.BucketPage.class);
            return answer instanceof MetaResponse.LeaderIs;
        });
        await("its successor names it", () -> status().leader().filter(node -> !node.equals(odd.node().name())).isPresent()
                && status().members().stream().filter(member -> member.diverged().isPresent()).map(AdminResponse.Member::name).toList()
                        .equals(List.of(odd.node().name())));
    }

    private boolean stoppedFor(MetaConfig odd) {
        return askLeader(new AdminRequest.GetGcStatus()) instanceof AdminResponse.GcStatus status
                && status.stopped().filter(why -> why.contains("found to differ") && why.contains(odd.node().name())).isPresent();
    }
}
