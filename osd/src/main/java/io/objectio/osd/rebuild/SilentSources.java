package io.objectio.osd.rebuild;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.Scheduler;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.osd.RebuildResult.Kind;
import io.objectio.protocol.osd.RebuildResult.SourceFault;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * Disks that gave this OSD no bytes a short while ago, though the map may have them as well: they hang, or the way to them is cut. Asked for one blob after
 * the other, each time until its deadline, one of them stops a rebuild that does not need it. Threads: any.
 */
final class SilentSources {
    /** Long against the two deadlines that it takes to find out anew. */
    static final Duration REMEMBERED = Duration.ofMinutes(2);

    private final Scheduler scheduler;
    /** The latest first. */
    private final SequencedSet<DiskId> silent = new LinkedHashSet<>();

    SilentSources(Scheduler scheduler) { this.scheduler = scheduler; }

    /** Remembers who did not answer; whether there was one. */
    synchronized boolean learn(RebuildResult result) {
        List<DiskId> disks = result.faults().stream().filter(fault -> fault.kind() == Kind.UNREACHABLE).map(SourceFault::disk).toList();
        for (DiskId disk : disks) {
            boolean known = silent.contains(disk);
            silent.addFirst(disk);
            if (!known) {
                scheduler.schedule(REMEMBERED, () -> forget(disk));
            }
        }
        return !disks.isEmpty();
    }

    private synchronized void forget(DiskId disk) { silent.remove(disk); }

    /** The blob without silent sources, as far as k others are left. */
    synchronized RebuildBlob without(RebuildBlob blob) {
        List<Place> sources = blob.sources();
        for (DiskId disk : silent) {
            List<Place> others = sources.stream().filter(source -> !source.disk().equals(disk)).toList();
            if (others.stream().map(Place::index).distinct().count() >= blob.scheme().k()) {
                sources = others;
            }
        }
        return sources.size() == blob.sources().size()
                ? blob
                : new RebuildBlob(blob.pg(), blob.blob(), blob.blobLength(), blob.pgEpoch(), blob.shardCrcs(), blob.scheme(), sources,
                        blob.targets());
    }

    /** The result with a fault for each source that was left out: who asked tells from the faults which shards were read. */
    static RebuildResult told(RebuildResult result, RebuildBlob asked, RebuildBlob tried) {
        if (asked.equals(tried)) {
            return result;
        }
        Stream<SourceFault> leftOut = asked.sources().stream().filter(source -> !tried.sources().contains(source))
                .map(source -> new SourceFault(source.index(), source.disk(), Kind.UNREACHABLE, "it did not answer a short while ago"));
        return new RebuildResult(result.pg(), result.blob(), result.targets(), Stream.concat(result.faults().stream(), leftOut).toList(),
                result.bytesRead(), result.bytesWritten());
    }
}
