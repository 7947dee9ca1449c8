package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.BlobPlan.Purpose;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.RepairPlanner;
import io.objectio.repair.plan.SlotAdvance;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the next blobs of a group's moving slots to their new disks, all slots in one reading, from the lowest cursor on; then tells meta how far
 * each slot is. A slot that gets no further is left behind. Goes on for a few seconds, then lets the leader say what is most urgent. Killed anywhere, it has told less than is durable, and the
 * next one finds those shards there.
 */
final class MoveRun implements TaskRun {
    private static final Logger log = LoggerFactory.getLogger(MoveRun.class);
    private static final long TURN_NANOS = Duration.ofSeconds(3).toNanos();
    /** Below what an advance may name and walk, as others commit into the range meanwhile. */
    private static final int SLICE_BLOBS = 400;

    private final RepairTask.Move task;
    private final Tools tools;
    private final Rebuilding rebuilding;
    /** Slots that got no further. Pages may begin behind their cursors from then on, so these must not be advanced. */
    private final Set<Integer> leftBehind = new HashSet<>();
    private String cause = "";
    private long rebuilt;

    MoveRun(RepairTask.Move task, Tools tools) {
        this.task = task;
        this.tools = tools;
        this.rebuilding = new Rebuilding(tools);
    }

    private enum Turn {
        AGAIN, FINISHED, STUCK, RECALLED
    }

    @Override
    public Result run() throws OutOfReachException, InterruptedException {
        long from = tools.ticker().nanos();
        boolean progress = false;
        Turn turn = Turn.AGAIN;
        while (turn == Turn.AGAIN && (!progress || tools.ticker().nanos() - from < TURN_NANOS)) {
            int behind;
            do {
                behind = leftBehind.size();
                turn = slice();
            } while (turn == Turn.STUCK && leftBehind.size() > behind);
            progress |= turn != Turn.STUCK;
        }
        if (rebuilt > 0 || turn == Turn.STUCK) {
            log.info("repair task move pg={} spares={} shards={} millis={} state={} cause=\"{}\"", task.pg(), task.spares(), rebuilt,
                    (tools.ticker().nanos() - from) / 1_000_000, turn, cause);
        }
        if (turn == Turn.RECALLED) {
            return Result.recalled(List.of());
        }
        return progress ? Result.done() : Result.waits(cause);
    }

    private Turn slice() throws OutOfReachException, InterruptedException {
        MetaResponse.RepairBlobs page = page();
        PgRow group = page.group();
        if (served(group).isEmpty() || page.last().isEmpty()) {
            return leftBehind.isEmpty() ? Turn.FINISHED : Turn.STUCK;
        }
        ClusterMap map = tools.meta().mapWith(group);
        RepairPlanner planner = new RepairPlanner(map, group, task.lease());
        boolean endangered = task.spares() <= 0;
        List<BlobPlan> plans = Slice.of(page.blobs().stream().map(blob -> planner.plan(blob, Set.of(), true)).iterator(), group.scheme(),
                tools.gate(), endangered);
        boolean cut = plans.size() < page.blobs().size();
        // What nobody owns comes last within a slice.
        List<BlobPlan> order = plans.stream().sorted(Comparator.comparing(plan -> plan.blob().owners() == 0)).toList();
        Map<ShardId, Rebuilding.Made> made = rebuilding.run(order, group.scheme(), endangered);
        BlobId last = cut || page.last().isEmpty() ? plans.getLast().blob().row().blob() : page.last().get();
        Turn turn = tell(map, page, plans, made, last);
        return rebuilding.recalled() ? Turn.RECALLED : turn;
    }

    /** Blobs behind the lowest cursor, with the group's row of the same moment. */
    private MetaResponse.RepairBlobs page() throws OutOfReachException, InterruptedException {
        Optional<BlobId> after = Optional.empty();
        MetaResponse.RepairBlobs page = tools.meta().list(task.pg(), after, -1, 1);
        while (true) {
            Optional<BlobId> lowest = lowest(page.group());
            page = tools.meta().list(task.pg(), lowest, -1, SLICE_BLOBS);
            if (lowest(page.group()).equals(lowest)) {
                return page;
            }
        }
    }

    private List<Integer> served(PgRow group) {
        return IntStream.range(0, group.slots().size()).filter(index -> group.slots().get(index).moving() && !leftBehind.contains(index))
                .boxed().toList();
    }

    private Optional<BlobId> lowest(PgRow group) {
        List<Slot> moving = served(group).stream().map(group.slots()::get).toList();
        return moving.stream().anyMatch(slot -> slot.settled().isEmpty())
                ? Optional.empty()
                : moving.stream().flatMap(slot -> slot.settled().stream()).min(Comparator.naturalOrder());
    }

