package io.objectio.codec;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The codecs of one process, all on the same backend.
 *
 * <p>Ladder: {@code vector-512}, {@code vector-256}, {@code vector-128} (the JDK's Vector API), {@code isal} (Intel's library, where it is installed),
 * {@code swar} (plain Java), {@code reference} (the Reed-Solomon library). All give the same bytes, so the choice may differ from start to start and from machine
 * to machine. A backend that is wrong or crashes in the self-test is dropped with a WARN; the reference is the oracle and must work.
 *
 * <p>Invariant: {@code backend} has passed the self-test in this process.
 *
 * <p>Threads: any number.
 */
public final class ErasureCodecs {
    /** Measure all, take the fastest. */
    public static final String AUTO = "auto";
    /** Wider than any shipped scheme (16 + 8 is the widest); the library's own 17 + 3 is among the known answers. */
    public static final int MAX_DATA_SHARDS = 32;
    public static final int MAX_PARITY_SHARDS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(ErasureCodecs.class);
    /** Idle machines need a fifth of it. */
    private static final long RACE_NANOS = 5_000_000_000L;

    private record Scheme(int k, int m) {}

    private final BackendLadder ladder;
    private final ConcurrentHashMap<Scheme, SwitchingCodec> codecs = new ConcurrentHashMap<>();
    private volatile List<BackendReport> reports;
    private volatile CodecBackend backend;
    private volatile boolean settled;

    /** Begins with the first candidate that passes the self-test. {@code pause}: lets so many nanoseconds pass, or about so many. */
    ErasureCodecs(Candidates candidates, LongSupplier nanoTicker, LongConsumer pause) throws CodecException {
        ladder = new BackendLadder(candidates, nanoTicker, pause);
        reports = ladder.reports();
        backend = ladder.best().orElseThrow(
                () -> new CodecException(CodecException.Code.SELF_TEST_FAILED, "no codec backend passed the self-test: " + reports));
        LOG.info("codec begins backend={}", backend.name());
    }

    /**
     * Codecs on the first backend that passes the self-test, which takes a fraction of a second. {@link #reconsider} has it compiled and moves on to the fastest, beside
     * the service.
     *
     * @param wanted {@code auto}, a family ({@code vector}: the fastest width) or one backend ({@code vector-256}, {@code isal}, {@code swar}, {@code reference})
     * @param nanoTicker monotonic nanoseconds; must advance by itself
     * @throws CodecException BACKEND_UNAVAILABLE with the list of those available; SELF_TEST_FAILED
     */
    public static ErasureCodecs begin(String wanted, LongSupplier nanoTicker) throws CodecException {
        return new ErasureCodecs(Candidates.of(wanted), nanoTicker, LockSupport::parkNanos);
    }

    /** The same with the choice already made, which takes seconds with {@code auto}: for whoever measures. */
    public static ErasureCodecs choose(String wanted, LongSupplier nanoTicker) throws CodecException {
        ErasureCodecs codecs = begin(wanted, nanoTicker);
        codecs.reconsider();
        return codecs;
    }

    /** Whether the fastest is known: all have been measured as compiled code, or there is nothing to choose from. */
    public boolean settled() {
        return settled;
    }

    /**
     * Measures all backends in turn until their order is settled, for some five seconds of the calling thread at most, and switches all codecs to the fastest, also those
     * already handed out. Calls in flight end on the old one; the bytes are the same. Does nothing once settled; where the machine was too busy for the compiler to
     * finish, another call goes on where this one stopped.
     *
     * @return whether the backend has changed
     */
    public synchronized boolean reconsider() {
        if (settled) {
            return false;
        }
        ladder.climb(RACE_NANOS);
        reports = ladder.reports();
        settled = ladder.settled();
        CodecBackend before = backend;
        // If each fails by now what it passed at start, which was logged, the one in use goes on with its own failure at hand.
        CodecBackend best = ladder.best().orElse(before);
        for (BackendReport report : reports) {
            if (report.state() == BackendReport.State.SLOW && report.name().equals(best.name())) {
                LOG.warn("codec backend slow backend={} gigabytesPerSecond={} reason=\"{}\"", report.name(), gigabytes(report),
                        report.detail());
            }
        }
        LOG.info("codec chosen before={} after={} settled={} gigabytesPerSecond=\"{}\"", before.name(), best.name(), settled,
                reports.stream().filter(report -> report.bytesPerSecond() > 0).map(report -> report.name() + " " + gigabytes(report))
                        .collect(Collectors.joining(", ")));
        if (best.name().equals(before.name())) {
            return false;
        }
        synchronized (codecs) {
            backend = best;
            codecs.forEach((scheme, codec) -> codec.switchTo(best.create(scheme.k, scheme.m)));
        }
        return true;
    }

    private static String gigabytes(BackendReport report) { return String.format(Locale.ROOT, "%.1f", report.gigabytesPerSecond()); }

    /** Name of the backend that does the work: for the log, and as the label of a metric. */
    public String backendName() {
        return backend.name();
    }

    /** What is known of each backend, the chosen one first. Speeds are 0 where nothing has been measured. */
    public List<BackendReport> reports() {
        return reports;
    }

    /**
     * The codec for k data and m parity shards; always the same one for the same numbers.
     *
     * @throws IllegalArgumentException for k outside 1..32 or m outside 1..8
     */
    public ErasureCodec codec(int k, int m) {
        if (k < 1 || k > MAX_DATA_SHARDS || m < 1 || m > MAX_PARITY_SHARDS) {
            throw new IllegalArgumentException(
                    "no codec for " + k + "+" + m + ": data shards 1 to " + MAX_DATA_SHARDS + ", parity shards 1 to "
                            + MAX_PARITY_SHARDS);
        }
        Scheme scheme = new Scheme(k, m);
        SwitchingCodec known = codecs.get(scheme);
        return known != null ? known : make(scheme);
    }

    /** Under the lock of the switch, so that no codec misses it; that lock is not held while {@link #reconsider} measures. */
    private ErasureCodec make(Scheme scheme) {
        synchronized (codecs) {
            return codecs.computeIfAbsent(scheme, wanted -> new SwitchingCodec(backend.create(wanted.k, wanted.m)));
        }
    }
}
