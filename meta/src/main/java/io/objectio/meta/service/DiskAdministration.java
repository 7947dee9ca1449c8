package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskNames;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.Writability;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Scheduler;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.DiskAction;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives disks up, has them made and added: what it means for the data is asked of the rows here, what lies at the path of the OSD. A dry run and
 * the deed go the same way, and the deed asks again. Blocking: for virtual threads.
 */
final class DiskAdministration {
    private static final Logger log = LoggerFactory.getLogger(DiskAdministration.class);
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    /** An added disk tells meta of itself within moments. */
    private static final Duration LISTED_PAUSE = Duration.ofMillis(50);
    private static final int LISTED_PAUSES = 100;

    private final MetaLog metaLog;
    private final FreshReads reads;
    private final StateCache cache;
    private final RepairDesk desk;
    private final Rpc rpc;
    private final Scheduler scheduler;
    private final BiFunction<MetaReader, DiskRow, AdminResponse.Disk> shown;

    /** shown: a disk as the tables have it. */
    DiskAdministration(MetaLog metaLog, FreshReads reads, StateCache cache, RepairDesk desk, Rpc rpc, Scheduler scheduler,
            BiFunction<MetaReader, DiskRow, AdminResponse.Disk> shown) {
        this.metaLog = metaLog;
        this.reads = reads;
        this.cache = cache;
        this.desk = desk;
        this.rpc = rpc;
        this.scheduler = scheduler;
        this.shown = shown;
    }

    // ---- disk-fail

    /** The plan, and whose row it is about; or why there is none. */
    private record Judged(Optional<DiskRow> disk, Optional<OsdRow> osd, boolean givenUp, Message answer) {}

    Message fail(AdminRequest.FailDisk request) {
        Judged judged = giveUp(request);
        if (judged.disk().isEmpty() || request.dryRun() || !(judged.answer() instanceof AdminResponse.DiskFailPlan plan)
                || !plan.refusal().isEmpty()) {
            return judged.answer();
        }
        DiskRow disk = judged.disk().get();
        // The rows decide; the OSD only stops the sooner. It learns it from the map if this call is lost.
        OsdResponse.DiskControlled told = order(judged.osd(), new OsdRequest.ControlDisk(disk.id(), disk.path(), DiskAction.FAIL,
                disk.incarnation(), false, false));
        if (!told.done()) {
            log.warn("the OSD was not told that its disk is given up osd={} disk={} cause={}", disk.osd(), disk.id(), told.message());
        }
        return new AdminResponse.DiskFailPlan(plan.disk(), plan.before(), plan.lostBefore(), plan.after(), plan.lostAfter(), plan.groups(),
                plan.groupsReadOnly(), plan.groupsInAll(), "", true);
    }

    /** One at a time: two that are judged side by side would each count on the other's disk. */
    private synchronized Judged giveUp(AdminRequest.FailDisk request) {
        Judged judged = reads.view(reader -> judge(reader, request)).join();
        if (!request.dryRun() && !judged.givenUp() && judged.answer() instanceof AdminResponse.DiskFailPlan plan
                && plan.refusal().isEmpty()) {
            DiskRow disk = judged.disk().orElseThrow();
            log.info("disk given up by an operator osd={} disk={} path={} before={} lostBefore={} lostAfter={}", disk.osd(), disk.id(),
                    disk.path(), disk.state(), plan.lostBefore(), plan.lostAfter());
            MutationAnswer answer = metaLog.submit(new Command.Outside(new Mutation.FailDisk(disk.id(), disk.incarnation()))).join();
            if (answer instanceof MutationAnswer.Refused(var error, var message)) {
                return new Judged(judged.disk(), judged.osd(), false, new MetaResponse.Failed(error, message));
            }
        }
        return judged;
    }

