package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.DrainPlanner;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.Drain;
import io.objectio.protocol.admin.AdminResponse.DrainPlan;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retires disks and OSDs. A dry run and the deed go the same way, and the deed asks again. Blocking: for virtual threads. */
final class LayoutAdmin {
    private static final String ENDS_WAIT = "moves of good shards do not end while removal is stopped (gc status)";
    private static final Logger log = LoggerFactory.getLogger(LayoutAdmin.class);
    /** As tables have disks. */
    static final Comparator<DiskRow> IN_ORDER = Comparator.comparing(DiskRow::osd).thenComparing(DiskRow::path);

    private final MetaLog metaLog;
    private final FreshReads reads;
    private final StateCache cache;
    private final Heartbeats heartbeats;
    private final DiskAdministration orders;
    private final Function<MetaReader, AdminResponse.RepairStatus> repair;
    private final BiFunction<MetaReader, DiskRow, AdminResponse.Disk> shown;
    private final Function<DiskRow, Optional<String>> needed;
    private final TopologyAdmin topology;
    private final RebalanceAdmin rebalance;

    /** repair: as repair status has it. shown: a disk as the tables have it. needed: why an empty disk has to stay. */
    LayoutAdmin(MetaLog metaLog, FreshReads reads, StateCache cache, Heartbeats heartbeats, DiskAdministration orders,
            TopologyAdmin topology, Function<MetaReader, AdminResponse.RepairStatus> repair,
            BiFunction<MetaReader, DiskRow, AdminResponse.Disk> shown,
            Function<DiskRow, Optional<String>> needed) {
        this.topology = topology;
        this.rebalance = new RebalanceAdmin(metaLog, reads, cache, heartbeats);
        this.metaLog = metaLog;
        this.reads = reads;
        this.cache = cache;
        this.heartbeats = heartbeats;
        this.orders = orders;
        this.repair = repair;
        this.shown = shown;
        this.needed = needed;
    }

    Message answer(AdminRequest.OfLayout request) {
        return switch (request) {
            case AdminRequest.DrainDisks(var osd, var disk, var dryRun) -> drain(osd, disk, dryRun);
            case AdminRequest.UndrainDisks(var osd, var disk) -> undrain(osd, disk);
            case AdminRequest.GetDrains _ -> reads.view(this::drains).join();
            case AdminRequest.RemoveDisks(var osd, var disk, var dryRun) -> remove(osd, disk, dryRun);
            case AdminRequest.GetTopology _ -> reads.view(topology::topology).join();
            case AdminRequest.CheckStop(var targets) -> {
                RollCall roll = orders.rollCall();
                yield reads.view(reader -> topology.check(reader, targets, roll)).join();
            }
            case AdminRequest.ControlRebalance control -> rebalance.answer(control);
        };
    }

    /** The disks that are meant, or why there are none. */
    private record Chosen(List<DiskRow> disks, Optional<Message> unknown) {}

    private static Chosen choose(ClusterMap map, OsdId osd, Optional<String> name) {
        if (map.osd(osd).isEmpty()) {
            return new Chosen(List.of(), Optional.of(DiskAdministration.noSuchOsd(osd)));
        }
        if (name.isEmpty()) {
            return new Chosen(map.disks().stream().filter(disk -> disk.osd().equals(osd)).sorted(IN_ORDER).toList(), Optional.empty());
        }
        Optional<DiskRow> disk = DiskAdministration.find(map, osd, name.get());
        return disk.isPresent()
                ? new Chosen(List.of(disk.get()), Optional.empty())
                : new Chosen(List.of(), Optional.of(DiskAdministration.noSuchDisk(map, osd, name.get())));
    }

    // ---- drain

    private Message drain(OsdId osd, Optional<String> name, boolean dryRun) {
        Message plan = reads.view(reader -> drainPlan(reader, osd, name)).join();
        if (dryRun || !(plan instanceof DrainPlan drain) || !drain.refusal().isEmpty()) {
            return plan;
        }
        Optional<Message> refused = mark(drain.disks().stream().map(AdminResponse.Disk::id).toList(), true);
        return refused.orElseGet(() -> new DrainPlan(osd, drain.disks(), drain.shards(), drain.bytes(), drain.groups(), drain.groupsInAll(),
                drain.after(), "", true));
    }

    private Message drainPlan(MetaReader reader, OsdId osd, Optional<String> name) {
        ClusterMap map = cache.map(reader);
        Chosen chosen = choose(map, osd, name);
        if (chosen.unknown().isPresent()) {
            return chosen.unknown().get();
        }
        List<DiskRow> disks = chosen.disks().stream().filter(disk -> disk.state() != DiskState.FAILED).toList();
        Set<DiskId> leaving = disks.stream().map(DiskRow::id).collect(Collectors.toSet());
        ToLongFunction<PgId> slotBytes = reader.slotBytes(map);
        List<DrainPlanner.Move> moves = DrainPlanner.plan(map, leaving, CapacityPlanning.room(heartbeats.reports()), slotBytes);
        long bytes = moves.stream().map(DrainPlanner.Move::pg).mapToLong(slotBytes).sum();
        Map<PgId, Long> objects = reader.spread(map).objectsByGroup();
        AdminResponse.Survival after = TopologyAdmin.survival(
                new LayoutCheck(DrainPlanner.after(map, moves, leaving), TopologyAdmin.SCHEME, pg -> objects.getOrDefault(pg, 0L)));
        return new DrainPlan(osd, disks.stream().map(disk -> shown.apply(reader, disk)).toList(),
                disks.stream().mapToLong(disk -> reader.shardsOn(map, disk.id())).sum(), bytes,
                (int) moves.stream().map(DrainPlanner.Move::pg).distinct().count(), map.pgs().size(),
                after, refusal(leaving, moves, slotBytes, after), false);
    }

