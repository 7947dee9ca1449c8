package io.objectio.repair.execute;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.NodeId;
import io.objectio.common.lifecycle.LowPriority;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.repair.budget.RepairConfig;
import io.objectio.repair.plan.RepairPlanner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports to the leader, takes tasks, runs them, and reports again as soon as one has ended. */
public final class Worker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Worker.class);
    private static final long RETRY_MILLIS = 500;
    /** For the tasks to end, and again for the leader to hear of it. */
    private static final Duration LEAVE_WITHIN = Duration.ofSeconds(1);

    private final NodeId node;
    private final long run;
    private final OsdCalls osds;
    private final Tools tools;
    private final WorkerFigures figures = new WorkerFigures();
    private final ExecutorService threads;
    private final ConcurrentMap<Long, RepairTask> held = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, BlobId> places = new ConcurrentHashMap<>();
    private final Object endedLock = new Object();
    private final List<RepairReport.Ended> ended = new ArrayList<>();
    private final Semaphore changed = new Semaphore(0);
    private volatile boolean inTouch;
    /** As of the last report. */
    private Optional<ClusterMap> known = Optional.empty();
    /** Leases that the leader did not know at the last report. */
    private List<Long> lapsed = List.of();

    /** run: a number that no start of this node had before. meta and rpc stay the caller's. */
    public Worker(RepairConfig config, NodeId node, long run, MetaDoor meta, Rpc rpc, Ticker ticker) {
        this(config, node, run, meta, rpc, ticker, Executors.newThreadPerTaskExecutor(LowPriority.threads("repair-")));
    }

    /** threads: one for each task, which blocks; shut down with this. */
    Worker(RepairConfig config, NodeId node, long run, MetaDoor meta, Rpc rpc, Ticker ticker, ExecutorService threads) {
        this.threads = threads;
        this.node = node;
        this.run = run;
        this.osds = new OsdCalls(rpc);
        this.tools = new Tools(meta, osds, config, new Gate(config, ticker), figures, new FailedTries(), new Detours(ticker), ticker);
    }

    public WorkerFigures figures() { return figures; }

    /** Tasks that it works on now. */
    public int tasks() { return held.size(); }

    /** Did the leader take the last report? */
    public boolean inTouch() { return inTouch; }

    public void start() { threads.execute(this::loop); }

    private void loop() {
        boolean failing = false;
        while (tools.meta().open()) {
            try {
                report();
                inTouch = true;
                if (failing) {
                    failing = false;
                    log.info("meta is back");
                }
                if (changed.tryAcquire(tools.config().poll().toNanos(), TimeUnit.NANOSECONDS)) {
                    changed.drainPermits();
                }
            } catch (OutOfReachException e) {
                inTouch = false;
                if (!failing && tools.meta().open()) {
                    failing = true;
                    log.warn("meta out of reach cause=\"{}\"", e.getMessage());
                }
                waitOnce();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RejectedExecutionException e) {
                log.debug("a task came while the repair manager stopped", e);
                return;
            } catch (RuntimeException | OutOfMemoryError e) {
                log.error("the repair loop failed, it goes on", e);
                waitOnce();
            }
        }
    }

    private void waitOnce() {
        try {
            tools.meta().pause(RETRY_MILLIS);
        } catch (OutOfReachException e) {
            log.debug("the repair manager stops", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void report() throws OutOfReachException, InterruptedException {
        List<Long> holding;
        List<RepairReport.Ended> telling;
        // A task is told as held or as ended: as neither it would be taken back, as both it would be called unknown.
        synchronized (endedLock) {
            holding = List.copyOf(held.keySet());
            telling = List.copyOf(ended);
        }
        int want = Math.max(0, tools.config().tasks() - held.size());
        MetaResponse.RepairLeased leased = tools.meta().lease(new MetaRequest.LeaseRepair(node,
                figures.report(run, held.isEmpty() ? "" : tools.gate().reason() + tools.detours().reason(), tools.gate().brakes()), holding,
                telling, want));
        synchronized (endedLock) {
            ended.removeAll(telling);
        }
        tools.gate().limits(leased.limits().paused(), leased.limits().bytesPerSecond());
        recallIfLapsed(leased.unknown());
        see(tools.meta().map(leased.mapEpoch()));
        for (RepairTask task : leased.tasks()) {
            held.put(task.lease(), task);
            try {
                threads.execute(() -> work(task));
            } catch (OutOfMemoryError noThread) {
                // Its lease would be renewed for ever; the leader takes back what is not named.
                held.remove(task.lease());
                throw noThread;
            }
        }
    }

    /** After an election or a silence others get the same work. Leases lapse all together; once for each, or a call that hangs would end new tasks too. */
    private void recallIfLapsed(List<Long> unknown) {
        if (!lapsed.containsAll(unknown)) {
            tools.gate().recall();
        }
        lapsed = unknown;
    }

    /** Tasks that were planned with a disk that has fallen ill since would go on asking it, and keep what is more urgent now waiting. */
    private void see(ClusterMap map) {
        if (known.filter(before -> !before.epoch().equals(map.epoch()) && RepairPlanner.outdated(before, map)).isPresent()) {
            tools.gate().recall();
        }
        known = Optional.of(map);
        osds.giveUpOnDown(map);
    }

    private void work(RepairTask task) {
        TaskRun.Result result = TaskRun.Result.waits("the repair manager stops");
        try {
            result = switch (task) {
                case RepairTask.Move move -> new MoveRun(move, tools).run();
                case RepairTask.Exceptions exceptions -> new ExceptionsRun(exceptions, tools, places).run();
                case RepairTask.Check check -> new CheckRun(check, tools).run();
            };
        } catch (OutOfReachException e) {
            result = TaskRun.Result.waits(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error("repair task failed task={}", task, e);
            result = TaskRun.Result.waits("a fault of the repair manager, its log has it: " + e);
        } finally {
            // What the stop has ended is no failed try: the leader takes back whole what is not named.
            boolean tell = result.progress() || tools.meta().open();
            synchronized (endedLock) {
                held.remove(task.lease());
                if (tell) {
                    ended.add(new RepairReport.Ended(task.lease(), result.progress(), result.cause(), result.shards()));
                }
            }
            changed.release();
        }
    }

    /** Closes, and gives the tasks back, so that other workers need not wait for their leases to run out. Takes two seconds at most. */
    public void leave() {
        boolean heard = inTouch;
        close();
        try {
            if (heard && threads.awaitTermination(LEAVE_WITHIN.toNanos(), TimeUnit.NANOSECONDS)) {
                tools.meta().leave(lastReport(), LEAVE_WITHIN);
            }
        } catch (OutOfReachException e) {
            log.info("meta was not told of the stop, and finds it out by the silence cause=\"{}\"", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private MetaRequest.LeaseRepair lastReport() {
        synchronized (endedLock) {
            return new MetaRequest.LeaseRepair(node, figures.report(run, "", tools.gate().brakes()), List.of(), ended,
                    MetaRequest.LeaseRepair.LEAVING);
        }
    }

    /** Stops without waiting for rebuilds that are under way: they are repeated, or found done. */
    @Override
    public void close() {
        tools.meta().close();
        threads.shutdownNow();
    }
}
