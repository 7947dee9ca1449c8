package io.objectio.common.tls;

import io.objectio.common.files.FileLookup;
import io.objectio.common.files.SmallFile;
import io.objectio.common.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Key and certificate of an authority of our own, in one file of mode 0600; whoever has it can be anybody to those who believe it. */
final class AuthorityFile {
    private static final Logger log = LoggerFactory.getLogger(AuthorityFile.class);
    private static final Duration LIFE = Duration.ofDays(20 * 365);

    private final Path file;
    private final String title;
    private final Clock clock;
    private final CertificateMaker maker;

    /** title: how the name of a new one begins. */
    AuthorityFile(Path file, String title, Clock clock, CertificateMaker maker) {
        this.file = file;
        this.title = title;
        this.clock = clock;
        this.maker = maker;
    }

    /**
     * Reads it, and makes it before that if it is not there.
     *
     * @throws TlsFileException if it is there and cannot be used: another one would lock all others out, so a person decides
     */
    ServerIdentity get() throws IOException {
        if (!FileLookup.exists(file)) {
            Instant now = clock.now();
            KeyPair keys = CertificateMaker.newKeys();
            // a name of its own, so that several can be told apart in a client's list
            X509Certificate certificate = maker.authority(title + " " + now.toString().substring(0, 19), keys, now, now.plus(LIFE));
            SmallFile.replace(file, text(keys, certificate), "rw-------");
            log.info("certificate authority made file={} until={}", file, certificate.getNotAfter().toInstant());
        }
        ServerIdentity authority;
        try {
            authority = ServerIdentity.read(file, file);
        } catch (TlsFileException e) {
            throw new TlsFileException(
                    e.getMessage() + " It is the certificate authority of this store: restore it from a backup, or move it"
                            + " away to have another one made, which all clients have to trust anew.",
                    e);
        }
        if (!authority.validAt(clock.now())) {
            throw new TlsFileException.NotValidNow("the certificate authority in " + file + " is valid from "
                    + authority.certificate().getNotBefore().toInstant() + " to " + authority.expires() + " and it is " + clock.now()
                    + ". Correct the clock, or move the file away to have another one made, which all clients have to trust anew.");
        }
        return authority;
    }

    static String text(KeyPair keys, X509Certificate certificate) throws IOException {
        return Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded()) + text(certificate);
    }

    static String text(X509Certificate certificate) throws IOException {
        try {
            return Pem.text("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IOException("a certificate has no encoding", e);
        }
    }
}
