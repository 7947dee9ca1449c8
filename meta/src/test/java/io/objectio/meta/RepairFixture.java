package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.net.FreePorts;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Ticker;
import io.objectio.meta.raft.RaftMemberConfig;
import io.objectio.meta.service.MetaService;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A metadata node with objects on six disks, an OSD that knows their manifests and no more, and a repair manager that the test plays. */
final class RepairFixture implements AutoCloseable {
    private static final CrcList CRCS = CrcList.of(new int[]{11, 12, 13, 14, 15, 16});

    final NodeFixture nodes = new NodeFixture();
    final SessionId session;
    /** What the node's wall clock is ahead. */
    volatile Duration clockAhead = Duration.ZERO;
    /** What the OSD's scrubs have found. */
    volatile List<OsdResponse.WrongBlobs> wrongBlobs = List.of();
    private final Path directory;
    private final MetaServiceConfig service;
    private NodeFixture.Node node;
    private final MemoryNetwork.Registration osd;
    /** What each disk says it has. */
    final Map<DiskId, List<ShardId>> inventories = new ConcurrentHashMap<>();
    private final Map<BlobId, Bytes> manifests = new ConcurrentHashMap<>();

    RepairFixture(Path directory) throws Exception { this(directory, MetaServiceConfig.DEFAULT); }

    RepairFixture(Path directory, MetaServiceConfig service) throws Exception {
        this.directory = directory;
        // Its OSD sends no heartbeat and its session is not renewed, however long a busy machine takes for a test.
        this.service = service.withHeartbeatTimeout(Duration.ofHours(1)).withLease(Duration.ofHours(1));
        node = start(config());
        nodes.registerSixDisks(node.address());
        session = nodes.openSession(node.address());
        osd = nodes.network.serve("osd1", (request, _) -> CompletableFuture.completedFuture(answer((OsdRequest) request)), Runnable::run,
                1000);
    }

    private MetaConfig config() { return MetaConfig.alone(new NodeId("meta1"), directory, FreePorts.one()).withService(service); }

    private NodeFixture.Node start(MetaConfig config) throws Exception {
        NodeFixture.Node started = nodes.start(config, () -> Clock.system().now().plus(clockAhead));
        started.node().whenReady().get(20, TimeUnit.SECONDS);
        return started;
    }

    private OsdResponse answer(OsdRequest request) {
        List<ShardId> inventory = inventories.getOrDefault(request.disk(), List.of());
        return switch (request) {
            case OsdRequest.DescribeShard asked when manifests.containsKey(asked.shard().blob()) ->
                new OsdResponse.Described(10, 11, Objects.requireNonNull(manifests.get(asked.shard().blob())));
            case OsdRequest.Glance _ -> new OsdResponse.Glanced(new OsdId("osd1"), wrongBlobs);
            case OsdRequest.ListShards _ -> new OsdResponse.ShardPage(
                    inventory.stream().map(shard -> new OsdResponse.ShardEntry(shard, 10, 11 + shard.index())).toList(), false);
            case OsdRequest.VerifyShards(var _, var shards) -> new OsdResponse.Verified(shards
                    .stream().<OsdResponse.ShardCheck>map(shard -> inventory.contains(shard)
                            ? new OsdResponse.ShardCheck.Intact(shard, 10, 11 + shard.index())
                            : new OsdResponse.ShardCheck.Missing(shard))
                    .toList());
            default -> new OsdResponse.Refused(OsdResponse.Reason.ABSENT, "not here");
        };
    }

    @Override
    public void close() throws IOException {
        osd.close();
        node.close();
        assertThat(nodes.faults).isEmpty();
        nodes.close();
    }

    /** The metadata node leads anew, and has nothing in memory. */
    void restart() throws Exception {
        node.close();
        node = start(config());
    }

    /** The metadata goes on in a new generation, as after the loss of its majority. */
    void recover() throws Exception {
        node.close();
        node = start(config().withBegin(new RaftMemberConfig.Begin.AsSurvivor(true, _ -> 2)));
    }

    /** In the state. */
    int keptFindings() {
        return ((MetaService) node.node().handler()).read((reader, _) -> reader.openFindings().size());
    }

    String metrics() {
        MetricsRegistry metrics = new MetricsRegistry();
        MetaNode.register(metrics, () -> Optional.of(node.node()));
        return metrics.text();
    }

    PgRow group() throws Exception { return nodes.awaitGroups(node.address()).pgs().getFirst(); }

    BucketId createBucket(long number, String name) throws Exception { return nodes.createBucket(node.address(), session, number, name); }

