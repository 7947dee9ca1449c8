package io.objectio.standalone;

import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.Joining;
import io.objectio.meta.MetaNode;
import io.objectio.meta.raft.Invitation;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import io.objectio.protocol.rpc.Rpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the metadata members while the store runs: one whose disk is gone or that has failed is stopped, starts again when its disk is back, and is
 * made anew on another disk after a while. So is one whose disk is FAILED or DRAINING, as that is going to be pulled, and one whose files have rotted.
 */
final class MembersCare implements AutoCloseable {
    /** A disk that is away for shorter comes back with its member. */
    private static final Duration REPLACE_AFTER = Duration.ofSeconds(10);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Logger log = LoggerFactory.getLogger(MembersCare.class);
    private static final LimitedLog limited = new LimitedLog(log);

    private final MetadataMembers group;
    private final MetadataDisks disks;
    private final Rpc rpc;
    private final Ticker ticker;
    private final ExecutorService threads;
    private final SystemScheduler scheduler = new SystemScheduler("metadata-members");
    /** What is done for a member now, on a thread of its own, as a disk may hang. */
    private final Map<NodeId, Future<?>> busy = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> lastRunning = new ConcurrentHashMap<>();
    /** Since when a member's disk is on its way out. */
    private final Map<NodeId, Long> leaving = new ConcurrentHashMap<>();
    /** Whose folder was not good enough to start from, or is to be left. */
    private final Set<NodeId> refused = ConcurrentHashMap.newKeySet();
    /** Where members are being made anew: two must not choose one disk. */
    private final Map<NodeId, Path> chosen = new ConcurrentHashMap<>();
    /** Where that failed; others are tried first. */
    private final Set<Path> useless = ConcurrentHashMap.newKeySet();
    /** Of the group, as long as the process lives. */
    private volatile int generation;
    private volatile boolean closing;

    MembersCare(MetadataMembers group, MetadataDisks disks, Rpc rpc, Ticker ticker, ExecutorService threads) {
        this.group = group;
        this.disks = disks;
        this.rpc = rpc;
        this.ticker = ticker;
        this.threads = threads;
    }

    /** Some of them run by now. */
    void begin() {
        generation = group.any().generation();
        scheduler.repeat(PERIOD, () -> group.all().forEach(this::look));
    }

    /** One has just failed. */
    void lookNow() {
        if (!closing) {
            scheduler.schedule(Duration.ZERO, () -> group.all().forEach(this::look));
        }
    }

    /** Quick: what takes time is done on a thread of the member. */
    private void look(MetadataMember member) {
        if (member.isWell()) {
            lastRunning.put(member.node(), ticker.nanos());
            if (hasToMove(member) && canSpare(member)) {
                leaving.remove(member.node());
                busy.put(member.node(), threads.submit(() -> leave(member)));
            } else if (isTheOnlyDamaged(member) && canSpare(member)) {
                log.warn("metadata member is damaged, and stopped to be made anew node={} folder={}", member.node(), member.folder());
                refused.add(member.node());
                busy.put(member.node(), threads.submit(() -> stop(member)));
            }
            return;
        }
        Future<?> before = busy.get(member.node());
        if (!closing && (before == null || before.isDone())) {
            busy.put(member.node(), threads.submit(() -> mend(member)));
        }
    }

    /** Beside another damaged one it stays: that one may come to lead, and could not give a newcomer all rows. */
    private boolean isTheOnlyDamaged(MetadataMember member) {
        return group.all().stream().filter(any -> any.running().flatMap(MetaNode::damage).isPresent()).toList().equals(List.of(member));
    }

    /** One at a time: one that is of no use anyway, or any while all are well. */
    private boolean canSpare(MetadataMember member) {
        if (closing || !busy.values().stream().allMatch(Future::isDone) || !group.all().stream().allMatch(MetadataMember::isWell)) {
            return false;
        }
        Set<String> healthy = group.anyRunning().map(MetaNode::healthyMembers).orElse(Set.of());
        return healthy.contains(member.node().name()) ? healthy.size() == group.all().size() : healthy.size() * 2 > group.all().size();
    }

    private boolean hasToMove(MetadataMember member) {
        if (staying().stream().map(MetadataCopies::folder).anyMatch(member.folder()::equals)) {
            leaving.remove(member.node());
            return false;
        }
        return ticker.nanos() - leaving.computeIfAbsent(member.node(), _ -> ticker.nanos()) > REPLACE_AFTER.toNanos();
    }

    private List<Path> staying() { return group.anyRunning().map(disks::staying).orElseGet(disks::all); }

    /** Only where a better place is free. Its folder stays as it is, and it starts there again should the others lose their majority before it is made anew. */
    private void leave(MetadataMember member) {
        if (!useless.containsAll(free(staying(), takenBeside(member)))) {
            log.info("metadata member leaves a disk that is going out of service node={} folder={}", member.node(), member.folder());
            refused.add(member.node());
            stop(member);
        }
    }

