package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.GroupLoss;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.Volume;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands repair work out. What there is to do is read from the state each time, and what readers have complained of once in a term. Who does it and what failed
 * a moment ago is in this leader's memory, and nothing is lost with it but time.
 *
 * <p>Order: what an operator waits for, then the candidates of {@link RepairOrder} with findings between them by their spares, then passes.
 * Threads: any, under its lock; nothing waits in it.
 */
final class RepairDesk {
    private static final Logger log = LoggerFactory.getLogger(RepairDesk.class);
    private static final LimitedLog limited = new LimitedLog(log);
    /** The candidates are looked up anew after this: a worker asks several times a second. */
    private static final long LOOK_AGAIN_NANOS = Duration.ofMillis(200).toNanos();
    private static final int MAX_TASKS = 64;

    private final LongSupplier currentTerm;
    private final BooleanSupplier leads;
    private final StateCache cache;
    private final Ticker ticker;
    private final RepairLeases leases = new RepairLeases();
    private final CheckDesk checks;
    private final RepairRates rates = new RepairRates();
    private final Map<RepairOrder.Work, Long> firstSeen = new HashMap<>();
    private List<RepairOrder.Candidate> candidates = List.of();
    private Optional<Epoch> lookedAtEpoch = Optional.empty();
    private long lookedAt = Long.MIN_VALUE;
    private long lookedAtIndex;
    private long queueOfRows;
    private long term = -1;
    private int lastShape;

    /** submit: to the log; afterAnswer: may wait for the lock. */
    RepairDesk(LongSupplier currentTerm, BooleanSupplier leads, Function<Command, CompletableFuture<MutationAnswer>> submit,
            Executor afterAnswer,
            StateCache cache, Ticker ticker) {
        this.currentTerm = currentTerm;
        this.leads = leads;
        this.checks = new CheckDesk(leases, cache, submit, task -> afterAnswer.execute(() -> locked(task)));
        this.cache = cache;
        this.ticker = ticker;
    }

    private synchronized void locked(Runnable task) { task.run(); }

    /** Takes a worker's report and gives it work. */
    synchronized MetaResponse.RepairLeased lease(MetaReader reader, MetaRequest.LeaseRepair request) {
        long now = ticker.nanos();
        reign();
        rates.report(request.worker(), request.figures(), now);
        request.ended().forEach(ended -> end(reader, ended, request.worker(), now));
        List<Long> unknown = request.held().stream().filter(lease -> !leases.renew(lease, request.worker(), now)).toList();
        leases.forgotten(request.worker(), request.held()).forEach(lease -> takeBack(reader, lease));
        if (request.want() == MetaRequest.LeaseRepair.LEAVING) {
            rates.left(request.worker());
        }
        expire(reader);
        RepairSettings settings = reader.repairSettings();
        rates.limitIs(settings.bytesPerSecond());
        checks.keepPasses(settings, now);
        keepFindings(reader);
        ClusterMap map = look(reader, now);
        checks.wake(reader, map, now);
        List<RepairTask> tasks = settings.paused()
                ? List.of()
                : grant(reader, map, settings, request.worker(), Math.clamp(request.want(), 0, MAX_TASKS), now);
        return new MetaResponse.RepairLeased(map.epoch(), tasks, unknown,
                new MetaResponse.RepairLimits(settings.paused(), share(settings.bytesPerSecond(), request.worker())));
    }

    /** Takes back what silent workers have; also where no other asks for work. */
    synchronized void expire(MetaReader reader) {
        leases.expire(ticker.nanos()).forEach(lease -> {
            log.warn("repair lease ran out, its worker is silent worker={} {}", lease.worker(), named(lease.subject()));
            takeBack(reader, lease);
        });
    }

    /** Also where no worker asks for work. reader: opened while this node led. */
    synchronized void keepFindings(MetaReader reader) {
        if (leads.getAsBoolean()) {
            checks.keepFindings(reader, cache.map(reader));
        }
    }

    /** An operator's limit is for all workers together: each that has work gets the same part of it. */
    private long share(long bytesPerSecond, NodeId worker) {
        long working = Stream.concat(Stream.of(worker), leases.active().stream().map(RepairLeases.Lease::worker)).distinct().count();
        return bytesPerSecond == 0 ? 0 : Math.max(1, bytesPerSecond / working);
    }

    /** May a worker be about to bring shards of the group somewhere? */
    synchronized boolean repairing(PgId pg) {
        return leases.active().stream().anyMatch(lease -> switch (lease.subject()) {
            case RepairLeases.Subject.Group(var work) -> work.pg().equals(pg);
            case RepairLeases.Subject.Checks(var number) -> checks.concerns(number, pg);
        });
    }

    synchronized int findings(ClusterMap map, List<Finding> found) {
        reign();
        return checks.report(map, found);
    }

