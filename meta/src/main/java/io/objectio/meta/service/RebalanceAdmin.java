package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.RebalancePlanner;
import io.objectio.common.placement.SlotMove;
import io.objectio.common.placement.SlotMove.Stage;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RebalancePlan;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.RebalanceIs;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves good shards so that they stand far apart and disks are equally full; only where an operator asks for it. Blocking: for virtual threads. */
final class RebalanceAdmin {
    private static final Logger log = LoggerFactory.getLogger(RebalanceAdmin.class);

    private final MetaLog metaLog;
    private final FreshReads reads;
    private final StateCache cache;
    private final Heartbeats heartbeats;

    RebalanceAdmin(MetaLog metaLog, FreshReads reads, StateCache cache, Heartbeats heartbeats) {
        this.metaLog = metaLog;
        this.reads = reads;
        this.cache = cache;
        this.heartbeats = heartbeats;
    }

    Message answer(AdminRequest.ControlRebalance request) {
        RebalancePlan now = reads.view(MetaReader::rebalance).join();
        return switch (request.action()) {
            case STATUS -> reads.view(reader -> shown(reader, now.moves(), !now.moves().isEmpty())).join();
            case STOP -> request.dryRun()
                    ? reads.view(reader -> shown(reader, now.moves(), !now.moves().isEmpty())).join()
                    : set(now.next(List.of()));
            case START -> {
                List<SlotMove> moves = reads.view(this::plan).join();
                yield request.dryRun() || moves.isEmpty()
                        ? reads.view(reader -> shown(reader, moves, false)).join()
                        : set(now.next(moves));
            }
        };
    }

    private Message set(RebalancePlan plan) {
        log.info("rebalance set by an operator version={} moves={}", plan.version(), plan.moves().size());
        return metaLog.submit(new Command.SetRebalance(plan)).join() instanceof MutationAnswer.Refused(var error, var message)
                ? new MetaResponse.Failed(error, message)
                : reads.view(reader -> shown(reader, reader.rebalance().moves(), !reader.rebalance().moves().isEmpty())).join();
    }

    private List<SlotMove> plan(MetaReader reader) {
        ClusterMap map = cache.map(reader);
        return RebalancePlanner.plan(map, reader.slotBytes(map));
    }

    private RebalanceIs shown(MetaReader reader, List<SlotMove> moves, boolean begun) {
        ClusterMap map = cache.map(reader);
        ToLongFunction<PgId> bytes = reader.slotBytes(map);
        SpreadBounds bounds = new SpreadBounds(map);
        MoveTargets.Sizes sizes = new MoveTargets.Sizes(CapacityPlanning.room(heartbeats.reports()), bytes);
        Map<Stage, List<SlotMove>> stages = moves.stream().collect(Collectors.groupingBy(move -> {
            Stage stage = move.stage(map, bounds);
            return stage == Stage.WAITING && !sizes.fits(move.pg(), map.disk(move.to()).orElseThrow(), 0) ? Stage.OVERTAKEN : stage;
        }));
        List<SlotMove> waiting = stages.getOrDefault(Stage.WAITING, List.of());
        List<SlotMove> moving = stages.getOrDefault(Stage.MOVING, List.of());
        Map<DiskId, Long> now = RebalancePlanner.bytesAfter(map, bytes, List.of());
        Map<DiskId, Long> after = RebalancePlanner.bytesAfter(map, bytes, waiting);
        return new RebalanceIs(begun, moves.size(), stages.getOrDefault(Stage.DONE, List.of()).size(), moving.size(),
                Stream.concat(waiting.stream(), moving.stream()).mapToLong(move -> bytes.applyAsLong(move.pg())).sum(),
                map.disks().stream().filter(disk -> RebalancePlanner.inService(map, disk)).sorted(LayoutAdmin.IN_ORDER)
                        .map(disk -> share(disk, now, after)).toList());
    }

    private static AdminResponse.DiskShare share(DiskRow disk, Map<DiskId, Long> now, Map<DiskId, Long> after) {
        return new AdminResponse.DiskShare(disk.osd(), disk.path(), disk.capacityBytes(), now.getOrDefault(disk.id(), 0L),
                after.getOrDefault(disk.id(), 0L));
    }
}
