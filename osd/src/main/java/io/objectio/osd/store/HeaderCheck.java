package io.objectio.osd.store;

import io.objectio.osd.disk.BlockMender;
import io.objectio.osd.disk.DiskIoException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of {@link DiskStore#checkHeaders}: the superblocks, then each segment by its sequence. Any thread; the work is done on the disk's. */
final class HeaderCheck {
    private static final Logger log = LoggerFactory.getLogger(HeaderCheck.class);
    private static final long SUPERBLOCKS = 0;

    private final StoreParts parts;
    private final StoreGate gate;
    private final BlockMender mender;

    HeaderCheck(StoreParts parts, StoreGate gate, BooleanSupplier present) {
        this.parts = parts;
        this.gate = gate;
        this.mender = new BlockMender(parts.io(), parts.health(), present, parts.errors()::count);
    }

    CompletableFuture<Optional<Long>> step(long at) {
        Optional<Long> again = Optional.of(at);
        return parts.backgroundReads().submit(() -> checked(at) ? parts.log().segmentAfter(at) : again, _ -> again)
                .orElseGet(() -> CompletableFuture.completedFuture(again));
    }

    private boolean checked(long at) {
        if (!writable()) {
            return false;
        }
        try {
            if (at == SUPERBLOCKS) {
                parts.superblock().check(mender);
            } else {
                parts.log().checkHeader(at, mender);
            }
        } catch (DiskIoException e) {
            if (at != SUPERBLOCKS && e.kind() == DiskIoException.Kind.NOT_FOUND) {
                log.debug("no header to check, the segment is compacted or its shards count as lost path={}", e.path());
            } else {
                // Also where a copy of the superblock was deleted: the opening that follows makes it anew.
                parts.health().writeFailed(e);
                return e.kind() != DiskIoException.Kind.NO_DESCRIPTOR && writable();
            }
        }
        return writable();
    }

    private boolean writable() { return gate.unlessDeleting((_, _) -> true).isEmpty(); }
}
