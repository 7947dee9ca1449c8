package io.objectio.standalone;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.meta.MetaNode;
import io.objectio.osd.OsdNode;
import io.objectio.osd.disk.SuperblockStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;

/** The disks on which members and copies of the metadata may lie: those of this start, as operators add and remove them. Any thread. */
final class MetadataDisks implements OsdNode.PathKeeper {
    private final OsdNode.PathKeeper keeper;
    /** Not the map's paths: in a store that was copied, those are the original's until the OSDs have registered. */
    private final Set<Path> disks = new CopyOnWriteArraySet<>();
    private final Map<Path, NodeId> membersByFolder = new ConcurrentHashMap<>();

    /** keeper: remembers the changes for the next start. */
    MetadataDisks(Roster roster, OsdNode.PathKeeper keeper) {
        this.keeper = keeper;
        roster.disks().forEach(disk -> disks.add(disk.path()));
    }

    @Override
    public void added(OsdId osd, Path path) throws IOException {
        keeper.added(osd, path);
        disks.add(path);
    }

    @Override
    public void removed(OsdId osd, Path path) throws IOException {
        keeper.removed(osd, path);
        disks.remove(path);
    }

    List<Path> all() { return List.copyOf(disks); }

    /** Without those that this node knows as FAILED or DRAINING: somebody is going to pull them. */
    List<Path> staying(MetaNode node) {
        Set<Path> leaving = inState(node, DiskState.FAILED, DiskState.DRAINING);
        return disks.stream().filter(disk -> !leaving.contains(disk)).toList();
    }

    /** Where the map has a disk in one of these states. */
    static Set<Path> inState(MetaNode node, DiskState... states) {
        return node.disks().stream().filter(disk -> List.of(states).contains(disk.state())).map(disk -> Path.of(disk.path()))
                .collect(Collectors.toSet());
    }

    /** A directory whose disk is not mounted exists, too, and must not get metadata. May hang with the disk. */
    static boolean isThere(Path disk) {
        return Files.exists(disk.resolve(SuperblockStore.FILE_A));
    }

    void runsIn(NodeId member, Path folder) { membersByFolder.put(folder, member); }

    void stopped(NodeId member) { membersByFolder.values().remove(member); }

    /** Why the disk must not be removed yet, for people. */
    Optional<String> needed(DiskRow disk) {
        return Optional.ofNullable(membersByFolder.get(MetadataCopies.folder(Path.of(disk.path()))))
                .map(member -> "metadata member " + member
                        + " still runs on " + disk.path()
                        + ": members move by themselves, one at a time while all are healthy (meta status); try again in a minute");
    }
}
