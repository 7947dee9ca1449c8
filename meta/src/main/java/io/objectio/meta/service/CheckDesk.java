package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the {@link RepairDesk} that is about single blobs: what an operator asks to be looked at, what readers have found, and the slices of passes. Knows
 * which of them are with a worker, and what follows from its answer. Under the desk's lock.
 */
final class CheckDesk {
    private static final Logger log = LoggerFactory.getLogger(CheckDesk.class);

    private final RepairLeases leases;
    private final StateCache cache;
    private final Function<Command, CompletableFuture<MutationAnswer>> submit;
    private final Executor underLock;
    private final RepairHints hints = new RepairHints();
    private final OpenFindings open = new OpenFindings();
    private final FindingChecks findings = new FindingChecks(hints, open);
    private final DamagedShards damaged = new DamagedShards();
    private final PassesUnderWay passes = new PassesUnderWay();
    private final Deque<RepairChecks.Asked> asked = new ArrayDeque<>();
    private final Map<Long, RepairChecks> leased = new HashMap<>();
    private long lastNumber;
    private boolean keeping;
    /** It has taken over the findings that earlier leaders left. */
    private boolean inherited;

    /** submit: to the log. underLock: runs what follows its answers, on another thread, as none of Raft may wait for the lock. */
    CheckDesk(RepairLeases leases, StateCache cache, Function<Command, CompletableFuture<MutationAnswer>> submit, Executor underLock) {
        this.leases = leases;
        this.cache = cache;
        this.submit = submit;
        this.underLock = underLock;
    }

    /** How many were news. */
    int report(ClusterMap map, List<Finding> found) { return findings.report(map, found); }

    /** For a leader only, by a view that has all of earlier terms. */
    void keepFindings(MetaReader reader, ClusterMap map) {
        if (!inherited) {
            List<Finding> left = reader.openFindings();
            findings.report(map, left.stream().filter(finding -> !open.has(finding.shard())).toList());
            left.forEach(open.kept()::hasRow);
            inherited = true;
        }
        KeptFindings kept = open.kept();
        kept.next(reader::isDamaged).ifPresent(command -> {
            var _ = submit.apply(command).whenCompleteAsync((answer, failure) -> {
                kept.ended(command, answer instanceof MutationAnswer.Done);
                if (!(answer instanceof MutationAnswer.Done)) {
                    log.debug("findings were not kept, tried again soon reason={}", failure == null ? answer : failure.getMessage());
                }
            }, underLock);
        });
    }

    /** Also on a follower, and before a new leader has taken them over. */
    List<Finding> openFindings(MetaReader reader) {
        return inherited
                ? open.all()
                : Stream.concat(open.all().stream(), reader.openFindings().stream().filter(finding -> !open.has(finding.shard()))).toList();
    }

