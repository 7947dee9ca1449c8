package io.objectio.repair.execute;

import io.objectio.common.time.Ticker;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.repair.budget.RepairConfig;

/** What the tasks of a worker share. */
record Tools(MetaDoor meta, Rpc rpc, RepairConfig config, Gate gate, WorkerFigures figures, FailedTries failedTries, Detours detours,
        Ticker ticker) {}
