package io.objectio.it.simulation;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.ObjectFound;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBody;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The leader's removal of what nobody owns, planned at one moment and applied, perhaps twice, at a later one; and copies that name blobs of a look-up
 * that may be old, so that a blob is garbage, condemned or gone by the time that the copy arrives. Promise: no disk is ever told to delete a shard that
 * a row names there.
 */
final class SimRemoval {
    private static final Duration WINDOW = Duration.ofMillis(2);
    private static final int MAX_REMEMBERED = 12;
    private static final int COPIES = 4;
    private static final int MAX_MOVES = 2;
    private static final int MAX_MOVED = 3_000;
    private static final int MAX_PLANNED = 40;
    private static final int ORPHANS_PER_COMMAND = 100;

    private final SimWorld world;
    private final RandomSource random;
    private final SimGateway gateway;
    private final BucketId bucket;
    private final Deque<ObjectFound> remembered = new ArrayDeque<>();
    private final Set<ObjectKey> copying = new HashSet<>();
    private final List<SimPut> moving = new ArrayList<>();
    private int condemned;

    /** Has a random sequence of its own. */
    SimRemoval(SimWorld world, RandomSource random, SimGateway gateway, BucketId bucket) {
        this.world = world;
        this.random = random;
        this.gateway = gateway;
        this.bucket = bucket;
    }

    /** Blobs that were condemned. */
    int condemned() { return condemned; }

    void act(SimClients clients) throws InterruptedException {
        plan();
        clients.lookSomewhere(random).ifPresent(this::remember);
        copy(clients);
        move();
        stepMoves();
    }

    /** Rewrites that are on their way. */
    List<SimPut> moving() { return moving; }

    void stepMoves() throws InterruptedException {
        for (SimPut one : moving) {
            one.step();
        }
        moving.removeIf(one -> !one.running());
    }

    /** Now and then: what is garbage for the window will be condemned some time later. */
    private void plan() {
        if (random.nextInt(6) > 0) {
            return;
        }
        List<Command.GarbageBlob> due = due();
        if (!due.isEmpty()) {
            world.time.schedule(Duration.ofNanos(1000L * random.nextInt(20_000)), () -> carryOut(due));
        }
    }

    private List<Command.GarbageBlob> due() {
        try (MetaReader reader = world.meta.read()) {
            return reader.garbage(Instant.EPOCH, MAX_PLANNED).stream().filter(blob -> !blob.since().plus(WINDOW).isAfter(world.time.now()))
                    .toList();
        }
    }

    private void carryOut(List<Command.GarbageBlob> planned) {
        for (int times = 1 + random.nextInt(2); times > 0; times--) {
            world.meta.lead(new Command.CondemnBlobs(WINDOW, planned));
        }
        condemned += planned.size();
        if (world.plant == Plant.DELETE_WHAT_WAS_PLANNED) {
            planned.forEach(
                    blob -> world.osds.forEach(osd -> osd.disk().stored().keySet().removeIf(shard -> shard.blob().equals(blob.blob()))));
        }
    }

    /** The end: everything that is garbage goes, and its shards with it. */
    void finish() {
        world.time.advance(WINDOW);
        for (List<Command.GarbageBlob> due = due(); !due.isEmpty(); due = due()) {
            carryOut(due);
        }
        collect();
    }

    /** All sessions end; then nothing is left on any disk but what a row has there. */
    void sweep() {
        try (MetaReader reader = world.meta.read()) {
            reader.openSessions().forEach(open -> world.meta.lead(new Command.EndSession(open.session())));
        }
        for (SimOsd osd : world.osds) {
            List<ShardId> stored = List.copyOf(osd.disk().stored().keySet());
            try (MetaReader reader = world.meta.read()) {
                List<Command.Orphan> orphans = reader.orphans(osd.id(), stored, _ -> false).stream()
                        .map(shard -> new Command.Orphan(shard, 1)).toList();
                for (int from = 0; from < orphans.size(); from += ORPHANS_PER_COMMAND) {
                    world.meta.lead(new Command.CondemnOrphans(osd.id(), osd.incarnation(), Long.MAX_VALUE,
                            orphans.subList(from, Math.min(orphans.size(), from + ORPHANS_PER_COMMAND))));
                }
            }
        }
        for (int round = 0; round < 20; round++) {
            collect();
        }
        world.osds.forEach(this::checkNothingLeft);
    }

