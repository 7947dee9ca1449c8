package io.objectio.cli.bench;

import io.objectio.cli.bench.BenchPlan.Operation;
import io.objectio.common.config.Credentials;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.common.tls.ServerTrust;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Runs a plan: makes the bucket, fills it, measures, and removes bucket and objects again, also when it fails. */
public final class Bench {
    private final BenchPlan plan;
    private final Credentials credentials;
    private final ServerTrust trust;
    private final Clock clock;
    private final Ticker ticker;
    private final RandomSource random;
    private final Consumer<String> progress;
    private final Pattern pattern;
    /** Objects 0 to this have been begun; names follow from numbers. */
    private final AtomicLong nextObject = new AtomicLong();
    private final AtomicLong nextDeleted = new AtomicLong();
    private final AtomicLong lastDone = new AtomicLong(1);
    private final AtomicBoolean watchTold = new AtomicBoolean();
    private final Watch watch;

    /** progress takes a line per phase. */
    public Bench(BenchPlan plan, Credentials credentials, ServerTrust trust, Clock clock, Ticker ticker, RandomSource random,
            Consumer<String> progress) {
        this(plan, credentials, trust, clock, ticker, random, progress, new Watch() {
        });
    }

    public Bench(BenchPlan plan, Credentials credentials, ServerTrust trust, Clock clock, Ticker ticker, RandomSource random,
            Consumer<String> progress, Watch watch) {
        this.plan = plan;
        this.credentials = credentials;
        this.trust = trust;
        this.clock = clock;
        this.ticker = ticker;
        this.random = random;
        this.progress = progress;
        this.pattern = new Pattern(RandomSource.seeded(plan.bucket().hashCode())); // a later run compares with the same bytes
        this.watch = watch;
    }

    /** Told by the workers' threads what comes, so that others can measure the store meanwhile. */
    public interface Watch {
        /** The objects to read, if any, are there: the warm-up begins. */
        default void prepared() {}

        /** The warm-up is over. */
        default void measuring() {}

        /** Nothing is asked any more; the objects are still there. */
        default void measured() {}
    }

    public BenchResult run() throws BenchFailure, InterruptedException {
        try (S3Connection connection = connection()) {
            if (!plan.existing()) {
                S3Connection.Response made = connection.request("PUT", "/" + plan.bucket(), Map.of());
                if (!made.ok()) {
                    throw new BenchFailure("bucket " + plan.bucket() + " cannot be made: " + made.status() + " " + made.error(), false);
                }
            }
            try {
                return measure();
            } finally {
                if (!plan.keep() && !plan.existing()) {
                    cleanUp();
                    removeBucket(connection);
                }
            }
        } catch (IOException e) {
            throw new BenchFailure("no S3 at " + plan.endpoint() + ": " + e, e);
        }
    }

    private S3Connection connection() {
        return new S3Connection(plan.endpoint(), trust, new SigV4Signer(credentials.accessKey(), credentials.secretKey(), "us-east-1"),
                clock);
    }