    /** Has a worker look at these blobs before anything else. */
    synchronized CompletableFuture<List<RepairReport.Shard>> check(List<CheckedBlob> blobs) {
        reign();
        return checks.ask(blobs);
    }

    // ---- figures for operators

    /** Repair managers that were heard of lately. */
    synchronized int workers() { return rates.workers(ticker.nanos()); }

    synchronized List<Finding> openFindings(MetaReader reader) {
        reign();
        return checks.openFindings(reader);
    }

    /** What people are told is missing, judged by that map. Reads the rows of each open finding, outside the lock. */
    Counts health(MetaReader reader, ClusterMap map) {
        return reader.health(map, openFindings(reader));
    }

    /** What the queue looks like to people, at one moment. checked: groups of which findings are being looked at. */
    record View(List<RepairOrder.Candidate> candidates, Map<RepairOrder.Work, NodeId> active, Map<RepairOrder.Work, String> waiting,
            int findings, Optional<String> findingsRest, int workers, long inFlight, long completed, Set<PgId> checked,
            Optional<String> pace, Optional<RepairLeases.Overdue> overdue,
            RepairRates.Sums speed, List<PassesUnderWay.Seen> passes) {}

    synchronized View view(MetaReader reader) {
        long now = ticker.nanos();
        reign();
        keepFindings(reader);
        lookedAt = Long.MIN_VALUE;
        look(reader, now);
        Map<RepairOrder.Work, NodeId> active = new HashMap<>();
        for (RepairLeases.Lease lease : leases.active()) {
            if (lease.subject() instanceof RepairLeases.Subject.Group(var work)) {
                active.put(work, lease.worker());
            }
        }
        Map<RepairOrder.Work, String> waiting = new HashMap<>();
        candidates.forEach(candidate -> whyItWaits(candidate, now).ifPresent(why -> waiting.put(candidate.work(), why)));
        return new View(candidates, active, waiting, checks.open().size(), checks.open().whyResting(), rates.workers(now),
                rates.inFlight(now),
                rates.completed(), checks.groupsOfFindings(), rates.pace(now), leases.overdue(now), rates.speed(now),
                checks.passes(reader.repairSettings()));
    }

    /** Empty while nothing goes on: then there is no end in sight. */
    synchronized Optional<Long> etaSeconds(Volume left) {
        long now = ticker.nanos();
        boolean allWait = candidates.stream().allMatch(one -> whyItWaits(one, now).isPresent());
        return allWait && checks.idle() ? Optional.empty() : rates.etaSeconds(left, now);
    }

    /** Objects that lack shards and that k good ones are known of. */
    static long queue(Counts counts) {
        return counts.missing().stream().skip(1).mapToLong(Long::longValue).sum();
    }

    // ---- inside

    private Optional<String> whyItWaits(RepairOrder.Candidate candidate, long now) {
        return candidate.lacksDisk()
                ? Optional.of("waits for a disk that takes shards")
                : leases.waiting(new RepairLeases.Subject.Group(candidate.work()), now).map(RepairLeases.Waiting::cause);
    }

    private static long queue(PgRow group, List<GroupLoss> losses) {
        return losses.stream().filter(loss -> loss.gone() > 0 && loss.gone() <= group.scheme().m()).mapToLong(GroupLoss::pairs).sum();
    }

    /** In another term this node knows nothing, and who waits for a check is told so. */
    synchronized void reign() {
        long current = currentTerm.getAsLong();
        if (current != term) {
            term = current;
            leases.begin(term);
            rates.begin();
            checks.clear();
            firstSeen.clear();
            lookedAt = Long.MIN_VALUE;
        }
    }

    private ClusterMap look(MetaReader reader, long now) {
        ClusterMap map = cache.map(reader);
        boolean sameMap = lookedAtEpoch.filter(map.epoch()::equals).isPresent();
        if (!sameMap) {
            tryAllIfChanged(map);
        }
        long applied = reader.applied().index();
        if (!sameMap || lookedAt == Long.MIN_VALUE || (applied != lookedAtIndex && now - lookedAt > LOOK_AGAIN_NANOS)) {
            Map<PgId, List<GroupLoss>> losses = reader.losses(map);
            candidates = RepairOrder.candidates(map, group -> losses.getOrDefault(group.id(), List.of()),
                    group -> unfinished(reader, group),
                    work -> firstSeen.computeIfAbsent(work, _ -> now));
            Set<RepairOrder.Work> present = new HashSet<>();
            candidates.forEach(candidate -> present.add(candidate.work()));
            firstSeen.keySet().retainAll(present);
            lookedAtEpoch = Optional.of(map.epoch());
            lookedAt = now;
            lookedAtIndex = applied;
            queueOfRows = map.pgs().stream().mapToLong(group -> queue(group, losses.getOrDefault(group.id(), List.of()))).sum();
        }
        // A finding may be out of date: only real damage begins a new count.
        boolean mending = !rates.idle() || checks.open().oldest(FindingChecks.MAX_BLOBS).anyMatch(finding -> reader.concerns(map, finding));
        rates.queueIs(queueOfRows + (mending ? checks.open().size() : 0));
        return map;
    }

