package io.objectio.standalone;

import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.LogPosition;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.raft.RaftMember.Life;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds metadata members whose disks are mounted elsewhere than at the last run, or that were being made anew when it ended. Another folder counts only if its own copy of the store file has the member where the
 * store has it: an earlier life, left on a disk that was given up, has it elsewhere, and several of those would be a majority that knows old names. Of those that count, and the
 * one at the noted path, the one with the latest log is taken: a new life that has not caught up must not hide what the last one knew.
 */
final class MovedMembers {
    private static final Logger log = LoggerFactory.getLogger(MovedMembers.class);
    private static final Comparator<Map.Entry<Path, Life>> LATER = Comparator.<Map.Entry<Path, Life>>comparingInt(
            one -> one.getValue().generation()).thenComparing(one -> last(one.getKey()))
            .thenComparingLong(one -> one.getValue().incarnation());

    private MovedMembers() {}

    /** The store with its members where they are now. data: DIR. */
    static StoreFile find(StoreFile store, Path data, List<Path> disks) {
        Map<Path, Life> lives = new LinkedHashMap<>();
        if (!store.members().isEmpty()) {
            Stream.concat(store.members().stream().map(StoreFile.Member::folder), disks.stream().map(MetadataCopies::folder)).distinct()
                    .forEach(folder -> life(folder).ifPresent(life -> lives.put(folder, life)));
        }
        StoreFile found = store;
        for (StoreFile.Member member : store.members()) {
            Path folder = lives.entrySet().stream().filter(one -> one.getValue().node().equals(member.node()))
                    .filter(one -> one.getKey().equals(member.folder()) || wasThere(one.getKey(), data, store, member))
                    .max(LATER.thenComparing(one -> one.getKey().equals(member.folder())))
                    .map(Map.Entry::getKey).orElse(member.folder());
            if (!folder.equals(member.folder())) {
                log.info("metadata member found at another path node={} before={} after={}", member.node(), member.folder(), folder);
                found = found.withMoved(member.node(), folder);
            }
        }
        return found;
    }

    static boolean holds(Path folder, NodeId node) { return life(folder).filter(life -> life.node().equals(node)).isPresent(); }

    /** Read from its log: after a power cut the link in its folder may say less. */
    static LogPosition last(Path folder) {
        try {
            return FolderCopy.lastOf(folder);
        } catch (IOException | StartRefused e) {
            log.warn("a metadata member's log cannot be read folder={}", folder, e);
            return LogPosition.NONE;
        }
    }

    private static Optional<Life> life(Path folder) {
        try {
            return RaftMember.inUse(folder) ? Optional.of(RaftMember.life(folder)) : Optional.empty();
        } catch (IOException | StartRefused e) {
            log.warn("a metadata member's folder cannot be read folder={} cause=\"{}\"", folder, e.getMessage());
            return Optional.empty();
        }
    }

    private static boolean wasThere(Path folder, Path data, StoreFile store, StoreFile.Member member) {
        try {
            Optional<StoreFile> copy = StoreFile.read(folder, data);
            return copy.filter(its -> its.cluster().equals(store.cluster()) && its.members().contains(member)).isPresent();
        } catch (IOException e) {
            log.warn("a copy of the store file cannot be read folder={} cause=\"{}\"", folder, e.getMessage());
            return false;
        }
    }
}
