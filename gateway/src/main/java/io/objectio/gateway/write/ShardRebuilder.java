package io.objectio.gateway.write;

import io.objectio.codec.ErasureCodecs;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.time.Scheduler;
import io.objectio.gateway.cluster.MetaClient;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.cluster.OsdClient;
import io.objectio.gateway.stripe.StripeMemory;
import io.objectio.gateway.stripe.Waiting;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBlob.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a blob up to k+1 shards or more before its commit: one that lost shards on its way, or of which meta counts too few (decision 0039). Waits on the caller's virtual
 * thread.
 */
public final class ShardRebuilder {
    private static final Logger log = LoggerFactory.getLogger(ShardRebuilder.class);

    private final MetaClient meta;
    private final ErasureCodecs codecs;
    private final StripeMemory memory;
    private final MendCalls calls;

    /** memory: a stripe of it is used at a time. */
    public ShardRebuilder(MetaClient meta, OsdClient osds, ErasureCodecs codecs, StripeMemory memory, WriteLimits limits,
            Scheduler scheduler, Waiting waiting) {
        this.meta = meta;
        this.codecs = codecs;
        this.memory = memory;
        this.calls = new MendCalls(osds, limits, scheduler, waiting);
    }

    /**
     * Returns where wanted shards are durable now: enough for a commit, and maybe not all.
     *
     * @throws WriteUnavailableException if fewer than k shards can be read, or too few disks take new ones
     */
    public List<Place> rebuild(Demand.Mend mend, Bytes manifest) throws WriteUnavailableException, InterruptedException {
        WrittenBlob blob = mend.blob();
        List<Place> good = new ArrayList<>(blob.durable().stream().filter(place -> !mend.wanted().contains(place.index())).toList());
        int kept = good.size();
        Map<Place, String> failures = new LinkedHashMap<>();
        for (int triesLeft = calls.limits().blobTries(); triesLeft > 0; triesLeft--) {
            ClusterMap map = freshMap(blob);
            PgRow pg = map.pg(blob.pg()).orElseThrow(() -> new WriteUnavailableException(blob.pg() + " is gone from map " + map.epoch()));
            List<Place> targets = MendTargets.choose(map, pg, blob, good,
                    failures.keySet().stream().map(Place::disk).collect(Collectors.toSet()), calls.osds());
            if (good.size() + targets.size() < pg.scheme().ackShards()) {
                break;
            }
            Map<Place, String> failed = new MendPass(calls, codecs, pg, mend, manifest).write(targets, memory, triesLeft == 1);
            failures.putAll(failed);
            targets.stream().filter(target -> !failed.containsKey(target)).forEach(good::add);
            if (good.size() >= pg.scheme().ackShards()) {
                log.info("blob mended before its commit blob={}/{} shardsBefore={} shardsNow={}", blob.pg(), blob.blob(), kept,
                        good.size());
                return List.copyOf(good.subList(kept, good.size()));
            }
        }
        throw new WriteUnavailableException("only " + good.size() + " shards of " + blob.blob() + " in " + blob.pg()
                + " are durable, and too few disks take others" + MendCalls.text(failures));
    }

    private ClusterMap freshMap(WrittenBlob blob) throws WriteUnavailableException, InterruptedException {
        try {
            return meta.refreshMap(calls.limits().cellDeadline());
        } catch (MetaUnavailableException e) {
            throw new WriteUnavailableException("the map could not be had to mend " + blob.blob() + ": " + e.getMessage(), e);
        }
    }
}
