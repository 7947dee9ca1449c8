package io.objectio.meta.raft;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Ratis' thread that drops segments of the log from the heap. The close of Ratis 3.3.1 waits for it while it holds the lock of the log, and waits for ever if that
 * thread has just asked for the lock. Each new term wakes it, so a leader that hands over and stops is at risk.
 *
 * <p>Ratis offers no way to it but its private field. This class can go with a Ratis that ends the thread before it takes the lock.
 */
final class CacheEviction {
    private CacheEviction() {}

    /** Ends the thread and waits for it. The caller must not hold the lock of the log. May be called again. */
    static void end(RaftLog log) {
        try {
            Field field = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
            field.setAccessible(true);
            ((AwaitToRun) field.get(log)).close();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis keeps the eviction of its log elsewhere", e);
        }
    }
}