    private static String refusal(Set<DiskId> leaving, List<DrainPlanner.Move> moves, ToLongFunction<PgId> slotBytes,
            AdminResponse.Survival after) {
        if (leaving.isEmpty()) {
            return "there is nothing to copy from: a FAILED disk is not drained, as its shards are made anew from others by themselves."
                    + " When repair status says that nothing is missing: osd remove";
        }
        long stuck = moves.stream().filter(move -> move.to().isEmpty()).map(DrainPlanner.Move::pg).distinct().count();
        if (stuck > 0 || after.obstacle().isPresent()) {
            return String.format(Locale.ROOT,
                    "%,d placement groups would find no other disk: %s. Add a disk first: osd disk-init, osd disk-add",
                    stuck, after.obstacle().orElse("their six shards need six different disks that take shards"));
        }
        List<PgId> tooLarge = moves.stream().filter(move -> !move.fits()).map(DrainPlanner.Move::pg).toList();
        return tooLarge.isEmpty()
                ? ""
                : String.format(Locale.ROOT,
                        "%,d bytes of %,d placement groups would find no room on the disks that may take them, which are"
                                + " not those of a host or rack that has its share of a group already. Add a disk first, best beside this one:"
                                + " osd disk-init, osd disk-add",
                        tooLarge.stream().mapToLong(slotBytes).sum(), tooLarge.stream().distinct().count());
    }

    private Message undrain(OsdId osd, Optional<String> name) {
        Chosen chosen = reads.view(reader -> choose(cache.map(reader), osd, name)).join();
        if (chosen.unknown().isPresent()) {
            return chosen.unknown().get();
        }
        return mark(chosen.disks().stream().map(DiskRow::id).toList(), false).orElseGet(() -> reads.view(this::drains).join());
    }

    /** Empty when it is done. */
    private Optional<Message> mark(List<DiskId> disks, boolean draining) {
        for (DiskId id : disks) {
            Optional<DiskRow> disk = reads.view(reader -> cache.map(reader).disk(id)).join();
            if (disk.isPresent()) {
                long shards = reads.view(reader -> reader.shardsOn(cache.map(reader), id)).join();
                MutationAnswer answer = metaLog.submit(new Command.DrainDisk(id, disk.get().incarnation(), draining, shards)).join();
                if (answer instanceof MutationAnswer.Refused(var error, var message)) {
                    return Optional.of(new MetaResponse.Failed(error, message));
                }
                log.info("{} by an operator osd={} path={} shards={}", draining ? "drain begun" : "drain called off", disk.get().osd(),
                        disk.get().path(), shards);
            }
        }
        return Optional.empty();
    }

    private AdminResponse.DrainsAre drains(MetaReader reader) {
        ClusterMap map = cache.map(reader);
        List<DiskRow> draining = map.disks().stream().filter(disk -> reader.drainBegun(disk).isPresent()).sorted(IN_ORDER).toList();
        // What is copied counts on its old disk until the move has ended: one is left as long as a group names that.
        Map<DiskId, Long> left = draining.stream().collect(Collectors.toMap(DiskRow::id,
                disk -> Math.max(reader.shardsOn(map, disk.id()), map.pgs().stream().anyMatch(pg -> pg.names(disk.id())) ? 1 : 0)));
        long all = left.values().stream().mapToLong(Long::longValue).sum();
        AdminResponse.RepairStatus status = repair.apply(reader);
        long stuck = DrainPlanner.plan(map, left.keySet()).stream().filter(move -> move.to().isEmpty()).count();
        String pace = all == 0
                ? "nothing is left to copy"
                : stuck > 0
                        ? stuck + " placement groups find no other disk: add one (osd disk-add)"
                        : pace(reader, map, left.keySet(), status);
        return new AdminResponse.DrainsAre(draining.stream().map(disk -> {
            long of = left.getOrDefault(disk.id(), 0L);
            return new Drain(shown.apply(reader, disk), of, Math.max(of, reader.drainBegun(disk).orElse(0L)),
                    of == 0 || status.shardsPerSecond() == 0 ? Optional.empty() : Optional.of(all / status.shardsPerSecond()));
        }).toList(), pace);
    }

