package io.objectio.repair;

import io.objectio.common.id.NodeId;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.repair.budget.RepairConfig;
import io.objectio.repair.execute.MetaDoor;
import io.objectio.repair.execute.Worker;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole repair manager. It may die at any moment and any number may run. */
public final class RepairNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RepairNode.class);

    private final Worker worker;

    private RepairNode(Worker worker) { this.worker = worker; }

    /** rpc: as REPAIR, to meta and OSDs; the caller's to close after this. */
    public static RepairNode start(RepairConfig config, NodeId node, Rpc rpc, List<String> meta, MetricsRegistry metrics, Ticker ticker,
            RandomSource random) {
        long run = ByteBuffer.wrap(random.bytes(Long.BYTES)).getLong();
        Worker worker = new Worker(config, node, run, new MetaDoor(rpc, meta, ticker), rpc, ticker);
        RepairMetrics.register(metrics, worker);
        worker.start();
        log.info("repair manager started node={} config={}", node, config);
        return new RepairNode(worker);
    }

    /** Does the leader of metadata hear of it? */
    public boolean inTouch() { return worker.inTouch(); }

    @Override
    public void close() {
        worker.leave();
        log.info("repair manager stopped");
    }
}
