package io.objectio.it.heal;

import static io.objectio.it.cluster.PromisedFigures.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.PromisedFigures;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.cluster.StoreNumbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The figures of healing, printed: the folder of one of eight disks vanishes with many small and some large objects on it, while a client reads.
 * For bin/drill-heal; objectio.drill.small and objectio.drill.large say how many objects.
 */
@Tag("long")
class HealDrillIT {
    private static final int SMALL_BYTES = 64 << 10;
    private static final int LARGE_BYTES = 8 << 20;
    private static final int WRITERS = Integer.getInteger("objectio.drill.writers", 16);
    private static final long QUIET_SECONDS = 20;
    private static final long GIVE_UP_SECONDS = 3600;
    private static final String BUCKET = "drill";
    private static final List<String> DISKS = List.of("disk1", "disk2", "disk3");
    private static final String SLOW_DISK = "disk4";
    private static final long SLOW_SECONDS = 100;

    private final int small = Integer.getInteger("objectio.drill.small", 50_000);
    private final int large = Integer.getInteger("objectio.drill.large", 500);

    private final AtomicInteger refused = new AtomicInteger();
    private final PromisedFigures promised = new PromisedFigures();

    @TempDir
    Path folder;

    private static double seconds(long since) { return (Ticker.system().nanos() - since) / 1e9; }

    private static double cpuSeconds(long pid) {
        return ProcessHandle.of(pid).flatMap(process -> process.info().totalCpuDuration()).orElseThrow().toMillis() / 1000.0;
    }

