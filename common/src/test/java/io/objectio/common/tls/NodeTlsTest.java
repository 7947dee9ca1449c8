package io.objectio.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.ClusterId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are believed for what their authority says of them, and for nothing else (D18). */
class NodeTlsTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final NodeName OSD = new NodeName(CLUSTER, "osd", "osd1");
    private static final NodeName META = new NodeName(CLUSTER, "meta", "meta1");

    @TempDir
    Path directory;
    private Path ca;
    private ClusterAuthority authority;

    @BeforeEach
    void make() throws Exception {
        authority = new ClusterAuthority(directory.resolve("ca.pem"), Clock.system(), RandomSource.secure());
        ca = Files.writeString(directory.resolve("ca.crt"), authority.certificate());
    }

    private Path file(ClusterAuthority by, NodeName name) throws Exception {
        return Files.writeString(directory.resolve(name.name() + ".pem"), by.newNode(name));
    }

    private NodeTls tls(NodeName name) throws Exception { return new NodeTls(file(authority, name), ca, Clock.system()); }

    private static X509Certificate[] shown(NodeTls tls) { return tls.keyManager().getCertificateChain("any"); }

    @Test
    void believesNodesOfItsClusterInTheRolesThatAreWelcome() throws Exception {
        NodeTls osd = tls(OSD);
        NodeTls meta = tls(META);
        assertThat(osd.name()).isEqualTo(OSD);
        X509ExtendedTrustManager metaOnly = osd.trustManager(Set.of("meta"));
        assertThatCode(() -> metaOnly.checkServerTrusted(shown(meta), "UNKNOWN")).doesNotThrowAnyException();
        assertThatThrownBy(() -> metaOnly.checkServerTrusted(shown(osd), "UNKNOWN")).hasMessageContaining("osd/osd1")
                .hasMessageContaining("not among the roles");
        assertThatThrownBy(() -> metaOnly.checkClientTrusted(shown(osd), "UNKNOWN")).hasMessageContaining("not among the roles");
    }

    @Test
    void refusesAnotherClustersCertificate() throws Exception {
        ClusterAuthority other = new ClusterAuthority(directory.resolve("other.pem"), Clock.system(), RandomSource.secure());
        Path foreign = file(other, META);
        assertThatThrownBy(() -> new NodeTls(foreign, ca, Clock.system())).hasMessageContaining("not of the authority");
        NodeTls osd = tls(OSD);
        ServerIdentity identity = ServerIdentity.read(foreign, foreign);
        assertThatThrownBy(
                () -> osd.trustManager(Set.of("meta")).checkServerTrusted(identity.chain().toArray(X509Certificate[]::new), "UNKNOWN"))
                .isInstanceOf(java.security.cert.CertificateException.class);
    }

    @Test
    void refusesToStartWithACertificateThatHasEndedOrIsNoNodes() throws Exception {
        Path file = file(authority, OSD);
        Instant later = Instant.parse("2100-01-01T00:00:00Z");
        assertThatThrownBy(() -> new NodeTls(file, ca, () -> later)).hasMessageContaining("is valid from");
        LocalAuthority servers = new LocalAuthority(directory.resolve("local"), Clock.system(), RandomSource.secure());
        servers.ensure(Set.of("localhost"), Set.of());
        assertThatThrownBy(() -> new NodeTls(servers.serverFile(), servers.certificateFile(), Clock.system()))
                .hasMessageContaining("not a node's");
    }

    @Test
    void saysWhoseCertificateHasEndedAndWhen() throws Exception {
        Clock then = () -> Instant.parse("2015-01-01T00:00:00Z");
        ClusterAuthority old = new ClusterAuthority(directory.resolve("old.pem"), then, RandomSource.secure());
        Path oldCa = Files.writeString(directory.resolve("old.crt"), old.certificate());
        Path file = file(old, META);
        X509Certificate[] ended = ServerIdentity.read(file, file).chain().toArray(X509Certificate[]::new);
        X509ExtendedTrustManager trust = NodeTls.trusting(oldCa, Set.of("meta"));

        assertThatThrownBy(() -> trust.checkServerTrusted(ended, "UNKNOWN")).hasMessageContainingAll("of meta1", "to 2019-12-31",
                "cluster init");
        assertThatThrownBy(() -> trust.checkClientTrusted(ended, "UNKNOWN")).hasMessageContaining("of meta1");
    }

    @Test
    void takesANewCertificateWithoutARestartAndKeepsTheOldOneWhereTheNewIsOfNoUse() throws Exception {
        NodeTls osd = tls(OSD);
        X509Certificate first = shown(osd)[0];
        file(authority, OSD);
        osd.reload();
        X509Certificate second = shown(osd)[0];
        assertThat(second).isNotEqualTo(first);
        assertThat(osd.reloads()).isEqualTo(1);

        Files.writeString(directory.resolve("osd1.pem"), authority.newNode(META));
        osd.reload();
        osd.reload();
        assertThat(shown(osd)[0]).isEqualTo(second);
        Files.writeString(directory.resolve("osd1.pem"), "rubbish");
        osd.reload();
        assertThat(shown(osd)[0]).isEqualTo(second);
        assertThat(osd.failures()).as("once for each of the two").isEqualTo(2);
    }

    @Test
    void knowsWhichCertificatesAreGoodForAWhile() throws Exception {
        Path file = file(authority, OSD);
        assertThat(authority.serves(file, OSD)).isTrue();
        assertThat(authority.serves(file, META)).isFalse();
        assertThat(authority.serves(directory.resolve("none.pem"), OSD)).isFalse();
        Instant soonOver = Clock.system().now().plus(Duration.ofDays(5 * 365 - 100));
        ClusterAuthority then = new ClusterAuthority(directory.resolve("ca.pem"), () -> soonOver, RandomSource.secure());
        assertThat(then.serves(file, OSD)).as("renewed half a year before its end").isFalse();
    }
}
