package io.objectio.osd.disk;

import java.nio.file.Path;
import java.util.function.Consumer;

/** Tells of each look at a file before it is made, on the thread that looks. */
public final class WatchedLooks extends ForwardingDiskIo {
    private final Consumer<Path> watcher;

    public WatchedLooks(DiskIo io, Consumer<Path> watcher) {
        super(io);
        this.watcher = watcher;
    }

    @Override
    long before(Call call, Path path) {
        if (call == Call.IDENTIFY) {
            watcher.accept(path);
        }
        return 0;
    }

    @Override
    void after(Call call, long before) {
        // Nothing is measured.
    }
}
