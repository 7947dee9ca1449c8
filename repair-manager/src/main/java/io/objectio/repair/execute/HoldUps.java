package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.rpc.Message;
import io.objectio.repair.plan.Outcome;
import io.objectio.repair.plan.SlotAdvance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whether a blob that cannot be made is to be waited for. It is where its whole group lacks sources. Where it lacks more than the others (a shard
 * was never written, has rotted, or lies on a bad sector) the cursor passes it: a slice may be one blob, and would never show that the next can be made.
 * For one slice, on its task's thread.
 */
final class HoldUps {
    private static final Logger log = LoggerFactory.getLogger(HoldUps.class);
    /** A stretch of a disk may be bad: other shards are drawn from so many pages of blobs. */
    private static final int PAGES = 16;
    private static final int PAGE_BLOBS = 800;
    private static final int DRAWN_OF_A_PAGE = 4;
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Tools tools;
    private final ClusterMap map;
    private final PgRow group;
    private final Map<ShardId, Rebuilding.Made> made;
    private final Set<DiskId> withBadSectors = new HashSet<>();

    HoldUps(Tools tools, ClusterMap map, PgRow group, Map<ShardId, Rebuilding.Made> made) {
        this.tools = tools;
        this.map = map;
        this.group = group;
        this.made = made;
    }

    /** The outcome of that shard as the cursor is to take it. hasRows: its blob has other sources than the rest, so their silence says nothing of those. */
    Outcome judged(ShardId shard, boolean hasRows, Outcome outcome) {
        return outcome instanceof Outcome.Unrepairable(var why, var passing) && passing
                ? new Outcome.Unrepairable(why, hasRows ? SlotAdvance.heldUp(group, shard.blob(), map::readable) : heldUp(shard))
                : outcome;
    }

    /** A FAILED disk answers for a bad sector as it does when it is dead. Where either holds the slice up, asks that disk for other shards; attempt draws them. */
    void lookForBadSectors(long attempt) throws OutOfReachException, InterruptedException {
        Optional<ShardId> first = made.keySet().stream().filter(shard -> !silent(shard).isEmpty() && heldUp(shard))
                .min(Comparator.naturalOrder());
        if (first.isEmpty() || SlotAdvance.heldUp(group, first.get().blob(), map::readable)) {
            return;
        }
        BlobId blob = first.get().blob();
        for (int index = 0; index < group.slots().size(); index++) {
            DiskId disk = group.slots().get(index).home(blob);
            if (silent(first.get()).contains(disk) && read(disk, index, List.of(blob)).anyMatch(ShardCheck.Unreadable.class::isInstance)
                    && givesOthers(disk, index, blob, new Random(attempt))) {
                withBadSectors.add(disk);
            }
        }
    }

    private boolean heldUp(ShardId shard) {
        return SlotAdvance.heldUp(group, shard.blob(),
                disk -> map.readable(disk) && (!silent(shard).contains(disk) || withBadSectors.contains(disk)));
    }

    private Set<DiskId> silent(ShardId shard) { return Objects.requireNonNull(made.get(shard)).silent(); }

    /** Of the group's first page, then of those behind the blob. */
    private boolean givesOthers(DiskId disk, int index, BlobId blob, Random random) throws OutOfReachException, InterruptedException {
        Optional<BlobId> after = Optional.empty();
        for (int pages = 0; pages < PAGES; pages++) {
            MetaResponse.RepairBlobs page = tools.meta().list(group.id(), after, -1, PAGE_BLOBS);
            List<BlobId> others = new ArrayList<>(
                    page.blobs().stream().map(one -> one.row().blob()).filter(one -> !one.equals(blob)).toList());
            Collections.shuffle(others, random);
            if (!others.isEmpty()
                    && read(disk, index, others.stream().limit(DRAWN_OF_A_PAGE).toList()).anyMatch(ShardCheck.Intact.class::isInstance)) {
                return true;
            }
            if (!page.more()) {
                break;
            }
            after = page.last().map(last -> last.compareTo(blob) > 0 ? last : blob);
        }
        return false;
    }

    /** Nothing where its OSD refuses or is silent. */
    private Stream<ShardCheck> read(DiskId disk, int index, List<BlobId> blobs) throws InterruptedException {
        String address = map.disk(disk).map(DiskRow::osd).flatMap(map::osd).orElseThrow().address();
        List<ShardId> shards = blobs.stream().map(blob -> new ShardId(group.id(), blob, index)).toList();
        try {
            Message answer = tools.rpc().call(address, new OsdRequest.VerifyShards(disk, shards), DEADLINE).get();
            answer.payload().release();
            return answer instanceof OsdResponse.Verified(var checks) ? checks.stream() : Stream.empty();
        } catch (ExecutionException e) {
            log.debug("a source did not say what it can read, so it is waited for disk={}", disk, e);
            return Stream.empty();
        }
    }
}
