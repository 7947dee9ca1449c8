package io.objectio.osd.scrub;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import io.objectio.osd.store.ShardVerification;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether one shard is damaged. Damage is believed when it is read twice, an I/O error at once. What is in quarantine or has
 * lost its file is damaged, too. Waits for the disk.
 */
record ShardJudge(DiskStore store) {
    enum Verdict {
        GOOD, DAMAGED, NOT_NOW
    }

    private static final Logger log = LoggerFactory.getLogger(ShardJudge.class);

    static boolean isUsable(DiskState state) { return state != DiskState.AWAY && state != DiskState.FAILED; }

    Verdict of(ShardEntry entry) throws InterruptedException, ExecutionException {
        ShardId shard = entry.shard();
        ShardVerification result = store.verify(shard).get();
        if (result instanceof ShardVerification.Corrupt) {
            result = store.verify(shard).get();
        }
        return switch (result) {
            case ShardVerification.Intact _,ShardVerification.Absent _ -> Verdict.GOOD;
            case ShardVerification.Corrupt corrupt -> found(shard, corrupt.what());
            // A store that was closed answers AWAY, while its figures stay as they were.
            case ShardVerification.Unavailable(_, DiskState state, String cause) ->
                isUsable(state) && isUsable(store.stats().state()) ? found(shard, "cannot be read: " + cause) : Verdict.NOT_NOW;
            case ShardVerification.Busy _ -> Verdict.NOT_NOW;
        };
    }

    private Verdict found(ShardId shard, String what) {
        log.warn("scrub found damage disk={} shard={} what=\"{}\"", store.identity().disk(), shard, what);
        return Verdict.DAMAGED;
    }
}
