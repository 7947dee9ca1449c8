package io.objectio.common.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.config.Credentials;
import io.objectio.common.config.CredentialsFile;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSetupTest {
    private static final ClusterSetup.Node META = new ClusterSetup.Node("meta", "meta1", "h1:9101");
    private static final ClusterSetup.Node OSD = new ClusterSetup.Node("osd", "osd1", "h1:9200");
    private static final ClusterSetup.Node REPAIR = new ClusterSetup.Node("repair", "repair1", "");

    @TempDir
    Path directory;

    private ClusterSetup.Made make(ClusterSetup.Node... nodes) throws Exception {
        return new ClusterSetup(directory.resolve("c"), Optional.of(Path.of("/etc/objectio")), Clock.system(), RandomSource.secure())
                .make(List.of(nodes));
    }

    private String mode(String file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("c").resolve(file)));
    }

    @Test
    void makesAllThatNodesNeedAndKeepsSecretsToTheOwner() throws Exception {
        ClusterSetup.Made made = make(META, OSD, REPAIR);

        for (String secret : List.of("ca.pem", "cluster.secret", "credentials.json", "meta1/meta1.pem", "meta1/cluster.secret",
                "meta1/administrator.json", "osd1/osd1.pem")) {
            assertThat(mode(secret)).as(secret).isEqualTo("rw-------");
        }
        assertThat(Files.readString(directory.resolve("c/osd1/osd/osd1.toml"))).contains("name = \"osd1\"", "advertise = \"h1:9200\"",
                "certificate_file = \"/etc/objectio/osd1.pem\"", "meta = [\"h1:9101\"]", made.credentials().clusterId());
        assertThat(directory.resolve("c/repair1/repair.toml")).exists();
        assertThat(directory.resolve("c/osd1/administrator.json")).as("only metadata nodes make the administrator").doesNotExist();
        Credentials read = CredentialsFile.read(directory.resolve("c/credentials.json")).orElseThrow();
        assertThat(read.meta()).isEqualTo("h1:9101");
        assertThat(read.clusterCaFile()).contains(directory.resolve("c/ca.crt"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.pem", "cluster.secret", "credentials.json"})
    void aKeyThatIsKeptElsewhereIsNotMadeAnew(String name) throws Exception {
        make(META);
        Files.delete(directory.resolve("c").resolve(name));

        assertThatThrownBy(() -> make(META, OSD)).hasMessageContaining(name + " is missing");
        assertThat(directory.resolve("c").resolve(name)).doesNotExist();
    }

    @Test
    void aSecondRunAddsAndChangesNothingElse() throws Exception {
        ClusterSetup.Made first = make(META);
        String certificate = Files.readString(directory.resolve("c/meta1/meta1.pem"));
        Files.writeString(directory.resolve("c/meta1/meta/meta1.toml"), "# edited");

        ClusterSetup.Made second = make(META, OSD);

        assertThat(second.credentials().secretKey()).isEqualTo(first.credentials().secretKey());
        assertThat(second.credentials().clusterId()).isEqualTo(first.credentials().clusterId());
        assertThat(Files.readString(directory.resolve("c/meta1/meta1.pem"))).isEqualTo(certificate);
        assertThat(Files.readString(directory.resolve("c/meta1/meta/meta1.toml"))).isEqualTo("# edited");
        assertThat(second.done()).hasSize(2).allMatch(line -> line.contains("osd1"));
    }

    @Test
    void aNodeThatIsAddedKnowsAllMetadataNodesAndListensWhereItIsCalled() throws Exception {
        make(META, new ClusterSetup.Node("meta", "meta2", "h2:9101"));

        ClusterSetup.Made made = make(META, new ClusterSetup.Node("osd", "osd4", "h4:9300"));

        assertThat(made.added()).containsExactly("osd4");
        assertThat(made.credentials().meta()).isEqualTo("h1:9101,h2:9101");
        assertThat(Files.readString(directory.resolve("c/osd4/osd/osd4.toml"))).contains("meta = [\"h1:9101\", \"h2:9101\"]",
                "listen = \"0.0.0.0:9300\"");
    }

    @Test
    void aRenewalAsksForNoConfigurationToBeCopied() throws Exception {
        make(META);
        Files.delete(directory.resolve("c/meta1/meta1.pem"));

        ClusterSetup.Made made = make(META);

        assertThat(made.added()).isEmpty();
        assertThat(made.done()).singleElement().asString().contains("copy only meta1/meta1.pem");
    }
}
