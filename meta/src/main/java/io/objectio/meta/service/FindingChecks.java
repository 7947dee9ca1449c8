package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.ShardId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Makes checks of findings: which blobs come next, how many at a time, and what becomes of those whose check fails. One thread at a time. */
final class FindingChecks {
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(FindingChecks.class));
    static final int MAX_BLOBS = 64;

    /** For one task. */
    record Batch(List<CheckedBlob> blobs, int spares) {}

    private final RepairHints hints;
    private final OpenFindings open;

    FindingChecks(RepairHints hints, OpenFindings open) {
        this.hints = hints;
        this.open = open;
    }

    /** How many were news. Those of a group that a recovery has forgotten could never be checked. */
    int report(ClusterMap map, List<Finding> reported) {
        List<Finding> found = reported.stream().filter(finding -> map.pg(finding.shard().pg()).isPresent()).toList();
        int news = hints.add(found);
        found.stream().filter(finding -> hints.has(finding.shard())).forEach(open::add);
        hurry(map, found);
        return news;
    }

    /** Those whose blobs can lose no more come first (R22). */
    void hurry(ClusterMap map, List<Finding> findings) {
        findings.stream().map(Finding::shard).filter(shard -> open.spares(map, shard.pg(), shard.blob()) <= 0).map(ShardId::blob)
                .forEach(hints::hurry);
    }

    /** Under a limit about a second's worth, as findings count until their task has ended. bytesPerSecond: 0 for none. */
    Batch next(MetaReader reader, ClusterMap map, long bytesPerSecond) {
        List<CheckedBlob> blobs = new ArrayList<>();
        long room = bytesPerSecond == 0 ? Long.MAX_VALUE : bytesPerSecond;
        while (room > 0 && blobs.size() < MAX_BLOBS && hints.size() > 0) {
            CheckedBlob blob = hints.take(1).getFirst();
            blobs.add(blob);
            room -= map.pg(blob.pg()).map(pg -> reader.blobLength(pg.id(), blob.blob()) * blob.indexes().size() / pg.scheme().k())
                    .orElse(0L);
        }
        // Not for what has too few already: readers report that again and again, and it must give way to them.
        return new Batch(blobs, blobs.stream().anyMatch(blob -> open.spares(map, blob.pg(), blob.blob()) == 0) ? 0 : 1);
    }

    /** They wait again. What can lose no more keeps its place at the front; what has too few already would hold that for ever. */
    void again(ClusterMap map, List<ShardId> shards) {
        hints.addAgain(shards);
        shards.stream().filter(shard -> open.spares(map, shard.pg(), shard.blob()) == 0).map(ShardId::blob).forEach(hints::hurry);
    }

    void failed(ClusterMap map, List<CheckedBlob> blobs, String cause, long now) {
        int resting = 0;
        for (CheckedBlob blob : blobs) {
            // The rebuild of a FAILED disk must not wait for more reads of it.
            if (hints.mayRetry(blob) && !blob.shards().stream().allMatch(shard -> open.isOnFailedDisk(map, shard))) {
                again(map, blob.shards());
            } else {
                hints.forgetTries(blob);
                blob.shards().forEach(shard -> open.rest(shard, cause, now));
                resting++;
            }
        }
        if (resting > 0) {
            log.warn("findings rest and are tried again later blobs={} cause=\"{}\"", resting, cause);
        }
    }
}
