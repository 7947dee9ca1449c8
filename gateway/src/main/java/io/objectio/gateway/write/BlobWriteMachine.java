package io.objectio.gateway.write;

import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.gateway.cluster.DiskHealth;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One attempt to write one blob to the disks of one placement group: decides what is sent when, what follows from its {@link Setbacks}, and when enough shards are
 * durable. Knows cells by number only; the driver has the bytes. Pure: (event, now) to actions; one thread.
 *
 * <p>Invariants: cells of a shard are sent in order, at most windowCells unacknowledged; after a failure nothing is sent until all answers of that
 * shard are in, then again from the first cell that is not acknowledged. A stripe is kept until every shard that is still written has
 * acknowledged its cell. A shard counts as durable only by the disk's own word. DURABLE is reached with k+1 shards at least.
 *
 * <pre>
 *  blob   OPEN    -> DURABLE  all shards durable; or k+1 and the rest lost; or k+1 and the grace of the rest is over
 *         OPEN    -> SHORT    k are durable, the rest lost, and the bytes gone: others have to be made of these before a commit
 *         OPEN    -> FAILED   fewer than k+1 can still become durable, and the bytes are in hand or no disk is to spare; or fewer than k
 *  shard  OPEN    -> STALE    refused for its epoch: waits for the map, then OPEN again (on the slot's disk by the newer row)
 *         OPEN    -> DURABLE  the disk says so
 *         any     -> LOST     refused for good, no answer, or it held up the others too long
 *         OPEN    -> LOST     silent, so that the blob cannot become durable here, while there is another way
 * </pre>
 */
final class BlobWriteMachine {
    enum Status {
        OPEN, DURABLE, SHORT, FAILED
    }

    private static final int STALE_TRIES = 4;
    private static final int WRONG_CRC_TRIES = 2;
    private static final int LOST_TRIES = 1;

    private final BlobId blob;
    private final PgRow pg;
    private final boolean lastTry;
    /** No map is kept: this lives as long as its upload, and those of a large cluster have megabytes each. */
    private final Supplier<ClusterMap> newestMap;
    private final StripeLayout layout;
    private final WriteLimits limits;
    private final DiskHealth health;
    private final LongSupplier sendings;
    private final int stripes;
    private final List<ShardProgress> shards = new ArrayList<>();
    private final StallWatch stall;
    private final Setbacks setbacks;
    private Status status = Status.OPEN;
    private String failure = "";
    private int ready;
    private int released;
    private boolean spoilt;
    private boolean refreshing;
    /** At the last loss of a shard the bytes were gone, and a disk was there to make another on. */
    private boolean mendable;
    private long graceEnds = Long.MAX_VALUE;
    private long quietEnds = Long.MAX_VALUE;

    /**
     * @param lastTry  the bytes go nowhere else: silent disks are waited for, as they may only be busy
     * @param map      by which the choice was made
     * @param sendings gives a new number for each sending
     */
    BlobWriteMachine(BlobId blob, PgChooser.Choice choice, boolean lastTry, ClusterMap map, Supplier<ClusterMap> newestMap, long length,
            WriteLimits limits, DiskHealth health, LongSupplier sendings) {
        this.blob = blob;
        this.lastTry = lastTry;
        this.newestMap = newestMap;
        this.pg = choice.pg();
        this.layout = new StripeLayout(pg.scheme().k(), pg.scheme().m(), length, pg.scheme().cellBytes());
        this.limits = limits;
        this.health = health;
        this.stall = new StallWatch(pg.scheme().ackShards(), limits.stall(), health);
        this.setbacks = new Setbacks(choice, shards, limits);
        this.sendings = sendings;
        this.stripes = layout.stripeCount();
        for (int i = 0; i < pg.scheme().shardCount(); i++) {
            DiskId disk = choice.standIns().getOrDefault(i, pg.slots().get(i).current());
            ShardProgress shard = new ShardProgress(i, stripes, pg.epoch(), disk, STALE_TRIES, WRONG_CRC_TRIES, LOST_TRIES,
                    limits.busyTries());
            map.disk(disk).ifPresent(row -> shard.incarnation = row.incarnation());
            if (choice.absent().contains(i) || map.disk(disk).isEmpty()) {
                shard.state = ShardProgress.State.LOST;
            }
            shards.add(shard);
        }
    }

    BlobId blob() { return blob; }

    PgRow pg() { return pg; }

    StripeLayout layout() { return layout; }

    Status status() { return status; }

    /** Why it is FAILED, for people. */
    String failure() { return failure; }

    int stripesReady() { return ready; }

    boolean allStripesReady() { return ready == stripes; }

    /** True while no stripe has been released or spoilt: the same bytes can still be written elsewhere. */
    boolean bytesInHand() {
        return released == 0 && !spoilt;
    }

    /** May one more stripe be handed in? The slowest shard's window is the back pressure. */
    boolean wantsStripe() {
        return status == Status.OPEN && ready < stripes && ready - lowestUnacknowledged() < limits.windowCells();
    }

    /** What is durable now, by index. */
    List<WrittenBlob.Place> durable() {
        return shards.stream().filter(s -> s.state == ShardProgress.State.DURABLE && s.incarnation != null)
                .map(s -> new WrittenBlob.Place(s.index, s.disk, Objects.requireNonNull(s.incarnation))).toList();
    }

    /** The blob as one that may be given up: every disk that may hold one of its shards. */
    Mutation.BlobRef reference() {
        return new Mutation.BlobRef(pg.id(), blob, disks(_ -> true));
    }

    PgId pgId() { return pg.id(); }

    /** When {@link #tick} is wanted next; MAX_VALUE for never. */
    long nextWake() {
        if (status != Status.OPEN) {
            return Long.MAX_VALUE;
        }
        long wake = Math.min(Math.min(graceEnds, stall.ends()), quietEnds);
        for (ShardProgress shard : shards) {
            if (shard.state == ShardProgress.State.OPEN && shard.mustResend && shard.inFlight == 0) {
                wake = Math.min(wake, shard.notBefore);
            }
        }
        return wake;
    }

    /** The next stripe is in the driver's hands. */
    void stripeReady(long now, List<WriteAction> out) {
        if (status != Status.OPEN || ready == stripes) {
            throw new IllegalStateException(blob + " takes no stripe " + ready + " of " + stripes + " when " + status);
        }
        ready++;
        proceed(now, out);
    }

    void tick(long now, List<WriteAction> out) {
        if (status != Status.OPEN) {
            return;
        }
        stall.overdue(now).ifPresent(shard -> lose(shard, "held up the others for " + stall.millis() + " ms", true, out));
        if (now - quietEnds >= 0) {
            quietEnds = Long.MAX_VALUE;
            leaveSilentDisks(out);
        }
        proceed(now, out);
    }

    void answered(int index, int cell, long sending, CellOutcome outcome, long now, List<WriteAction> out) {
        ShardProgress shard = shards.get(index);
        if (!shard.answerTo(cell, sending) || (shard.over() && !(outcome instanceof CellOutcome.Durable))) {
            return;
        }
        quietEnds = Long.MAX_VALUE;
        switch (outcome) {
            case CellOutcome.Durable() when shard.sentLast -> shard.durable();
            case CellOutcome.Durable() -> lose(shard, "durable before its last cell was sent", false, out);
            case CellOutcome.Received() when cell == stripes - 1 ->
                lose(shard, "last cell taken in without a word on durability", false, out);
            case CellOutcome.Received() -> shard.acknowledge(cell);
            case CellOutcome.Refused(var reason, var message) -> setBack(shard, setbacks.refused(shard, cell, reason, message, now), out);
            case CellOutcome.Spoilt() when status == Status.OPEN -> {
                spoilt = true;
                fail("bytes changed in the memory of this gateway", out);
            }
            case CellOutcome.Spoilt() -> lose(shard, "its bytes changed in the memory of this gateway", false, out);
            case CellOutcome.Lost(var code, var message) -> setBack(shard, setbacks.unanswered(shard, code, message, now), out);
        }
        if (status == Status.OPEN) {
            proceed(now, out);
        }
    }

    /** Is this a shard that became durable after the blob was? */
    boolean isDurable(int index) {
        return shards.get(index).state == ShardProgress.State.DURABLE;
    }

    void mapRefreshed(ClusterMap map, long now, List<WriteAction> out) {
        refreshing = false;
        if (status != Status.OPEN) {
            return;
        }
        for (ShardProgress shard : shards) {
            if (shard.state == ShardProgress.State.STALE) {
                setBack(shard, setbacks.retarget(shard, map, now), out);
            }
        }
        proceed(now, out);
    }

    /** Nothing more is to be written: the request failed elsewhere. */
    void stop(String why, List<WriteAction> out) {
        if (status == Status.OPEN) {
            fail(why, out);
        }
    }

    private void setBack(ShardProgress shard, Optional<Setbacks.Loss> loss, List<WriteAction> out) {
        loss.ifPresent(it -> lose(shard, it.why(), it.suspect(), out));
        if (shard.state == ShardProgress.State.STALE && !refreshing) {
            refreshing = true;
            out.add(new WriteAction.RefreshMap());
        }
    }

    private void proceed(long now, List<WriteAction> out) {
        conclude(now, out);
        if (status == Status.FAILED) {
            return;
        }
        if (status == Status.OPEN) {
            for (ShardProgress shard : shards) {
                pump(shard, now, out);
            }
            // After the last stripe it is a matter of grace.
            stall.look(ready < stripes ? shards : List.of(), now);
        }
        release(out);
    }

    private void pump(ShardProgress shard, long now, List<WriteAction> out) {
        if (shard.state != ShardProgress.State.OPEN) {
            return;
        }
        if (shard.mustResend) {
            if (shard.inFlight > 0 || now - shard.notBefore < 0) {
                return;
            }
            shard.rewind();
        }
        while (shard.next < ready && shard.next - shard.lowestUnacknowledged() < limits.windowCells()) {
            int cell = shard.next++;
            if (shard.acknowledged(cell)) {
                continue;
            }
            boolean last = cell == stripes - 1;
            long sending = sendings.getAsLong();
            shard.sent(cell, sending, last);
            out.add(new WriteAction.SendCell(new ShardId(pg.id(), blob, shard.index), cell, sending, shard.disk,
                    shard.epoch, last, last && shard.index <= pg.scheme().m()));
        }
    }

    private void conclude(long now, List<WriteAction> out) {
        int durable = 0;
        int open = 0;
        long grace = 0;
        for (ShardProgress shard : shards) {
            if (shard.state == ShardProgress.State.DURABLE) {
                durable++;
            } else if (!shard.over()) {
                open++;
                grace = Math.max(grace, waitedFor(shard) ? stall.graceNanos(shard.disk) : 0);
            }
        }
        int needed = pg.scheme().ackShards();
        if (durable + open < (mendable ? layout.k() : needed)) {
            fail("only " + (durable + open) + " of " + pg.scheme().shardCount() + " shards of " + blob + " in " + pg.id()
                    + " can become durable, " + needed + " are needed" + reasons(), out);
        } else if (durable >= needed) {
            if (open > 0 && graceEnds == Long.MAX_VALUE) {
                graceEnds = now + grace;
            }
            if (open == 0 || now - graceEnds >= 0) {
                status = Status.DURABLE;
                shards.stream().filter(shard -> !shard.over()).forEach(shard -> straggle(shard, out));
            }
        } else if (open == 0) {
            status = Status.SHORT;
        } else if (quietEnds == Long.MAX_VALUE && lowestUnacknowledged() < ready && !(bytesInHand() && lastTry)) {
            quietEnds = now + grace;
        }
    }

    /**
     * Nobody answered for a grace. If too few can become durable without the disks that are waited for, and calls say that none of these is there, the
     * same bytes go elsewhere; once they are gone, k shards go on if a disk is there for another. Where no disk has answered it may be this gateway that is cut off.
     */
    private void leaveSilentDisks(List<WriteAction> out) {
        List<ShardProgress> behind = shards.stream().filter(this::waitedFor).toList();
        List<DiskId> others = disks(shard -> shard.state != ShardProgress.State.LOST && !waitedFor(shard));
        boolean anotherWay = bytesInHand()
                ? !others.isEmpty() && behind.stream().allMatch(shard -> health.suspect(shard.disk))
                : others.size() == layout.k() && behind.stream().allMatch(shard -> health.silent(shard.disk)) && diskToSpare(others);
        if (others.size() < pg.scheme().ackShards() && anotherWay) {
            behind.forEach(shard -> lose(shard, "answers nothing", true, out));
        }
    }

    private boolean waitedFor(ShardProgress shard) { return !shard.over() && shard.lowestUnacknowledged() < ready; }

    private List<DiskId> disks(Predicate<ShardProgress> which) { return shards.stream().filter(which).map(shard -> shard.disk).toList(); }

    private boolean diskToSpare(List<DiskId> used) {
        ClusterMap map = newestMap.get();
        return map.writableDisks().stream().map(DiskRow::id).anyMatch(disk -> !used.contains(disk) && !health.suspect(disk));
    }

    /** The blob goes on without this shard; if all of it is on its way it may still land. */
    private void straggle(ShardProgress shard, List<WriteAction> out) {
        lose(shard, "not durable within its grace", false, out);
        out.add(new WriteAction.Straggled(shard.disk));
    }

    private String reasons() {
        StringBuilder text = new StringBuilder();
        for (ShardProgress shard : shards) {
            if (shard.state == ShardProgress.State.LOST) {
                text.append(text.isEmpty() ? ": " : "; ").append("disk ").append(shard.disk).append(' ')
                        .append(shard.why.isEmpty() ? "was away before" : shard.why);
            }
        }
        return text.toString();
    }

    private void lose(ShardProgress shard, String why, boolean suspect, List<WriteAction> out) {
        boolean begun = shard.next > 0;
        boolean allOnTheirWay = shard.sentLast && !shard.mustResend;
        shard.lost(why);
        mendable = !bytesInHand() && diskToSpare(disks(other -> other.state != ShardProgress.State.LOST || (suspect && other == shard)));
        if (suspect) {
            out.add(new WriteAction.Suspect(shard.disk, why));
        }
        if (begun && !allOnTheirWay) {
            out.add(new WriteAction.Abandon(shard.disk, new ShardId(pg.id(), blob, shard.index)));
        }
    }

    private void fail(String why, List<WriteAction> out) {
        status = Status.FAILED;
        failure = why;
        shards.stream().filter(shard -> !shard.over()).forEach(shard -> lose(shard, "the write was given up", false, out));
    }

    private int lowestUnacknowledged() {
        int lowest = ready;
        for (ShardProgress shard : shards) {
            if (!shard.over()) {
                lowest = Math.min(lowest, shard.lowestUnacknowledged());
            }
        }
        return lowest;
    }

    private void release(List<WriteAction> out) {
        int upTo = status == Status.DURABLE ? ready : lowestUnacknowledged();
        for (; released < upTo; released++) {
            out.add(new WriteAction.ReleaseStripe(blob, released));
        }
    }
}
