package io.objectio.common.tls;

import io.objectio.common.time.Clock;
import io.objectio.common.time.Scheduler;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node among the nodes of its cluster: what it shows, and whom it believes. Others are believed for their name in a certificate of the
 * cluster's authority, wherever they are reached.
 *
 * <p>Changed files are taken without a restart: new connections use them, open ones stay. Files that cannot be used change nothing, and the log
 * says why. Threads: any.
 */
public final class NodeTls {
    private static final Logger log = LoggerFactory.getLogger(NodeTls.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(10);
    private static final String ALIAS = "node";

    private record Contents(String certificate, String authority) {}

    private record Shown(ServerIdentity identity, X509TrustManager trust, Contents read) {}

    private final Path certificateFile;
    private final Path authorityFile;
    private final Clock clock;
    private final NodeName name;
    private final AtomicBoolean looking = new AtomicBoolean();
    private final LongAdder reloads = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private volatile Shown shown;
    private volatile String lastProblem = "";

    /**
     * Reads the files.
     *
     * @param certificateFile key and certificate of this node
     * @param authorityFile   certificates of the cluster's authority; more than one while it is being replaced
     * @throws TlsFileException if they cannot be used, or the certificate is not valid now
     */
    public NodeTls(Path certificateFile, Path authorityFile, Clock clock) throws TlsFileException {
        this.certificateFile = certificateFile;
        this.authorityFile = authorityFile;
        this.clock = clock;
        this.shown = read();
        this.name = nameIn(shown.identity());
    }

    /** Whom the certificate names. */
    public NodeName name() { return name; }

    /** Of this node's key, as the JDK names it. */
    public String keyAlgorithm() { return shown.identity().key().getAlgorithm(); }

    /** When the certificate in use ends. */
    public Instant expires() { return shown.identity().expires(); }

    /** Files that were replaced while serving. */
    public long reloads() { return reloads.sum(); }

    /** Changes of the files that could not be taken. */
    public long failures() { return failures.sum(); }

    /** Looks at the files from now on. */
    public void watch(Scheduler scheduler) {
        scheduler.repeat(LOOK_EVERY, () -> {
            // files may be on a share that hangs: not on the scheduler's thread, and never twice at once
            if (looking.compareAndSet(false, true)) {
                Thread.ofVirtual().name("node-tls-files").start(() -> {
                    try {
                        reload();
                    } finally {
                        looking.set(false);
                    }
                });
            }
        });
    }

    /** Takes the files if they have changed and are good. */
    void reload() {
        try {
            Contents now = contents();
            if (now.equals(shown.read())) {
                return;
            }
            Shown next = read();
            if (!nameIn(next.identity()).equals(name)) {
                throw new TlsFileException(certificateFile + " is for " + nameIn(next.identity()) + " now, and this is " + name);
            }
            shown = next;
            lastProblem = "";
            reloads.increment();
            log.info("certificate of this node replaced file={} expires={}", certificateFile, expires());
        } catch (TlsFileException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) {
                lastProblem = problem;
                failures.increment();
                log.error("certificate of this node not replaced, the old one stays in use until={} cause={}", expires(), problem);
            }
        }
    }

    private Contents contents() throws TlsFileException {
        try {
            return new Contents(Files.readString(certificateFile), Files.readString(authorityFile));
        } catch (IOException e) {
            throw new TlsFileException(certificateFile + " or " + authorityFile + " cannot be read: " + e, e);
        }
    }