    private BenchResult measure() throws BenchFailure, InterruptedException {
        if (plan.existing()) {
            nextObject.set(plan.objects());
        } else if (plan.operation().needsObjects()) {
            prepare();
        }
        watch.prepared();
        progress.accept("measuring");
        long from = ticker.nanos() + plan.warmUp().toNanos();
        long until = from + plan.duration().toNanos();
        ReadOrder reads = new ReadOrder(plan.objects(), random.nextInt(plan.objects()));
        Turns turns = new Turns(ticker, plan.rate());
        List<BenchWorker> workers = together(connection -> {
            BenchWorker worker = new BenchWorker(plan, connection, pattern, random.nextLong(), nextObject, nextDeleted, reads);
            for (Optional<Operation> next = worker.choose(); next.isPresent() && ticker.nanos() - until < 0; next = worker.choose()) {
                long due = turns.take();
                warmUpOver(from);
                BenchWorker.Outcome outcome = worker.run(next.get());
                long done = ticker.nanos();
                if (done - from >= 0 && done - until <= 0) {
                    lastDone.accumulateAndGet(done - from, Math::max);
                    worker.count(next.get(), done - due, outcome);
                }
            }
            return worker;
        });
        watch.measured();
        Map<Operation, Tally> tallies = new EnumMap<>(Operation.class);
        workers.forEach(
                worker -> worker.tallies().forEach((operation, tally) -> tallies.computeIfAbsent(operation, _ -> new Tally()).add(tally)));
        // deletes may have ended before the time has
        double seconds = (nextDeleted.get() >= plan.objects() ? lastDone.get() : plan.duration().toNanos()) / 1e9;
        String firstError = tallies.values().stream().map(Tally::firstError).filter(text -> !text.isEmpty()).findFirst().orElse("");
        List<BenchFigures> figures = tallies.entrySet().stream().map(entry -> entry.getValue().figures(name(entry.getKey()), seconds))
                .toList();
        if (figures.stream().allMatch(figure -> figure.requests() == 0)) {
            throw new BenchFailure(firstError.isEmpty()
                    ? "no request ended within " + plan.duration().toMillis() + " ms: measure for longer"
                    : "no request succeeded; the first failure: " + firstError, false);
        }
        return new BenchResult(plan, seconds, figures, firstError);
    }

    /** Tells the watch once that the warm-up is over. */
    private void warmUpOver(long from) {
        if (ticker.nanos() - from >= 0 && watchTold.compareAndSet(false, true)) {
            watch.measuring();
        }
    }

    private static String name(Operation operation) { return operation.name().toUpperCase(Locale.ROOT); }

    private void prepare() throws BenchFailure, InterruptedException {
        progress.accept("writing " + plan.objects() + " objects");
        nextObject.set(plan.objects());
        AtomicLong next = new AtomicLong();
        together(worker -> {
            for (long object = next.getAndIncrement(); object < plan.objects(); object = next.getAndIncrement()) {
                S3Connection.Response response = BenchWorker.put(worker, plan, pattern, object);
                if (!response.ok()) {
                    throw new BenchFailure("PUT " + BenchWorker.path(plan, object) + ": " + response.status() + " " + response.error(),
                            false);
                }
            }
            return true;
        });
    }

    private void removeBucket(S3Connection connection) throws IOException {
        S3Connection.Response removed = connection.request("DELETE", "/" + plan.bucket(), Map.of());
        if (!removed.ok()) {
            progress.accept("bucket " + plan.bucket() + " could not be removed: " + removed.status() + " " + removed.error());
        }
    }

    private void cleanUp() throws InterruptedException {
        long objects = nextObject.get();
        progress.accept("removing " + objects + " objects");
        AtomicLong next = new AtomicLong();
        ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
        try {
            together(connection -> {
                for (long object = next.getAndIncrement(); object < objects; object = next.getAndIncrement()) {
                    S3Connection.Response response = connection.request("DELETE", BenchWorker.path(plan, object), Map.of());
                    if (!response.ok() && response.status() != 404) {
                        failures.add(BenchWorker.path(plan, object) + ": " + response.status() + " " + response.error());
                    }
                }
                return true;
            });
        } catch (BenchFailure e) {
            failures.add(String.valueOf(e.getMessage()));
        }
        if (!failures.isEmpty()) {
            progress.accept(failures.size() + " objects of bucket " + plan.bucket() + " could not be removed, first " + failures.peek());
        }
    }

    /** What each worker does with its connection. */
    private interface Work<R> {
        R with(S3Connection connection) throws BenchFailure, IOException;
    }

    /** Runs the work once per worker, at the same time; the first failure is thrown when all have ended. */
    private <R> List<R> together(Work<R> work) throws BenchFailure, InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<R>> running = new ArrayList<>();
            for (int i = 0; i < plan.concurrency(); i++) {
                running.add(threads.submit(() -> {
                    try (S3Connection connection = connection()) {
                        return work.with(connection);
                    }
                }));
            }
            List<R> results = new ArrayList<>();
            for (Future<R> one : running) {
                results.add(one.get());
            }
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof BenchFailure failure) {
                throw failure;
            }
            throw new BenchFailure("a worker failed: " + e.getCause(), e);
        }
    }
}
