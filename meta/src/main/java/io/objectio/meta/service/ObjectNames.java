package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminResponse.Repair;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.RepairBlob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.wire.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the objects of single blobs. The rows lead from objects to blobs and not back, so the manifests on the blobs' shards are asked, and what they
 * say counts if the rows of today agree: an object that was copied or deleted since has no name here. Blocking: for virtual threads.
 */
final class ObjectNames {
    private static final Logger log = LoggerFactory.getLogger(ObjectNames.class);
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final int PAGE = 1_000;

    private record Ask(BlobId blob, String address, OsdRequest.DescribeShard request) {}

    private final FreshReads reads;
    private final StateCache cache;
    private final Rpc rpc;

    ObjectNames(FreshReads reads, StateCache cache, Rpc rpc) {
        this.reads = reads;
        this.cache = cache;
        this.rpc = rpc;
    }

    /** The same list, with names where there are such. */
    List<Repair> named(List<Repair> repairs) {
        List<Repair> wanted = repairs.stream().filter(one -> one.blob().isPresent() && one.object().isEmpty()).toList();
        if (wanted.isEmpty()) {
            return repairs;
        }
        List<Ask> asks = reads.view(reader -> asks(reader, wanted)).join();
        List<CompletableFuture<Optional<Manifest>>> calls = asks.stream().map(this::ask).toList();
        Map<BlobId, Manifest> manifests = new HashMap<>();
        for (int i = 0; i < asks.size(); i++) {
            BlobId blob = asks.get(i).blob();
            calls.get(i).join().ifPresent(manifest -> manifests.putIfAbsent(blob, manifest));
        }
        Map<BlobId, String> names = reads.view(reader -> names(reader, manifests)).join();
        return repairs.stream().map(one -> one.blob().map(names::get).map(name -> new Repair(one.state(), one.what(), one.pg(), one.blob(),
                one.objects(), one.spares(), Optional.of(name), one.detail())).orElse(one)).toList();
    }

    /** Shards 0 to m have a manifest; those of them that may be read. */
    private List<Ask> asks(MetaReader reader, List<Repair> wanted) {
        ClusterMap map = cache.map(reader);
        List<Ask> asks = new ArrayList<>();
        for (Repair one : wanted) {
            BlobId blob = one.blob().orElseThrow();
            if (reader.answer(new MetaRequest.GetRepairBlobs(one.pg(), List.of(blob))) instanceof MetaResponse.RepairBlobs rows
                    && !rows.blobs().isEmpty()) {
                for (int index = 0; index <= rows.group().scheme().m(); index++) {
                    ShardId shard = new ShardId(one.pg(), blob, index);
                    place(rows.group(), rows.blobs().getFirst(), index).filter(map::readable).flatMap(map::disk)
                            .ifPresent(disk -> address(map, disk)
                                    .ifPresent(
                                            address -> asks.add(new Ask(blob, address, new OsdRequest.DescribeShard(disk.id(), shard)))));
                }
            }
        }
        return asks;
    }

    /** Where the shard is as the rows have it; empty: nowhere. */
    static Optional<DiskId> place(PgRow group, RepairBlob blob, int index) {
        return blob.row().exceptions().stream().filter(row -> row.index() == index).findFirst()
                .map(row -> row.elsewhere().map(Elsewhere::disk))
                .orElseGet(() -> Optional.of(group.slots().get(index).home(blob.row().blob())));
    }

    private static Optional<String> address(ClusterMap map, DiskRow disk) { return map.osd(disk.osd()).map(OsdRow::address); }

    private CompletableFuture<Optional<Manifest>> ask(Ask ask) {
        return rpc.call(ask.address(), ask.request(), DEADLINE).handle((answer, failure) -> {
            if (answer instanceof OsdResponse.Described(var _, var _, Bytes manifest)) {
                return decoded(manifest);
            }
            if (answer != null) {
                answer.payload().release();
            }
            log.debug("no manifest shard={}", ask.request().shard(), failure);
            return Optional.empty();
        });
    }

    /** Empty where there is none, or one that this build does not know. */
    static Optional<Manifest> decoded(Bytes bytes) {
        try {
            return bytes.length() == 0 ? Optional.empty() : Optional.of(Manifest.decode(bytes));
        } catch (WireException e) {
            log.warn("a manifest of another format", e);
            return Optional.empty();
        }
    }

    private static Map<BlobId, String> names(MetaReader reader, Map<BlobId, Manifest> manifests) {
        Map<BucketId, String> buckets = manifests.isEmpty() ? Map.of() : buckets(reader);
        Map<BlobId, String> names = new HashMap<>();
        manifests.forEach((blob, manifest) -> manifest.owners().stream()
                .flatMap(owner -> name(reader, buckets, blob, owner).stream()).findFirst().ifPresent(name -> names.put(blob, name)));
        return names;
    }

    private static Optional<String> name(MetaReader reader, Map<BucketId, String> buckets, BlobId blob, Manifest.Owner owner) {
        Optional<String> bucket = owner.bucket().map(buckets::get);
        if (bucket.isEmpty() || owner.key().isEmpty()) {
            return Optional.empty();
        }
        MetaResponse found = reader.answer(
                new MetaRequest.Lookup(owner.bucket().get(), owner.key().get(), Optional.of(MetaRequest.ByteRange.ALL)));
        return found instanceof MetaResponse.ObjectFound object
                && WholeObject.of(reader, object).blobs().stream().anyMatch(row -> row.blob().equals(blob))
                        ? Optional.of(bucket.get() + "/" + owner.key().get().text())
                        : Optional.empty();
    }

    /** All of them by id. */
    static Map<BucketId, String> buckets(MetaReader reader) {
        Map<BucketId, String> names = new HashMap<>();
        Optional<String> after = Optional.empty();
        while (reader.answer(new MetaRequest.ListBuckets(Optional.empty(), after, PAGE)) instanceof MetaResponse.BucketPage page
                && !page.buckets().isEmpty()) {
            page.buckets().forEach(bucket -> names.put(bucket.id(), bucket.name()));
            after = Optional.of(page.buckets().getLast().name());
        }
        return names;
    }
}
