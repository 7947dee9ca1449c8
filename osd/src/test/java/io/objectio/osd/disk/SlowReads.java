package io.objectio.osd.disk;

import java.nio.file.Path;

/** A disk on which the test has its say before each read: it lets time pass. */
public final class SlowReads extends ForwardingDiskIo {
    public volatile Runnable beforeEach = () -> {};

    public SlowReads(DiskIo io) { super(io); }

    @Override
    long before(Call call, Path path) {
        if (call == Call.READ) {
            beforeEach.run();
        }
        return 0;
    }

    @Override
    void after(Call call, long before) {}
}
