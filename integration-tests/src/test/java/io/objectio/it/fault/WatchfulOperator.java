package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.exit.ExitCode;
import io.objectio.it.cluster.OperatorCli;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the commands that look for damage over and over, and keeps each answer that tells of some. For a store in which one disk at most is out of order, and none has lost a byte. */
final class WatchfulOperator implements AutoCloseable {
    /** "MISSING, recorded as missing" is true of a write that went without a disk. */
    private static final Pattern ALARM = Pattern.compile("CORRUPT|: MISSING\n|\\bRED\\b|Damaged: +[1-9]| -[1-9]");
    private static final Set<Integer> CALM = Set.of(ExitCode.OK.code(), ExitCode.NOT_FOUND.code(), ExitCode.NOT_HEALTHY.code());
    private static final String CONNECTION_BROKE = "[OIO-1004]";
    private static final long PAUSE_MILLIS = 1_000;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final List<Future<?>> rounds;
    private final List<String> alarms = new CopyOnWriteArrayList<>();
    private final AtomicInteger verifications = new AtomicInteger();
    private final Path data;
    private volatile boolean restarts;

    /** objects: each as BUCKET/KEY. */
    WatchfulOperator(Path data, Supplier<String> objects) {
        this.data = data;
        this.rounds = List.of(threads.scheduleWithFixedDelay(this::verify, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS),
                threads.scheduleWithFixedDelay(() -> look(objects.get()), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** From now on a command may find no store, or lose it. */
    void expectRestarts() { restarts = true; }

    /** Until {@code verify --full} has come to a result once more. */
    void awaitVerification(Duration within) {
        int before = verifications.get();
        await().atMost(within).until(() -> verifications.get() > before);
    }

    private void verify() {
        if (give("verify --full").contains("Result:")) {
            verifications.incrementAndGet();
        }
    }

    private void look(String object) {
        Stream.of("scrub status", "scrub start", "cluster status", "repair status", "repair lost", "repair list --state unrepairable",
                "gc status", "osd disk-status", "object verify " + object).forEach(this::give);
    }

    private String give(String command) {
        OperatorCli.Result result = OperatorCli.run(data, command.split(" "));
        boolean noStore = result.exitCode() == ExitCode.UNREACHABLE.code() || result.err().contains(CONNECTION_BROKE);
        boolean calm = CALM.contains(result.exitCode()) || (restarts && noStore);
        if (!calm || ALARM.matcher(result.out()).find()) {
            alarms.add(command + " ended with " + result.exitCode() + ":\n" + result.out() + result.err());
        }
        return result.out();
    }

    /** Fails if there was an alarm. */
    @Override
    public void close() {
        List<Throwable> failures = rounds.stream().filter(Future::isDone).map(Future::exceptionNow).toList();
        threads.close();
        assertThat(failures).isEmpty();
        assertThat(alarms).as("false alarms").isEmpty();
    }
}
