package io.objectio.osd.disk;

import java.nio.file.Path;

/** A disk on which the test has its say before each read, or each call: it lets time pass. */
public final class SlowCalls extends ForwardingDiskIo {
    public volatile Runnable beforeRead = () -> {};
    public volatile Runnable beforeAny = () -> {};

    public SlowCalls(DiskIo io) { super(io); }

    @Override
    long before(Call call, Path path) {
        if (call == Call.READ) {
            beforeRead.run();
        }
        beforeAny.run();
        return 0;
    }

    @Override
    void after(Call call, long before) {}
}