    /** Of one blob, in the first group. */
    BlobId putObject(BucketId bucket, String key, long number) throws Exception {
        return putObject(bucket, key, number, new BlobId(session, number), 0, 40);
    }

    /** 40 bytes at that offset of a blob that it may share. */
    BlobId putObject(BucketId bucket, String key, long number, BlobId blob, long offset, long blobLength) throws Exception {
        PgRow pg = group();
        List<WrittenBlob.Place> places = IntStream.range(0, 6)
                .mapToObj(i -> new WrittenBlob.Place(i, pg.slots().get(i).current(), Incarnation.of(1, 1))).toList();
        WrittenBody body = new WrittenBody(new InstanceId(session.value(), number), List.of(new Extent(0, pg.id(), blob, offset, 40)),
                List.of(new WrittenBlob(pg.id(), blob, blobLength, 99, CRCS, places)));
        manifests.put(blob,
                new Manifest(List.of(new Manifest.Owner(Optional.of(bucket), Optional.of(new ObjectKey(key)), body.instance(), 0, 0, 0,
                        40, 0, Optional.of(40L)))).encode());
        ObjectHead head = new ObjectHead(40, "abc", Map.of(), Map.of(), Optional.empty(), "STANDARD", 0);
        assertThat(nodes.submit(node.address(), session, number,
                new Mutation.CommitObject(bucket, new ObjectKey(key), head, body, Condition.NONE)))
                .isInstanceOf(MutationAnswer.Committed.class);
        return blob;
    }

    /** The shards of these indexes are gone from their disks. */
    void lose(BlobId blob, int... indexes) throws Exception {
        PgRow pg = group();
        for (int index : indexes) {
            submit(new Mutation.ShardsLost(pg.slots().get(index).current(), Incarnation.of(1, 1),
                    List.of(new ShardId(pg.id(), blob, index))));
        }
    }

    /** A disk of osd2 comes that the metadata has not known. If it has shards, removal stops for it. */
    void diskComes(DiskId disk, long shards) throws Exception {
        submit(new Mutation.RegisterOsd(new OsdId("osd2"), "local:osd1", FailureDomain.ofHost("h"),
                List.of(new DiskReport(disk, "/later", Incarnation.of(1, 1), DiskState.HEALTHY, 1L << 40, 0, 1L << 40, shards, 0, ""))));
    }

    /** As the gateway. */
    void submit(long number, Mutation mutation) throws Exception {
        nodes.submit(node.address(), session, number, mutation);
    }

    void submit(Mutation mutation) throws Exception { nodes.submit(node.address(), SessionId.NONE, 0, mutation); }

    MetaResponse ask(MetaRequest request) throws Exception { return (MetaResponse) nodes.ask(node.address(), request); }

    AdminResponse ask(AdminRequest request) throws Exception {
        return nodes.ask(node.address(), request) instanceof AdminResponse answer ? answer : fail(request);
    }

    private static AdminResponse fail(AdminRequest request) { throw new AssertionError("refused: " + request); }

    Message refusal(AdminRequest request) throws Exception { return nodes.ask(node.address(), request); }

    /** The repair manager reports and asks for four tasks. */
    MetaResponse.RepairLeased lease(String worker, List<Long> held, List<RepairReport.Ended> ended) throws Exception {
        return (MetaResponse.RepairLeased) ask(leaseRequest(worker, held, ended));
    }

    static MetaRequest.LeaseRepair leaseRequest(String worker, List<Long> held, List<RepairReport.Ended> ended) {
        RepairReport.Figures figures = new RepairReport.Figures(1, 0, 0, 0, 0, 0, 0, List.of(), "", RepairReport.Brakes.NONE);
        return new MetaRequest.LeaseRepair(new NodeId(worker), figures, held, ended, 4);
    }

    RepairTask awaitTask(String worker) throws Exception { return awaitTask(worker, RepairTask.class); }

    /** Tasks of other kinds are dropped. */
    <T extends RepairTask> T awaitTask(String worker, Class<T> kind) throws Exception {
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + Duration.ofSeconds(20).toNanos();
        while (true) {
            List<T> tasks = lease(worker, List.of(), List.of()).tasks().stream().filter(kind::isInstance).map(kind::cast).toList();
            if (!tasks.isEmpty()) {
                return tasks.getFirst();
            }
            assertThat(ticker.nanos()).as("there is work").isLessThan(end);
            LockSupport.parkNanos(5_000_000);
        }
    }
}
