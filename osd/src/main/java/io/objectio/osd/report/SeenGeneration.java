package io.objectio.osd.report;

import io.objectio.osd.service.Disks;
import io.objectio.osd.store.DiskStore;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest generation of metadata that this OSD or one of its disks has heard of (DESIGN 3). After a recovery the members that were given up may
 * come back and form their old group: it does not know what was stored since, so nothing is deleted and nothing written by its word. Any thread.
 */
final class SeenGeneration {
    private static final Logger log = LoggerFactory.getLogger(SeenGeneration.class);

    private final Disks disks;
    private final Set<DiskStore> told = new HashSet<>();
    private int highest;
    private int refused;

    SeenGeneration(Disks disks) { this.disks = disks; }

    synchronized int highest() {
        for (DiskStore disk : disks.open()) {
            highest = Math.max(highest, disk.identity().highestGeneration());
        }
        return highest;
    }

    /** May an answer of that generation be acted on? The disks keep a newer one. */
    synchronized boolean accepts(int generation) {
        if (generation < highest()) {
            if (refused != generation) {
                refused = generation;
                log.error(
                        "answers of an old metadata group are not acted on generation={} newest={} next=\"its members were left behind when the"
                                + " metadata was recovered: stop them, and start them again with --join HOST:PORT of a living one\"",
                        generation, highest);
            }
            return false;
        }
        if (generation > highest) {
            if (highest > 0) {
                log.warn("the metadata has begun anew generation={} before={}", generation, highest);
            }
            highest = generation;
            told.clear();
        }
        told.retainAll(disks.open());
        for (DiskStore disk : disks.open()) {
            if (disk.identity().highestGeneration() < generation && told.add(disk)) {
                CompletableFuture<Void> _ = disk.sawGeneration(generation).thenAccept(kept -> {
                    if (!kept) {
                        forget(disk);
                    }
                });
            }
        }
        return true;
    }

    /** It is told again with the next answer. */
    private synchronized void forget(DiskStore disk) { told.remove(disk); }
}
