package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.CodingScheme;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.CommitObject;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.VersionHead;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Takes objects in that only the disks know: an OSD reads their blobs and says what a commit has to name, and then they are committed where they are. What was
 * said of an object beside its bytes (content type, metadata) was in the log alone. Blocking: for virtual threads.
 */
final class Adoption {
    private static final Duration READING = Duration.ofSeconds(60);

    /** left: what was not taken in, and why. */
    record Result(long objects, long bytes, List<String> left) {
        Result plus(Result other) {
            return new Result(objects + other.objects, bytes + other.bytes, Stream.concat(left.stream(), other.left.stream()).toList());
        }
    }

    /** A blob as its commit names it, and the MD5 of each run asked. */
    private record Summed(WrittenBlob blob, Map<ForgottenObjects.Run, Bytes> md5s) {}

    private static final class NotReadable extends Exception {
        private static final long serialVersionUID = 1;

        NotReadable(String why) { super(why); }
    }

    private final FreshReads reads;
    private final MetaLog metaLog;
    private final Rpc rpc;

    Adoption(FreshReads reads, MetaLog metaLog, Rpc rpc) {
        this.reads = reads;
        this.metaLog = metaLog;
        this.rpc = rpc;
    }

    /** What shares a blob, or one object that has its own. buckets: the names of all. */
    Result take(ClusterMap map, Map<BucketId, String> buckets, List<ForgottenObjects.Item> together, boolean dryRun) {
        Map<ForgottenObjects.Item, Function<Map<BlobId, Summed>, Mutation.OfBody>> wanted = new HashMap<>();
        List<String> left = new ArrayList<>();
        for (ForgottenObjects.Item item : together) {
            switch (item) {
                case ForgottenObjects.Rewritten bytes -> wanted.put(bytes, blobs -> move(bytes, blobs));
                case ForgottenObjects.Found found when !buckets.containsKey(found.bucket()) ->
                    left.add(name(buckets, found) + ": its bucket is not known any more, and so nor is its name");
                case ForgottenObjects.Found found -> reads.view(reader -> condition(reader, found)).join()
                        .ifPresent(condition -> wanted.put(found, blobs -> commit(found, blobs, condition)));
            }
        }
        List<ForgottenObjects.Item> objects = List.copyOf(wanted.keySet());
        if (dryRun || objects.isEmpty()) {
            return new Result(objects.size(), objects.stream().mapToLong(ForgottenObjects.Item::size).sum(), left);
        }
        try {
            Map<BlobId, Summed> blobs = sums(map, objects);
            MutationAnswer answer = metaLog
                    .submit(new Command.AdoptObjects(ForgottenGroups.of(map, blobs.values().stream().map(Summed::blob).toList()),
                            objects.stream().map(item -> Objects.requireNonNull(wanted.get(item)).apply(blobs)).toList(),
                            objects.stream().map(item -> item instanceof ForgottenObjects.Found found ? found.written() : Instant.EPOCH)
                                    .toList()))
                    .join();
            long taken = 0;
            long bytes = 0;
            for (int i = 0; i < objects.size(); i++) {
                MutationAnswer own = answer instanceof MutationAnswer.Each(var each) ? each.get(i) : answer;
                if (own instanceof MutationAnswer.Committed || own instanceof MutationAnswer.Done) {
                    taken++;
                    bytes += objects.get(i).size();
                } else {
                    left.add(name(buckets, objects.get(i)) + ": " + why(own));
                }
            }
            return new Result(taken, bytes, left);
        } catch (NotReadable e) {
            objects.forEach(found -> left.add(name(buckets, found) + ": " + e.getMessage()));
            return new Result(0, 0, left);
        }
    }

    private static String why(MutationAnswer answer) {
        return switch (answer) {
            case MutationAnswer.Refused(var _, var message) -> message;
            case MutationAnswer.ShardsMissing(var missing) ->
                missing.size() + " of its shards are on disks that are not here now: ask again when they are back";
            default -> answer.toString();
        };
    }

    static String name(Map<BucketId, String> buckets, ForgottenObjects.Name name) {
        return buckets.getOrDefault(name.bucket(), "bucket " + name.bucket()) + "/" + name.key().text();
    }

    private static String name(Map<BucketId, String> buckets, ForgottenObjects.Item item) {
        return switch (item) {
            case ForgottenObjects.Found found ->
                name(buckets, new ForgottenObjects.Name(found.bucket(), found.key())) + ", written " + found.written();
            case ForgottenObjects.Rewritten bytes -> bytes.size() + " bytes that were written anew out of blob " + bytes.from().blob();
        };
    }

    /** What has to hold so that nothing newer is replaced; empty if something newer is there, or the object itself. */
    private static Optional<Condition> condition(MetaReader reader, ForgottenObjects.Found found) {
        if (!(reader
                .answer(new MetaRequest.Lookup(found.bucket(), found.key(), Optional.empty())) instanceof MetaResponse.ObjectFound there)) {
            return Optional.of(new Condition(List.of(), List.of("*")));
        }
        VersionHead version = there.version();
        return version.instance().equals(found.instance())
                || !version.modified().isBefore(found.written())
                        ? Optional.empty()
                        : Optional.of(new Condition(List.of(version.head().etag()), List.of()));
    }

    private Map<BlobId, Summed> sums(ClusterMap map, List<ForgottenObjects.Item> objects) throws NotReadable {
        Map<BlobId, List<ForgottenObjects.Run>> runs = new HashMap<>();
        objects.forEach(found -> found.runs().forEach(run -> runs.computeIfAbsent(run.blob().blob(), _ -> new ArrayList<>()).add(run)));
        Map<BlobId, Summed> sums = new HashMap<>();
        for (Map.Entry<BlobId, List<ForgottenObjects.Run>> blob : runs.entrySet()) {
            sums.put(blob.getKey(), sum(map, blob.getValue()));
        }
        return sums;
    }

