package io.objectio.osd.disk;

import io.objectio.common.time.Ticker;
import java.nio.file.Path;

/** Passes calls on and measures how long reads and syncs of files take. Threads: any. */
public final class TimedDiskIo extends ForwardingDiskIo {
    private final Ticker ticker;
    private final PaceMeter reads;
    private final PaceMeter syncs;
    private final Runnable begins;

    /** begins: run before each call, on its thread. The deadline for hanging is for one call, and a job may make hundreds. */
    public TimedDiskIo(DiskIo io, Ticker ticker, PaceMeter reads, PaceMeter syncs, Runnable begins) {
        super(io);
        this.begins = begins;
        this.ticker = ticker;
        this.reads = reads;
        this.syncs = syncs;
    }

    @Override
    long before(Call call, Path path) {
        begins.run();
        return call == Call.READ || call == Call.SYNC ? ticker.nanos() : 0;
    }

    @Override
    void after(Call call, long before) {
        if (call == Call.READ) {
            reads.ended(before);
        } else if (call == Call.SYNC) {
            syncs.ended(before);
        }
    }
}
