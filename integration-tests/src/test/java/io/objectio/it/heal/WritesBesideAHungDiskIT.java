package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.SideBySide;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A few writers do not show this: the disk has to hang while a cell of each of the gateway's stripes is on its way there. */
@Tag("long")
class WritesBesideAHungDiskIT {
    private static final String BUCKET = "hung";
    private static final int WRITERS = 80;

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0} KiB")
    @ValueSource(ints = {900, 3000, 5000})
    @DisplayName("S5: no PUT of a crowd is refused while a disk hangs")
    void allAreServed(int kib) throws Exception {
        byte[] bytes = Deterministic.bytes(BUCKET, kib << 10);
        List<String> keys = IntStream.range(0, 3 * WRITERS).mapToObj(i -> "object" + i).toList();
        try (StandaloneProcess store = StandaloneProcess.start(folder.resolve("data"), "--disks", StandaloneProcess.diskList(folder, 6));
                S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket(BUCKET));

            SideBySide.each(WRITERS, keys, key -> {
                if (key.equals(keys.get(WRITERS))) {
                    assertThat(
                            OperatorCli.run(store, "test", "fail-disk", "osd1", "disk1", "--mode", "hang", "--duration", "1h").exitCode())
                            .isZero();
                }
                client.putObject(request -> request.bucket(BUCKET).key(key),
                        RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length, "image/jpeg"));
            });

            assertThat(store.text()).doesNotContain("request not served");
            SideBySide.each(keys, key -> assertThat(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe())
                    .isEqualTo(bytes));
        }
    }
}
