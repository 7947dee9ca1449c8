package io.objectio.standalone;

import ch.qos.logback.classic.Level;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.MetaConfig;
import io.objectio.meta.MetaNode;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import io.objectio.meta.raft.RaftMemberConfig.Peer;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata members of this process: one in DIR/meta, or three or five, each on another disk of shards, so that as many disks may be lost at once as
 * shards may. {@link MembersStart} begins with them, {@link MembersCare} looks after them.
 */
final class MetadataMembers implements AutoCloseable {
    private static final Duration STOP = Duration.ofSeconds(30);
    /** Less than the others wait before they elect a new one. */
    private static final Duration LEADER_FIRST = Duration.ofMillis(200);
    private static final Logger log = LoggerFactory.getLogger(MetadataMembers.class);

    /** Makes a configuration out of what differs between members. */
    interface Maker {
        MetaConfig config(Peer self, Path folder, int raftPort, Begin begin);
    }

    private final StandaloneConfig config;
    private final DataDirectory directory;
    private final Roster roster;
    private final Maker maker;
    private final List<MetadataMember> members;
    private final MembersCare care;
    private final Map<Path, Object> storeFileLocks = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors
            .newThreadPerTaskExecutor(Thread.ofPlatform().name("metadata-member-", 0).daemon().factory());

    /** rpc: asks the members from outside. */
    MetadataMembers(StandaloneConfig config, DataDirectory directory, Roster roster, Maker maker, Rpc rpc,
            MetadataMember.Surroundings around) {
        this.config = config;
        this.directory = directory;
        this.roster = roster;
        this.maker = maker;
        this.care = new MembersCare(this, around.disks(), rpc, around.ticker(), threads);
        List<StoreFile.Member> known = roster.store().members();
        this.members = known.isEmpty()
                ? List.of(MetadataMember.alone(new NodeId("meta1"), config.raftPort(), config.meta(), around))
                : known.stream()
                        .map(member -> MetadataMember.ofGroup(member.node(), member.raftPort(), member.folder(), around, care::lookNow))
                        .toList();
    }

    ClusterId cluster() { return roster.store().cluster(); }

    boolean alone() { return members.size() == 1; }

    List<MetadataMember> all() { return members; }

    List<String> addresses() { return members.stream().map(member -> MemoryNetwork.SCHEME + member.node()).toList(); }

    /** One that runs, if there is any; best the leader, which is never behind and alone knows of damage that was reported. */
    Optional<MetaNode> anyRunning() {
        return members.stream().flatMap(member -> member.running().stream()).max(Comparator.comparing(MetaNode::leading));
    }

    MetaNode any() { return anyRunning().orElseThrow(() -> new IllegalStateException("no metadata member runs")); }

    /** Do enough run to know all names? After a recovery the group is one of them, until the others are made anew. */
    boolean hasMajority() {
        List<MetaNode> well = members.stream().filter(MetadataMember::isWell).flatMap(member -> member.running().stream()).toList();
        return well.size() * 2 > well.stream().mapToInt(MetaNode::groupSize).max().orElse(0);
    }

    List<Integer> ports() { return members.stream().map(MetadataMember::raftPort).toList(); }

    Peer peer(MetadataMember member) {
        return new Peer(member.node(), "127.0.0.1:" + member.raftPort(), MemoryNetwork.SCHEME + member.node());
    }

    MetaConfig config(MetadataMember member, Path folder, Begin begin) {
        return maker.config(peer(member), folder, member.raftPort(), begin);
    }