    /** What no row has on the disk may only be there where the shard belongs: it is wanted there, and goes with its blob. */
    private void checkNothingLeft(SimOsd osd) {
        try (MetaReader reader = world.meta.read()) {
            Set<ShardId> named = named(reader, osd.id());
            ClusterMap map = reader.map();
            for (ShardId shard : osd.disk().stored().keySet()) {
                boolean home = reader.blobKnown(shard.pg(), shard.blob())
                        && map.pg(shard.pg()).orElseThrow().slots().get(shard.index()).names(osd.id());
                if (!named.contains(shard) && !home) {
                    throw new Violation("shard " + shard + " is left behind on disk " + osd.id());
                }
            }
        }
    }

    /** What a disk may delete it deletes, and says so, now and then twice. */
    void collect() {
        for (SimOsd osd : world.osds) {
            if (!world.down.contains(osd)) {
                List<ShardId> doomed = List.of();
                try (MetaReader reader = world.meta.read()) {
                    if (reader.answer(new MetaRequest.GetCondemned(osd.id(), 100)) instanceof MetaResponse.CondemnedAre(var _, var shards)
                            && !shards.isEmpty()) {
                        checkUnnamed(reader, osd.id(), shards);
                        doomed = shards;
                    }
                }
                if (!doomed.isEmpty()) {
                    doomed.forEach(osd.disk().stored()::remove);
                    Mutation deleted = new Mutation.ShardsDeleted(osd.id(), osd.incarnation(), doomed);
                    world.meta.outside(deleted);
                    if (random.nextInt(4) == 0) {
                        world.meta.outside(deleted);
                    }
                }
            }
        }
    }

    /** A look-up that somebody made and may use later. */
    private void remember(ObjectFound found) {
        if (found.version().head().size() > 0 && random.nextInt(4) == 0) {
            remembered.addLast(found);
            if (remembered.size() > MAX_REMEMBERED) {
                remembered.removeFirst();
            }
        }
    }

    /** Now and then: a new object of the bytes that a look-up named. It may show from now on, and must once it is acknowledged. */
    private void copy(SimClients clients) {
        ObjectKey to = new ObjectKey("copy" + random.nextInt(COPIES));
        Optional<ObjectFound> from = remembered.stream().skip(random.nextInt(Math.max(1, remembered.size()))).findFirst();
        if (random.nextInt(4) > 0 || from.isEmpty() || gateway.session().isEmpty() || !copying.add(to)) {
            return;
        }
        ObjectFound found = from.get();
        String tag = found.version().head().etag();
        clients.mayShow(to, tag);
        WrittenBody body = new WrittenBody(gateway.nextInstance(), found.extents(), List.of());
        gateway.submit(new Mutation.CommitObject(bucket, to, found.version().head(), body, Condition.NONE), answer -> {
            copying.remove(to);
            if (answer.isPresent() && answer.get() instanceof MutationAnswer.Committed) {
                clients.acknowledged(to, tag);
            }
        });
    }

    /** Now and then: the bytes of some look-ups are written anew in a blob that they share, and their extents are to be there from then on. */
    private void move() {
        if (random.nextInt(6) > 0 || remembered.isEmpty() || moving.size() >= MAX_MOVES || gateway.session().isEmpty()) {
            return;
        }
        List<SimPut.Body> bodies = new ArrayList<>();
        for (ObjectFound found : remembered) {
            Extent extent = found.extents().getFirst();
            if (random.nextInt(3) == 0 && extent.length() <= MAX_MOVED) {
                byte[] whole = SimPut.bytes(found.version().head().etag(), (int) found.version().head().size());
                bodies.add(new SimPut.Body(found.version().instance(), Arrays.copyOf(whole, (int) extent.length()),
                        written -> new Mutation.MoveExtent(extent, written)));
            }
        }
        if (!bodies.isEmpty()) {
            moving.add(new SimPut(gateway, SimWorld.CODECS, bodies, Plant.NONE));
        }
    }

    /** No row says that one of these shards is on the disk that is about to delete them. */
    private static void checkUnnamed(MetaReader reader, DiskId disk, List<ShardId> doomed) {
        Set<ShardId> named = named(reader, disk);
        doomed.stream().filter(named::contains).findFirst().ifPresent(shard -> {
            throw new Violation("disk " + disk + " is told to delete shard " + shard + ", which a row names there");
        });
    }

    private static Set<ShardId> named(MetaReader reader, DiskId disk) {
        Set<ShardId> named = new HashSet<>();
        ClusterMap map = reader.map();
        for (BlobRow blob : reader.blobs(Optional.empty(), Integer.MAX_VALUE)) {
            PgRow pg = map.pg(blob.pg()).orElseThrow();
            for (int index = 0; index < pg.slots().size(); index++) {
                if (SimClaims.claimed(map, pg, blob, index).stream().anyMatch(claim -> claim.disk().equals(disk))) {
                    named.add(new ShardId(blob.pg(), blob.blob(), index));
                }
            }
        }
        return named;
    }
}
