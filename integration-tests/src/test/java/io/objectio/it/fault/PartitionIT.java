package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.Stretch;
import io.objectio.it.linear.Histories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Links of a cluster whose nodes have networks of their own are cut in every way that switches and cables know. For bin/long-tests; needs root. */
@Tag("long")
class PartitionIT {
    private static final String BUCKET = "registers";
    private static final Duration BETWEEN = Duration.ofSeconds(4);
    /** Longer than an election, and than the patience with a silent peer. */
    private static final Duration CUT = Duration.ofSeconds(6);
    private static final int CLIENTS = 8;

    @TempDir
    Path directory;

    /** What is cut, given the leader and one that follows. */
    private record Fault(String what, Cut cut) {}

    private interface Cut {
        void in(DevClusterProcess cluster, String leader, String follower);
    }

    private static final List<Fault> FAULTS = List.of(
            new Fault("the leader alone", (cluster, leader, _) -> cluster.tell("cut", leader)),
            new Fault("the leader with a gateway", (cluster, leader, _) -> cluster.tell("cut", leader, "gateway1")),
            new Fault("the leader is heard and hears nothing", (cluster, leader, follower) -> {
                cluster.tell("cut", follower, "--one-way", "--to", leader);
                cluster.tell("cut", third(leader, follower), "--one-way", "--to", leader);
            }),
            new Fault("the leader hears and is not heard", (cluster, leader, _) -> cluster.tell("cut", leader, "--one-way")),
            new Fault("one link between two metadata nodes", (cluster, leader, follower) -> cluster.tell("cut", leader, "--to", follower)),
            new Fault("a gateway from the leader", (cluster, leader, _) -> cluster.tell("cut", "gateway2", "--to", leader)),
            new Fault("an OSD from the metadata, while gateways reach it", (cluster, _, _) -> cluster.tell("cut", "osd1", "--to",
                    "meta1,meta2,meta3")),
            new Fault("an OSD from one gateway", (cluster, _, _) -> cluster.tell("cut", "osd2", "--to", "gateway1")),
            new Fault("a slow link of the leader", (cluster, leader, _) -> cluster.tell("slow", leader, "500kbit")),
            new Fault("a link that comes and goes", (cluster, leader, _) -> {
                for (int i = 0; i < 4; i++) {
                    cluster.tell("cut", leader);
                    Stretch.of(Duration.ofMillis(500));
                    cluster.tell("mend");
                    Stretch.of(Duration.ofMillis(500));
                }
            }));

    private static String third(String one, String other) {
        return List.of("meta1", "meta2", "meta3").stream().filter(name -> !name.equals(one) && !name.equals(other)).findFirst()
                .orElseThrow();
    }

    @BeforeAll
    static void needsNamespaces() throws IOException, InterruptedException {
        boolean possible = "root".equals(System.getProperty("user.name"))
                && new ProcessBuilder("sh", "-c", "ip netns add objectio-probe && ip netns del objectio-probe").start().waitFor() == 0;
        assumeTrue(possible, "skipped: this machine or user cannot make network namespaces (root and iproute2)");
    }