    /** Starts them; returns when one is ready, which a majority has to be for. */
    void start() throws StartRefused, IOException, InterruptedException {
        if (alone()) {
            MetadataMember only = members.getFirst();
            Begin asGroup = new Begin.AsGroup(List.of(peer(only)), Optional.empty());
            List<Path> copies = roster.metadata().stream().map(FolderCopy.Found::folder).toList();
            Optional<Begin.AsSurvivor> survivor = LeftBehind.check(MembersStart.generation(only), roster, config).or(config::survivor);
            only.start(config(only, only.folder(), survivor.<Begin>map(begin -> begin).orElse(asGroup)).withCopies(copies));
        } else {
            new MembersStart(this, config, roster, threads).run();
            // Only now: a start that is refused leaves the places of members as they were.
            for (MetadataMember member : members) {
                directory.moved(member.node(), member.folder());
            }
            if (roster.store().formed()) {
                keepStoreFiles();
            }
            care.begin();
        }
        List<CompletableFuture<Void>> ready = members.stream().flatMap(member -> member.running().stream()).map(MetaNode::whenReady)
                .toList();
        Standalone.await(firstReady(ready), "the metadata service to be ready",
                () -> whyNotReady(anyRunning().filter(MetaNode::leading).isPresent(),
                        members.stream().filter(member -> member.running().isEmpty()).map(MetadataMember::folder).toList()));
    }

    /** Of a start that found a majority. missing: folders of the members that do not run. */
    static Optional<String> whyNotReady(boolean hasLeader, List<Path> missing) {
        return hasLeader || missing.isEmpty()
                ? Optional.empty()
                : Optional.of("Its members elect no leader without those in " + missing
                        + ", perhaps as one that was made anew just before the store ended has no vote yet."
                        + " Bring one of these disks back; if all are lost, docs/standalone.md says how to go on.");
    }

    /** Fails only when all have: one that the group has taken out is stopped at once, often before the others have a leader. */
    static CompletableFuture<Void> firstReady(List<CompletableFuture<Void>> members) {
        CompletableFuture<Void> first = new CompletableFuture<>();
        CompletableFuture<Boolean> _ = CompletableFuture
                .allOf(members.stream().map(member -> member.thenRun(() -> first.complete(null))).toArray(CompletableFuture[]::new))
                .handle((_, failure) -> failure != null && first.completeExceptionally(failure));
        return first;
    }

    /** Remembers the store beside each member, for the case that DIR is lost. Waits for no disk. */
    void keepStoreFiles() {
        members.stream().filter(member -> !alone() && member.running().isPresent())
                .forEach(member -> threads.execute(() -> {
                    try {
                        keepStoreFile(member);
                    } catch (IOException e) {
                        log.warn("the store file is not kept beside this metadata member folder={}", member.folder(), e);
                    }
                }));
    }

    /** Waits for that member's disk. */
    void keepStoreFile(MetadataMember member) throws IOException {
        Path folder = member.folder();
        synchronized (storeFileLocks.computeIfAbsent(folder, _ -> new Object())) {
            directory.copyTo(folder);
        }
    }

    /** The member lives in another folder from here on. */
    void moved(MetadataMember member) throws IOException {
        directory.moved(member.node(), member.folder());
        keepStoreFiles();
    }

    /** Members that stop together lose each other, and Ratis would warn of each connection, with stack traces. What it says of their files stays. */
    private static void endWarningsOfConnections() {
        if (LoggerFactory.getLogger("org.apache.ratis.grpc") instanceof ch.qos.logback.classic.Logger grpc && grpc.isWarnEnabled()) {
            grpc.setLevel(Level.ERROR);
        }
    }

    /** It has nobody to hand over to, and a follower that closes would log an error for each entry that it is still sent. */
    private void stopLeader() {
        members.forEach(member -> member.running().ifPresent(MetaNode::groupStops));
        members.stream().filter(member -> member.running().filter(MetaNode::leading).isPresent()).findFirst()
                .ifPresent(leader -> CompletableFuture.runAsync(leader.detach(), threads)
                        .completeOnTimeout(null, LEADER_FIRST.toMillis(), TimeUnit.MILLISECONDS).join());
    }

    /** The leader, then the others at once: none waits for a disk that hangs under another. For the end of the process. */
    @Override
    public void close() {
        care.close();
        if (!alone()) {
            endWarningsOfConnections();
            stopLeader();
        }
        members.forEach(member -> threads.execute(member.detach()));
        threads.shutdown();
        try {
            if (!threads.awaitTermination(STOP.toSeconds(), TimeUnit.SECONDS)) {
                log.warn("metadata members have not stopped in {} s", STOP.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
