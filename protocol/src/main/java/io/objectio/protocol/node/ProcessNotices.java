package io.objectio.protocol.node;

import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.Resources;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.SystemScheduler;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import java.util.List;

/** Tells the leader, for {@code cluster status}, what ails a process whatever its role: too few file descriptors, stuck threads. */
public final class ProcessNotices {
    private ProcessNotices() {}

    /** Until the owner is closed, on a thread of their own: the daemon's scheduler may be what is stuck. */
    public static void start(MetaChannel meta, Resources owner) {
        Scheduler own = owner.add("notices", new SystemScheduler("notices"));
        own.repeat(MetaRequest.Notice.EVERY, new OpenFilesNotice(meta));
        own.repeat(MetaRequest.Notice.EVERY, () -> {
            List<String> stuck = Liveness.ofThisProcess().stuckThreads();
            if (!stuck.isEmpty()) {
                meta.tell(new MetaRequest.ThreadsStuck(stuck));
            }
        });
    }
}
