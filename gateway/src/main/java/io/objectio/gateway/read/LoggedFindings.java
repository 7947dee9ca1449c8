package io.objectio.gateway.read;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.common.ops.LimitedLog;
import io.objectio.common.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/** Findings as counts, and as log lines unless they are very many. */
public final class LoggedFindings implements Findings {
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(LoggedFindings.class));

    private final LongAdder corrupt = new LongAdder();
    private final LongAdder missing = new LongAdder();
    private final LongAdder wrongBlobs = new LongAdder();
    private final Clock clock;
    private volatile Optional<Instant> lastWrongBlob = Optional.empty();

    public LoggedFindings(Clock clock) { this.clock = clock; }

    @Override
    public void corrupt(ShardId shard, DiskId disk) {
        corrupt.increment();
        log.warn("shard corrupt shard={} disk={}", shard, disk);
    }

    @Override
    public void missing(ShardId shard, DiskId disk) {
        missing.increment();
        log.warn("shard missing shard={} disk={}", shard, disk);
    }

    @Override
    public void wrongBlob(BlobId blob, int expectedCrc, int actualCrc) {
        wrongBlobs.increment();
        lastWrongBlob = Optional.of(clock.now());
        log.error("blob fails its plain CRC blob={} expectedCrc={} actualCrc={}", blob, Integer.toHexString(expectedCrc),
                Integer.toHexString(actualCrc));
    }

    public long corruptCount() { return corrupt.sum(); }

    public long missingCount() { return missing.sum(); }

    public long wrongBlobCount() { return wrongBlobs.sum(); }

    public Optional<Instant> lastWrongBlob() { return lastWrongBlob; }
}
