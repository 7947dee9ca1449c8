package io.objectio.it.fault;

import static io.objectio.it.cluster.PromisedFigures.say;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.PromisedFigures;
import io.objectio.it.cluster.Stretch;
import io.objectio.standalone.dev.Balancer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The figures of a failover, printed: the leader, an OSD and a gateway of a cluster of processes are killed under load, again and again. For
 * bin/drill-failover; objectio.drill.trials says how often the leader is.
 */
@Tag("long")
class FailoverDrillIT {
    private static final String BUCKET = "drill";
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final Duration WATCHED = Duration.ofSeconds(6);
    private static final Duration BEFORE = Duration.ofSeconds(1);
    /** Between the return of one node and the loss of the next: gateways leave the disks of one that was away alone for three seconds. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private final int trials = Integer.getInteger("objectio.drill.trials", 20);
    private final int losses = Integer.getInteger("objectio.drill.losses", 4);
    private final Ticker ticker = Ticker.system();
    private final List<String> failures = new ArrayList<>();
    private final PromisedFigures promised = new PromisedFigures();

    @TempDir
    Path directory;

    private static double median(List<Double> pauses) { return pauses.stream().sorted().toList().get(pauses.size() / 2); }

    private static String text(List<Double> pauses) {
        return String.format(Locale.ROOT, "median %.2f s, worst %.2f s of %d", median(pauses), Collections.max(pauses), pauses.size());
    }

    @Test
    @DisplayName("S36, S45, S47, S54, D12: what the loss of a leader, an OSD and a gateway costs, as figures")
    void losesOneOfEach() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.startAsUsersDo(directory.resolve("cluster"), 2, "--meta", "3", "--osd", "6",
                "--disks", "2", "--repair", "1");
                Balancer balancer = new Balancer(cluster.endpoints());
                S3Client one = cluster.client(0);
                S3Client two = cluster.client(1);
                S3Client balanced = cluster.client(balancer.endpoint());
                S3Client other = cluster.client(balancer.endpoint())) {
            one.createBucket(request -> request.bucket(BUCKET));
            try (AckedWrites load = new AckedWrites(BUCKET, List.of(one, two))) {
                Stretch.of(WARM_UP);
                failures.addAll(load.failures());
                judgeFailures("at the start");
                leaders(cluster, load, two);
                osds(cluster, load, "an OSD killed", DevClusterProcess::kill);
                osds(cluster, load, "an OSD silent (SIGSTOP)", DevClusterProcess::silence);
            }
            try (AckedWrites load = new AckedWrites(BUCKET, List.of(balanced, other))) {
                Stretch.of(BEFORE);
                gateways(cluster, load, balanced);
                say("the balancer took the other one", balancer.refused() + " times");
            }
            assertThat(cluster.stop()).as(cluster.text()).isZero();
        }
        promised.assertAllKept();
    }

    private void judgeFailures(String when) {
        promised.judge("requests that failed " + when, failures.size() + " " + failures.stream().distinct().limit(5).toList(), "0",
                failures.isEmpty());
        failures.clear();
    }

    private void leaders(DevClusterProcess cluster, AckedWrites load, S3Client reader) {
        List<Double> writes = new ArrayList<>();
        List<Double> reads = new ArrayList<>();
        int verified = 0;
        for (int trial = 0; trial < trials; trial++) {
            String leader = cluster.leader();
            long killed = ticker.nanos();
            cluster.kill(leader);
            Stretch.of(WATCHED);
            writes.add(load.longestWritePause(killed));
            reads.add(load.longestReadPause(killed));
            System.out.printf(Locale.ROOT, "%3d %s: writes %.2f s, reads %.2f s%n", trial + 1, leader, writes.getLast(), reads.getLast());
            cluster.start(leader);
            verified += load.verifyAround(killed, reader);
            cluster.awaitCaughtUp(leader);
            failures.addAll(load.failures());
        }
        promised.judge("leader killed, writes", text(writes), "median 2 s, worst 5 s", median(writes) < 2 && Collections.max(writes) < 5);
        say("leader killed, reads", text(reads));
        say("acknowledged objects read again",
                String.format(Locale.ROOT, "%,d around the kills, all whole; %,d written in all", verified, load.written()));
        judgeFailures("with leaders");
    }

    private interface Loss {
        void of(DevClusterProcess cluster, String node);
    }

    private void osds(DevClusterProcess cluster, AckedWrites load, String what, Loss loss) {
        cluster.awaitWhole();
        List<Double> writes = new ArrayList<>();
        List<Double> reads = new ArrayList<>();
        for (int trial = 0; trial < losses; trial++) {
            String osd = "osd" + (1 + trial % 6);
            long lost = ticker.nanos();
            loss.of(cluster, osd);
            Stretch.of(WATCHED);
            writes.add(load.longestWritePause(lost));
            reads.add(load.longestReadPause(lost));
            cluster.kill(osd);
            cluster.start(osd);
            cluster.awaitReady(osd);
            Stretch.of(SETTLED);
            cluster.awaitWhole();
            failures.addAll(load.failures());
        }
        promised.judge(what + ", writes", text(writes), "3 s", Collections.max(writes) <= 3);
        promised.judge(what + ", reads", text(reads), "1 s", Collections.max(reads) <= 1);
        judgeFailures("meanwhile");
    }

    private void gateways(DevClusterProcess cluster, AckedWrites load, S3Client reader) {
        List<Double> writes = new ArrayList<>();
        for (int trial = 0; trial < losses; trial++) {
            String gateway = "gateway" + (1 + trial % 2);
            long killed = ticker.nanos();
            cluster.kill(gateway);
            Stretch.of(WATCHED);
            writes.add(load.longestWritePause(killed));
            cluster.start(gateway);
            cluster.awaitReady(gateway);
            Stretch.of(SETTLED);
            load.verifyAround(killed, reader);
            failures.addAll(load.failures());
        }
        say("a gateway of two killed, writes", text(writes));
        judgeFailures("with gateways");
    }
}
