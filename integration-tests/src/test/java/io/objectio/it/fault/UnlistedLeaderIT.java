package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.DevClusterProcess;
import io.objectio.it.cluster.OperatorCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A metadata node that joins later is in no daemon's file, and leads sooner or later. */
@Tag("long")
class UnlistedLeaderIT {
    private static final Pattern META = Pattern.compile("(?m)^meta = \\[(\"[^\"]+\"),.*]$");
    private static final List<String> DAEMONS = List.of("osd1", "osd2", "osd3", "gateway1", "repair1");

    @TempDir
    Path directory;

    private static void listOnlyMeta1(Path node) throws IOException {
        try (Stream<Path> files = Files.walk(node)) {
            Path file = files.filter(one -> one.toString().endsWith(".toml")).findFirst().orElseThrow();
            Matcher list = META.matcher(Files.readString(file));
            assertThat(list.find()).as("a list in %s", file).isTrue();
            Files.writeString(file, list.replaceFirst("meta = [$1]"));
        }
    }

    @Test
    @DisplayName("D12: gateways, OSDs and repair managers follow a leader that their files do not name")
    void storesAndHeals() throws Exception {
        try (DevClusterProcess cluster = DevClusterProcess.start(directory.resolve("cluster"), 1, "--osd", "3", "--disks", "3");
                S3Client client = cluster.client(0)) {
            for (String daemon : DAEMONS) {
                cluster.tell("stop", daemon);
                listOnlyMeta1(cluster.data().resolve(daemon));
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> !cluster.leader().equals("meta1")
                    || OperatorCli.run(cluster.data(), "meta", "transfer-leader").exitCode() == 0);
            DAEMONS.forEach(cluster::start);
            DAEMONS.subList(0, 4).forEach(cluster::awaitReady);

            client.createBucket(request -> request.bucket("photos"));
            for (int i = 0; i < 20; i++) {
                String key = "key" + i;
                client.putObject(request -> request.bucket("photos").key(key), RequestBody.fromBytes(new byte[3 << 20]));
            }
            OperatorCli.Result failed = OperatorCli.run(cluster.data(), "osd", "disk-fail", "osd1", "disk1", "--yes");
            assertThat(failed.exitCode()).as(failed.err()).isZero();
            cluster.awaitWhole();

            assertThat(OperatorCli.run(cluster.data(), "repair", "status").out()).containsPattern("Completed: +[1-9]");
            assertThat(cluster.leader()).isNotEqualTo("meta1");
        }
    }
}
