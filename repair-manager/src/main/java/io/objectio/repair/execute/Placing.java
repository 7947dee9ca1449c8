package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.repair.plan.BlobPlan;
import io.objectio.repair.plan.BlobPlan.Purpose;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.RepairPlanner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells meta of single shards that are durable, and of damaged ones that were met on the way. */
final class Placing {
    private static final Logger log = LoggerFactory.getLogger(Placing.class);

    private Placing() {}

    static Outcome outcome(BlobPlan plan, int index, Map<ShardId, Rebuilding.Made> made) {
        Rebuilding.Made one = made.get(plan.shard(index));
        return one == null ? new Outcome.NotNow("it was not asked for") : one.outcome();
    }

    /** The shards whose new place meta has taken. All are under way at once. rows: the look-up that the plans were made of. */
    static Set<ShardId> tell(MetaDoor meta, ClusterMap map, List<BlobPlan> plans, Map<ShardId, Rebuilding.Made> made,
            MetaResponse.RepairBlobs rows)
            throws OutOfReachException, InterruptedException {
        List<ShardId> placed = new ArrayList<>();
        List<Mutation> mutations = new ArrayList<>();
        for (BlobPlan plan : plans) {
            for (BlobPlan.Target target : plan.targets()) {
                int index = target.place().index();
                boolean replaces = target.purpose() == Purpose.REPLACE
                        || (target.purpose() == Purpose.ADVANCE && leavesABadCopy(rows.group(), plan, index, made));
                if ((replaces || target.purpose() == Purpose.PLACE) && outcome(plan, index, made) instanceof Outcome.Durable) {
                    placed(map, plan, target, rows.losses()).ifPresent(one -> {
                        placed.add(one.shard());
                        mutations.add(replaces
                                ? new Mutation.ShardReplaced(one, RepairPlanner.place(rows.group(), plan.blob(), index).orElseThrow())
                                : one);
                    });
                }
            }
        }
        List<MutationAnswer> answers = meta.submitAll(mutations);
        Set<ShardId> taken = new HashSet<>();
        List<String> refused = new ArrayList<>();
        for (int i = 0; i < placed.size(); i++) {
            if (answers.get(i) instanceof MutationAnswer.Refused refusal) {
                refused.add(refusal.message());
            } else {
                taken.add(placed.get(i));
            }
        }
        if (!refused.isEmpty()) {
            log.info("placed shards not taken over count={} first=\"{}\"", refused.size(), refused.getFirst());
        }
        return taken;
    }

    /** The cursor alone would say that both disks have the shard, and a move that is given up would go back to the bad one. */
    private static boolean leavesABadCopy(PgRow group, BlobPlan plan, int index, Map<ShardId, Rebuilding.Made> made) {
        Rebuilding.Made one = made.get(plan.shard(index));
        return one != null && one.damaged().stream().anyMatch(finding -> finding.shard().equals(plan.shard(index))
                && finding.kind() != Finding.Kind.MISSING
                && RepairPlanner.place(group, plan.blob(), index).equals(Optional.of(finding.disk())));
    }

    /** Sources that were damaged, or absent where meta counts on them: shards are also looked for where they only might be. Returns them. */
    static Set<ShardId> reportDamaged(MetaDoor meta, ClusterMap map, MetaResponse.RepairBlobs rows, Collection<Rebuilding.Made> made)
            throws OutOfReachException, InterruptedException {
        Set<Finding> damaged = new LinkedHashSet<>();
        made.forEach(one -> damaged.addAll(one.damaged()));
        damaged.removeIf(finding -> finding.kind() == Finding.Kind.MISSING && !(map.there(finding.disk()) && isItsPlace(rows, finding)));
        meta.report(List.copyOf(damaged));
        return damaged.stream().map(Finding::shard).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isItsPlace(MetaResponse.RepairBlobs rows, Finding finding) {
        return rows.blobs().stream().filter(blob -> blob.row().blob().equals(finding.shard().blob()))
                .flatMap(blob -> RepairPlanner.place(rows.group(), blob, finding.shard().index()).stream())
                .anyMatch(finding.disk()::equals);
    }

    private static Optional<Mutation.ShardPlaced> placed(ClusterMap map, BlobPlan plan, BlobPlan.Target target, long lossesSeen) {
        return map.disk(target.place().disk()).map(DiskRow::incarnation).map(life -> new Mutation.ShardPlaced(
                plan.shard(target.place().index()), target.place().disk(), life,
                lossesSeen));
    }
}
