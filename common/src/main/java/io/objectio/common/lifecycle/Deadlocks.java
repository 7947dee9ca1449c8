package io.objectio.common.lifecycle;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Platform threads that wait for each other's locks. The JDK's own search stops all threads, which clients would feel; this one stops none. */
final class Deadlocks {
    private Deadlocks() {}

    /** The ids of the threads that wait in a ring. They are looked at one after the other, so only a ring that is seen again and again is one. */
    static Set<Long> threads() {
        ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
        Map<Long, Long> waitsFor = new HashMap<>();
        for (ThreadInfo thread : jvm.getThreadInfo(jvm.getAllThreadIds())) {
            // Null if it has ended meanwhile.
            if (thread != null && thread.getLockOwnerId() >= 0) {
                waitsFor.put(thread.getThreadId(), thread.getLockOwnerId());
            }
        }
        return waitsFor.keySet().stream().filter(thread -> inRing(thread, waitsFor)).collect(Collectors.toSet());
    }

    private static boolean inRing(long thread, Map<Long, Long> waitsFor) {
        Set<Long> awaited = new HashSet<>();
        Long next = waitsFor.get(thread);
        while (next != null && awaited.add(next)) {
            next = waitsFor.get(next);
        }
        return awaited.contains(thread);
    }
}
