package io.objectio.it.bench;

import io.objectio.cli.bench.Bench;
import io.objectio.cli.bench.BenchFailure;
import io.objectio.cli.bench.BenchFigures;
import io.objectio.cli.bench.BenchPlan;
import io.objectio.cli.bench.BenchPlan.Operation;
import io.objectio.cli.bench.ObjectSizes;
import io.objectio.common.config.ConfigException;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.common.tls.ServerTrust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Requests of {@code objectio-cli bench} to a store whose CPU time is counted meanwhile. */
final class Requests {
    static final Duration WARM_UP = Duration.ofSeconds(Long.getLong("objectio.bench.warmup", 8));
    static final Duration MEASURED = Duration.ofSeconds(Long.getLong("objectio.bench.seconds", 12));
    private static final String WHERE = System.getProperty("objectio.bench.where", "");
    /** Folder for profiles; empty: none are made. */
    private static final String PROFILES = System.getProperty("objectio.bench.profiles", "");
    private static final double GIB = 1 << 30;

    private Requests() {}

    static void say(String line) { System.out.println(line); }

    /** What a run of requests came to. */
    record Run(BenchFigures figures, double cpuSeconds, double seconds) {
        double cpuMicros() { return cpuSeconds / seconds / figures.requestsPerSecond() * 1e6; }

        double cpuPerGiB() { return cpuSeconds / seconds / figures.bytesPerSecond() * GIB; }
    }

    /** Counts the store's CPU while the clock runs. */
    private static final class CpuWatch implements Bench.Watch {
        private final Store store;
        private final Runnable prepared;
        private final Runnable atEnd;
        private final Map<String, Double> threads = new HashMap<>();
        private double cpu;
        private double seconds;

        /** Whose time it was, the most first. */
        private String shares() {
            return threads.entrySet().stream().sorted(Map.Entry.<String, Double>comparingByValue().reversed()).limit(12)
                    .map(entry -> String.format(Locale.ROOT, "%s %.0f%%", entry.getKey(), 100 * entry.getValue() / cpu))
                    .collect(Collectors.joining(", "));
        }

        CpuWatch(Store store, Runnable prepared, Runnable atEnd) {
            this.store = store;
            this.prepared = prepared;
            this.atEnd = atEnd;
        }

        private void mark(int sign) {
            try {
                cpu += sign * store.cpuSeconds();
                seconds += sign * Store.now();
                store.cpuByThread().forEach((name, spent) -> threads.merge(name, sign * spent, Double::sum));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void prepared() { prepared.run(); }

        @Override
        public void measuring() { mark(-1); }

        @Override
        public void measured() {
            mark(1);
            atEnd.run();
        }
    }

    static BenchPlan plan(Store store, Operation operation, long size, int connections, int objects) {
        return new BenchPlan(URI.create(store.endpoint()), "bench-" + Ticker.system().nanos() % 1_000_000, operation, ObjectSizes.of(size),
                connections, MEASURED, WARM_UP, objects).kept();
    }

    static Run run(Store store, BenchPlan plan) throws BenchFailure, ConfigException, IOException, InterruptedException {
        return PROFILES.isEmpty() ? run(store, plan, () -> {}, () -> {}) : profiled(store, plan);
    }

    /** The same with a text about where its CPU time went. */
    private static Run profiled(Store store, BenchPlan plan) throws BenchFailure, ConfigException, IOException, InterruptedException {
        Profile profile = new Profile(store);
        String[] text = {""};
        Run run = run(store, plan, () -> unchecked(() -> profile.begin(plan.warmUp())), () -> unchecked(() -> text[0] = profile.end()));
        String name = plan.operation() + "-" + plan.sizes().toString().replace("KiB", "k").replace("MiB", "m") + ".txt";
        Files.createDirectories(Path.of(PROFILES));
        Files.writeString(Path.of(PROFILES, name),
                String.format(Locale.ROOT, "%s of %s, %d connections, %s: %,.0f/s, %.0f us of CPU each%n",
                        plan.operation(), plan.sizes(), plan.concurrency(), WHERE, run.figures.requestsPerSecond(), run.cpuMicros())
                        + text[0]);
        return run;
    }

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    static void unchecked(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static Run run(Store store, BenchPlan plan, Runnable prepared, Runnable atEnd)
            throws BenchFailure, ConfigException, IOException, InterruptedException {
        CpuWatch watch = new CpuWatch(store, prepared, atEnd);
        BenchFigures figures = new Bench(plan, store.credentials(), ServerTrust.of(Optional.empty()), Clock.system(), Ticker.system(),
                RandomSource.secure(), line -> {}, watch).run().figures().getFirst();
        say(String.format(Locale.ROOT,
                "%s of %s, %d connections: %,.0f/s, %,.1f MB/s, p50 %.2f p99 %.2f ms, %d errors, cpu %.2f cores",
                plan.operation(), plan.sizes(), plan.concurrency(), figures.requestsPerSecond(), figures.bytesPerSecond() / 1e6,
                figures.p50(), figures.p99(), figures.errors(), watch.cpu / watch.seconds));
        say("  cpu by thread: " + watch.shares());
        return new Run(figures, watch.cpu, watch.seconds);
    }

    /** The same requests to a server that has the answer in memory. */
    static Run inMemory(int size, int connections, int objects)
            throws BenchFailure, ConfigException, IOException, InterruptedException {
        try (Store server = Store.memoryServer()) {
            return run(server, plan(server, Operation.get, size, connections, objects), () -> {}, () -> {});
        }
    }
}
