package io.objectio.common.lifecycle;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** For threads that serve clients and are also given work by those of {@link LowPriority}: a thread keeps the niceness of the one that started it. */
public final class UsualPriority {
    private UsualPriority() {}

    /** An executor whose one thread the caller starts now, and not whoever has work first. The caller closes it. */
    public static ExecutorService singleThread(String name) {
        ExecutorService executor = Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory());
        executor.execute(() -> {});
        return executor;
    }
}