    private Turn tell(ClusterMap map, MetaResponse.RepairBlobs page, List<BlobPlan> plans, Map<ShardId, Rebuilding.Made> made,
            BlobId last)
            throws OutOfReachException, InterruptedException {
        PgRow group = page.group();
        Set<ShardId> told = new HashSet<>(Placing.tell(tools.meta(), map, plans, made, page));
        rebuilt += told.size();
        Set<ShardId> damaged = Placing.reportDamaged(tools.meta(), map, page, made.values());
        HoldUps holdUps = new HoldUps(tools, map, group, made);
        holdUps.lookForBadSectors(task.lease());
        boolean advanced = false;
        List<Integer> due = served(group).stream().filter(index -> !group.slots().get(index).settled(last)).toList();
        for (int index : due) {
            advanced |= advance(map, page, index, steps(group, index, plans, made, holdUps), last, told);
        }
        if (!advanced && due.size() < served(group).size()) {
            leftBehind.addAll(due);
        }
        new Completed(map, group, damaged, told).count(plans, tools.figures());
        return advanced ? Turn.AGAIN : Turn.STUCK;
    }

    private static List<SlotAdvance.Step> steps(PgRow group, int index, List<BlobPlan> plans, Map<ShardId, Rebuilding.Made> made,
            HoldUps holdUps) {
        return plans.stream().filter(plan -> !group.slots().get(index).settled(plan.blob().row().blob())).map(plan -> {
            ShardId shard = new ShardId(group.id(), plan.blob().row().blob(), index);
            boolean hasRows = !plan.blob().row().exceptions().isEmpty();
            return new SlotAdvance.Step(shard.blob(), outcome(plan, index, made).map(outcome -> holdUps.judged(shard, hasRows, outcome)));
        }).toList();
    }

    private boolean advance(ClusterMap map, MetaResponse.RepairBlobs page, int index, List<SlotAdvance.Step> steps, BlobId last,
            Set<ShardId> told)
            throws OutOfReachException, InterruptedException {
        PgRow group = page.group();
        Slot slot = group.slots().get(index);
        Optional<SlotAdvance> found = SlotAdvance.over(steps);
        Optional<DiskRow> target = map.disk(slot.current()).filter(disk -> disk.state() != DiskState.FAILED);
        steps.stream().map(SlotAdvance.Step::outcome).filter(Optional::isPresent).map(Optional::get).forEach(this::remember);
        boolean throughout = steps.isEmpty() || found.filter(advance -> advance.to().equals(steps.getLast().blob())).isPresent();
        if (target.isEmpty() || (found.isEmpty() && !steps.isEmpty())) {
            return false;
        }
        BlobId to = throughout ? last : found.orElseThrow().to();
        List<BlobId> placed = found.map(SlotAdvance::placed).orElse(List.of());
        MutationAnswer answer = tools.meta().submit(new Mutation.SlotAdvanced(group.id(), index, group.epoch(), slot.current(),
                target.get().incarnation(), slot.settled(), to, placed, page.losses()));
        if (answer instanceof MutationAnswer.Refused(var error, var message)) {
            log.debug("advance refused pg={} slot={} error={} message={}", group.id(), index + 1, error, message);
            // Nothing has to be waited for where another move of the group began or ended, or who had the lease before got further.
            PgRow now = tools.meta().list(task.pg(), Optional.empty(), -1, 1).group();
            boolean overtaken = !now.epoch().equals(group.epoch()) || !now.slots().get(index).equals(slot);
            cause = overtaken ? cause : error + ": " + message;
            return overtaken;
        }
        placed.forEach(blob -> told.add(new ShardId(group.id(), blob, index)));
        return true;
    }

    private void remember(Outcome outcome) {
        switch (outcome) {
            case Outcome.Durable() -> rebuilt++;
            case Outcome.Unrepairable(var why, var _) -> cause = why;
            case Outcome.NotNow(var why) -> cause = why;
        }
    }

    /** Empty where the shard has an exception row, which the cursor leaves as it is; also one to a stand-in that it has just got. */
    private static Optional<Outcome> outcome(BlobPlan plan, int index, Map<ShardId, Rebuilding.Made> made) {
        if (RepairPlanner.exception(plan.blob(), index).isPresent()) {
            return Optional.empty();
        }
        for (BlobPlan.Target target : plan.targets()) {
            if (target.place().index() == index) {
                return Optional.of(ofTarget(plan, index, made))
                        .filter(outcome -> target.purpose() == Purpose.ADVANCE || !(outcome instanceof Outcome.Durable));
            }
        }
        // Its own stand-ins may be why no disk is free for it: it gets a row, and the next blob its chance.
        if (plan.blob().row().exceptions().stream().anyMatch(row -> row.elsewhere().isPresent())) {
            return Optional.empty();
        }
        return plan.stuck().stream().filter(one -> one.index() == index).<Outcome>map(one -> new Outcome.NotNow(one.why())).findFirst();
    }

    /** A second target that the maker does not reach has its turn once the first shard is made. Where that cannot be, it would wait for ever. */
    private static Outcome ofTarget(BlobPlan plan, int index, Map<ShardId, Rebuilding.Made> made) {
        Outcome own = Placing.outcome(plan, index, made);
        return own instanceof Outcome.NotNow
                && Placing.outcome(plan, plan.firstTarget().index(), made) instanceof Outcome.Unrepairable first
                        ? first
                        : own;
    }
}