    /** On a disk that hangs it ends when that does, and keeps its folder locked until then. */
    private void stop(MetadataMember member) {
        try {
            threads.submit(member.detach()).get(REPLACE_AFTER.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            log.warn("metadata member has not stopped, and is left behind node={} folder={} cause={}", member.node(), member.folder(),
                    e.toString());
            useless.add(member.folder());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * With a majority at hand, what failed is made anew: it may have less on its disk than it believes. Without one its folder is all that there is, and
     * it starts there again, as it would with the process.
     */
    private void mend(MetadataMember member) {
        boolean majority = group.hasMajority();
        // Only a member that runs knows that the group has taken it out.
        boolean faulty = member.isFaulty();
        if (member.running().isPresent()) {
            log.warn("metadata member stopped node={} folder={} cause={}", member.node(), member.folder(),
                    faulty ? "it failed" : "its folder is gone or is another one");
            stop(member);
        }
        if (majority && faulty) {
            refused.add(member.node());
        }
        boolean late = ticker.nanos() - lastRunning.computeIfAbsent(member.node(), _ -> ticker.nanos()) > REPLACE_AFTER.toNanos();
        // Its disk is gone, and another one's is mounted there.
        boolean taken = group.all().stream().anyMatch(other -> other.running().isPresent() && other.folder().equals(member.folder()));
        try {
            if (!refused.contains(member.node()) && !taken && member.isThere() && MembersStart.generation(member) == generation) {
                refused.add(member.node());
                member.start(group.config(member, member.folder(), new Begin.Not()));
                refused.remove(member.node());
                log.info("metadata member is back node={} folder={}", member.node(), member.folder());
            } else if (late && majority) {
                renew(member);
                refused.remove(member.node());
            } else if (late) {
                refused.remove(member.node());
                lastRunning.remove(member.node());
            }
        } catch (StartRefused | IOException e) {
            limited.warn("metadata member does not start node={} folder={}", member.node(), member.folder(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            limited.error("metadata member cannot be mended, it is tried again node={} folder={}", member.node(), member.folder(), e);
        }
    }

    /** Makes the member anew on a disk that has none, with the next count of its lives; it catches up before it votes. */
    private void renew(MetadataMember member) throws StartRefused, IOException, InterruptedException {
        Optional<Path> folder = choose(member);
        if (folder.isEmpty()) {
            return;
        }
        useless.add(folder.get());
        List<String> others = group.addresses().stream().filter(address -> !address.endsWith(":" + member.node())).toList();
        try (Joining joining = new Joining(rpc, others, ticker)) {
            Invitation invitation = joining.invitation(member.node());
            // Only now is it sure that the names are elsewhere.
            if (RaftMember.inUse(folder.get())) {
                RaftMember.putAside(folder.get(), invitation.cluster());
            }
            // Of another member's time here: MovedMembers must not take it for this one's word.
            Files.deleteIfExists(StoreFile.in(folder.get()));
            MetaNode node = member.start(group.config(member, folder.get(), new Begin.AsNewcomer(invitation)));
            // The group counts it before its place is noted. Should the process end in between, MovedMembers finds it by this copy.
            group.keepStoreFile(member);
            joining.join(group.peer(member), invitation.incarnation(), () -> node.isMember() || !member.works());
            if (!node.isMember()) {
                throw new IOException("it has failed, or its folder has gone, before it had caught up");
            }
        }
        useless.remove(folder.get());
        group.moved(member);
        log.info("metadata member made anew node={} folder={}", member.node(), folder.get());
    }

    /** A folder for it on a disk without a member: one that stays, and on a device without a member, if there is any. Its own disk is as good if it works. */
    private synchronized Optional<Path> choose(MetadataMember member) {
        Set<Path> taken = takenBeside(member);
        List<Path> best = free(staying(), taken);
        List<Path> folders = useless.containsAll(best) ? free(disks.all(), taken) : best;
        if (useless.containsAll(folders)) {
            useless.clear();
            if (!folders.isEmpty()) {
                // All were tried in vain, and each try takes a change of the group: should this one fail too, the next waits as the first did.
                lastRunning.put(member.node(), ticker.nanos());
            }
        }
        Optional<Path> folder = Devices.spread(folders, taken.stream().map(Devices::of).toList(), Devices::of).stream()
                .filter(free -> !useless.contains(free)).findFirst();
        folder.ifPresent(free -> chosen.put(member.node(), free));
        return folder;
    }

    private Set<Path> takenBeside(MetadataMember member) {
        Set<Path> taken = new HashSet<>();
        for (MetadataMember other : group.all()) {
            if (!other.equals(member)) {
                taken.add(other.folder());
                Optional.ofNullable(chosen.get(other.node())).ifPresent(taken::add);
            }
        }
        return taken;
    }

    /** Never where a disk that was mounted late has metadata of a later group or another cluster: that may be all there is of it. */
    private List<Path> free(List<Path> disks, Set<Path> taken) {
        return disks.stream().filter(MetadataDisks::isThere).map(MetadataCopies::folder).filter(folder -> !taken.contains(folder))
                .filter(folder -> MetadataCopies.find(folder)
                        .filter(found -> found.generation() > generation || !found.cluster().equals(group.cluster())).isEmpty())
                .toList();
    }

    @Override
    public void close() {
        closing = true;
        scheduler.close();
        busy.values().forEach(task -> task.cancel(true));
    }
}
