package io.objectio.it.simulation;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.RandomSource;
import io.objectio.gateway.cluster.MemoryDisk;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A small repair worker: brings the next blobs of a moving slot to its target, and single shards that have an exception row to a disk, and reports
 * them with the real commands. What it knows of the map may be old by the time that it reports; its messages are lost, doubled and late.
 */
final class SimMover {
    private static final Duration DEADLINE = Duration.ofMillis(60);
    private static final int MAX_BLOBS = 6;

    private final SimWorld world;
    private final Rpc rpc;
    private final RandomSource random;
    private final ErasureCodec codec;
    private final SimMeta meta;

    SimMover(SimWorld world) {
        this.world = world;
        this.rpc = world.network.client(RpcPeer.Role.REPAIR, "rm1");
        this.random = world.random;
        this.codec = SimWorld.CODECS.codec(SimWorld.SCHEME.k(), SimWorld.SCHEME.m());
        this.meta = world.meta;
    }

    /** Goes on with a moving slot. */
    void advance(PgId id, int index) {
        ClusterMap map = meta.map();
        PgRow pg = map.pg(id).orElseThrow();
        Slot slot = pg.slots().get(index);
        List<BlobRow> next = blobs(id).stream().filter(row -> !slot.settled(row.blob())).limit(1 + random.nextInt(MAX_BLOBS)).toList();
        if (!slot.moving() || next.isEmpty() || map.disk(slot.current()).isEmpty()) {
            return;
        }
        Incarnation life = map.disk(slot.current()).get().incarnation();
        long seen = losses();
        List<BlobId> placed = new ArrayList<>();
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (BlobRow row : next) {
            if (row.exceptions().stream().noneMatch(exception -> exception.index() == index) && free(pg, row, index, slot.current())) {
                writes.add(write(pg, row, index, slot.current()).thenAccept(durable -> {
                    if (durable) {
                        world.brought(new SimOsd.Durable(slot.current(), life, new ShardId(id, row.blob(), index)));
                        placed.add(row.blob());
                    }
                }));
            }
        }
        CompletableFuture<?> _ = CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).thenRun(() -> {
            submit(new Mutation.SlotAdvanced(id, index, pg.epoch(), slot.current(), life, slot.settled(), next.getLast().blob(), placed,
                    seen));
        });
    }

    /** Brings one shard that has an exception row to where it belongs, or to a disk that has none of the blob. */
    void place(PgId id) {
        List<BlobRow> rows = blobs(id).stream().filter(row -> !row.exceptions().isEmpty()).toList();
        if (!rows.isEmpty()) {
            BlobRow row = world.any(rows);
            place(id, row, world.any(row.exceptions()).index(), random.nextInt(4) > 0, placed -> placed);
        }
    }

    /** Takes any shard for bad where it is, and makes it on another disk. */
    void replace(PgRow pg) {
        List<BlobRow> rows = blobs(pg.id());
        if (!rows.isEmpty()) {
            BlobRow row = world.any(rows);
            int index = random.nextInt(pg.slots().size());
            DiskId from = SimClaims.places(pg, row, index).stream().findFirst().orElse(Slot.NOWHERE);
            place(pg.id(), row, index, pg.slots().get(index).moving() && random.nextInt(2) == 0,
                    placed -> new Mutation.ShardReplaced(placed, from));
        }
    }

    /** All shards that are nowhere, or on a disk that may have lost them. */
    void placeAll(PgId id) {
        for (BlobRow row : blobs(id)) {
            row.exceptions().forEach(exception -> place(id, row, exception.index(), random.nextInt(2) == 0, placed -> placed));
        }
    }

    private void place(PgId id, BlobRow row, int index, boolean home, Function<Mutation.ShardPlaced, Mutation> word) {
        ClusterMap map = meta.map();
        PgRow pg = map.pg(id).orElseThrow();
        DiskId target = home ? pg.slots().get(index).current() : world.any(world.osds).id();
        if (free(pg, row, index, target)) {
            Incarnation life = map.disk(target).orElseThrow().incarnation();
            long seen = losses();
            CompletableFuture<?> _ = write(pg, row, index, target).thenAccept(durable -> {
                if (durable) {
                    world.brought(new SimOsd.Durable(target, life, new ShardId(id, row.blob(), index)));
                    submit(word.apply(new Mutation.ShardPlaced(new ShardId(id, row.blob(), index), target, life, seen)));
                }
            });
        }
    }

    private long losses() {
        try (MetaReader reader = meta.read()) {
            return reader.lossesSeen();
        }
    }

    private List<BlobRow> blobs(PgId pg) {
        try (MetaReader reader = meta.read()) {
            return reader.blobs(Optional.empty(), Integer.MAX_VALUE).stream().filter(row -> row.pg().equals(pg)).toList();
        }
    }

    /** Once, and now and then again, at once or long after; or never, as the worker is killed before. */
    private void submit(Mutation mutation) {
        int times = random.nextInt(12) == 0 ? 0 : 1 + random.nextInt(3) / 2;
        for (int i = 0; i < times; i++) {
            world.soon(i == 0 ? 200 : 100_000, () -> {
                CompletableFuture<?> _ = rpc.call("meta", new MetaRequest.Submit(SessionId.NONE, 0, 0, mutation), DEADLINE);
            });
        }
    }

    /** Does the disk hold no other shard of the blob? */
    private static boolean free(PgRow pg, BlobRow row, int index, DiskId disk) {
        Set<DiskId> taken = new HashSet<>();
        for (int i = 0; i < pg.slots().size(); i++) {
            if (i != index) {
                taken.addAll(SimClaims.places(pg, row, i));
            }
        }
        return !taken.contains(disk);
    }

    /** Rebuilds the shard and writes it, unless the worker is killed before; ends with whether it is durable there. */
    private CompletableFuture<Boolean> write(PgRow pg, BlobRow row, int index, DiskId target) {
        Optional<byte[]> bytes = rebuilt(pg, row, index);
        if (bytes.isEmpty() || random.nextInt(20) == 0) {
            return CompletableFuture.completedFuture(false);
        }
        ShardId shard = new ShardId(pg.id(), row.blob(), index);
        putAsideDamaged(row, shard, target);
        ByteBuffer data = ByteBuffer.allocateDirect(bytes.get().length).put(bytes.get()).flip();
        OsdRequest.WriteCell cell = new OsdRequest.WriteCell(target, shard, pg.epoch(), data.remaining(), 0,
                CrcList.of(Crc.granules(shard, 0, data)),
                Optional.of(new OsdRequest.Seal(row.shardCrcs().get(index), Bytes.of(new byte[]{1}))),
                CountedPayload.unpooled(data));
        return rpc.call("osd" + target.low(), cell, DEADLINE)
                .handle((answer, failure) -> {
                    boolean durable = failure == null && answer instanceof OsdResponse.ShardDurable;
                    if (!durable) {
                        // what somebody began and never ended is in the way
                        CompletableFuture<?> _ = rpc.call("osd" + target.low(), new OsdRequest.AbandonShard(target, shard), DEADLINE);
                    }
                    return durable;
                });
    }

    /** An older copy of a disk may bring back bytes that had rotted, and only a scrub finds them. */
    void scrub(PgRow pg) {
        for (BlobRow row : blobs(pg.id())) {
            for (int index = 0; index < pg.slots().size(); index++) {
                ShardId shard = new ShardId(pg.id(), row.blob(), index);
                SimClaims.places(pg, row, index).forEach(disk -> putAsideDamaged(row, shard, disk));
            }
        }
    }

    /** The good bytes are at hand: damaged ones that an older copy of the disk has brought back are not in their way. The disk tells at once. */
    private void putAsideDamaged(BlobRow row, ShardId shard, DiskId disk) {
        SimOsd osd = world.osd(disk);
        MemoryDisk.Stored there = osd.disk().stored().get(shard);
        if (there != null && Crc.of(ByteBuffer.wrap(there.bytes())) != row.shardCrcs().get(shard.index())) {
            osd.disk().stored().remove(shard);
            meta.outside(new Mutation.ShardsLost(disk, osd.incarnation(), List.of(shard)));
        }
    }

    /** For shards that are recorded as missing, as the real planner does where too few are left. */
    private void searchAllDisks(BlobRow row, TreeMap<Integer, byte[]> good) {
        row.exceptions().stream().filter(exception -> exception.elsewhere().isEmpty()).forEach(missing -> {
            for (SimOsd osd : world.osds) {
                MemoryDisk.Stored stored = osd.disk().stored().get(new ShardId(row.pg(), row.blob(), missing.index()));
                if (stored != null && !world.down.contains(osd)
                        && Crc.of(ByteBuffer.wrap(stored.bytes())) == row.shardCrcs().get(missing.index())) {
                    good.putIfAbsent(missing.index(), stored.bytes());
                }
            }
        });
    }

    /** From a copy that the CRC of the commit proves, else from k others of which it does. */
    private Optional<byte[]> rebuilt(PgRow pg, BlobRow row, int wanted) {
        TreeMap<Integer, byte[]> good = new TreeMap<>();
        for (int index = 0; index < pg.slots().size(); index++) {
            ShardId shard = new ShardId(pg.id(), row.blob(), index);
            for (DiskId disk : SimClaims.searched(pg, row, index)) {
                SimOsd osd = world.osd(disk);
                MemoryDisk.Stored stored = world.down.contains(osd) ? null : osd.disk().stored().get(shard);
                if (stored != null && Crc.of(ByteBuffer.wrap(stored.bytes())) == row.shardCrcs().get(index)) {
                    good.putIfAbsent(index, stored.bytes());
                }
            }
        }
        if (good.size() < pg.scheme().k()) {
            searchAllDisks(row, good);
        }
        byte[] copy = good.get(wanted);
        if (copy != null) {
            return Optional.of(copy.clone());
        }
        if (good.size() < pg.scheme().k()) {
            return Optional.empty();
        }
        int length = good.firstEntry().getValue().length;
        ByteBuffer target = ByteBuffer.allocateDirect(length);
        try {
            codec.reconstruct(good.keySet().stream().mapToInt(Integer::intValue).toArray(),
                    good.values().stream().map(bytes -> ByteBuffer.allocateDirect(length).put(bytes).flip()).toArray(ByteBuffer[]::new),
                    new int[]{wanted}, new ByteBuffer[]{target}, length);
        } catch (CodecException e) {
            throw new IllegalStateException(e);
        }
        byte[] bytes = new byte[length];
        target.get(bytes);
        if (Crc.of(ByteBuffer.wrap(bytes)) != row.shardCrcs().get(wanted)) {
            throw new Violation(
                    "shard " + wanted + " of " + row.blob() + " was rebuilt from proven shards to other bytes than were committed");
        }
        return Optional.of(bytes);
    }
}