    @Test
    @DisplayName("R25, S25: a disk is rebuilt on a host that reaches only one of the two others")
    void healsWhileTwoOsdsDoNotReachEachOther() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--netns", "--meta", "1", "--osd", "3",
                "--disks", "3");
                S3Client client = cluster.client(0)) {
            client.createBucket(request -> request.bucket(BUCKET));
            for (int i = 0; i < 100; i++) {
                String key = "k" + i;
                client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(Deterministic.bytes(key, 900_000)));
            }
            Path lost = cluster.data().resolve("osd1/disk1");
            assertThat(OperatorCli.run(cluster.data(), "repair", "pause").exitCode()).isZero();
            cluster.tell("cut", "osd1", "--to", "osd2");
            Files.move(lost, directory.resolve("lost"));
            assertThat(OperatorCli.run(cluster.data(), "osd", "disk-fail", "osd1", lost.toString(), "--yes").exitCode()).isZero();
            assertThat(OperatorCli.verifies(cluster.data())).isFalse();

            assertThat(OperatorCli.run(cluster.data(), "repair", "resume").exitCode()).isZero();

            await().atMost(Duration.ofMinutes(2)).pollInterval(BETWEEN).until(() -> OperatorCli.verifies(cluster.data()));
        }
    }

    @Test
    @DisplayName("R25: a cut between two followers is told before the leader fails, and does not outlast its mending")
    void aCutBetweenFollowersIsTold() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--netns", "--meta", "3", "--osd", "1",
                "--disks", "6")) {
            String leader = cluster.leader();
            String follower = leader.equals("meta1") ? "meta2" : "meta1";
            String other = third(leader, follower);

            cluster.tell("cut", follower, "--to", other);
            await().atMost(Duration.ofMinutes(1)).pollInterval(BETWEEN).untilAsserted(
                    () -> assertThat(OperatorCli.run(cluster.data(), "cluster", "status").out())
                            .contains(follower + " cannot reach " + other));

            cluster.tell("mend");
            cluster.kill(leader);
            await().atMost(Duration.ofSeconds(15)).until(() -> !cluster.leader().equals(leader));
        }
    }

    @Test
    @DisplayName("R25: a metadata node that was cut off for half a minute counts again in seconds, not when TCP tries next")
    void aMemberIsBackSoonAfterALongCut() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--netns", "--meta", "3", "--osd", "1",
                "--disks", "6")) {
            String follower = cluster.leader().equals("meta1") ? "meta2" : "meta1";
            cluster.awaitCaughtUp(follower);
            cluster.tell("cut", follower);
            // Linux sends again after 26 s, and then after 53.
            await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofSeconds(1)).untilAsserted(
                    () -> assertThat(OperatorCli.run(cluster.data(), "meta", "status").out()).containsPattern("[3-5][0-9]s ago"));

            cluster.tell("mend");

            await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> assertThat(OperatorCli.run(cluster.data(), "meta", "status").out())
                    .containsPattern(follower + " +Follower +Healthy"));
        }
    }

    @Test
    @DisplayName("R25: a leader that only its followers reach gives way, and the store serves again")
    void aLeaderThatNoDaemonReachesGivesWay() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--netns", "--meta", "3", "--osd", "1",
                "--disks", "6");
                S3Client client = cluster.clientWithoutRetries(0)) {
            cluster.client(0).createBucket(request -> request.bucket(BUCKET));
            String leader = cluster.leader();

            cluster.tell("cut", leader, "--to", "gateway1,osd1,repair1");

            await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofSeconds(1)).until(() -> !cluster.leader().equals(leader));
            await().atMost(Duration.ofSeconds(20)).ignoreExceptions().untilAsserted(
                    () -> client.putObject(request -> request.bucket(BUCKET).key("after"), RequestBody.fromBytes(new byte[900_000])));
        }
    }

    @Test
    @DisplayName("R25, S19, S36, S47: cuts of every kind leave each answer one that a single copy could have given, and the cluster serves again")
    void everyAnswerIsOneThatASingleCopyCouldHaveGiven() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 2, "--netns", "--meta", "3", "--osd", "3",
                "--disks", "2", "--repair", "1");
                S3Client one = cluster.clientWithoutRetries(0);
                S3Client two = cluster.clientWithoutRetries(1)) {
            cluster.client(0).createBucket(request -> request.bucket(BUCKET));
            List<S3Client> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(i % 2 == 0 ? one : two);
            }
            Histories histories = new Histories(BUCKET, 5, 25, clients);
            for (Fault fault : FAULTS) {
                Stretch.of(BETWEEN);
                String leader = cluster.leader();
                String follower = leader.equals("meta1") ? "meta2" : "meta1";
                int before = histories.count();
                long unknown = histories.unknown();
                fault.cut().in(cluster, leader, follower);
                Stretch.of(CUT);
                System.out.printf("%-55s %,5d calls, %d of unknown effect%n", fault.what() + ":", histories.count() - before,
                        histories.unknown() - unknown);
                assertThat(histories.count()).as("calls while cut: " + fault.what()).isGreaterThan(before + 20);
                cluster.tell("mend");
                for (String node : List.of("meta1", "meta2", "meta3")) {
                    cluster.awaitCaughtUp(node);
                }
                histories.turnToNewKeys();
            }
            Stretch.of(BETWEEN);
            histories.close();
            assertThat(histories.violations()).isEmpty();
            assertThat(cluster.stop()).as(cluster.text()).isZero();
        }
    }
}