    private Judged judge(MetaReader reader, AdminRequest.FailDisk request) {
        ClusterMap map = cache.map(reader);
        Optional<OsdRow> osd = map.osd(request.osd());
        if (osd.isEmpty()) {
            return new Judged(Optional.empty(), osd, false, noSuchOsd(request.osd()));
        }
        Optional<DiskRow> found = find(map, request.osd(), request.disk());
        if (found.isEmpty()) {
            return new Judged(found, osd, false, noSuchDisk(map, request.osd(), request.disk()));
        }
        DiskRow disk = found.get();
        ClusterMap without = without(map, disk);
        List<Finding> findings = desk.openFindings(reader);
        Counts before = reader.health(map, findings);
        Counts after = reader.health(without, findings);
        // What is unreadable only while disks are out would stay so. Those that FAILED may come back, or not.
        long lost = after.lost() - before.lost();
        ClusterMap awayBack = back(map, one -> one.state() == DiskState.AWAY);
        for (ClusterMap back : List.of(awayBack, back(awayBack, one -> one.state() == DiskState.FAILED && !reader.failedByOperator(one)))) {
            lost = Math.max(lost, reader.health(without(back, disk), findings).lost() - reader.health(back, findings).lost());
        }
        String refusal = lost > 0 && !request.acceptDataLoss()
                ? String.format(Locale.ROOT, "%,d objects would be left with fewer shards than it takes to read them: wait until repair"
                        + " has made the missing ones anew, or bring back disks that are away", lost)
                : "";
        AdminResponse.DiskFailPlan plan = new AdminResponse.DiskFailPlan(shown.apply(reader, disk), before.missing(), before.lost(),
                after.missing(), after.lost(), (int) map.pgs().stream().filter(pg -> pg.names(disk.id())).count(),
                (int) without.pgs().stream().filter(pg -> without.writability(pg) == Writability.READ_ONLY).count(), map.pgs().size(),
                refusal,
                false);
        return new Judged(found, osd, reader.failedByOperator(disk), plan);
    }

    /** The map as it would be with the disk FAILED. */
    private static ClusterMap without(ClusterMap map, DiskRow gone) {
        return map.withDisks(disk -> disk.id().equals(gone.id()) ? disk.withState(DiskState.FAILED) : disk);
    }

    /** The map as it would be if all OSDs came back, and these disks. */
    private static ClusterMap back(ClusterMap map, Predicate<DiskRow> disks) {
        return new ClusterMap(map.cluster(), map.epoch(),
                map.osds().stream().map(osd -> new OsdRow(osd.id(), osd.address(), OsdState.UP)).toList(), map.disks(), map.pgs(),
                map.full())
                .withDisks(disk -> disks.test(disk) ? disk.withState(DiskState.HEALTHY) : disk);
    }

    // ---- disk-init

    /** What the rows say of a path: the OSD, the incarnation that a new disk there begins with, and what speaks against it. */
    private record Place(Optional<OsdRow> osd, String path, Incarnation next, List<String> steps, String refusal) {}

    Message init(AdminRequest.InitDisk request) {
        Place place = reads.view(reader -> placeForInit(reader, request)).join();
        return carryOut(request.osd(), place, DiskAction.INIT, request.force(), request.dryRun());
    }

    private Place placeForInit(MetaReader reader, AdminRequest.InitDisk request) {
        ClusterMap map = cache.map(reader);
        Optional<DiskRow> known = at(map, request.osd(), request.path());
        String path = known.map(DiskRow::path).orElse(DiskNames.normal(request.path()));
        long last = map.disks().stream().map(DiskRow::incarnation).filter(life -> life.generation() == reader.generation())
                .mapToLong(Incarnation::counter).max().orElse(0);
        List<String> steps = new ArrayList<>();
        known.ifPresent(disk -> steps.add("takes the path of disk " + disk.id() + ", which is " + disk.state()));
        if (request.force()) {
            steps.add(known.map(disk -> reader.shardsOn(map, disk.id())).map(shards -> String.format(Locale.ROOT,
                    "deletes every shard that a disk of this OSD has left at %s; %,d of them are not made anew elsewhere yet", path,
                    shards))
                    .orElse("deletes every shard that a disk of this OSD has left at " + path));
        }
        steps.add("makes a new, empty disk at " + path + "; it waits for osd disk-add");
        return new Place(map.osd(request.osd()), path, Incarnation.of(reader.generation(), last + 1), steps,
                map.disks().stream().filter(disk -> disk.osd().equals(request.osd()) && disk.path().equals(path))
                        .map(disk -> obstacle(reader, map, disk, request.force())).filter(why -> !why.isEmpty()).findFirst().orElse(""));
    }

    /** Why a disk that the rows have at the path must not be made anew; empty if nothing speaks against it. Of several, any may be the one that lies there. */
    private String obstacle(MetaReader reader, ClusterMap map, DiskRow disk, boolean force) {
        if (disk.state() != DiskState.FAILED) {
            return disk.osd() + "'s disk at " + disk.path() + " is " + disk.state() + ". To replace it give it up first: osd disk-fail "
                    + arguments(map, disk);
        }
        long waiting = map.pgs().stream().filter(pg -> pg.names(disk.id())).count();
        Counts counts = desk.health(reader, map);
        if (!force) {
            return "";
        }
        long standIns = counts.lost() == 0 ? 0 : map.pgs().stream().mapToLong(pg -> reader.standIns(pg.id(), disk.id())).sum();
        return counts.lost() == 0 || waiting + standIns == 0
                ? UnnamedShards.mayBeOn(reader, map, disk).orElse("")
                : String.format(Locale.ROOT,
                        "%,d placement groups still use the disk, %,d shards lie there in place of others, and %,d objects have too few shards without it:"
                                + " what can still be read on it may be their last source. Wait until they are rebuilt",
                        waiting, standIns, counts.lost());
    }

