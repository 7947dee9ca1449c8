package io.objectio.repair.execute;

import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.repair.budget.RepairConfig;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** A repair manager on the caller's thread. The rpc has to answer at once. */
public final class TaskRunner {
    private final Queue<Runnable> leased = new ArrayDeque<>();
    private final Worker worker;

    /** run: another number for each start. */
    public TaskRunner(Rpc rpc, Ticker ticker, long run) {
        ExecutorService later = new ScheduledThreadPoolExecutor(0) {
            @Override
            public void execute(Runnable task) { leased.add(task); }
        };
        this.worker = new Worker(RepairConfig.DEFAULT, new NodeId("repair"), run, new MetaDoor(rpc, List.of("meta"), ticker), rpc, ticker,
                later);
    }

    /** Reports to the leader and runs one task; false if it has none. */
    public boolean step() {
        try {
            worker.report();
        } catch (OutOfReachException | InterruptedException e) {
            throw new AssertionError(e);
        }
        if (leased.isEmpty()) {
            return false;
        }
        leased.remove().run();
        return true;
    }
}