    private Shown read() throws TlsFileException {
        Contents contents = contents();
        ServerIdentity identity = ServerIdentity.read(certificateFile, certificateFile);
        if (!identity.validAt(clock.now())) {
            throw new TlsFileException.NotValidNow("the certificate in " + certificateFile + " is valid from "
                    + identity.certificate().getNotBefore().toInstant() + " to " + identity.expires() + " and it is " + clock.now()
                    + ". Correct the clock, or make new ones with 'objectio-cli cluster init'.");
        }
        X509TrustManager trust = trust(Pem.certificates(authorityFile));
        try {
            trust.checkServerTrusted(identity.chain().toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException e) {
            throw new TlsFileException("the certificate in " + certificateFile + " is not of the authority in " + authorityFile + ": "
                    + e.getMessage(), e);
        }
        nameIn(identity);
        return new Shown(identity, trust, contents);
    }

    private NodeName nameIn(ServerIdentity identity) throws TlsFileException {
        return NodeName.of(identity.certificate()).orElseThrow(() -> new TlsFileException("the certificate in " + certificateFile
                + " is not a node's: it has no name like objectio://CLUSTER/ROLE/NAME. 'objectio-cli cluster init' makes such ones."));
    }

    private static X509TrustManager trust(List<X509Certificate> authorities) throws TlsFileException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("authority" + i, authorities.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509TrustManager found) {
                    return found;
                }
            }
            throw new TlsFileException("this JDK has no manager of X.509 trust");
        } catch (TlsFileException e) {
            throw e;
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsFileException("the authority's certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /** Believes servers in these roles of the cluster whose authority is in the file; for a client without a certificate of its own. */
    public static X509ExtendedTrustManager trusting(Path authorityFile, Set<String> roles) throws TlsFileException {
        X509TrustManager trust = trust(Pem.certificates(authorityFile));
        return new NodeTrust(roles) {
            @Override
            X509TrustManager authority() { return trust; }
        };
    }

    /** Believes nodes in these roles. */
    public X509ExtendedTrustManager trustManager(Set<String> roles) {
        return new NodeTrust(roles) {
            @Override
            X509TrustManager authority() { return shown.trust(); }
        };
    }

    /** Shows this node's certificate, whichever it is at the time. */
    public X509ExtendedKeyManager keyManager() {
        return new X509ExtendedKeyManager() {
            @Override
            public String[] getClientAliases(String keyType, Principal[] issuers) { return new String[]{ALIAS}; }

            @Override
            public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) { return ALIAS; }

            @Override
            public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) { return ALIAS; }

            @Override
            public String[] getServerAliases(String keyType, Principal[] issuers) { return new String[]{ALIAS}; }

            @Override
            public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) { return ALIAS; }

            @Override
            public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) { return ALIAS; }

            @Override
            public X509Certificate[] getCertificateChain(String alias) { return shown.identity().chain().toArray(X509Certificate[]::new); }

            @Override
            public PrivateKey getPrivateKey(String alias) { return shown.identity().key(); }
        };
    }

    /** The chain leads to the authority, and the name is that of a node in one of the roles. The host's name does not matter. */
    private abstract static class NodeTrust extends X509ExtendedTrustManager {
        private final Set<String> roles;

        NodeTrust(Set<String> roles) { this.roles = Set.copyOf(roles); }

        abstract X509TrustManager authority();

        /** Before the authority is asked, which says "validity check failed" and no more. */
        private static void checkTime(X509Certificate shown) throws CertificateException {
            try {
                shown.checkValidity();
            } catch (CertificateExpiredException | CertificateNotYetValidException e) {
                throw new CertificateException("the certificate of " + NodeName.of(shown).map(NodeName::name).orElse("the other side")
                        + " is valid from " + shown.getNotBefore().toInstant() + " to " + shown.getNotAfter().toInstant()
                        + ": correct the clock here, or make new ones with 'objectio-cli cluster init'", e);
            }
        }

        private void checkRole(X509Certificate[] chain) throws CertificateException {
            NodeName peer = NodeName.of(chain[0])
                    .orElseThrow(
                            () -> new CertificateException("the certificate of " + chain[0].getSubjectX500Principal() + " is no node's"));
            if (!roles.contains(peer.role())) {
                throw new CertificateException(peer + " is not among the roles that are welcome here: " + roles);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            checkTime(chain[0]);
            authority().checkClientTrusted(chain, authType);
            checkRole(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            checkTime(chain[0]);
            authority().checkServerTrusted(chain, authType);
            checkRole(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() { return authority().getAcceptedIssuers(); }
    }
}
