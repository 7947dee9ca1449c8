package io.objectio.meta.raft;

import io.objectio.common.time.OwnPauses;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Which members do not write what their leader has taken, as the leader sees it. Heartbeats need no disk, so Ratis takes a member whose disk hangs for well; and it
 * commits nothing that the leader itself has not synced. One thread looks, any may ask.
 */
final class HungLogs {
    /** Writes wait so long for a leader's disk, and an election. */
    static final Duration LEADER_PATIENCE = Duration.ofSeconds(3);
    /** Less is a busy disk, and not shown. */
    static final Duration SHOWN_AFTER = Duration.ofSeconds(10);

    private record Stand(long synced, long since) {}

    private final String self;
    private final OwnPauses pauses;
    private final Map<String, Stand> behind = new ConcurrentHashMap<>();

    /** nanos: of a ticker, here and below. */
    HungLogs(String self, long nanos) {
        this.self = self;
        this.pauses = new OwnPauses(nanos);
    }

    /**
     * One look.
     *
     * @param last   index of the leader's last entry
     * @param synced the last index that each peer has on its disk, the leader too; empty where this member does not lead
     * @return whether the leader should step down: its own log hangs, and a majority would go on without it
     */
    boolean look(long nanos, long last, Map<String, Long> synced) {
        boolean awake = pauses.mayJudge(nanos);
        behind.entrySet().removeIf(peer -> !awake || !Objects.equals(synced.get(peer.getKey()), peer.getValue().synced()));
        synced.forEach((peer, index) -> {
            if (index < last) {
                behind.putIfAbsent(peer, new Stand(index, nanos));
            }
        });
        Stand own = behind.get(self);
        return own != null && nanos - own.since() > LEADER_PATIENCE.toNanos()
                && synced.values().stream().filter(index -> index > own.synced()).count() * 2 > synced.size();
    }

    /** For how long that peer's log has hung; 0 if it does not. */
    long millis(String peer, long nanos) {
        Stand stand = behind.get(peer);
        return stand == null || nanos - stand.since() < SHOWN_AFTER.toNanos() ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos - stand.since());
    }
}