    // ---- disk-add

    Message add(AdminRequest.AddDisk request) {
        Place place = reads.view(reader -> {
            ClusterMap map = cache.map(reader);
            String path = at(map, request.osd(), request.path()).map(DiskRow::path).orElse(DiskNames.normal(request.path()));
            long waiting = map.disks().stream().filter(disk -> !map.there(disk.id())).mapToLong(disk -> reader.shardsOn(map, disk.id()))
                    .sum();
            return new Place(map.osd(request.osd()), path, Incarnation.of(reader.generation(), 1),
                    List.of(waiting == 0
                            ? "it gets its share of new objects; no shard waits for a place"
                            : String.format(Locale.ROOT,
                                    "it gets a part of the %,d shards that wait for a place, and its share of new objects", waiting)),
                    "");
        }).join();
        return carryOut(request.osd(), place, DiskAction.ADD, false, request.dryRun());
    }

    private Message carryOut(OsdId osd, Place place, DiskAction action, boolean force, boolean dryRun) {
        if (place.osd().isEmpty()) {
            return noSuchOsd(osd);
        }
        if (!place.refusal().isEmpty()) {
            return new AdminResponse.DiskChangePlan(osd, place.path(), place.steps(), place.refusal(), false);
        }
        // The orders name a path, which an OSD that has taken over the address may have too.
        if (!RollCall.answers(place.osd().get(), rpc)) {
            return new AdminResponse.DiskChangePlan(osd, place.path(), place.steps(), osd + " does not answer at "
                    + place.osd().get().address() + ", or another OSD does; nothing was done. Start it, and try again", false);
        }
        // A path says little of what is mounted there: the OSD tells which disk it is, and the deed is for that one alone.
        OsdResponse.DiskControlled answer = order(place.osd(),
                new OsdRequest.ControlDisk(OsdRequest.NO_DISK, place.path(), action, place.next(), force, true));
        DiskId found = answer.disk();
        String refusal = answer.done() ? reads.view(reader -> obstacle(reader, found, place.path(), action)).join() : "";
        if (!refusal.isEmpty()) {
            return new AdminResponse.DiskChangePlan(osd, place.path(), place.steps(), refusal, false);
        }
        if (answer.done() && !dryRun) {
            answer = order(place.osd(), new OsdRequest.ControlDisk(found, place.path(), action, place.next(), force, false));
        }
        List<String> steps = new ArrayList<>();
        if (!answer.disk().equals(OsdRequest.NO_DISK)) {
            steps.add("disk " + answer.disk() + " at " + place.path() + ": " + answer.message());
        }
        if (dryRun) {
            steps.addAll(place.steps());
        } else if (action == DiskAction.ADD && answer.done() && !awaitListed(answer.disk())) {
            steps.add("the metadata does not list it: if that stays so, it was removed from the cluster; see the OSD's log");
        }
        if (action == DiskAction.ADD
                && reads.view(reader -> cache.map(reader).disk(found).filter(reader::failedByOperator).isPresent()).join()) {
            steps.add("it was given up, and stays FAILED: repair reads what it still gives");
        }
        return new AdminResponse.DiskChangePlan(osd, place.path(), steps, answer.done() ? "" : answer.message(), answer.done() && !dryRun);
    }

    /** What speaks against doing that to the disk that lies at the path. Where it serves elsewhere, this is a copy. */
    private String obstacle(MetaReader reader, DiskId found, String path, DiskAction action) {
        ClusterMap map = cache.map(reader);
        Optional<DiskRow> disk = map.disk(found).filter(_ -> !map.there(found));
        String againstWipe = disk.map(row -> obstacle(reader, map, row, true)).orElse("");
        // A last source may be added: it stays FAILED, and repair reads it.
        String why = action == DiskAction.INIT
                ? againstWipe
                : againstWipe.isEmpty() && disk.filter(reader::failedByOperator).isPresent()
                        ? "it was given up, and adding does not undo that: wipe it with osd disk-init --force"
                        : "";
        return why.isEmpty() ? "" : path + " is disk " + found + ": " + why;
    }

