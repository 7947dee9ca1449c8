package io.objectio.gateway.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Scheduler;
import io.objectio.common.tls.ServerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that new connections are shown, and its replacement when the files change. Connections that are open keep theirs.
 *
 * <pre>
 * files                                        what is shown
 * as before                                    as before
 * changed, readable, key fits, valid now       the new certificate
 * changed and anything else                    the old certificate; one ERROR per change says what is wrong
 * </pre>
 * A certificate and its key are seldom replaced at the same moment: the one that comes first does not fit yet, and is taken with the other.
 * Threads: any.
 */
public final class TlsCertificates implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TlsCertificates.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);
    private static final Duration MONTH = Duration.ofDays(30);
    /** Sessions that old clients may resume; newer ones keep their own in a ticket. */
    private static final int SESSIONS = 2048;
    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    private record Shown(SslContext context, Instant expires, Instant overdue) {}

    private final TlsFiles files;
    private final Clock clock;
    private final AtomicBoolean looking = new AtomicBoolean();
    private final LongAdder reloads = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private byte[] seen = new byte[0];
    private volatile Shown shown;
    private Scheduler.Cancellable tick = () -> {};

    /**
     * Reads the files.
     *
     * @throws IOException if they cannot be used; the message says which and why
     */
    public TlsCertificates(TlsFiles files, Clock clock) throws IOException {
        this.files = files;
        this.clock = clock;
        this.seen = contents(files);
        ServerIdentity identity = ServerIdentity.read(files.certificates(), files.key());
        this.shown = shown(identity);
        X509Certificate certificate = identity.certificate();
        if (identity.validAt(clock.now())) {
            log.info("tls certificate in use subject={} expires={}", certificate.getSubjectX500Principal(), identity.expires());
        } else {
            log.warn("tls certificate is outside of its time, clients will refuse it subject={} from={} expires={}",
                    certificate.getSubjectX500Principal(), certificate.getNotBefore().toInstant(), identity.expires());
        }
    }

    /** Looks at the files from now on. */
    public synchronized void watch(Scheduler scheduler) {
        tick = scheduler.repeat(LOOK_EVERY, () -> {
            // files may be on a share that hangs: not on the scheduler's thread, and never twice at once
            if (looking.compareAndSet(false, true)) {
                Thread.ofVirtual().name("tls-files").start(() -> {
                    try {
                        reload();
                    } finally {
                        looking.set(false);
                    }
                });
            }
        });
    }

    /** Takes the files if they have changed since the last look and are good. */
    synchronized void reload() {
        try {
            byte[] now = contents(files);
            if (Arrays.equals(now, seen)) {
                return;
            }
            seen = now;
            ServerIdentity identity = ServerIdentity.read(files.certificates(), files.key());
            if (!identity.validAt(clock.now())) {
                throw new IOException("the certificate in " + files.certificates() + " is valid from "
                        + identity.certificate().getNotBefore().toInstant() + " to " + identity.expires() + " and it is " + clock.now());
            }
            shown = shown(identity);
            reloads.increment();
            log.info("tls certificate replaced subject={} expires={}", identity.certificate().getSubjectX500Principal(),
                    identity.expires());
        } catch (IOException e) {
            seen = unreadable(seen, e);
        }
    }

    /** Says once per change what is wrong; a file that cannot be read at all counts as a change of its own. */
    private byte[] unreadable(byte[] contents, IOException why) {
        byte[] mark = String.valueOf(why.getMessage()).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        boolean readable = Files.isReadable(files.certificates()) && Files.isReadable(files.key());
        if (readable || !Arrays.equals(contents, mark)) {
            failures.increment();
            log.error("tls certificate not replaced, the old one stays in use until={} cause={}", shown.expires(), why.getMessage());
        }
        return readable ? contents : mark;
    }

    /** When the certificate in use ends. */
    public Instant expires() { return shown.expires(); }

    /** Should the certificate in use have been replaced by now? Also after its end. */
    public boolean endsSoon(Instant now) {
        return now.isAfter(shown.overdue());
    }

    /** For the last tenth of its life, a month at most: certificates of days or weeks are renewed by programs, well before that. */
    static Instant overdue(Instant from, Instant until) {
        Duration tenth = Duration.between(from, until).dividedBy(10);
        return until.minus(tenth.compareTo(MONTH) < 0 ? tenth : MONTH);
    }

    /** Certificates that were replaced while serving. */
    public long reloads() { return reloads.sum(); }

    /** Changes of the files that could not be taken. */
    public long failures() { return failures.sum(); }

    /** What speaks TLS on a new connection. Signing goes to the executor: it takes longer than an event loop may. */
    SslHandler handler(Channel channel, Executor executor) {
        return shown.context().newHandler(channel.alloc(), executor);
    }

    @Override
    public synchronized void close() { tick.cancel(); }

    private static Shown shown(ServerIdentity identity) throws SSLException {
        SslContext context = SslContextBuilder.forServer(identity.key(), identity.chain().toArray(X509Certificate[]::new))
                .sslProvider(SslProvider.JDK).protocols(VERSIONS).sessionCacheSize(SESSIONS)
                .applicationProtocolConfig(new ApplicationProtocolConfig(Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT, "http/1.1"))
                .build();
        return new Shown(context, identity.expires(), overdue(identity.certificate().getNotBefore().toInstant(), identity.expires()));
    }

    private static byte[] contents(TlsFiles files) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file : new Path[]{files.certificates(), files.key()}) {
                if (Files.isReadable(file)) {
                    digest.update(digest.digest(Files.readAllBytes(file)));
                } else {
                    throw new IOException(file + " is not there or may not be read");
                }
            }
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is part of every JDK", e);
        }
    }
}
