package io.objectio.osd.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.codec.ErasureCodecs;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.index.MemoryIndexes;
import io.objectio.osd.index.ShardIndex;
import io.objectio.osd.segment.LogConfig;
import io.objectio.osd.service.DiskControl;
import io.objectio.osd.service.Disks;
import io.objectio.osd.service.OsdHandler;
import io.objectio.osd.service.WriteFence;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.DiskStoreConfig;
import io.objectio.osd.store.DiskStoreOpener;
import io.objectio.osd.store.ReadMemory;
import io.objectio.osd.store.ShardHead;
import io.objectio.osd.store.ShardLookup;
import io.objectio.osd.store.ShardVerification;
import io.objectio.osd.store.ShardWrite;
import io.objectio.osd.store.Shards;
import io.objectio.osd.store.SpaceLedger;
import io.objectio.osd.store.WriteOpening;
import io.objectio.osd.store.WriteResult;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.TargetResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import io.objectio.protocol.rpc.memory.MemoryRpc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Eight OSDs of one disk each, real stores over disks in memory; disks 0 to 5 are the slots of the group. */
final class RebuildFixture {
    static final CodingScheme SCHEME = CodingScheme.RS_4_2;
    static final PgId PG = new PgId(0, 1, 7);
    static final Epoch EPOCH = Epoch.of(1, 5);
    static final int NODES = 8;
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final Path ROOT = Path.of("/disk");
    private static final ErasureCodecs CODECS = codecs();
    private static final DiskStoreConfig CONFIG = new DiskStoreConfig(
            new LogConfig(256 << 10, 1 << 20, 1 << 20, 256, 1024, 8 << 20, LogConfig.DEFAULT.idleMark(), 16), 4, 256, 2, 256, 1024, 5,
            8L << 30, FailureLimits.DEFAULT, 100_000, 256L << 20, Duration.ofMinutes(5), 65_536, 1L << 40, 256);

    /** Passes calls on, or answers itself. */
    interface Intercept {
        Optional<CompletableFuture<Message>> call(OsdRequest request);
    }

    /** What a disk is made of. */
    record Medium(DiskIo io, ShardIndex.Opener indexes, Path root) {}

    /** Other media than disks in memory. */
    interface Media {
        Optional<Medium> of(int node);
    }

    /** One OSD and its disk. */
    final class Node implements Disks {
        final FaultyDisk io = new FaultyDisk();
        final MemoryIndexes indexes = new MemoryIndexes();
        private final Medium medium;
        final OsdId osd;
        final WriteFence fence = new WriteFence(Ticker.system(), Duration.ofHours(1));
        final Rpc rpc;
        DiskStore store;
        private final OsdHandler handler;
        private final MemoryNetwork.Registration registration;

        Node(int number) throws DiskRefused {
            osd = new OsdId("osd" + number);
            medium = media.of(number).orElse(new Medium(io, indexes, ROOT));
            new DiskFormatter(medium.io(), Clock.system(), RandomSource.seeded(number + 1)).format(medium.root(), CLUSTER, osd,
                    Incarnation.of(1, 1));
            store = open(1);
            MemoryRpc memoryRpc = new MemoryRpc(network, RpcPeer.Role.OSD, osd.name(), Ticker.system(), scheduler, 65_536);
            rpc = new Rpc() {
                @Override
                public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
                    Optional<CompletableFuture<Message>> answer = intercept.call((OsdRequest) request);
                    answer.ifPresent(_ -> request.payload().release());
                    return answer.orElseGet(() -> memoryRpc.call(address, request, deadline));
                }

                @Override
                public void close() { memoryRpc.close(); }
            };
            Rebuilds rebuilds = new Rebuilds(codec, memory, fence, rpc, scheduler);
            handler = new OsdHandler(this, fence, new OsdHandler.Services(rebuilds, new DiskControl() {
                @Override
                public CompletableFuture<OsdResponse> control(OsdRequest.ControlDisk order) { throw new AssertionError("not asked here"); }

                @Override
                public CompletableFuture<OsdResponse> fault(OsdRequest.ArmFault order) { throw new AssertionError("not asked here"); }
            }, (_, _) -> {
                throw new AssertionError("nothing is scrubbed here");
            }, () -> 1,
                    () -> {
                        throw new AssertionError("not asked here");
                    }), Ticker.system(), scheduler);
            registration = network.serve(osd.name(), handler, executor, 16_384);
        }

        private DiskStore open(long seed) throws DiskRefused {
            return new DiskStoreOpener(medium.io(), medium.indexes(), Clock.system(), Ticker.system(), RandomSource.seeded(seed),
                    readMemory,
                    new SpaceLedger()).open(medium.root(), CLUSTER, CONFIG, (_, _, _) -> {});
        }

        /** After a power cut: what was not synced may be gone. */
        void restart(long seed) throws DiskRefused {
            store.close();
            io.powerOn(List.of(FaultyDisk.Loss.values()).get((int) (seed % FaultyDisk.Loss.values().length)), seed);
            indexes.crash(seed);
            store = open(seed + 1000);
        }