    /** What the host of a virtual machine has given to others while our processors had work: the eighth number, in hundredths of a second. */
    private static double stolenSeconds() throws IOException {
        return Long.parseLong(Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1)[8]) / 100.0;
    }

    private static double share(double cpuSeconds, double seconds) {
        return 100 * cpuSeconds / seconds / Runtime.getRuntime().availableProcessors();
    }

    private static void pause(long millis) { LockSupport.parkNanos(millis * 1_000_000); }

    @Test
    @DisplayName("S24, S25, S30: beginning, rates, ETA, and what clients see while a disk is rebuilt, as figures")
    void rebuildsADisk() throws Exception {
        // Six shards of a quarter each, on eight disks.
        long bytesOfADisk = ((long) small * SMALL_BYTES + (long) large * LARGE_BYTES) * 6 / 4 / 8;
        DiskSpeed speed = new DiskSpeed(folder.resolve("speed"), bytesOfADisk);
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data")); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));
            long began = Ticker.system().nanos();
            put(client, "small", small, SMALL_BYTES);
            put(client, "large", large, LARGE_BYTES);
            say("written", "%,d of 64 KiB and %,d of 8 MiB in %.0f s, %d times told to come back".formatted(small, large, seconds(began),
                    refused.get()));
            OwnCompiler.stop(folder);
            try (LatencyProbe probe = new LatencyProbe(
                    number -> client.getObjectAsBytes(request -> request.bucket(BUCKET).key("small" + number % small)))) {
                // The device is shared with others: what it does before and after, each time after the same rest, is what it could have done meanwhile.
                rest(store);
                DiskSpeed.Rates before = speed.readFourWriteOne();
                double quiet = Double.MAX_VALUE;
                // A store that has just been started compiles what it does for the first time. What lasts longer than a minute goes as the later ones.
                for (String disk : DISKS) {
                    double _ = probe.p99();
                    rest(store);
                    // The sweep of a disk that came back is not quiet, and must not make the rebuild look gentle.
                    quiet = Math.min(quiet, probe.p99());
                    System.out.println("-- " + disk + " is lost");
                    double rate = heal(store, disk, probe, quiet);
                    rest(store);
                    DiskSpeed.Rates after = speed.readFourWriteOne();
                    compare(rate, before.meanWith(after), speed.withShortSyncs());
                    before = after;
                    // The next loss is of a disk that has everything, beside one that came back and was swept.
                    Files.move(store.data().resolve(disk + ".gone"), store.data().resolve(disk));
                }
                rest(store);
                healSlowly(store, bytesOfADisk);
            }
            if (Boolean.getBoolean("objectio.drill.verbose")) {
                Files.writeString(Path.of(System.getProperty("java.io.tmpdir"), "store.log"), store.text());
            }
            began = Ticker.system().nanos();
            OperatorCli.Result verify = OperatorCli.run(store, "verify", "--full");
            say("verify --full", "exit %d after %.0f s".formatted(verify.exitCode(), seconds(began)));
            assertThat(verify.exitCode()).as(verify.out() + verify.err()).isZero();
            DoubleSummaryStatistics scrub = ScrubRates.ofAPass(store, bytesOfADisk / 2, Duration.ofSeconds(GIVE_UP_SECONDS));
            promised.judge("scrub", "%.2f to %.2f of its limit on %d disks".formatted(scrub.getMin(), scrub.getMax(), scrub.getCount()),
                    "0.9 to 1.1", scrub.getMin() >= 0.9 && scrub.getMax() <= 1.1);
            assertThat(store.stop()).as(store.text()).isZero();
        }
        promised.assertAllKept();
    }

    /** With the same question for metrics as later: what compiles it on either side, and what it costs, is no part of healing. */
    private static void rest(StandaloneProcess store) throws Exception {
        try (RepairSamples _ = new RepairSamples(new StoreNumbers(store))) {
            long began = Ticker.system().nanos();
            while (seconds(began) < QUIET_SECONDS) {
                pause(1000);
            }
        }
    }

    private void compare(double rate, DiskSpeed.Rates machine, double withShortSyncs) {
        double ratio = rate / machine.sustained();
        promised.judge("rebuilt", "%.1f MiB/s over all, %.2f of the %.0f that the machine reads and writes in sequence"
                .formatted(rate / (1 << 20), ratio, machine.sustained() / (1 << 20)), "0.5", ratio >= 0.5);
        say("beside the machine's first 128 MiB", "%.2f of %.0f".formatted(rate / machine.burst(), machine.burst() / (1 << 20)));
        say("beside a sync for each MiB", "%.2f of %.0f".formatted(rate / withShortSyncs, withShortSyncs / (1 << 20)));
    }

    /** Says its figures; bytes made in a second, from the first shard to the last. */
    private double heal(StandaloneProcess store, String disk, LatencyProbe probe, double quiet) throws Exception {
        try (RepairSamples samples = new RepairSamples(new StoreNumbers(store))) {
            double storeCpu = cpuSeconds(store.pid());
            double clientCpu = cpuSeconds(ProcessHandle.current().pid());
            double stolen = stolenSeconds();
            long failed = Ticker.system().nanos();
            Files.move(store.data().resolve(disk), store.data().resolve(disk + ".gone"));
            await().atMost(Duration.ofSeconds(60)).until(() -> samples.last().shards() > 0);
            // An operator's command takes a twentieth of two cores at one a second, so none is given while shards are made in the first minute.
            await().atMost(Duration.ofSeconds(GIVE_UP_SECONDS)).until(() -> samples.rests() || seconds(failed) >= 60);
            double during = probe.p99();
            RepairFigures now = watchToTheEnd(store, failed);
            double took = seconds(failed);
            say("processor time of all cores", "%.0f %% the store, %.0f %% this client, %.0f %% taken by the host".formatted(
                    share(cpuSeconds(store.pid()) - storeCpu, took), share(cpuSeconds(ProcessHandle.current().pid()) - clientCpu, took),
                    share(stolenSeconds() - stolen, took)));
            RepairSamples.Sample first = samples.first();
            RepairSamples.Sample small = samples.at(0.95).since(first);
            RepairSamples.Sample last = samples.end();
            RepairSamples.Sample all = last.since(first);
            promised.judge("first shard made after", "%.1f s".formatted(first.seconds()), "5", first.seconds() <= 5);
            double perSecond = small.shards() / small.seconds();
            promised.judge("small shards a second", "%,.0f until 95 %% of all shards were made".formatted(perSecond), "2,000",
                    perSecond > 2000);
            say("read for each byte made", "%.2f".formatted((double) last.read() / last.written()));
            say("whole after",
                    "%.1f s, %,d objects, %,d shards, %,d MiB".formatted(took, now.completed(), last.shards(), last.written() >> 20));
            promised.judge("GET p99", "quiet %.1f ms, meanwhile %.1f ms, %.2f times".formatted(quiet, during, during / quiet), "2",
                    during <= 2 * quiet);
            return all.written() / all.seconds();
        }
    }

    /** At full speed all is over before an ETA can be judged. */
    private void healSlowly(StandaloneProcess store, long bytesOfADisk) throws Exception {
        String limit = bytesOfADisk / SLOW_SECONDS / 1024 + "KiB/s";
        System.out.println("-- " + SLOW_DISK + " is lost, with a limit of " + limit);
        assertThat(OperatorCli.run(store, "repair", "throttle", limit).exitCode()).isZero();
        long failed = Ticker.system().nanos();
        Files.move(store.data().resolve(SLOW_DISK), store.data().resolve(SLOW_DISK + ".gone"));
        RepairFigures.awaitLoss(store, SLOW_DISK, Duration.ofSeconds(60));
        watchToTheEnd(store, failed);
        Files.move(store.data().resolve(SLOW_DISK + ".gone"), store.data().resolve(SLOW_DISK));
    }

    /** Says how good the ETA was, if it took more than a minute. */
    private RepairFigures watchToTheEnd(StandaloneProcess store, long failed) {
        double eta = -1;
        double etaAt = -1;
        boolean due = false;
        RepairFigures now = RepairFigures.of(store);
        while (!now.whole()) {
            assertThat(seconds(failed)).as("seconds of healing").isLessThan(GIVE_UP_SECONDS);
            pause(1000);
            now = RepairFigures.of(store);
            if (Boolean.getBoolean("objectio.drill.verbose")) {
                System.out.printf(Locale.ROOT, "%6.1f s %s%n", seconds(failed), now);
            }
            due |= !now.whole() && seconds(failed) >= 60;
            if (eta < 0 && due && now.etaSeconds().isPresent()) {
                eta = now.etaSeconds().getAsLong();
                etaAt = seconds(failed);
            }
        }
        if (eta >= 0) {
            double left = seconds(failed) - etaAt;
            double percent = 100 * (eta - left) / left;
            promised.judge("ETA after a minute", "%.0f s, it took %.0f s: %+.0f %%".formatted(eta, left, percent), "30",
                    Math.abs(percent) <= 30);
        } else if (due) {
            promised.judge("ETA after a minute", "none was given", "30", false);
        }
        return now;
    }

    private void put(S3Client client, String prefix, int count, int size) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        byte[] bytes = Deterministic.bytes(prefix, size);
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(Thread.ofPlatform().start(() -> {
                for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                    String key = prefix + number;
                    while (Clients.putStatus(client, BUCKET, key, bytes) != 200) {
                        refused.incrementAndGet();
                        pause(1000);
                    }
                }
            }));
        }
        for (Thread writer : writers) {
            writer.join();
        }
    }
}
