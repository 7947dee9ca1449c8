package io.objectio.gateway.write;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.gateway.cluster.DiskHealth;
import io.objectio.gateway.write.PgChooser.Choice;
import io.objectio.protocol.osd.OsdRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps small blobs that follow each other in one placement group. Their shards are neighbours in the logs then, and a rebuild, which goes group by group,
 * reads many with one request to the disk (decisions 0011, 0035). And the search for a group and for stand-ins, which looks at every disk while a rack is out, is made once for all of
 * them. A run ends with its map, and when one of its disks falls ill or recovers. Any thread; a race makes a run a little longer or shorter.
 */
final class GroupRun {
    /** Up to this length a blob of 4+2 has shards that are rebuilt many at a time. */
    static final long MAX_BLOB_BYTES = (long) CodingScheme.RS_4_2.k() * (OsdRequest.LARGE_SHARD_BYTES - 1);
    /** As many as one call of a rebuild has. */
    private static final int MAX_BLOBS = 64;
    /** Two reads of a rebuild from each disk. More would keep a busy gateway from the other disks. */
    private static final long MAX_BYTES = 16 << 20;
    /** A run is at most one part in so many of the blobs before it: a few objects are spread over all disks, too. */
    private static final int SHARE = 64;

    /** unwell: those of the group's disks and the stand-ins that were suspect or slow. */
    private record Begun(Choice choice, ClusterMap map, List<DiskId> unwell) {}

    private Optional<Begun> begun = Optional.empty();
    private long blobs;
    private long endsAt;
    private long bytes;

    /** Counts a blob; the choice of the run, unless that is over. Never one that leaves a shard out or tries a suspect disk: the next may be better. */
    Optional<Choice> next(long blobBytes, ClusterMap map, DiskHealth health) {
        return count(blobBytes).filter(run -> run.map().equals(map) && run.unwell().equals(unwell(run.choice(), health))).map(Begun::choice)
                .filter(choice -> choice.absent().isEmpty() && written(choice).noneMatch(health::suspect));
    }

    /** The blob that was counted last is the first of a run. */
    void begin(Choice choice, long blobBytes, ClusterMap map, DiskHealth health) {
        Begun first = new Begun(choice, map, unwell(choice, health));
        synchronized (this) {
            begun = Optional.of(first);
            bytes = blobBytes;
            endsAt = blobs + Math.min(MAX_BLOBS, blobs / SHARE);
        }
    }

    private synchronized Optional<Begun> count(long blobBytes) {
        bytes += blobBytes;
        return ++blobs < endsAt && bytes <= MAX_BYTES ? begun : Optional.empty();
    }

    private static List<DiskId> unwell(Choice choice, DiskHealth health) {
        return Stream.concat(choice.pg().slots().stream().map(Slot::current), choice.standIns().values().stream())
                .filter(disk -> health.suspect(disk) || health.slowToWrite(disk)).toList();
    }

    private static Stream<DiskId> written(Choice choice) {
        List<Slot> slots = choice.pg().slots();
        return IntStream.range(0, slots.size()).mapToObj(index -> choice.standIns().getOrDefault(index, slots.get(index).current()));
    }
}