    private String pace(MetaReader reader, ClusterMap map, Set<DiskId> draining, AdminResponse.RepairStatus status) {
        boolean named = map.pgs().stream().anyMatch(pg -> draining.stream().anyMatch(pg::names));
        if (named && status.movingSlots() == 0) {
            return "about to begin";
        }
        Optional<String> waits = named && reader.removalStopped().isPresent() ? Optional.of(ENDS_WAIT) : comparisonInTheWay(map, draining);
        return status.reason() + waits.map(why -> "; " + why).orElse("");
    }

    /** Of moves that leave those disks. It may take hours. */
    private Optional<String> comparisonInTheWay(ClusterMap map, Set<DiskId> left) {
        List<Slot> moving = map.pgs().stream().flatMap(pg -> pg.slots().stream())
                .filter(slot -> slot.previous().filter(left::contains).isPresent())
                .toList();
        return heartbeats.comparing(map).stream().filter(disk -> moving.stream().anyMatch(slot -> slot.names(disk.id()))).findFirst()
                .map(disk -> "moves do not end before " + disk.osd() + " " + disk.path() + " is compared (osd disk-status)");
    }

    // ---- remove

    /** What is to be taken out, its OSD if it is there, and why not. */
    private record Removal(List<DiskRow> disks, Optional<OsdRow> up, String refusal, Optional<Message> unknown) {}

    private Message remove(OsdId osd, Optional<String> name, boolean dryRun) {
        Removal removal = reads.view(reader -> removal(reader, osd, name)).join();
        if (removal.unknown().isPresent()) {
            return removal.unknown().get();
        }
        List<String> steps = new ArrayList<>();
        removal.disks().forEach(disk -> steps.add("takes " + disk.path() + " (disk " + disk.id() + ", " + disk.state()
                + ") out of the cluster; what is left there is nobody's"));
        if (name.isEmpty()) {
            steps.add("takes " + osd + " out of the list; its process may be stopped then");
        }
        if (dryRun || !removal.refusal().isEmpty()) {
            return new DiskChangePlan(osd, name.orElse(""), steps, removal.refusal(), false);
        }
        List<String> done = new ArrayList<>();
        for (DiskRow disk : removal.disks()) {
            log.info("disk removed by an operator osd={} disk={} path={}", osd, disk.id(), disk.path());
            if (metaLog.submit(new Command.RemoveDisk(disk.id(), disk.incarnation()))
                    .join() instanceof MutationAnswer.Refused(var _, var message)) {
                return new DiskChangePlan(osd, name.orElse(""), done, message, false);
            }
            done.add(disk.path() + " is out of the cluster; " + letGo(removal.up(), disk));
        }
        if (name.isEmpty()) {
            if (metaLog.submit(new Command.RemoveOsd(osd)).join() instanceof MutationAnswer.Refused(var _, var message)) {
                return new DiskChangePlan(osd, "", done, message, false);
            }
            done.add(osd + " is out of the list; its process may be stopped");
        }
        return new DiskChangePlan(osd, name.orElse(""), done, "", true);
    }

    private Removal removal(MetaReader reader, OsdId osd, Optional<String> name) {
        ClusterMap map = cache.map(reader);
        Chosen chosen = choose(map, osd, name);
        List<String> obstacles = chosen.disks().stream().flatMap(disk -> obstacle(reader, map, disk).or(() -> needed.apply(disk)).stream())
                .toList();
        return new Removal(chosen.disks(),
                map.osd(osd).filter(row -> row.state() == OsdState.UP), String.join("; ", obstacles), chosen.unknown());
    }

    private Optional<String> obstacle(MetaReader reader, ClusterMap map, DiskRow disk) {
        long shards = reader.shardsOn(map, disk.id());
        long groups = map.pgs().stream().filter(pg -> pg.names(disk.id())).count();
        if (shards > 0) {
            return Optional.of(String.format(Locale.ROOT, "%,d shards are on %s and not on another disk yet%s", shards, disk.path(),
                    reader.drainBegun(disk).isPresent() || !map.writable(disk.id())
                            ? ": wait until they are (osd drain-status, repair status)"
                            : ": first osd drain " + DiskAdministration.arguments(map, disk)));
        }
        if (map.writable(disk.id())) {
            return Optional.of(disk.path() + " is " + disk.state() + " and takes new shards: first osd drain "
                    + DiskAdministration.arguments(map, disk));
        }
        return groups == 0
                ? UnnamedShards.mayBeOn(reader, map, disk)
                : Optional.of(String.format(Locale.ROOT, "%,d placement groups are about to leave %s: %s", groups, disk.path(),
                        reader.removalStopped().isPresent() && disk.state() != DiskState.FAILED
                                ? ENDS_WAIT
                                : comparisonInTheWay(map, Set.of(disk.id())).orElse("try again in a moment")));
    }

    /** The disk is out whatever its OSD says. */
    private String letGo(Optional<OsdRow> osd, DiskRow disk) {
        if (osd.isEmpty()) {
            return "its OSD is not there";
        }
        OsdResponse.DiskControlled answer = orders.order(osd, new OsdRequest.ControlDisk(disk.id(), disk.path(),
                OsdRequest.DiskAction.REMOVE, disk.incarnation(), false, false));
        return answer.done() ? answer.message() : "its OSD still has it open, stop it before you pull the disk: " + answer.message();
    }
}
