package io.objectio.osd;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.report.DiskReports;
import io.objectio.osd.store.DiskIdentity;
import io.objectio.osd.store.DiskStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A disk that failed by its I/O is opened anew if it can be written and read now, and stays FAILED until its inventory was compared. Waits for the disk. Threads: any. */
final class DiskRevival {
    private static final Logger log = LoggerFactory.getLogger(DiskRevival.class);

    private final DiskIntake intake;
    private final OsdDisks.Prober prober;
    private final Supplier<Optional<ClusterMap>> map;
    private final Ticker ticker;

    DiskRevival(DiskIntake intake, OsdDisks.Prober prober, Supplier<Optional<ClusterMap>> map, Ticker ticker) {
        this.intake = intake;
        this.prober = prober;
        this.map = map;
        this.ticker = ticker;
    }

    /** Of a slot that the caller holds. */
    void revive(DiskSlot slot, DiskStore old) {
        if (!intake.stillThere(slot) && intake.liesAtAnotherPath(slot)) {
            intake.letGo(slot, old);
            return;
        }
        if (slot.keepsFailing() && intake.stillThere(slot) && isDoneWithout(old)) {
            slot.stillFailed(ticker.nanos());
            return;
        }
        if (isUnmounted(slot.path())) {
            log.info("failed disk is unmounted, closing it path={} disk={}", slot.path(), old.identity().disk());
        } else if (!passesProbe(slot, old.identity().disk())) {
            slot.stillFailed(ticker.nanos());
            return;
        }
        old.close();
        slot.revived();
        intake.open(slot);
    }

    /** A probe would write to the file system below. And while files of the disk are open, it can be neither checked nor mounted afresh. */
    private static boolean isUnmounted(Path path) {
        return Files.notExists(path.resolve(SuperblockStore.FILE_A)) && Files.notExists(path.resolve(SuperblockStore.FILE_B));
    }

    private boolean passesProbe(DiskSlot slot, DiskId disk) {
        try {
            prober.probe(slot.path());
            log.info("disk works again, opening it for comparison path={} disk={}", slot.path(), disk);
            return true;
        } catch (DiskIoException e) {
            if (slot.probeFailed(String.valueOf(e.getMessage()))) {
                log.info("disk still failed path={} disk={} cause=\"{}\"", slot.path(), disk, e.getMessage());
            }
            return false;
        }
    }

    /** Says so, the first time. */
    private boolean isDoneWithout(DiskStore store) {
        DiskIdentity disk = store.identity();
        if (map.get().filter(known -> !Returns.isNeeded(known, disk.disk())).isEmpty()) {
            return false;
        }
        String cause = store.stats().stateCause();
        if (!cause.startsWith(DiskReports.KEEPS_FAILING)) {
            log.error(
                    "disk has come back {} times and failed again, it stays out unless it is needed: replace it path={} disk={} cause=\"{}\"",
                    Returns.TOO_MANY, disk.path(), disk.disk(), cause);
            store.fail(DiskReports.KEEPS_FAILING + ": " + cause);
        }
        return true;
    }
}
