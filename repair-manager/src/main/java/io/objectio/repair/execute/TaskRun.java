package io.objectio.repair.execute;

import io.objectio.protocol.meta.RepairReport;
import java.util.List;

/** One leased task, on a thread of its own. */
interface TaskRun {
    /** What the leader is told. progress: something was done, or there is nothing left to do; cause: why not. */
    record Result(boolean progress, String cause, List<RepairReport.Shard> shards) {
        public Result { shards = List.copyOf(shards); }

        static Result done() { return new Result(true, "", List.of()); }

        static Result recalled(List<RepairReport.Shard> shards) { return new Result(false, RepairReport.Ended.RECALLED, shards); }

        static Result waits(String cause) { return new Result(false, cause, List.of()); }
    }

    Result run() throws OutOfReachException, InterruptedException;
}
