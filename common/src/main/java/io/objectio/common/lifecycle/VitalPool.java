package io.objectio.common.lifecycle;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Up to so many threads, started when there is work and ended when there is none. Where the system refuses one the process ends, as with a full heap: whoever hands
 * work on holds a permit, a flag or a lock that only this work gives back, and the daemon would look well while that stays undone. Threads: any.
 */
public final class VitalPool extends ThreadPoolExecutor {
    private static final long KEEP_ALIVE_SECONDS = 10;

    private final FaultHandler faults;

    public VitalPool(int threads, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        this(threads, queue, factory, new HaltingFaultHandler());
    }

    VitalPool(int threads, BlockingQueue<Runnable> queue, ThreadFactory factory, FaultHandler faults) {
        super(threads, threads, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, queue, factory);
        this.faults = faults;
        allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable work) {
        try {
            super.execute(work);
        } catch (OutOfMemoryError noThread) {
            faults.fault("the system gives no further thread; see ulimit -u, and TasksMax of the service or the container's limit of pids",
                    noThread);
        }
    }
}
