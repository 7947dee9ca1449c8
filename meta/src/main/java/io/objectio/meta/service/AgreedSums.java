package io.objectio.meta.service;

import io.objectio.protocol.osd.OsdResponse.BlobSummed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The sums of a blob that has no commit to prove it by. Any k shards agree with what is made of them, also if one is wrong, and repair would then replace
 * the right ones. So where shards differ, k + 1 have to agree.
 */
final class AgreedSums {
    /** Sums the blob from the first k of these shards that can be read. */
    interface Summer<E extends Exception> {
        BlobSummed from(List<Integer> indexes) throws E;
    }

    private AgreedSums() {}

    /** crcs: of the shards that disks have, by index. Empty if they contradict each other, and nobody can say which is wrong. */
    static <E extends Exception> Optional<BlobSummed> of(SortedMap<Integer, Integer> crcs, int k, Summer<E> summer) throws E {
        List<Integer> all = List.copyOf(crcs.keySet());
        BlobSummed sums = summer.from(all);
        int needed = Math.min(all.size(), k + 1);
        for (int tries = 0; agreeing(crcs, sums) < needed; tries++) {
            if (tries == all.size() || all.size() <= k + 1) {
                return Optional.empty();
            }
            int doubted = all.get(tries);
            sums = summer.from(all.stream().filter(index -> index != doubted).toList());
        }
        return Optional.of(sums);
    }

    private static long agreeing(SortedMap<Integer, Integer> crcs, BlobSummed sums) {
        return crcs.entrySet().stream().filter(shard -> shard.getValue() == sums.shardCrcs().get(shard.getKey())).count();
    }
}