    private Summed sum(ClusterMap map, List<ForgottenObjects.Run> runs) throws NotReadable {
        Inventories.Blob blob = runs.getFirst().blob();
        CodingScheme scheme = map.pg(blob.pg()).map(PgRow::scheme).orElse(TopologyAdmin.SCHEME);
        Map<Integer, RebuildBlob.Place> places = new TreeMap<>();
        Map<Integer, Inventories.Copy> copies = new TreeMap<>();
        for (Inventories.Copy copy : blob.copies()) {
            Optional<String> address = map.disk(copy.disk()).map(DiskRow::osd).flatMap(map::osd).map(OsdRow::address);
            if (address.isPresent() && copies.putIfAbsent(copy.index(), copy) == null) {
                places.put(copy.index(), new RebuildBlob.Place(copy.index(), copy.disk(), address.get()));
            }
        }
        if (places.isEmpty()) {
            throw new NotReadable("its disks are not known");
        }
        // Without a row, zeros that fill the last cells count as bytes of the blob: where it ended is not known, and nobody reads them.
        long known = reads.view(reader -> reader.blobLength(blob.pg(), blob.blob())).join();
        long length = known > 0 ? known : scheme.k() * blob.copies().getFirst().length();
        SortedMap<Integer, Integer> crcs = new TreeMap<>();
        copies.forEach((index, copy) -> crcs.put(index, copy.crc()));
        OsdResponse.BlobSummed sums = AgreedSums
                .of(crcs, scheme.k(), indexes -> ask(runs, scheme, length, indexes.stream().map(places::get).toList()))
                .orElseThrow(() -> new NotReadable("its shards contradict each other"));
        Map<ForgottenObjects.Run, Bytes> byRun = new HashMap<>();
        for (int i = 0; i < runs.size(); i++) {
            byRun.put(runs.get(i), sums.md5s().get(i));
        }
        // One that has other bytes than the rest make is none of the blob's: it is missing, and repair makes it anew.
        List<WrittenBlob.Place> durable = copies.values().stream().filter(copy -> copy.crc() == sums.shardCrcs().get(copy.index()))
                .map(copy -> new WrittenBlob.Place(copy.index(), copy.disk(), map.disk(copy.disk()).orElseThrow().incarnation())).toList();
        return new Summed(new WrittenBlob(blob.pg(), blob.blob(), length, sums.plainCrc(), sums.shardCrcs(), durable), byRun);
    }

    private OsdResponse.BlobSummed ask(List<ForgottenObjects.Run> runs, CodingScheme scheme, long length, List<RebuildBlob.Place> places)
            throws NotReadable {
        Inventories.Blob blob = runs.getFirst().blob();
        RebuildBlob.Place asked = places.getFirst();
        Message answer = rpc.call(asked.address(), new OsdRequest.SumBlob(asked.disk(), blob.pg(), blob.blob(), scheme, length, places,
                runs.stream().map(run -> new OsdRequest.SumBlob.Run(run.blobOffset(), run.length())).toList()), READING)
                .handle((got, failure) -> got != null ? got : new OsdResponse.Refused(OsdResponse.Reason.BUSY, String.valueOf(failure)))
                .join();
        if (answer instanceof OsdResponse.BlobSummed sums) {
            return sums;
        }
        throw new NotReadable(answer instanceof OsdResponse.Refused(var _, var why) ? why : String.valueOf(answer));
    }

    private static Mutation.MoveExtent move(ForgottenObjects.Rewritten bytes, Map<BlobId, Summed> blobs) {
        ForgottenObjects.Run run = bytes.run();
        return new Mutation.MoveExtent(bytes.from(),
                new WrittenBody(bytes.instance(),
                        List.of(new Extent(0, run.blob().pg(), run.blob().blob(), run.blobOffset(), run.length())),
                        List.of(Objects.requireNonNull(blobs.get(run.blob().blob())).blob())));
    }

    private static CommitObject commit(ForgottenObjects.Found found, Map<BlobId, Summed> blobs, Condition condition) {
        List<Summed> own = found.runs().stream().map(run -> Objects.requireNonNull(blobs.get(run.blob().blob()))).toList();
        List<Bytes> md5s = new ArrayList<>();
        List<Extent> extents = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            ForgottenObjects.Run run = found.runs().get(i);
            md5s.add(Objects.requireNonNull(own.get(i).md5s().get(run)));
            extents.add(new Extent(run.offset(), run.blob().pg(), run.blob().blob(), run.blobOffset(), run.length()));
        }
        ObjectHead head = new ObjectHead(found.size(), etag(md5s, found.parts()), Map.of(), Map.of(), Optional.empty(), "STANDARD", 0);
        return new CommitObject(found.bucket(), found.key(), head,
                new WrittenBody(found.instance(), extents, own.stream().map(Summed::blob).distinct().toList()), condition);
    }

    /** The MD5 of an object in one blob; of a longer one what clients know of uploads in parts: nobody takes it for the MD5 of its bytes. */
    private static String etag(List<Bytes> md5s, int parts) {
        if (md5s.size() == 1 && parts == 0) {
            return HexFormat.of().formatHex(md5s.getFirst().toArray());
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        md5s.forEach(md5 -> all.writeBytes(md5.toArray()));
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(all.toByteArray())) + "-" + md5s.size();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }
}
