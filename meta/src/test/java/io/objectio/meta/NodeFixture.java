package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.net.FreePorts;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.service.MetaService;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import io.objectio.protocol.rpc.memory.MemoryRpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A network inside the process, nodes on it, and a gateway that asks. */
final class NodeFixture implements AutoCloseable {
    static final AccountId ACCOUNT = new AccountId("ab".repeat(32));
    private static final Logger log = LoggerFactory.getLogger(NodeFixture.class);
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    static {
        // It would take the process's handler, by which members of other tests learn of their faults.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    final MemoryNetwork network = new MemoryNetwork();
    final SystemScheduler scheduler = new SystemScheduler("test-scheduler");
    final List<String> faults = new CopyOnWriteArrayList<>();
    final CompletableFuture<String> firstFault = new CompletableFuture<>();
    /** What the nodes' tickers are ahead of the real one. */
    final AtomicLong nanosAhead = new AtomicLong();
    /** For nodes that are started afterwards. */
    Function<DiskRow, Optional<String>> diskNeeded = _ -> Optional.empty();
    private final MemoryRpc gateway = rpc(RpcPeer.Role.GATEWAY, "gateway1");

    /** A node that serves under local:NAME. */
    record Node(MetaNode node, MemoryNetwork.Registration server, MemoryRpc rpc, String address) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            server.close();
            node.close();
            rpc.close();
        }
    }

    MemoryRpc rpc(RpcPeer.Role role, String name) { return new MemoryRpc(network, role, name, Ticker.system(), scheduler, 100_000); }

    Node start(MetaConfig config) throws Exception { return start(config, Clock.system()); }

    Node start(MetaConfig config, Clock clock) throws Exception {
        String name = config.node().name();
        MemoryRpc rpc = rpc(RpcPeer.Role.META, name);
        MetaNode node = new MetaNode(config,
                new MetaService.Surroundings(rpc, clock, () -> Ticker.system().nanos() + nanosAhead.get(), scheduler,
                        RandomSource.secure(), (what, cause) -> {
                            log.error("fault: {}", what, cause);
                            faults.add(what + ": " + cause);
                            firstFault.complete(what);
                        }, diskNeeded));
        node.start();
        return new Node(node, network.serve(name, node.handler(), Runnable::run, 100_000), rpc, "local:" + name);
    }

    Node startAlone(Path directory) throws Exception { return startAlone(directory, MetaServiceConfig.DEFAULT); }

    Node startAlone(Path directory, MetaServiceConfig service) throws Exception {
        Node node = start(MetaConfig.alone(new NodeId("meta1"), directory, FreePorts.one()).withService(service));
        node.node().whenReady().get(20, TimeUnit.SECONDS);
        return node;
    }

    CompletableFuture<Message> send(String address, Message request) {
        return gateway.call(address, request, DEADLINE).toCompletableFuture();
    }

    Message ask(String address, Message request) throws Exception { return send(address, request).get(30, TimeUnit.SECONDS); }

    MutationAnswer submit(String address, SessionId session, long number, Mutation mutation) throws Exception {
        Message answer = ask(address, new MetaRequest.Submit(session, number, 0, mutation));
        if (answer instanceof MetaResponse.Submitted(var done)) {
            return done;
        }
        throw new AssertionError("not submitted: " + answer);
    }

    SessionId openSession(String address) throws Exception {
        MutationAnswer answer = submit(address, SessionId.NONE, 0, new Mutation.OpenSession(new NodeId("gateway1"), RpcPeer.Role.GATEWAY));
        return ((MutationAnswer.SessionOpened) answer).session();
    }

    /** An OSD named osd1 with six healthy disks, numbered from 0. */
    void registerSixDisks(String address) throws Exception {
        List<DiskReport> disks = IntStream.range(0, 6)
                .mapToObj(i -> new DiskReport(new DiskId(1, i), "/disk" + i, Incarnation.of(1, 1), DiskState.HEALTHY, 1L << 40, 0, 1L << 40,
                        0, 0, ""))
                .toList();
        submit(address, SessionId.NONE, 0, new Mutation.RegisterOsd(new OsdId("osd1"), "local:osd1", FailureDomain.ofHost("h"), disks));
    }

    /** Of an empty, healthy disk as an OSD tells of one that it has open. */
    static DiskReport openDisk(DiskId disk, long capacity) {
        return new DiskReport(disk, "/disk" + disk.low(), Incarnation.of(1, 1), DiskState.HEALTHY, capacity, 0, capacity, 0, 0, "",
                Optional.of(new DiskMount(List.of(1L))), DiskPace.UNKNOWN);
    }

    /** The map once there are placement groups in it. */
    ClusterMap awaitGroups(String address) throws Exception {
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + Duration.ofSeconds(20).toNanos();
        while (true) {
            // a busy machine may have the member look for its leadership again: then there is no map
            if (ask(address, new MetaRequest.GetMap(Optional.empty(), 0)) instanceof MetaResponse.MapIs(var map) && !map.pgs().isEmpty()) {
                return map;
            }
            assertThat(ticker.nanos()).as("groups are made").isLessThan(end);
            LockSupport.parkNanos(5_000_000);
        }
    }

    BucketId createBucket(String address, SessionId session, long number, String name) throws Exception {
        return ((MutationAnswer.BucketCreated) submit(address, session, number, new Mutation.CreateBucket(name, ACCOUNT, "us-east-1")))
                .bucket();
    }

    /** An object without bytes: needs no disks. */
    static Mutation emptyObject(BucketId bucket, String key, SessionId session, long counter) {
        ObjectHead head = new ObjectHead(0, "d41d8cd98f00b204e9800998ecf8427e", Map.of(), Map.of(), Optional.empty(), "STANDARD", 0);
        return new Mutation.CommitObject(bucket, new ObjectKey(key), head,
                new WrittenBody(new InstanceId(session.value(), counter), List.of(), List.of()), Condition.NONE);
    }

    @Override
    public void close() {
        gateway.close();
        scheduler.close();
    }
}
