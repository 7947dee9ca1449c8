package io.objectio.meta.service;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/** Doubted shards that wait to be looked at: each once, those of a blob together, and no more than fit. One thread at a time. */
final class RepairHints {
    /** What does not fit is found again by the next read or scrub. */
    static final int MAX_HINTS = 100_000;

    /** In a row, at one blob. */
    static final int MAX_TRIES = 8;

    private final SequencedMap<BlobId, Set<ShardId>> waiting = new LinkedHashMap<>();
    private final SequencedSet<BlobId> hurried = new LinkedHashSet<>();
    private final Map<BlobId, Integer> tries = new HashMap<>();
    private int size;

    /** How many were news. */
    int add(List<Finding> findings) {
        int news = 0;
        for (Finding finding : findings) {
            if (size < MAX_HINTS && enqueue(finding.shard())) {
                news++;
            }
        }
        return news;
    }

    private boolean enqueue(ShardId shard) {
        boolean news = waiting.computeIfAbsent(shard.blob(), _ -> new HashSet<>(2)).add(shard);
        size += news ? 1 : 0;
        return news;
    }

    /** If it waits, it comes before all that are not hurried. */
    void hurry(BlobId blob) {
        if (waiting.containsKey(blob)) {
            hurried.add(blob);
        }
    }

    /** Takes at most so many blobs out: the hurried ones, then the oldest. */
    List<CheckedBlob> take(int blobs) {
        List<CheckedBlob> taken = new ArrayList<>();
        while (taken.size() < blobs && !waiting.isEmpty()) {
            BlobId blob = hurried.isEmpty() ? waiting.firstEntry().getKey() : hurried.removeFirst();
            List<ShardId> shards = List.copyOf(Objects.requireNonNull(waiting.remove(blob)));
            size -= shards.size();
            taken.add(new CheckedBlob(shards.getFirst().pg(), blob, shards.stream().map(ShardId::index).distinct().sorted().toList()));
        }
        return taken;
    }

    /** At the end of the line, whether or not there is room. */
    void addAgain(List<ShardId> shards) { shards.forEach(this::enqueue); }

    /** Its check has failed. False if that was the last try. */
    boolean mayRetry(CheckedBlob blob) {
        if (tries.merge(blob.blob(), 1, Integer::sum) >= MAX_TRIES) {
            forgetTries(blob);
            return false;
        }
        return true;
    }

    void forgetTries(CheckedBlob blob) { tries.remove(blob.blob()); }

    int size() { return size; }

    boolean has(ShardId shard) { return waiting.getOrDefault(shard.blob(), Set.of()).contains(shard); }

    void clear() {
        waiting.clear();
        hurried.clear();
        tries.clear();
        size = 0;
    }
}
