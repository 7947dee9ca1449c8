package io.objectio.codec;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** The codecs of a process, made beside the rest of its start; the choice of the fastest is left for later. Any thread. */
public final class CodecStart {
    /**
     * First when the requests of whoever waited for the start are through; then, while the machine is too busy to tell, ever more seldom: a store under load
     * from its first second has a busy compiler for minutes.
     */
    private static final List<Duration> SETTLE_AFTER = List.of(Duration.ofSeconds(1), Duration.ofSeconds(20), Duration.ofMinutes(1),
            Duration.ofMinutes(5), Duration.ofMinutes(30));

    private final CompletableFuture<ErasureCodecs> making;

    private CodecStart(CompletableFuture<ErasureCodecs> making) { this.making = making; }

    /**
     * To be called before anything is made or changed on disk.
     *
     * @throws StartRefused USAGE with the list of those available if this machine does not have the backend
     */
    public static CodecStart begin(CodecConfig config, MetricsRegistry metrics, LongSupplier nanoTicker) throws StartRefused {
        Candidates candidates;
        try {
            candidates = Candidates.of(config.backend());
        } catch (CodecException e) {
            throw new StartRefused(ExitCode.USAGE, "[codec] " + e.getMessage(), e);
        }
        CompletableFuture<ErasureCodecs> making = CompletableFuture.supplyAsync(() -> {
            try {
                return new ErasureCodecs(candidates, nanoTicker, LockSupport::parkNanos);
            } catch (CodecException e) {
                throw new CompletionException(e);
            }
        });
        metrics.gauge("objectio_codec_backend_info", "The erasure codec's backend in use: 1 for that one.", sample -> {
            if (making.state() == Future.State.SUCCESS) {
                sample.is(1, making.resultNow().backendName());
            }
        }, "backend");
        return new CodecStart(making);
    }

    /** Waits for them. */
    public ErasureCodecs await() throws StartRefused {
        try {
            return making.join();
        } catch (CompletionException e) {
            throw new StartRefused(ExitCode.FAILED, "no erasure codec can be used: " + e.getCause(), e);
        }
    }

    /** A codec when it is needed, which is after the start. */
    public ErasureCodec codec(int k, int m) { return making.join().codec(k, m); }

    /** Measuring the backends costs seconds of CPU, which a start must not wait for: it is done beside the service. */
    public void settleLater(Scheduler scheduler) throws StartRefused {
        ErasureCodecs codecs = await();
        for (Duration delay : SETTLE_AFTER) {
            scheduler.schedule(delay, () -> {
                if (!codecs.settled()) {
                    Thread.ofPlatform().name("codec-settle").daemon().start(codecs::reconsider);
                }
            });
        }
    }
}
