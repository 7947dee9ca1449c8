package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The members' digests after one log entry, and who is right by them: a majority of the whole group, of which the leader is one voice like any other. Pure.
 *
 * @param digests by node, of those that told theirs
 * @param silent  by node, why it did not
 */
record DigestTally(long index, Map<String, Bytes> digests, Map<String, String> silent) {
    DigestTally {
        digests = Map.copyOf(digests);
        silent = Map.copyOf(silent);
    }

    /** The nodes that agree, by name; none unless they are most of the group. */
    List<String> majority() {
        return digests.keySet().stream().map(node -> compared(node, true))
                .filter(alike -> alike.size() * 2 > digests.size() + silent.size()).findAny().orElse(List.of());
    }

    /** For people, to follow the node's name; empty if nothing speaks against it. The difference may be older than the index. */
    Optional<String> finding(String node) {
        List<String> majority = majority();
        if (!digests.containsKey(node) || majority.contains(node) || compared(node, false).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("differs at log index " + index + " from " + (majority.isEmpty()
                ? String.join(" and ", compared(node, false)) + ", and no majority tells which is right"
                : String.join(" and ", majority) + ", which agree"));
    }

    /** As if those had not told theirs. */
    DigestTally without(Set<String> nodes) {
        Map<String, Bytes> counted = new HashMap<>(digests);
        Map<String, String> others = new HashMap<>(silent);
        nodes.stream().filter(digests::containsKey).forEach(node -> others.put(node, "it was outvoted"));
        counted.keySet().removeAll(nodes);
        return new DigestTally(index, counted, others);
    }

    private List<String> compared(String node, boolean equal) {
        return digests.entrySet().stream().filter(one -> Objects.equals(one.getValue(), digests.get(node)) == equal).map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
