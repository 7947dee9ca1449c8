package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.objectio.common.files.FileLookup;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Repair's settings count on these (docs/decisions/0057); without them only the drill's p99 would tell. */
class ClientsThreadsIT {
    @TempDir
    Path folder;

    @Test
    @DisplayName("R23: in a running store each pool that a GET passes has short slices, and compilers and logs have not")
    void poolsOfAGetHaveShortSlices() throws Exception {
        OptionalLong usual = slice(Path.of("/proc/thread-self"));
        assumeTrue(usual.isPresent(), "needs Linux 6.12 or newer, which shows a thread's slice");
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data")); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket("slices"));
            assertThat(Clients.putStatus(client, "slices", "large", Deterministic.bytes("large", 8 << 20))).isEqualTo(200);
            client.getObjectAsBytes(request -> request.bucket("slices").key("large"));

            assertThat(poolsBelow(usual.getAsLong(), store)).contains("s3-io", "ForkJoinPool", "meta-read", "read-disk")
                    .doesNotContain("C1 CompilerThre", "log-disk");
        }
    }

    /** By the kernel's names of their threads, without numbers. */
    private static Set<String> poolsBelow(long nanos, StandaloneProcess store) throws IOException {
        Set<String> pools = new HashSet<>();
        for (Path thread : FileLookup.list(Path.of("/proc/" + store.pid() + "/task"))) {
            if (slice(thread).orElse(nanos) < nanos) {
                pools.add(read(thread.resolve("comm")).strip().replaceAll("[-0-9]+$", ""));
            }
        }
        return pools;
    }

    private static OptionalLong slice(Path thread) throws IOException {
        return read(thread.resolve("sched")).lines().filter(line -> line.startsWith("se.slice "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip())).findFirst();
    }

    /** Nothing, if it is not there: a thread may end meanwhile. */
    private static String read(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return "";
        }
    }
}
