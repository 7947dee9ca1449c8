package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.RepairPlanner;
import io.objectio.repair.plan.SlotAdvance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blobs of a group that have shards nowhere or elsewhere: page by page, for a few seconds. Where it stops it goes on at the next turn, so that blobs
 * that cannot be rebuilt do not stand in the way of those behind them.
 */
final class ExceptionsRun implements TaskRun {
    private static final Logger log = LoggerFactory.getLogger(ExceptionsRun.class);
    private static final LimitedLog limited = new LimitedLog(log);
    private static final long TURN_NANOS = Duration.ofSeconds(3).toNanos();
    private static final int PAGE_BLOBS = 200;

    private final RepairTask.Exceptions task;
    private final Tools tools;
    private final Rebuilding rebuilding;
    private final ConcurrentMap<String, BlobId> places;
    private final String name;
    private String cause = "";
    private boolean wholeGroup;
    private int told;

    /** places: where an earlier turn stopped; shared by all turns of a worker. */
    ExceptionsRun(RepairTask.Exceptions task, Tools tools, ConcurrentMap<String, BlobId> places) {
        this.task = task;
        this.tools = tools;
        this.rebuilding = new Rebuilding(tools);
        this.places = places;
        this.name = task.pg() + "/" + task.gone();
    }

    @Override
    public Result run() throws OutOfReachException, InterruptedException {
        long from = tools.ticker().nanos();
        Optional<BlobId> after = Optional.ofNullable(places.get(name));
        wholeGroup = task.spares() < 0 && strandedForTheLost();
        boolean more = true;
        while (more && tools.ticker().nanos() - from < TURN_NANOS) {
            MetaResponse.RepairBlobs page = tools.meta().list(task.pg(), after, wholeGroup ? -1 : task.gone(), PAGE_BLOBS);
            Optional<BlobId> stopped = work(page, from);
            if (rebuilding.recalled()) {
                break;
            }
            more = stopped.isPresent() || page.more();
            after = stopped.or(page::last);
            after.ifPresent(last -> places.put(name, last));
        }
        if (!more) {
            places.remove(name);
        }
        long millis = (tools.ticker().nanos() - from) / 1_000_000;
        if (told > 0) {
            log.info("repair task exceptions pg={} spares={} shards={} millis={} state={} cause=\"{}\"", task.pg(), task.spares(), told,
                    millis, more ? "AGAIN" : "FINISHED", cause);
        } else if (!cause.isEmpty()) {
            limited.info("repair task exceptions made nothing pg={} spares={} millis={} cause=\"{}\"", task.pg(), task.spares(), millis,
                    cause);
        }
        // A turn in vain goes on at once, but is no progress: the rests between passes in vain grow. Good shards are in no hurry, and rest after each turn.
        if (rebuilding.recalled() || (told == 0 && more && task.gone() > 0)) {
            return Result.recalled(List.of());
        }
        return told > 0 ? Result.done() : Result.waits(cause.isEmpty() ? "nothing can be moved now" : cause);
    }

    /** The blobs of this task may keep a slot waiting for its disk. Those without rows must not wait with them, where they can be read. */
    private boolean strandedForTheLost() throws OutOfReachException, InterruptedException {
        MetaResponse.RepairBlobs first = tools.meta().list(task.pg(), Optional.empty(), -1, 1);
        ClusterMap map = tools.meta().mapWith(first.group());
        return first.group().slots().stream().anyMatch(slot -> SlotAdvance.stranded(map, slot))
                && first.last().filter(blob -> !SlotAdvance.heldUp(first.group(), blob, map::there)).isPresent();
    }

    /** The last blob that was worked on, if the turn has ended before the page. */
    private Optional<BlobId> work(MetaResponse.RepairBlobs page, long turnBegan) throws OutOfReachException, InterruptedException {
        if (page.blobs().isEmpty()) {
            return Optional.empty();
        }
        ClusterMap map = tools.meta().mapWith(page.group());
        RepairPlanner planner = new RepairPlanner(map, page.group(), task.lease());
        tools.failedTries().see(map, tools.ticker().nanos());
        List<BlobPlan> plans = new ArrayList<>();
        for (RepairBlob blob : page.blobs()) {
            BlobPlan plan = wholeGroup ? planner.planAll(blob) : planner.planExceptions(blob);
            tools.failedTries().rests(plan, tools.ticker().nanos()).ifPresentOrElse(why -> cause = why, () -> plans.add(plan));
        }
        while (!plans.isEmpty() && !rebuilding.recalled()) {
            List<BlobPlan> slice = Slice.of(plans.iterator(), page.group().scheme(), tools.gate(), task.spares() <= 0);
            rebuild(map, page, slice);
            plans.subList(0, slice.size()).clear();
            if (!plans.isEmpty() && tools.ticker().nanos() - turnBegan >= TURN_NANOS) {
                return Optional.of(slice.getLast().blob().row().blob());
            }
        }
        return Optional.empty();
    }

    private void rebuild(ClusterMap map, MetaResponse.RepairBlobs page, List<BlobPlan> plans)
            throws OutOfReachException, InterruptedException {
        Map<ShardId, Rebuilding.Made> made = rebuilding.run(plans, page.group().scheme(), task.spares() <= 0);
        Set<ShardId> taken = Placing.tell(tools.meta(), map, plans, made, page);
        Set<ShardId> damaged = Placing.reportDamaged(tools.meta(), map, page, made.values());
        new Completed(map, page.group(), damaged, taken).count(plans, tools.figures());
        told += taken.size();
        for (BlobPlan plan : plans) {
            plan.stuck().forEach(stuck -> cause = stuck.why());
            for (BlobPlan.Target target : plan.targets()) {
                switch (Placing.outcome(plan, target.place().index(), made)) {
                    case Outcome.Durable() -> {
                        if (target.purpose() == BlobPlan.Purpose.PLACE
                                && !taken.contains(plan.shard(target.place().index()))) {
                            cause = "the disk has gone away, or older copies are deleted from it first";
                        }
                    }
                    case Outcome.Unrepairable(var why, var _) -> cause = why;
                    case Outcome.NotNow(var why) -> cause = why;
                }
            }
            remember(plan, made);
        }
    }

    /** As failed only where none of its shards has a chance. */
    private void remember(BlobPlan plan, Map<ShardId, Rebuilding.Made> made) {
        List<Outcome> outcomes = plan.targets().stream().map(target -> Placing.outcome(plan, target.place().index(), made)).toList();
        if (!outcomes.isEmpty() && outcomes.getFirst() instanceof Outcome.Unrepairable(var why, var _)
                && outcomes.stream().allMatch(Outcome.Unrepairable.class::isInstance)) {
            tools.failedTries().failed(plan, why, tools.ticker().nanos());
        } else {
            tools.failedTries().forget(plan);
        }
    }
}