    CompletableFuture<List<RepairReport.Shard>> ask(List<CheckedBlob> blobs) {
        List<CompletableFuture<List<RepairReport.Shard>>> answers = new ArrayList<>();
        for (int from = 0; from < blobs.size(); from += FindingChecks.MAX_BLOBS) {
            CompletableFuture<List<RepairReport.Shard>> answer = new CompletableFuture<>();
            asked.add(
                    new RepairChecks.Asked(blobs.subList(from, Math.min(blobs.size(), from + FindingChecks.MAX_BLOBS)), List.of(), answer));
            answers.add(answer);
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(_ -> answers.stream().flatMap(answer -> answer.join().stream()).toList());
    }

    /** What has rested long enough waits again. */
    void wake(MetaReader reader, ClusterMap map, long now) {
        if (damaged.due(now)) {
            hints.addAgain(damaged.toTryAgain(reader, map, now));
            DamagedShards.outdated(reader, map).ifPresent(moved -> keep(moved, List.of()));
        }
        findings.again(map, open.wake(map, now));
    }

    /** By this map some findings may be done with, and others the most urgent. */
    void mapChanged(ClusterMap map) {
        open.settleRebuilt(map);
        findings.hurry(map, open.all());
    }

    /** Forgets all; who waits for a check is told so. */
    void clear() {
        hints.clear();
        open.clear();
        inherited = false;
        damaged.clear();
        Stream.concat(asked.stream(), leased.values().stream()).filter(RepairChecks.Asked.class::isInstance)
                .forEach(one -> ((RepairChecks.Asked) one).answer().cancel(false));
        asked.clear();
        leased.clear();
        passes.clear();
    }

    // ---- figures

    OpenFindings open() { return open; }

    boolean idle() { return leased.isEmpty() && !hasFindings(); }

    List<PassesUnderWay.Seen> passes(RepairSettings settings) { return passes.all(settings); }

    /** Of those that are being looked at. */
    Set<PgId> groupsOfFindings() {
        return leased.values().stream().filter(RepairChecks.Hinted.class::isInstance).flatMap(one -> one.blobs().stream())
                .map(CheckedBlob::pg).collect(Collectors.toSet());
    }

    /** Has the check of that number, which a worker has, a blob of the group? */
    boolean concerns(long number, PgId pg) {
        return Optional.ofNullable(leased.get(number)).stream().flatMap(one -> one.blobs().stream()).anyMatch(blob -> blob.pg().equals(pg));
    }

    // ---- tasks

    boolean hasAsked() { return !asked.isEmpty(); }

    RepairTask ofAsked(NodeId worker, long now) { return task(asked.remove(), worker, RepairTask.Check.ASKED, now); }

    boolean hasFindings() { return hints.size() > 0; }

    RepairTask ofFindings(MetaReader reader, ClusterMap map, NodeId worker, long bytesPerSecond, long now) {
        FindingChecks.Batch batch = findings.next(reader, map, bytesPerSecond);
        return task(new RepairChecks.Hinted(batch.blobs()), worker, batch.spares(), now);
    }

    /** The pass's next slice, unless one is under way. */
    Optional<RepairTask> ofPass(MetaReader reader, ClusterMap map, RepairSettings.Pass pass, NodeId worker, long now) {
        boolean underWay = leased.values().stream()
                .anyMatch(one -> one instanceof RepairChecks.OfPass(var other, var _) && other.number() == pass.number());
        return underWay
                ? Optional.empty()
                : passes.next(reader, map, pass, now)
                        .map(slice -> task(new RepairChecks.OfPass(pass, slice), worker, RepairTask.Check.OF_PASS, now));
    }

    private RepairTask task(RepairChecks what, NodeId worker, int spares, long now) {
        long number = ++lastNumber;
        leased.put(number, what);
        long lease = leases.grant(new RepairLeases.Subject.Checks(number), worker, now).id();
        return new RepairTask.Check(lease, spares, what.blobs());
    }

    // ---- their ends

    void end(MetaReader reader, long number, RepairReport.Ended ended, long now) {
        Optional.ofNullable(leased.remove(number)).ifPresent(what -> checked(reader, what, ended, now));
    }

    void takeBack(MetaReader reader, long number, long now) {
        Optional.ofNullable(leased.remove(number)).ifPresent(what -> {
            switch (what) {
                case RepairChecks.Hinted(var blobs) -> findings.failed(cache.map(reader), blobs, "worker silent", now);
                case RepairChecks.Asked one -> asked.addFirst(one);
                case RepairChecks.OfPass _ -> log.debug("the pass goes on from its cursor");
            }
        });
    }

    private void checked(MetaReader reader, RepairChecks what, RepairReport.Ended ended, long now) {
        Set<ShardId> done = new HashSet<>();
        ended.shards().stream().filter(RepairReport.Shard::good).map(RepairReport.Shard::id).forEach(done::add);
        if (ended.progress()) {
            what.blobs().forEach(blob -> done.addAll(blob.shards()));
        }
        List<ShardId> unlisted = ended.shards().stream().filter(RepairReport.Shard::lasting).map(RepairReport.Shard::id)
                .filter(shard -> done.contains(shard) && !reader.isDamaged(shard)).toList();
        done.stream().filter(shard -> !unlisted.contains(shard)).forEach(open::settle);
        unlisted.forEach(shard -> open.rest(shard, "too few good shards, and not yet on the list of the unrepairable", now));
        DamagedShards.news(reader, ended.shards()).ifPresent(news -> keep(news, news.found().isEmpty() ? List.of() : unlisted));
        switch (what) {
            case RepairChecks.Hinted(var blobs) -> {
                blobs.stream().filter(blob -> done.containsAll(blob.shards())).forEach(hints::forgetTries);
                List<CheckedBlob> left = blobs.stream().filter(blob -> !done.containsAll(blob.shards())).toList();
                if (ended.recalled()) {
                    left.forEach(blob -> findings.again(cache.map(reader), blob.shards()));
                } else {
                    findings.failed(cache.map(reader), left, ended.cause(), now);
                }
            }
            case RepairChecks.Asked one when ended.recalled() && !reader.repairSettings().paused() ->
                asked.addFirst(one.rest(ended.shards()));
            case RepairChecks.Asked one -> one.complete(ended.shards());
            case RepairChecks.OfPass(var pass, var slice) -> passes.looked(pass, slice, ended, now);
        }
    }

    /** The findings that are done count until the rows have taken over. */
    private void keep(Command.KeepDamaged news, List<ShardId> done) {
        var _ = submit.apply(news).whenCompleteAsync((answer, failure) -> {
            if (answer instanceof MutationAnswer.Done) {
                done.forEach(open::settle);
            } else {
                log.warn("what was found damaged is not kept, its findings stay open shards={} reason={}", news.found().size(),
                        failure == null ? answer : failure.getMessage());
            }
        }, underLock);
    }

    /** Puts the cursors of passes into the log when that is due. */
    void keepPasses(RepairSettings settings, long now) {
        if (!keeping) {
            passes.toKeep(settings, now).ifPresent(kept -> {
                keeping = true;
                var _ = submit.apply(new Command.SetRepair(kept)).whenCompleteAsync((_, failure) -> {
                    keeping = false;
                    if (failure != null) {
                        log.info("the cursors of repair passes were not kept, tried again soon reason={}", failure.getMessage());
                    }
                }, underLock);
            });
        }
    }
}
