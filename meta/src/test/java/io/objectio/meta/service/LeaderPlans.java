package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.placement.PgPlanner;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** What a leader decides about groups and repair, without its log and threads. */
public final class LeaderPlans {
    private final MovePlanning moves = new MovePlanning(Duration.ofSeconds(2), Duration.ofSeconds(30), Duration.ofMinutes(10),
            Duration.ofSeconds(10), _ -> true);
    private final RepairDesk desk;
    private final Ticker ticker;
    private long term = 1;

    /** log: applies a command at once. */
    public LeaderPlans(Function<Command, MutationAnswer> log, Ticker ticker) {
        this.desk = new RepairDesk(() -> term, () -> true, log.andThen(CompletableFuture::completedFuture), Runnable::run, new StateCache(),
                ticker);
        this.ticker = ticker;
    }

    /** It leads anew, and has forgotten what is not in the state. */
    public void restart() {
        term++;
        moves.begin();
    }

    /** Of one round. */
    public List<Command> commands(MetaReader reader, ToLongFunction<DiskRow> freeBytes) {
        ClusterMap map = reader.map();
        List<Command> commands = new ArrayList<>();
        List<PgRow> groups = PgPlanner.plan(map, CodingScheme.RS_4_2, reader.generation(), reader.nextPgNumber(), freeBytes);
        if (!groups.isEmpty()) {
            commands.add(new Command.CreatePgs(reader.nextPgNumber(), groups));
        }
        commands.addAll(moves.plan(map, pg -> reader.losses(map, pg), reader::moveComplete, GoodMoves.Wishes.of(reader),
                new MoveTargets.Sizes(freeBytes, reader.slotBytes(map)), reader.removalStopped().isEmpty(), ticker.nanos()));
        return commands;
    }

    /** Of a repair manager, or of who has found damage. */
    public MetaResponse answer(MetaReader reader, MetaRequest request) {
        return switch (request) {
            case MetaRequest.LeaseRepair lease -> desk.lease(reader, lease);
            case MetaRequest.ReportFindings(var findings) -> new MetaResponse.FindingsTaken(desk.findings(reader.map(), findings));
            default -> reader.answer(request);
        };
    }

    /** What operators are told. */
    public Counts health(MetaReader reader) { return desk.health(reader, reader.map()); }
}
