package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.ShardId;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.osd.store.ShardPut;
import io.objectio.osd.store.WriteResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A move that gave up on its target has left shards there which no row names. One of them may be the last that a blob needs. */
class StrayShardIT {
    private static final byte[] BYTES = Deterministic.bytes("stray", 200_000);
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    @DisplayName("S25: an object with three shards is unrepairable, and heals by itself when a fourth turns up on a disk that no row names")
    void theFourthShardIsFoundWhereNoRowHasIt() throws Exception {
        Path data = folder.resolve("data");
        ClusterId cluster;
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            cluster = ClusterId.parse(store.credential("cluster_id"));
            client.createBucket(request -> request.bucket("stray"));
            client.putObject(request -> request.bucket("stray").key("key"), RequestBody.fromBytes(BYTES));
            await().atMost(SOON).until(() -> OperatorCli.run(store, "object", "verify", "stray/key").out().contains("6 healthy shards"));
            assertThat(store.stop()).isZero();
        }
        List<ShardPut> taken = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        for (int i = 1; i <= 8; i++) {
            try (OfflineDisk disk = new OfflineDisk(data.resolve("disk" + i), cluster)) {
                List<ShardId> shards = disk.shards();
                if (shards.isEmpty()) {
                    others.add(data.resolve("disk" + i));
                } else if (taken.size() < 3 && shards.getFirst().index() > 0) {
                    // Shard 0 stays: only 0 to 2 carry the object's name, which the list is to show.
                    taken.add(disk.takeOut(shards.getFirst()));
                }
            }
        }
        try (StandaloneProcess store = StandaloneProcess.start(data)) {
            assertThat(OperatorCli.run(store, "object", "repair", "stray/key").exitCode()).isNotZero();
            await().atMost(SOON).untilAsserted(() -> assertThat(RepairFigures.of(store).lost()).isOne());
            assertThat(OperatorCli.run(store, "repair", "list", "--state", "unrepairable").out()).contains("stray/key");
            assertThat(store.stop()).isZero();
        }

        try (OfflineDisk disk = new OfflineDisk(others.getLast(), cluster)) {
            assertThat(disk.store().put(taken.getFirst()).join()).isInstanceOf(WriteResult.Stored.class);
        }

        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            RepairFigures.awaitWhole(store, SOON);
            assertThat(OperatorCli.run(store, "object", "verify", "stray/key").out()).contains("6 healthy shards");
            assertThat(client.getObjectAsBytes(request -> request.bucket("stray").key("key")).asByteArrayUnsafe()).isEqualTo(BYTES);
        }
    }
}