        DiskId disk() { return store.identity().disk(); }

        String address() { return registration.address(); }

        @Override
        public Optional<DiskStore> find(DiskId disk) { return disk.equals(disk()) ? Optional.of(store) : Optional.empty(); }

        @Override
        public List<DiskStore> open() { return List.of(store); }

        @Override
        public boolean isAway(DiskId disk) { return false; }
    }

    /** A blob and its six shards. */
    record Blob(BlobId id, long length, List<ByteBuffer> shards, CrcList crcs, Bytes manifest) {
        ShardId shard(int index) { return new ShardId(PG, id, index); }

        int shardLength() { return shards.getFirst().remaining(); }
    }

    final MemoryNetwork network = new MemoryNetwork();
    final SystemScheduler scheduler = new SystemScheduler("rebuild-test");
    /** One thread, as a connection keeps its order: an AbandonShard must not overtake the first cell of the next try. */
    final ExecutorService executor = Executors.newSingleThreadExecutor();
    final ReadMemory readMemory = ReadMemory.standard();
    private final Media media;
    final RebuildMemory memory;
    final BiFunction<Integer, Integer, ErasureCodec> codec = CODECS::codec;
    final List<Node> nodes = new ArrayList<>();
    volatile Intercept intercept = _ -> Optional.empty();

    RebuildFixture() throws DiskRefused { this(RebuildMemory.STANDARD_BYTES); }

    RebuildFixture(int memoryBytes) throws DiskRefused { this(memoryBytes, _ -> Optional.empty()); }

    RebuildFixture(int memoryBytes, Media media) throws DiskRefused {
        this.media = media;
        memory = new RebuildMemory(memoryBytes, 8);
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node(i));
        }
        fences(EPOCH);
    }

    void fences(Epoch epoch) {
        PgRow row = new PgRow(PG, SCHEME, epoch, IntStream.range(0, 6).mapToObj(i -> Slot.of(nodes.get(i).disk())).toList());
        for (Node node : nodes) {
            node.fence.heardFromMeta(Ticker.system().nanos());
            node.fence.mapIs(new ClusterMap(CLUSTER, epoch, List.of(), List.of(), List.of(row)));
        }
    }

    private static ErasureCodecs codecs() {
        try {
            return ErasureCodecs.choose("swar", Ticker.system()::nanos);
        } catch (CodecException e) {
            throw new AssertionError(e);
        }
    }

    /** Encodes stripe by stripe, as a gateway does. */
    Blob blob(long number, int length) {
        StripeLayout layout = new StripeLayout(4, 2, length);
        ByteBuffer bytes = Shards.bytes(number, length);
        List<ByteBuffer> shards = IntStream.range(0, 6).mapToObj(_ -> ByteBuffer.allocateDirect((int) layout.shardLength())).toList();
        for (int stripe = 0; stripe < layout.stripeCount(); stripe++) {
            int cell = layout.cellLength(stripe);
            int at = (int) layout.cellOffset(stripe);
            for (int index = 0; index < 4; index++) {
                int count = layout.dataLength(stripe, index);
                if (count > 0) {
                    shards.get(index).put(at, bytes, (int) layout.stripeStart(stripe) + index * cell, count);
                }
            }
            ByteBuffer[] cells = shards.stream().map(shard -> shard.slice(at, cell)).toArray(ByteBuffer[]::new);
            codec.apply(4, 2).encode(java.util.Arrays.copyOf(cells, 4), java.util.Arrays.copyOfRange(cells, 4, 6), cell);
        }
        return new Blob(new BlobId(SessionId.of(1, 5), number), length, shards, CrcList.of(shards.stream().mapToInt(Crc::of).toArray()),
                Bytes.of(("owner of " + number).getBytes(StandardCharsets.UTF_8)));
    }

    /** Stores all shards on their slots but for those indexes. */
    Blob stored(long number, int length, Integer... without) throws Exception {
        Blob blob = blob(number, length);
        for (int index = 0; index < 6; index++) {
            if (!List.of(without).contains(index)) {
                assertThat(put(nodes.get(index).store, blob, index)).isInstanceOf(WriteResult.Stored.class);
            }
        }
        return blob;
    }

    static WriteResult put(DiskStore store, Blob blob, int index) throws Exception {
        ShardHead head = new ShardHead(blob.shard(index), SCHEME, blob.shardLength(), Bytes.empty());
        if (!(store.openShardWrite("test", head) instanceof WriteOpening.Opened(ShardWrite write))) {
            throw new AssertionError("not opened");
        }
        ByteBuffer bytes = blob.shards().get(index);
        for (int at = 0; at < blob.shardLength(); at += 256 << 10) {
            ByteBuffer piece = bytes.slice(at, Math.min(256 << 10, blob.shardLength() - at));
            get(write.append(CrcList.of(Crc.granules(blob.shard(index), at, piece)), CountedPayload.unpooled(piece)));
        }
        return get(write.finish(blob.crcs().get(index), index <= 2 ? blob.manifest() : Bytes.empty()));
    }

    /** Where shard index is to be read. */
    Place at(int index, int node) {
        return new Place(index, nodes.get(node).disk(), nodes.get(node).address());
    }

    /** Sources are the slots of those indexes. */
    RebuildBlob wanted(Blob blob, List<Integer> sources, Place... targets) {
        return new RebuildBlob(PG, blob.id(), blob.length(), EPOCH, blob.crcs(), SCHEME,
                sources.stream().map(index -> at(index, index)).toList(), List.of(targets));
    }

    OsdResponse ask(int node, RebuildBlob... blobs) throws Exception { return get(send(node, List.of(blobs))); }

    CompletableFuture<OsdResponse> send(int node, List<RebuildBlob> blobs) {
        return send(node, new OsdRequest.RebuildShards(nodes.get(node).disk(), blobs), new RpcPeer(RpcPeer.Role.REPAIR, "repair1", 1));
    }

    CompletableFuture<OsdResponse> send(int node, OsdRequest request, RpcPeer from) {
        return nodes.get(node).handler.handle(request, from).toCompletableFuture().thenApply(OsdResponse.class::cast);
    }

    RebuildResult one(int node, RebuildBlob blob) throws Exception {
        OsdResponse answer = ask(node, blob);
        assertThat(answer).isInstanceOf(OsdResponse.Rebuilt.class);
        return ((OsdResponse.Rebuilt) answer).results().getFirst();
    }

    void assertHolds(int node, Blob blob, int index) throws Exception {
        assertThat(get(nodes.get(node).store.verify(blob.shard(index))))
                .isEqualTo(new ShardVerification.Intact(blob.shard(index), blob.shardLength(), blob.crcs().get(index)));
        assertThat(get(nodes.get(node).store.describe(blob.shard(index)))).isInstanceOfSatisfying(ShardLookup.Present.class,
                present -> assertThat(present.manifest()).isEqualTo(index <= 2 ? blob.manifest() : Bytes.empty()));
    }

    static TargetResult only(RebuildResult result) {
        assertThat(result.targets()).hasSize(1);
        return result.targets().getFirst();
    }

    static List<Integer> without(int... lost) {
        return IntStream.range(0, 6).filter(i -> IntStream.of(lost).noneMatch(gone -> gone == i)).boxed().toList();
    }

    /** Flips a bit of the shard's data, in its segment or its file. */
    void damage(int node, Blob blob, int index) throws Exception {
        damage(node, blob, index, 0);
    }

    /** In this granule. */
    void damage(int node, Blob blob, int index, int granule) throws Exception {
        Spot spot = find(node, blob, index, granule);
        FaultyDisk disk = nodes.get(node).io;
        byte[] content = disk.content(spot.file());
        content[spot.offset() + 3] ^= 1;
        disk.plant(spot.file(), content);
    }

    /** The sector in which this granule begins cannot be read any more. */
    void spoil(int node, Blob blob, int index, int granule) throws Exception {
        Spot spot = find(node, blob, index, granule);
        nodes.get(node).io.spoil(spot.file(), spot.offset());
    }

    private record Spot(Path file, int offset) {}

    private Spot find(int node, Blob blob, int index, int granule) throws Exception {
        Node disk = nodes.get(node);
        ByteBuffer wanted = blob.shards().get(index).duplicate().position(granule * Crc.GRANULE_BYTES);
        byte[] start = new byte[Math.min(64, wanted.remaining())];
        wanted.duplicate().get(start);
        for (Path folder : List.of(Path.of("/disk/log"), Path.of(String.format("/disk/large/%02x", blob.id().counter() & 0xff)))) {
            // The next segment is made meanwhile, and renamed.
            for (String name : disk.io.list(folder).stream().filter(one -> !one.endsWith(".tmp")).toList()) {
                int at = indexOf(disk.io.content(folder.resolve(name)), start);
                if (at >= 0) {
                    return new Spot(folder.resolve(name), at);
                }
            }
        }
        throw new AssertionError("shard not found");
    }

    private static int indexOf(byte[] content, byte[] start) {
        for (int at = 0; at + start.length <= content.length; at++) {
            if (Arrays.mismatch(content, at, at + start.length, start, 0, start.length) < 0) {
                return at;
            }
        }
        return -1;
    }

    static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(30, TimeUnit.SECONDS); }

    /** Ends it, and asserts that all memory came back. */
    void close() throws Exception {
        for (Node node : nodes) {
            node.rpc.close();
            node.store.close();
        }
        executor.shutdown();
        executor.awaitTermination(10, TimeUnit.SECONDS);
        scheduler.close();
        assertThat(readMemory.inUse()).as("buffers of reads").isZero();
        assertThat(memory.inUse()).as("bytes of rebuilds").isZero();
    }
}
