package io.objectio.it.cluster;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** In place of a parallel stream, which would run in JUnit's own pool: two tests that waited for theirs there have hung for ever. */
public final class InParallel {
    private InParallel() {}

    /** On threads of its own. Ends with the failure of the first number that has one. */
    public static void forEach(LongStream numbers, LongConsumer action) {
        try (ExecutorService threads = Executors.newFixedThreadPool(Math.max(3, Runtime.getRuntime().availableProcessors()))) {
            List<Future<?>> runs = numbers.<Future<?>>mapToObj(number -> threads.submit(() -> action.accept(number))).toList();
            try {
                for (Future<?> run : runs) {
                    run.get();
                }
            } catch (ExecutionException e) {
                throw new AssertionError(String.valueOf(e.getMessage()), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted", e);
            } finally {
                threads.shutdownNow();
            }
        }
    }
}
