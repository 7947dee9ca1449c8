package io.objectio.meta;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.files.FileErrors;
import io.objectio.common.id.ClusterId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.meta.command.LogEntryCodec;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.raft.LogPosition;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.service.FirstStart;
import io.objectio.meta.service.MetaReplica;
import io.objectio.meta.service.MetaService;
import io.objectio.meta.service.ShownDisks;
import io.objectio.meta.store.RocksMemory;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.RpcHandler;
import io.objectio.protocol.rpc.handshake.Credential;
import io.objectio.protocol.rpc.handshake.CredentialLookup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A metadata node in a process: the Raft member with its state, and the service on top. Whoever embeds it serves {@link #handler} and closes
 * that server before this.
 *
 * <p>Start: store memory, Raft member (which judges the disk first), service. Close: the reverse.
 */
public final class MetaNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MetaNode.class);

    private record Running(RocksMemory memory, RaftMember<MutationAnswer> member, MetaService service) {}

    private final MetaConfig config;
    private final MetaService.Surroundings around;
    private volatile Optional<Running> running = Optional.empty();

    /** The rpc in around asks OSDs and other metadata nodes; it stays the caller's to close. */
    public MetaNode(MetaConfig config, MetaService.Surroundings around) {
        this.config = config;
        this.around = around;
    }

    /**
     * Starts the node; returns when Raft runs. A first start makes the cluster, a later one finds everything.
     *
     * @throws StartRefused if what is on disk must not be used, or the port is taken; nothing was changed
     */
    public void start() throws StartRefused, IOException, InterruptedException {
        RocksMemory memory = new RocksMemory(config.storeBytes());
        boolean started = false;
        MetaReplica.Opener opener = new MetaReplica.Opener(memory);
        RaftMember<MutationAnswer> member = new RaftMember<>(config.member(), opener, LogEntryCodec::join, around.faults(), around.ticker(),
                around.random());
        try {
            member.start();
            started = true;
        } catch (IOException e) {
            throw new IOException("the metadata in " + config.directory() + " could not be opened: " + FileErrors.reason(e)
                    + ". Look at that disk (dmesg, df), then start again", e);
        } finally {
            if (!started) {
                memory.close();
            }
        }
        MetaService service = new MetaService(config.service(), member, opener, new FirstStart(member.cluster(), config.administrator()),
                around);
        service.start();
        running = Optional.of(new Running(memory, member, service));
        log.info("metadata node started node={} cluster={} members={} directory={}", config.node(), member.cluster(),
                member.status().members().size(),
                config.directory());
    }

    private Running running() { return running.orElseThrow(() -> new IllegalStateException("the metadata node is not started")); }

    /** Ends when the node serves: it leads and the cluster is made, or it follows a leader and has caught up. */
    public CompletableFuture<Void> whenReady() {
        Running now = running();
        return now.member().whenReady().thenCompose(_ -> now.service().whenInitialised());
    }

    public RpcHandler handler() { return running().service(); }

    /** The account of an access key, from memory: what a handshake with a CLI needs. */
    public Optional<Account> account(String accessKey) {
        return running().service().account(accessKey);
    }

    /** What command lines must prove: the secret key of an account, and only an administrator comes in. */
    public CredentialLookup clients() {
        return (_, accessKey) -> account(accessKey).map(account -> {
            byte[] secret = account.secretKey().getBytes(StandardCharsets.UTF_8);
            return account.policy() == Account.Policy.ADMIN ? Credential.allowed(secret) : Credential.notAllowed(secret);
        });
    }

    /** What keeps this node from serving; empty when nothing does. */
    List<String> obstacles() {
        if (!isMember()) {
            return List.of("not-a-member-yet");
        }
        if (running().member().status().leader().isEmpty()) {
            return List.of("no-leader");
        }
        return whenReady().isDone() ? List.of() : List.of("catching-up");
    }

    /** In the group, as far as it knows. */
    public boolean isMember() { return running.filter(now -> now.member().isMember()).isPresent(); }

    /** Was it in the group, and is not any more? */
    public boolean isRemoved() {
        return running.isPresent() && running().member().isRemoved();
    }

    public int generation() { return running().member().self().generation(); }

    int incarnation() { return running().member().incarnation(); }

    public ClusterId cluster() { return running().member().cluster(); }

    /** Shows how whole the objects are, as the state of that node has it; once for each registry. */
    public static void register(MetricsRegistry metrics, Supplier<Optional<MetaNode>> node) {
        MetaMetrics.register(metrics, () -> node.get().flatMap(found -> found.running).map(Running::service)
                .filter(service -> service.whenInitialised().isDone()));
        metrics.gauge("objectio_metadata_leading", "Whether this metadata node leads, with a majority behind it (1), or not (0)",
                sample -> sample.is(node.get().filter(MetaNode::leading).isPresent() ? 1 : 0));
        metrics.gauge("objectio_metadata_members",
                "Members of the metadata group that answer and write, and the others; from the leader alone",
                sample -> node.get().filter(MetaNode::leading).ifPresent(leader -> {
                    int healthy = leader.healthyMembers().size();
                    sample.is(healthy, "healthy");
                    sample.is(leader.groupSize() - healthy, "unhealthy");
                }), "state");
        metrics.gauge("objectio_metadata_damaged", "Whether the scrub has found a damaged file of this metadata node (1) or not (0)",
                sample -> node.get().flatMap(found -> found.running)
                        .ifPresent(now -> sample.is(now.member().damage().isPresent() ? 1 : 0)));
    }

    /** Does this node lead, with everything applied and a majority behind it? */
    public boolean leading() {
        return running.filter(now -> now.member().leading()).isPresent();
    }

    /** Makes copies of this node's folder; of use also after it was closed. */
    public FolderCopy folderCopy() {
        return running().member().folderCopy();
    }

    /** As it is applied here, without those that were replaced; none while the node does not run. */
    public List<DiskRow> disks() {
        return running.flatMap(now -> now.service().map()).map(ShownDisks::of).orElse(List.of());
    }

    /** All that it calls when it leads: the members and the OSDs. Reads its disk. */
    Stream<String> addressesOfALeader() {
        return running.filter(now -> now.service().whenInitialised().isDone()).stream()
                .flatMap(now -> Stream.concat(now.member().addresses().stream(),
                        now.service().map().stream().flatMap(map -> map.osds().stream()).map(OsdRow::address)));
    }

    /** How many members the group has, as far as it knows; 0 while the node does not run. */
    public int groupSize() {
        return running.map(now -> now.member().peers().size()).orElse(0);
    }

    /** The members that answer and write; none unless this one leads. */
    public Set<String> healthyMembers() {
        return running.filter(now -> now.member().leading()).stream().flatMap(now -> now.member().status().members().stream())
                .filter(GroupStatus.Member::healthy).map(GroupStatus.Member::node).collect(Collectors.toSet());
    }

    /** What the scrub has found in its files, for people. Reads nothing. */
    public Optional<String> damage() {
        return running.flatMap(now -> now.member().damage());
    }

    /** The last entry of its log. */
    public LogPosition last() { return running().member().self().last(); }

    /** Takes a checkpoint now; copies begin with one. */
    public CompletableFuture<Long> checkpoint() {
        return running().member().checkpoint();
    }

    /** All nodes are about to be closed: {@link #close} looks for no successor. */
    public void groupStops() {
        running.ifPresent(now -> now.member().groupStops());
    }

    @Override
    public void close() throws IOException {
        if (running.isEmpty()) {
            return;
        }
        Running now = running.get();
        running = Optional.empty();
        now.service().close();
        try {
            now.member().close();
        } finally {
            now.memory().close();
        }
        log.info("metadata node stopped node={}", config.node());
    }
}
