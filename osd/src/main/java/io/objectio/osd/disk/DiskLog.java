package io.objectio.osd.disk;

import io.objectio.common.id.DiskId;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The log's one line for a change of a disk's state, whether the disk is open or not: operators search for it and alert on it. Threads: any. */
public final class DiskLog {
    private static final Logger log = LoggerFactory.getLogger(DiskLog.class);

    private DiskLog() {}

    /** disk: empty where this process has opened none at the path. cause: for people. */
    public static void state(Optional<DiskId> disk, Path path, DiskState before, DiskState after, String cause) {
        Level level = switch (after) {
            case FAILED -> before == DiskState.FAILED ? Level.WARN : Level.ERROR;
            case SUSPECT, AWAY, FULL -> Level.WARN;
            case HEALTHY, DRAINING -> Level.INFO;
        };
        log.atLevel(level).log("disk state disk={} path={} before={} after={} cause=\"{}\"", disk.map(DiskId::toString).orElse("unknown"),
                path, before, after, cause);
    }
}