    /** What failed may succeed when a disk, an OSD or a group is another than before; cursors that go on say nothing of that kind. */
    private void tryAllIfChanged(ClusterMap map) {
        int shape = Objects.hash(map.osds(), map.disks(), map.pgs().stream().map(PgRow::epoch).toList());
        if (shape != lastShape) {
            lastShape = shape;
            leases.tryAll();
            checks.mapChanged(map);
        }
    }

    /** Is there a blob that a moving slot has not passed? */
    private static boolean unfinished(MetaReader reader, PgRow group) {
        return group.slots().stream().filter(slot -> slot.moving()).anyMatch(slot -> reader.hasBlobs(group.id(), slot.settled()));
    }

    private List<RepairTask> grant(MetaReader reader, ClusterMap map, RepairSettings settings, NodeId worker, int want, long now) {
        List<RepairTask> tasks = new ArrayList<>();
        while (tasks.size() < want && checks.hasAsked()) {
            tasks.add(checks.ofAsked(worker, now));
        }
        Set<RepairOrder.Candidate> leftOver = RepairOrder.leftOver(map, candidates, candidate -> whyItWaits(candidate, now).isPresent());
        for (RepairOrder.Candidate candidate : candidates) {
            if (tasks.size() >= want) {
                return tasks;
            }
            // A doubted shard is as good as gone: it comes before whatever can lose more than its blob.
            if (checks.hasFindings() && candidate.spares() >= 1) {
                tasks.add(checks.ofFindings(reader, map, worker, rates.limitFor(worker, now), now));
            }
            if (tasks.size() < want && !leftOver.contains(candidate)) {
                ofGroup(candidate, worker, now).ifPresent(tasks::add);
            }
        }
        while (tasks.size() < want && checks.hasFindings()) {
            tasks.add(checks.ofFindings(reader, map, worker, rates.limitFor(worker, now), now));
        }
        for (RepairSettings.Pass pass : settings.passes()) {
            if (tasks.size() < want) {
                checks.ofPass(reader, map, pass, worker, now).ifPresent(tasks::add);
            }
        }
        for (RepairOrder.Candidate candidate : leftOver) {
            if (tasks.size() < want) {
                ofGroup(candidate, worker, now).ifPresent(tasks::add);
            }
        }
        return tasks;
    }

    private Optional<RepairTask> ofGroup(RepairOrder.Candidate candidate, NodeId worker, long now) {
        RepairLeases.Subject subject = new RepairLeases.Subject.Group(candidate.work());
        return !candidate.lacksDisk() && leases.free(subject, now)
                ? Optional.of(task(leases.grant(subject, worker, now).id(), candidate))
                : Optional.empty();
    }

    private static RepairTask task(long lease, RepairOrder.Candidate candidate) {
        return switch (candidate.work()) {
            case RepairOrder.Work.Move(var pg) -> new RepairTask.Move(lease, candidate.spares(), pg);
            case RepairOrder.Work.Exceptions(var pg, var gone) -> new RepairTask.Exceptions(lease, candidate.spares(), pg, gone);
        };
    }

    private void end(MetaReader reader, RepairReport.Ended ended, NodeId worker, long now) {
        boolean failed = !ended.progress() && !ended.recalled();
        Optional<RepairLeases.Lease> lease = ended.recalled()
                ? leases.giveBack(ended.lease())
                : leases.end(ended.lease(), ended.progress(), ended.cause(), now);
        if (lease.isEmpty()) {
            return;
        }
        switch (lease.get().subject()) {
            case RepairLeases.Subject.Group _ -> {
                lookedAt = Long.MIN_VALUE;
                if (failed) {
                    limited.info("repair waits {} worker={} cause=\"{}\"", named(lease.get().subject()), worker, ended.cause());
                }
            }
            case RepairLeases.Subject.Checks(var number) -> checks.end(reader, number, ended, now);
        }
    }

    /** As fields of a log line. */
    private static String named(RepairLeases.Subject subject) {
        return switch (subject) {
            case RepairLeases.Subject.Group(RepairOrder.Work.Move(var pg)) -> "work=move pg=" + pg;
            case RepairLeases.Subject.Group(RepairOrder.Work.Exceptions(var pg, _)) -> "work=exceptions pg=" + pg;
            case RepairLeases.Subject.Checks _ -> "work=checks";
        };
    }

    /** What was leased and is not being worked on is there for others. */
    private void takeBack(MetaReader reader, RepairLeases.Lease lease) {
        if (lease.subject() instanceof RepairLeases.Subject.Checks(var number)) {
            checks.takeBack(reader, number, ticker.nanos());
        }
    }
}
