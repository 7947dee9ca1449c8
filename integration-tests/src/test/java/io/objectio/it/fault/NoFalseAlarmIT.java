package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.net.FreePorts;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import io.objectio.it.cluster.StoreNumbers;
import io.objectio.it.heal.RepairFigures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** An operator who is told of lost data once in vain does not believe it the next time. objectio.alarms.seed draws the disks and the order of their faults. */
@Tag("long")
class NoFalseAlarmIT {
    private static final Duration WITHIN = Duration.ofMinutes(3);
    private static final int KEYS_OF_A_WRITER = 60;

    private final Random random = new Random(Long.getLong("objectio.alarms.seed", 1));
    private final RememberingLoad load = new RememberingLoad(KEYS_OF_A_WRITER);

    @TempDir
    Path data;

    @Test
    @DisplayName("S7, S81: no command tells of damage or loss while data is removed, one disk after the other fails, and the store restarts")
    void findsNoDamageWhereThereIsNone() throws Exception {
        String[] arguments = {"--gc-window", "10s", "--port-base", Integer.toString(FreePorts.inARow(8))};
        Random keys = new Random(random.nextLong());
        try (StandaloneProcess first = StandaloneProcess.start(data, arguments);
                S3Client client = Clients.aws(first);
                WatchfulOperator operator = new WatchfulOperator(data, () -> RememberingLoad.BUCKET + "/" + load.anyKey(keys))) {
            client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
            load.runDuring(client, CompletableFuture.runAsync(() -> failEachWay(first, operator)), first::text);
            assertThat(new StoreNumbers(first).metric("objectio_repair_unrepairable_total")).isZero();

            operator.expectRestarts();
            load.runUntil(client, 100, random.nextLong(), first::text, first::kill);
            for (int start = 0; start < 2; start++) {
                try (StandaloneProcess again = StandaloneProcess.start(data, arguments); S3Client anew = Clients.aws(again)) {
                    operator.awaitVerification(WITHIN);
                    load.verify(anew, "after a restart", again::text);
                    assertThat(again.stop()).isZero();
                }
            }
        }
    }

    private void failEachWay(StandaloneProcess store, WatchfulOperator operator) {
        List<String> modes = new ArrayList<>(List.of("dead", "vanish", "eio", "enospc", "hang", "slow"));
        Collections.shuffle(modes, random);
        for (String mode : modes) {
            int disk = 1 + random.nextInt(8);
            CompletableFuture<Void> over = store.says("fault switch is over");
            OperatorCli.Result failed = OperatorCli.run(store, "test", "fail-disk", "osd" + (disk + 1) / 2, "disk" + disk, "--mode", mode,
                    "--duration", 2 + random.nextInt(10) + "s");
            assertThat(failed.exitCode()).as(failed.err()).isZero();
            assertThat(over).succeedsWithin(WITHIN);
            RepairFigures.awaitWhole(store, WITHIN);
            operator.awaitVerification(WITHIN);
        }
    }
}