    /** So that whoever looks next sees the disk that he was told of. False if it is not listed in time. */
    private boolean awaitListed(DiskId disk) {
        try {
            for (int i = 0; i < LISTED_PAUSES; i++) {
                if (reads.view(cache::map).join().disk(disk).isPresent()) {
                    return true;
                }
                scheduler.pause(LISTED_PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    // ---- drills

    Message test(AdminRequest.TestDiskFault request) {
        ClusterMap map = reads.view(cache::map).join();
        Optional<OsdRow> osd = map.osd(request.osd());
        if (osd.isEmpty()) {
            return noSuchOsd(request.osd());
        }
        if (request.disk().isEmpty()) {
            OsdResponse.DiskControlled answer = order(osd,
                    new OsdRequest.ArmFault(OsdRequest.NO_DISK, OsdRequest.DiskFault.VANISH, request.millis()));
            return new AdminResponse.DiskChangePlan(request.osd(), "", List.of(request.osd() + " " + answer.message()),
                    answer.done() ? "" : answer.message(), answer.done());
        }
        Optional<DiskRow> disk = find(map, request.osd(), request.disk());
        if (disk.isEmpty()) {
            return noSuchDisk(map, request.osd(), request.disk());
        }
        OsdResponse.DiskControlled answer = order(osd, new OsdRequest.ArmFault(disk.get().id(), request.fault(), request.millis()));
        return new AdminResponse.DiskChangePlan(request.osd(), disk.get().path(),
                List.of(disk.get().path() + " of " + request.osd() + " " + answer.message()), answer.done() ? "" : answer.message(),
                answer.done());
    }

    // ---- common

    RollCall rollCall() { return RollCall.take(reads.view(cache::map).join(), rpc); }

    OsdResponse.DiskControlled order(Optional<OsdRow> osd, OsdRequest order) {
        String address = osd.map(OsdRow::address).orElse("");
        try {
            Message answer = rpc.call(address, order, DEADLINE).join();
            return switch (answer) {
                case OsdResponse.DiskControlled done -> done;
                case OsdResponse.Refused(var reason, var message) ->
                    new OsdResponse.DiskControlled(order.disk(), false, reason + ": " + message);
                default -> new OsdResponse.DiskControlled(order.disk(), false, "the OSD at " + address + " answered "
                        + answer.getClass().getSimpleName());
            };
        } catch (CompletionException e) {
            return new OsdResponse.DiskControlled(order.disk(), false, "the OSD at " + address + " does not answer: " + e.getCause()
                    + ". It may have been done: look at osd disk-status before trying again");
        }
    }

    /** The disk that is listed in a directory, or under a name without its path. A device is no directory: its OSD says what to do with it. */
    private static Optional<DiskRow> at(ClusterMap map, OsdId osd, String path) {
        return named(map, osd, path).stream().filter(disk -> !path.startsWith("/") || disk.path().equals(DiskNames.normal(path)))
                .findFirst();
    }

    /** By id, or as {@link DiskNames} has it, where only one is meant. */
    static Optional<DiskRow> find(ClusterMap map, OsdId osd, String name) {
        return Optional.of(named(map, osd, name)).filter(disks -> disks.size() == 1).map(List::getFirst);
    }

    /** What to type after a command for that disk. */
    static String arguments(ClusterMap map, DiskRow disk) {
        return disk.osd() + " " + (find(map, disk.osd(), disk.path()).filter(disk::equals).isPresent() ? disk.path() : disk.id());
    }

    /** Several where a disk has come to the path of one that is AWAY. */
    private static List<DiskRow> named(ClusterMap map, OsdId osd, String name) {
        List<DiskRow> disks = map.disks().stream().filter(disk -> disk.osd().equals(osd)).toList();
        List<DiskRow> byId = disks.stream().filter(disk -> disk.id().toString().equals(name)).toList();
        List<String> meant = DiskNames.meant(name, paths(map, osd));
        return byId.isEmpty() && meant.size() == 1
                ? disks.stream().filter(disk -> disk.path().equals(meant.getFirst()) && Superseded.by(map, disk).isEmpty()).toList()
                : byId;
    }

    private static List<String> paths(ClusterMap map, OsdId osd) {
        return map.disks().stream().filter(disk -> disk.osd().equals(osd) && Superseded.by(map, disk).isEmpty())
                .map(DiskRow::path).distinct().sorted().toList();
    }

    static MetaResponse.Failed noSuchDisk(ClusterMap map, OsdId osd, String name) {
        List<DiskRow> several = named(map, osd, name);
        return new MetaResponse.Failed(MetaError.NO_SUCH_DISK, several.isEmpty()
                ? DiskNames.unclear(osd, name, paths(map, osd))
                : osd + " has several disks at " + several.getFirst().path() + ": "
                        + several.stream().map(disk -> disk.id() + " is " + disk.state()).collect(Collectors.joining(", "))
                        + "; name one by its id");
    }

    static MetaResponse.Failed noSuchOsd(OsdId osd) {
        return new MetaResponse.Failed(MetaError.NO_SUCH_OSD, "no OSD " + osd + " in this cluster");
    }
}
