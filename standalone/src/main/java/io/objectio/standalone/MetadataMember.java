package io.objectio.standalone;

import io.objectio.common.files.FileLookup;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.FaultHandler;
import io.objectio.common.lifecycle.HaltingFaultHandler;
import io.objectio.common.lifecycle.Resources;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.lifecycle.UsualPriority;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.MetaConfig;
import io.objectio.meta.MetaNode;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.service.MetaService;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import io.objectio.protocol.rpc.memory.MemoryRpc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One metadata member in this process: the node that runs in a folder, reached by everybody as local:NAME. It may be stopped, and started again there or
 * in another folder; one thread at a time does that. What a broken invariant does to it is said by who made it.
 */
final class MetadataMember {
    private static final Logger log = LoggerFactory.getLogger(MetadataMember.class);
    private static final int MAX_CONCURRENT = 16_384;
    private static final int MAX_PENDING = 65_536;

    /** What the members of a process share. */
    record Surroundings(MemoryNetwork network, Clock clock, Ticker ticker, Scheduler scheduler, RandomSource random, MetadataDisks disks) {
        Rpc rpc(NodeId node) { return new MemoryRpc(network, RpcPeer.Role.META, node.name(), ticker, scheduler, MAX_PENDING); }
    }

    /** folderKey: device and inode of the folder in which it was started. */
    private record Running(MetaNode node, Resources resources, Optional<Object> folderKey) {}

    /** WAS_AWAY: it has ended for a file that was gone with its whole folder, and has lost nothing by that. */
    private enum Health {
        WELL, WAS_AWAY, FAILED
    }

    private final NodeId node;
    private final int raftPort;
    private final Surroundings around;
    private final Optional<FaultHandler> faults;
    private final Runnable onFault;
    private volatile Path folder;
    private volatile Optional<Running> running = Optional.empty();
    /** One for each start: what was left behind on a hung disk may fail much later. */
    private volatile AtomicReference<Health> health = new AtomicReference<>(Health.WELL);

    /** The only one: a fault ends the process, as the names are out of reach with it. */
    static MetadataMember alone(NodeId node, int raftPort, Path folder, Surroundings around) {
        return new MetadataMember(node, raftPort, folder, around, () -> {}, new HaltingFaultHandler());
    }

    /** One of several: a fault is said to whoever made it, who stops it while the others go on. */
    static MetadataMember ofGroup(NodeId node, int raftPort, Path folder, Surroundings around, Runnable onFault) {
        return new MetadataMember(node, raftPort, folder, around, onFault, null);
    }

    private MetadataMember(NodeId node, int raftPort, Path folder, Surroundings around, Runnable onFault, @Nullable FaultHandler faults) {
        this.node = node;
        this.raftPort = raftPort;
        this.folder = folder;
        this.around = around;
        this.onFault = onFault;
        this.faults = Optional.ofNullable(faults);
    }

    private FaultHandler noting(AtomicReference<Health> ofThisStart, Path where) {
        return (what, cause) -> {
            boolean away = cause.getCause() instanceof NoSuchFileException && !RaftMember.inUse(where);
            ofThisStart.compareAndSet(Health.WELL, away ? Health.WAS_AWAY : Health.FAILED);
            if (ofThisStart.get() == Health.FAILED) {
                log.error("a metadata member has failed and is going to be stopped node={} folder={} cause={}", node, where, what, cause);
            }
            onFault.run();
        };
    }

    NodeId node() { return node; }

    int raftPort() { return raftPort; }

    Path folder() { return folder; }

    /** The node, while it runs. */
    Optional<MetaNode> running() { return running.map(Running::node); }

    /** Has it failed since it was started, or is this life of it none of the group's? */
    boolean isFaulty() {
        return health.get() == Health.FAILED || running().filter(made -> !made.isMember() || made.isRemoved()).isPresent();
    }

    boolean isWell() { return works() && !isFaulty(); }

    /** In the group or not. Not where another disk has taken the path: the member would go on among that one's files. */
    boolean works() {
        return running.filter(now -> now.folderKey().equals(folderKey())).isPresent() && health.get() == Health.WELL && isThere();
    }

    private Optional<Object> folderKey() {
        try {
            return FileLookup.key(folder);
        } catch (IOException e) {
            log.debug("no folder node={} folder={} cause={}", node, folder, e.toString());
            return Optional.empty();
        }
    }

    /** Does the folder hold a member? Not where its disk is gone. */
    boolean isThere() { return RaftMember.inUse(folder); }

    /** The configuration says in which folder; returns when Raft runs. */
    MetaNode start(MetaConfig config) throws StartRefused, IOException, InterruptedException {
        Resources resources = new Resources();
        boolean started = false;
        health = new AtomicReference<>(Health.WELL);
        folder = config.directory();
        try {
            Rpc rpc = resources.add("rpc of " + node, around.rpc(node));
            MetaNode made = new MetaNode(config,
                    new MetaService.Surroundings(rpc, around.clock(), around.ticker(), around.scheduler(), around.random(),
                            faults.orElse(noting(health, folder)), around.disks()::needed));
            made.start();
            resources.add("metadata node", made);
            ExecutorService executor = resources.add(node + " executor",
                    UsualPriority.singleThread(node + "-rpc"));
            resources.add(node + " server", around.network().serve(node.name(), made.handler(), executor, MAX_CONCURRENT));
            running = Optional.of(new Running(made, resources, folderKey()));
            around.disks().runsIn(node, folder);
            started = true;
            return made;
        } finally {
            if (!started) {
                resources.close();
            }
        }
    }

    /** It does not count as running from here on. The answer closes it, and may hang with the disk. */
    Runnable detach() {
        Optional<Running> now = running;
        running = Optional.empty();
        around.disks().stopped(node);
        return () -> now.ifPresent(member -> member.resources().close());
    }
}
