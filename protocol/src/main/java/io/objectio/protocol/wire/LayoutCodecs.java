package io.objectio.protocol.wire;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.DrainDisks;
import io.objectio.protocol.admin.AdminRequest.GetDrains;
import io.objectio.protocol.admin.AdminRequest.RemoveDisks;
import io.objectio.protocol.admin.AdminRequest.UndrainDisks;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.Drain;
import io.objectio.protocol.admin.AdminResponse.DrainPlan;
import io.objectio.protocol.admin.AdminResponse.DrainsAre;
import io.objectio.protocol.admin.AdminResponse.Survival;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** What is said about the disks and domains that the cluster consists of. Stateless. */
final class LayoutCodecs {
    private LayoutCodecs() {}

    static int type(AdminRequest.OfLayout request) {
        return switch (request) {
            case DrainDisks _ -> MessageTypes.DRAIN_DISKS;
            case UndrainDisks _ -> MessageTypes.UNDRAIN_DISKS;
            case GetDrains _ -> MessageTypes.GET_DRAINS;
            case RemoveDisks _ -> MessageTypes.REMOVE_DISKS;
            case AdminRequest.GetTopology _ -> MessageTypes.GET_TOPOLOGY;
            case AdminRequest.CheckStop _ -> MessageTypes.CHECK_STOP;
            case AdminRequest.ControlRebalance _ -> MessageTypes.CONTROL_REBALANCE;
        };
    }

    static void write(FieldWriter out, AdminRequest.OfLayout request) {
        switch (request) {
            case DrainDisks(var osd, var disk, var dryRun) -> putWhich(out, osd, disk).bool(dryRun);
            case UndrainDisks(var osd, var disk) -> putWhich(out, osd, disk);
            case GetDrains(),AdminRequest.GetTopology() -> {
            }
            case AdminRequest.CheckStop(var targets) -> out.texts(targets);
            case AdminRequest.ControlRebalance(var action, var dryRun) -> {
                Fields.putEnum(out, action);
                out.bool(dryRun);
            }
            case RemoveDisks(var osd, var disk, var dryRun) -> putWhich(out, osd, disk).bool(dryRun);
        }
    }

    private static FieldWriter putWhich(FieldWriter out, OsdId osd, Optional<String> disk) {
        Fields.putOsd(out, osd);
        return out.optional(disk, FieldWriter::text);
    }

