package io.objectio.meta.service;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Doubted shards that wait to be looked at: each once, the oldest first, and no more than fit. One thread at a time. */
final class RepairHints {
    /** A hint has some 100 bytes; what does not fit is found again by the next read or scrub. */
    static final int MAX_HINTS = 100_000;

    private final Set<ShardId> waiting = new LinkedHashSet<>();

    /** How many were news. */
    int add(List<Finding> findings) {
        int news = 0;
        for (Finding finding : findings) {
            if (waiting.size() < MAX_HINTS && waiting.add(finding.shard())) {
                news++;
            }
        }
        return news;
    }

    /** Takes the oldest ones of at most so many blobs out. */
    List<CheckedBlob> take(int blobs) {
        Map<BlobId, CheckedBlob> taken = new LinkedHashMap<>();
        for (Iterator<ShardId> all = waiting.iterator(); all.hasNext();) {
            ShardId shard = all.next();
            CheckedBlob known = taken.get(shard.blob());
            if (known == null && taken.size() >= blobs) {
                break;
            }
            TreeSet<Integer> indexes = new TreeSet<>(known == null ? List.of() : known.indexes());
            indexes.add(shard.index());
            taken.put(shard.blob(), new CheckedBlob(shard.pg(), shard.blob(), List.copyOf(indexes)));
            all.remove();
        }
        return new ArrayList<>(taken.values());
    }

    /** At the end of the line, whether or not there is room. */
    void addAgain(List<ShardId> shards) { waiting.addAll(shards); }

    int size() { return waiting.size(); }

    boolean has(ShardId shard) { return waiting.contains(shard); }

    void clear() { waiting.clear(); }
}
