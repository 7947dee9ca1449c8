package io.objectio.osd.store;

import io.objectio.common.time.Ticker;
import java.time.Duration;

/**
 * Whether clients' shards are read ahead on one device: where each cell would cost a seek, as other clients or repair come between two of them (decision 0037).
 * What was read ahead tells nothing of the device, so after a minute it is found out anew. Threads: any; those of repair take no lock here.
 */
final class ReadAheadChoice {
    private static final long TRUSTED_NANOS = Duration.ofMinutes(1).toNanos();

    private final Ticker ticker;
    private volatile SeekDetector ofClients;
    private volatile long until;

    ReadAheadChoice(Ticker ticker) {
        this.ticker = ticker;
        this.ofClients = new SeekDetector(ticker.nanos());
        this.until = ticker.nanos();
    }

    boolean pays() { return until - ticker.nanos() > 0; }

    void deviceSeeks() { until = ticker.nanos() + TRUSTED_NANOS; }

    /** Runs a client's read of so many bytes on this thread. */
    <T, E extends Exception> T timed(int bytes, RightOfWay.Work<T, E> read) throws E {
        long began = ticker.nanos();
        T result = read.get();
        if (ofClients.ended(began, ticker.nanos(), bytes, 1)) {
            ofClients = new SeekDetector(ticker.nanos());
            deviceSeeks();
        }
        return result;
    }
}
