package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.StandaloneProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The only metadata member and its three copies: what has rotted in some of them comes from the others. */
class RottenMetadataIT {
    private static final byte[] CONTENT = Deterministic.bytes("k", 100_000);

    @TempDir
    Path folder;

    @Test
    @DisplayName("R6: rot in the metadata and in two of its copies costs no object")
    void startsWithEverything() throws Exception {
        Path data = folder.resolve("data");
        try (StandaloneProcess store = StandaloneProcess.start(data); S3Client client = Clients.aws(store)) {
            client.createBucket(request -> request.bucket("named"));
            assertThat(store.stop()).isZero();
        }
        startAndWrite(data, 0);

        Rot.inEach(data.resolve("meta/state"), ".sst");
        Rot.inEach(data.resolve("meta"), "log_inprogress");
        rotTwoCopies(data);
        startAndWrite(data, 1);

        Trees.remove(data.resolve("meta"));
        rotTwoCopies(data);
        startAndWrite(data, 2, "--bootstrap-single", "--force");
    }

    private static void rotTwoCopies(Path data) throws IOException {
        for (String copy : List.of("disk1/metadata", "disk2/metadata")) {
            Rot.inEach(data.resolve(copy), ".sst");
            Rot.inEach(data.resolve(copy), "log_inprogress");
        }
    }

    /** Also reads the objects of the starts before. */
    private static void startAndWrite(Path data, int number, String... arguments) throws Exception {
        try (StandaloneProcess store = StandaloneProcess.start(data, arguments); S3Client client = Clients.aws(store)) {
            client.putObject(request -> request.bucket("named").key("k" + number), RequestBody.fromBytes(CONTENT));
            for (int i = 0; i <= number; i++) {
                String key = "k" + i;
                assertThat(client.getObjectAsBytes(request -> request.bucket("named").key(key)).asByteArrayUnsafe()).isEqualTo(CONTENT);
            }
            assertThat(store.stop()).isZero();
        }
    }
}
