package io.objectio.protocol.rpc.netty;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which implementation speaks TLS: BoringSSL, as Netty brings it for Linux on x86-64 and ARM, else the JDK's. That one encrypts in plain Java until the
 * optimizing compiler has come to it, and a daemon that was just started missed its deadlines meanwhile (docs/decisions/0040). Certificates are judged
 * by the same Java code under both. Threads: any.
 */
final class TlsEngines {

    private static final Logger log = LoggerFactory.getLogger(TlsEngines.class);

    /** Netty hands BoringSSL no others. */
    private static final Set<String> NATIVE_KEYS = Set.of("EC", "RSA");

    private TlsEngines() {}

    /** The fastest that can prove a key of this algorithm. Where that is the JDK's, the log says why. */
    static SslProvider forKey(String algorithm) {
        if (!OpenSsl.isAvailable()) {
            log.warn(
                    "TLS is the JDK's, which is slow after a start: BoringSSL cannot be loaded. If the temporary folder is mounted noexec, "
                            + "name another in TMPDIR cause=\"{}\"",
                    String.valueOf(OpenSsl.unavailabilityCause()));
            return SslProvider.JDK;
        }
        if (!NATIVE_KEYS.contains(algorithm)) {
            log.warn("TLS is the JDK's, which is slow after a start: BoringSSL needs an EC or RSA key algorithm={}", algorithm);
            return SslProvider.JDK;
        }
        return SslProvider.OPENSSL;
    }
}
