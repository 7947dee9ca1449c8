package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.linesOf;

import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.standalone.dev.Balancer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** A restart of all daemons, as operations.md has it: each daemon is stopped and started again, one after another, while clients go on. */
@Tag("long")
class RollingRestartIT {
    @TempDir
    Path directory;

    private static void restart(DevClusterProcess cluster, List<String> nodes) {
        for (String node : nodes) {
            long began = System.nanoTime();
            cluster.tell("stop", node);
            cluster.start(node);
            cluster.awaitReady(node);
            if (node.startsWith("meta")) {
                cluster.awaitCaughtUp(node);
            }
            System.out.printf("%s was away and back in %d ms%n", node, (System.nanoTime() - began) / 1_000_000);
        }
    }

    @Test
    @DisplayName("S60, S74, S75: every daemon of a cluster is restarted under load, and no request fails after the client's own retries")
    void clientsNoticeNothing() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 2, "--meta", "3", "--osd", "6", "--disks",
                "1");
                Balancer balancer = new Balancer(cluster.endpoints());
                S3Client client = cluster.client(balancer.endpoint())) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            List<String> nodes = Stream.of(IntStream.rangeClosed(1, 3).mapToObj(i -> "meta" + i),
                    IntStream.rangeClosed(1, 6).mapToObj(i -> "osd" + i), IntStream.rangeClosed(1, 2).mapToObj(i -> "gateway" + i))
                    .flatMap(names -> names).toList();
            RememberingLoad load = new RememberingLoad();
            load.runDuring(client, CompletableFuture.runAsync(() -> restart(cluster, nodes)), () -> cluster.text() + refusals(cluster));
            load.verify(client, "after the restarts", cluster::text);
        }
    }

    @Test
    @DisplayName("S60: gateways behind a balancer are restarted under load, and no request needs a second try")
    void aGatewayThatStopsLetsItsClientsGoFirst() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 2, "--meta", "1", "--osd", "3");
                Balancer balancer = new Balancer(cluster.endpoints());
                S3Client client = cluster.clientWithoutRetries(balancer.endpoint())) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            List<String> gateways = List.of("gateway1", "gateway2", "gateway1", "gateway2");
            new RememberingLoad().runDuring(client, CompletableFuture.runAsync(() -> restart(cluster, gateways)), () -> refusals(cluster));
        }
    }

    /** The logs go with the folder. */
    private static String refusals(DevClusterProcess cluster) {
        return Stream.of("gateway1", "gateway2").flatMap(node -> linesOf(cluster.data().resolve(node).resolve("log")).stream())
                .filter(line -> line.contains("request not served")).collect(Collectors.joining("\n", "\n", ""));
    }
}