    static Optional<Message> readRequest(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.DRAIN_DISKS -> {
                OsdId osd = Fields.getOsd(in);
                Optional<String> disk = in.optional(FieldReader::text);
                yield Optional.of(new DrainDisks(osd, disk, in.bool()));
            }
            case MessageTypes.UNDRAIN_DISKS -> {
                OsdId osd = Fields.getOsd(in);
                yield Optional.of(new UndrainDisks(osd, in.optional(FieldReader::text)));
            }
            case MessageTypes.GET_DRAINS -> Optional.of(new GetDrains());
            case MessageTypes.GET_TOPOLOGY -> Optional.of(new AdminRequest.GetTopology());
            case MessageTypes.CHECK_STOP -> Optional.of(new AdminRequest.CheckStop(in.texts()));
            case MessageTypes.CONTROL_REBALANCE -> {
                AdminRequest.RebalanceAction action = in.enumOf(AdminRequest.RebalanceAction.values());
                yield Optional.of(new AdminRequest.ControlRebalance(action, in.bool()));
            }
            case MessageTypes.REMOVE_DISKS -> {
                OsdId osd = Fields.getOsd(in);
                Optional<String> disk = in.optional(FieldReader::text);
                yield Optional.of(new RemoveDisks(osd, disk, in.bool()));
            }
            default -> Optional.empty();
        };
    }

    static int type(AdminResponse.OfLayout response) {
        return switch (response) {
            case DrainPlan _ -> MessageTypes.DRAIN_PLAN;
            case DrainsAre _ -> MessageTypes.DRAINS_ARE;
            case AdminResponse.TopologyIs _ -> MessageTypes.TOPOLOGY_IS;
            case AdminResponse.StopCheck _ -> MessageTypes.STOP_CHECK;
            case AdminResponse.RebalanceIs _ -> MessageTypes.REBALANCE_IS;
        };
    }

    static void write(FieldWriter out, AdminResponse.OfLayout response) {
        switch (response) {
            case DrainPlan plan -> {
                Fields.putOsd(out, plan.osd());
                out.list(plan.disks(), AdminFields::putDisk).i64(plan.shards()).i64(plan.bytes()).i32(plan.groups())
                        .i32(plan.groupsInAll());
                putSurvival(out, plan.after());
                out.text(plan.refusal()).bool(plan.done());
            }
            case DrainsAre(var drains, var pace) -> out.list(drains, LayoutCodecs::putDrain).text(pace);
            case AdminResponse.TopologyIs(var osds, var disks, var survival) -> {
                out.list(osds, ClusterCodec::putOsd).list(disks, ClusterCodec::putDisk);
                putSurvival(out, survival);
            }
            case AdminResponse.StopCheck(var target, var parts, var ok, var effects) ->
                out.text(target).text(parts).bool(ok).texts(effects);
            case AdminResponse.RebalanceIs(var begun, var moves, var done, var moving, var bytesLeft, var disks) ->
                out.bool(begun).i32(moves)
                        .i32(done).i32(moving).i64(bytesLeft).list(disks, LayoutCodecs::putShare);
        }
    }

    static Optional<Message> readResponse(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.DRAIN_PLAN -> {
                OsdId osd = Fields.getOsd(in);
                List<Disk> disks = in.list(AdminFields::getDisk);
                long shards = in.i64();
                long bytes = in.i64();
                int groups = in.i32();
                int groupsInAll = in.i32();
                Survival after = getSurvival(in);
                String refusal = in.text();
                yield Optional.of(new DrainPlan(osd, disks, shards, bytes, groups, groupsInAll, after, refusal, in.bool()));
            }
            case MessageTypes.DRAINS_ARE -> {
                List<Drain> drains = in.list(LayoutCodecs::getDrain);
                yield Optional.of(new DrainsAre(drains, in.text()));
            }
            case MessageTypes.TOPOLOGY_IS -> {
                List<OsdRow> osds = in.list(ClusterCodec::getOsd);
                List<DiskRow> disks = in.list(ClusterCodec::getDisk);
                yield Optional.of(new AdminResponse.TopologyIs(osds, disks, getSurvival(in)));
            }
            case MessageTypes.STOP_CHECK -> {
                String target = in.text();
                String parts = in.text();
                boolean ok = in.bool();
                yield Optional.of(new AdminResponse.StopCheck(target, parts, ok, in.texts()));
            }
            case MessageTypes.REBALANCE_IS -> {
                boolean begun = in.bool();
                int moves = in.i32();
                int done = in.i32();
                int moving = in.i32();
                long bytesLeft = in.i64();
                yield Optional.of(new AdminResponse.RebalanceIs(begun, moves, done, moving, bytesLeft, in.list(LayoutCodecs::getShare)));
            }
            default -> Optional.empty();
        };
    }

    private static void putShare(FieldWriter out, AdminResponse.DiskShare share) {
        Fields.putOsd(out, share.osd());
        out.text(share.path()).i64(share.capacityBytes()).i64(share.bytesNow()).i64(share.bytesThen());
    }

    private static AdminResponse.DiskShare getShare(FieldReader in) {
        OsdId osd = Fields.getOsd(in);
        String path = in.text();
        long capacity = in.i64();
        long now = in.i64();
        return new AdminResponse.DiskShare(osd, path, capacity, now, in.i64());
    }

    private static void putDrain(FieldWriter out, Drain drain) {
        AdminFields.putDisk(out, drain.disk());
        out.i64(drain.left()).i64(drain.begun()).optional(drain.etaSeconds(), Fields::putLong);
    }

    private static Drain getDrain(FieldReader in) {
        Disk disk = AdminFields.getDisk(in);
        long left = in.i64();
        long begun = in.i64();
        return new Drain(disk, left, begun, in.optional(Fields::getLong));
    }

    private static void putSurvival(FieldWriter out, Survival survival) {
        out.i32(survival.spares().reads()).i32(survival.spares().writes()).list(survival.levels(), LayoutCodecs::putLevel)
                .optional(survival.obstacle(), FieldWriter::text);
    }

    private static Survival getSurvival(FieldReader in) {
        int reads = in.i32();
        LayoutCheck.Spares spares = new LayoutCheck.Spares(reads, in.i32());
        List<LayoutCheck.LevelLoss> levels = in.list(LayoutCodecs::getLevel);
        return new Survival(spares, levels, in.optional(FieldReader::text));
    }

    private static void putLevel(FieldWriter out, LayoutCheck.LevelLoss loss) {
        Fields.putEnum(out, loss.level());
        out.i32(loss.domains()).texts(loss.worst());
        LayoutCheck.Outcome outcome = loss.outcome();
        out.i32(outcome.disks()).i32(outcome.unreadable()).i64(outcome.objects()).i32(outcome.shardsLeft()).i32(outcome.disksLeft())
                .i32(outcome.disksNeeded());
    }

    private static LayoutCheck.LevelLoss getLevel(FieldReader in) {
        DomainLevel level = in.enumOf(DomainLevel.values());
        int domains = in.i32();
        List<String> worst = in.texts();
        int disks = in.i32();
        int unreadable = in.i32();
        long objects = in.i64();
        int shardsLeft = in.i32();
        int disksLeft = in.i32();
        return new LayoutCheck.LevelLoss(level, domains, worst,
                new LayoutCheck.Outcome(disks, unreadable, objects, shardsLeft, disksLeft, in.i32()));
    }
}
