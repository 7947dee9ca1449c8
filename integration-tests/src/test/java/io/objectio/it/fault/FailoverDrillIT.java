package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.Stretch;
import io.objectio.standalone.dev.Balancer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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

    @TempDir
    Path directory;

    private static void say(String what, List<Double> pauses, String promised) {
        List<Double> sorted = pauses.stream().sorted().toList();
        System.out.printf(Locale.ROOT, "%-52s median %.2f s, worst %.2f s of %d (promised: %s)%n", what + ":",
                sorted.get(sorted.size() / 2),
                sorted.getLast(), sorted.size(), promised);
    }

    @Test
    @DisplayName("S36, S47, S54, D12: what the loss of a leader, an OSD and a gateway costs, as figures")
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
                report("at the start");
                leaders(cluster, load, two);
                osds(cluster, load, "an OSD killed", DevClusterProcess::kill);
                osds(cluster, load, "an OSD that falls silent (SIGSTOP)", DevClusterProcess::silence);
            }
            try (AckedWrites load = new AckedWrites(BUCKET, List.of(balanced, other))) {
                Stretch.of(BEFORE);
                gateways(cluster, load, balanced);
                System.out.printf(Locale.ROOT, "%-52s %d times%n", "the balancer turned to the other gateway:", balancer.refused());
            }
            assertThat(cluster.stop()).as(cluster.text()).isZero();
        }
    }

    private void report(String when) {
        System.out.printf(Locale.ROOT, "%-52s %d %s%n", "requests that failed " + when + ":", failures.size(),
                failures.stream().distinct().limit(5).toList());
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
        say("leader killed, writes", writes, "median 2 s, worst 5 s");
        say("leader killed, reads", reads, "-");
        System.out.printf(Locale.ROOT, "%-52s %,d around the kills, all whole; %,d written in all%n", "acknowledged objects read again:",
                verified,
                load.written());
        report("while leaders were killed");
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
        say(what + ", writes", writes, "3 s");
        say(what + ", reads", reads, "1 s");
        report("meanwhile");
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
        say("a gateway of two killed, writes through a balancer", writes, "no error");
        report("while gateways were killed");
    }
}
