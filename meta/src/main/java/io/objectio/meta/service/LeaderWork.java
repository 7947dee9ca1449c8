package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.common.time.OwnPauses;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What only a leader does without being asked: the first command of a cluster, OSDs up and down, leases that ran out, new placement groups,
 * tasks that go on by a cursor, removal of what nobody owns. Every command names what it continues from, so that two leaders cannot do a thing twice.
 *
 * <p>Threads: {@link #round} by one thread at a time; it waits for its commands.
 */
final class LeaderWork {
    private static final Logger log = LoggerFactory.getLogger(LeaderWork.class);
    private static final LimitedLog limited = new LimitedLog(log);
    private static final int TASKS_PER_ROUND = 64;
    private static final int ROUNDS_OF_TASKS = 16;
    private static final int ROUNDS_OF_REMOVAL = 8;
    /** Tasks, and removal, begin nothing more after so long in a round: silent OSDs and lost disks wait for the next one. */
    private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long COMMAND_SECONDS = 10;

    private final MetaLog metaLog;
    private final StateCache cache;
    private final Heartbeats heartbeats;
    private final Leases leases;
    private final GroupPlanning planning;
    private final MovePlanning moves;
    private final RemovalWork removal;
    private final FirstStart firstStart;
    private final Ticker ticker;
    /** What was logged of each last: without a majority the same is found in every round. */
    private final Map<OsdId, OsdState> said = new HashMap<>();
    private OwnPauses pauses;
    private long ledTerm = -1;
    private boolean idle;

    LeaderWork(MetaLog metaLog, StateCache cache, Heartbeats heartbeats, Leases leases, GroupPlanning planning,
            MovePlanning moves, RemovalWork removal, FirstStart firstStart, Ticker ticker) {
        this.metaLog = metaLog;
        this.cache = cache;
        this.heartbeats = heartbeats;
        this.leases = leases;
        this.planning = planning;
        this.moves = moves;
        this.removal = removal;
        this.firstStart = firstStart;
        this.ticker = ticker;
        this.pauses = new OwnPauses(ticker.nanos());
    }

    /**
     * One look at everything.
     *
     * @return is the state initialised, as far as this member sees?
     */
    boolean round() throws InterruptedException {
        idle = false;
        GroupStatus status = metaLog.member().status();
        if (!status.ready()) {
            ledTerm = -1;
            heartbeats.end();
            try (MetaReader reader = metaLog.read()) {
                return reader.initialised();
            }
        }
        if (status.term() != ledTerm) {
            heartbeats.begin(ticker.nanos());
            pauses = new OwnPauses(ticker.nanos());
            leases.begin();
            moves.begin();
            removal.begin();
            said.clear();
            ledTerm = status.term();
            log.info("leading the metadata group term={} committed={}", status.term(), status.committed());
        }
        if (!initialise() || !carryOut(judge())) {
            return false;
        }
        turn(ROUNDS_OF_TASKS, reader -> reader.tasks(TASKS_PER_ROUND).stream()
                .<Command>map(task -> new Command.ContinueTask(task.task(), task.cursor())).toList());
        turn(ROUNDS_OF_REMOVAL, reader -> removal.due(reader, heartbeats.reportsNow(ticker.nanos()), metaLog.now(), metaLog::timeCounts));
        return true;
    }

    /** Did the last round find nothing that changes with time alone? */
    boolean idle() { return idle; }

    private boolean initialise() throws InterruptedException {
        List<Command> first = new ArrayList<>();
        try (MetaReader reader = metaLog.read()) {
            if (!reader.initialised()) {
                first.add(new Command.InitCluster(firstStart.cluster(), 1));
            }
            if (cache.accounts(reader).accounts().isEmpty()) {
                firstStart.administrator().ifPresent(account -> first.add(new Command.Outside(new Mutation.PutAccount(account))));
            }
        }
        for (Command command : first) {
            if (!carryOut(List.of(command))) {
                return false;
            }
        }
        return true;
    }

    /** By the rows too: an OSD that was started anew is UP by its registration. */
    private void sayStates(List<OsdRow> rows, List<Command.SetOsdState> changes, long now) {
        Map<OsdId, OsdState> next = changes.stream().collect(Collectors.toMap(Command.SetOsdState::osd, Command.SetOsdState::to));
        for (OsdRow row : rows) {
            OsdState after = next.getOrDefault(row.id(), row.state());
            OsdState before = Objects.requireNonNullElse(said.put(row.id(), after), row.state());
            if (before != after) {
                log.warn("osd state osd={} before={} after={} cause=\"{}\"", row.id(), before, after, heartbeats.lastHeard(row.id(), now));
            }
        }
    }

    private List<Command> judge() {
        long now = ticker.nanos();
        if (!pauses.mayJudge(now)) {
            return List.of();
        }
        List<Command> commands = new ArrayList<>();
        try (MetaReader reader = metaLog.read()) {
            ClusterMap map = cache.map(reader);
            List<Command.SetOsdState> changes = heartbeats.judge(map.osds(), now);
            sayStates(map.osds(), changes, now);
            commands.addAll(changes);
            List<SessionId> open = reader.openSessions().stream().map(MetaReader.OpenSession::session).toList();
            for (SessionId session : leases.expired(open, now)) {
                log.info("session ended, its lease ran out session={}", session);
                commands.add(new Command.EndSession(session));
            }
            if (heartbeats.heardOfAll(map.osds())) {
                planning.plan(map, reader).ifPresent(commands::add);
                SpreadBounds bounds = new SpreadBounds(map);
                List<Command> moving = moves.plan(map, pg -> reader.losses(bounds, pg), reader::moveComplete,
                        GoodMoves.Wishes.of(reader),
                        new MoveTargets.Sizes(CapacityPlanning.room(heartbeats.reports()), reader.slotBytes(map)),
                        reader.removalStopped().isEmpty(), now);
                moving.forEach(command -> log.info(MoveLine.of(map, command)));
                commands.addAll(moving);
                for (DiskRow disk : Superseded.emptied(map, reader)) {
                    log.info("a replaced disk holds nothing any more and is taken out osd={} disk={} path={}", disk.osd(), disk.id(),
                            disk.path());
                    commands.add(new Command.RemoveDisk(disk.id(), disk.incarnation()));
                }
                idle = commands.isEmpty() && RoundRest.settled(map);
            }
        }
        return List.copyOf(commands);
    }

    /** Carries out what is due, up to so many times. */
    private void turn(int times, Function<MetaReader, List<Command>> due) throws InterruptedException {
        long began = ticker.nanos();
        for (int i = 0; i < times && (i == 0 || ticker.nanos() - began < TURN_NANOS); i++) {
            List<Command> commands;
            try (MetaReader reader = metaLog.read()) {
                commands = due.apply(reader);
            }
            if (commands.isEmpty() || !carryOut(commands)) {
                return;
            }
        }
    }

    /** Proposes all of them and waits; false if one had no answer, then the next round looks again. */
    private boolean carryOut(List<Command> commands) throws InterruptedException {
        List<CompletableFuture<MutationAnswer>> answers = commands.stream().map(metaLog::submit).toList();
        boolean all = true;
        for (int i = 0; i < answers.size(); i++) {
            try {
                MutationAnswer answer = answers.get(i).get(COMMAND_SECONDS, TimeUnit.SECONDS);
                if (answer instanceof MutationAnswer.Refused(var error, var message)) {
                    limited.warn("the leader's own command was refused command={} error={} message={}",
                            commands.get(i).getClass().getSimpleName(),
                            error, message);
                }
            } catch (ExecutionException | TimeoutException e) {
                limited.info("the leader's own command had no answer, the next round looks again command={} reason={}",
                        commands.get(i).getClass().getSimpleName(), String.valueOf(e.getMessage()));
                all = false;
            }
        }
        return all;
    }
}
