package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the metadata and the disks agree again after the end of the log was lost (DESIGN 8): first all inventories are gone through, in pages, and then the
 * objects that only they know are taken in. Nothing is deleted. What a run has found is in this node's memory. Blocking: for virtual threads.
 */
final class Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final int OBJECTS_AT_ONCE = 200;
    private static final long BYTES_AT_ONCE = 128L << 20;

    private static final class Run {
        private final String name;
        private final ForgottenObjects found = new ForgottenObjects();
        private final Set<String> silent = new HashSet<>();
        private Optional<ShardId> after = Optional.empty();
        /** There once all inventories were gone through. */
        private Optional<List<List<ForgottenObjects.Item>>> whole = Optional.empty();
        private int taken;

        Run(String name) { this.name = name; }
    }

    private final FreshReads reads;
    private final StateCache cache;
    private final Rpc rpc;
    private final Inventories inventories;
    private final StrayShards strays;
    private final Adoption adoption;
    private int runs;
    private Run run = new Run("");
    private volatile boolean ended;

    Reconciler(FreshReads reads, StateCache cache, MetaLog metaLog, Rpc rpc) {
        this.reads = reads;
        this.cache = cache;
        this.rpc = rpc;
        this.inventories = new Inventories(rpc);
        this.strays = new StrayShards(reads, metaLog, rpc);
        this.adoption = new Adoption(reads, metaLog, rpc);
    }

    synchronized Message next(AdminRequest.Reconcile request) {
        if (reads.view(MetaReader::removalStopped).join().isEmpty()) {
            // Removal goes on: the metadata has lost nothing, or somebody has said that it does not matter.
            return new AdminResponse.Reconciled("", 0, 0, 0, 0, 0, List.of());
        }
        if (request.cursor().isEmpty()) {
            run = new Run(Integer.toString(++runs));
        } else if (!request.cursor().equals(run.name)) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST,
                    "another metadata node leads by now, or somebody else has begun to reconcile: begin anew");
        }
        ClusterMap map = reads.view(cache::map).join();
        return run.whole.isEmpty() ? look(map, request) : take(map, request.dryRun());
    }

    /** Has a run come to its end on this node, if only a dry one? The generation is the same for as long as it lives. */
    boolean hasEnded() {
        return ended;
    }

    private AdminResponse.Reconciled look(ClusterMap map, AdminRequest.Reconcile request) {
        Inventories.Page page = inventories.page(map, run.after);
        int placed = strays.mend(map, page, request.dryRun());
        List<Inventories.Blob> forgotten = reads.view(reader -> page.blobs().stream()
                .filter(blob -> reader.mayBeForgotten(blob.pg(), blob.blob())).toList()).join();
        List<CompletableFuture<Optional<Manifest>>> manifests = forgotten.stream().map(blob -> manifest(map, blob, 0)).toList();
        for (int i = 0; i < forgotten.size(); i++) {
            Inventories.Blob blob = forgotten.get(i);
            List<Manifest.Owner> owners = manifests.get(i).join().map(Manifest::owners).orElse(List.of());
            List<Optional<Extent>> extents = reads.view(reader -> owners.stream().map(owner -> extent(reader, owner)).toList()).join();
            for (int owner = 0; owner < owners.size(); owner++) {
                run.found.add(blob, owners.get(owner), extents.get(owner));
            }
        }
        if (request.uploads()) {
            lookAtKnown(map, page);
        }
        List<String> left = new ArrayList<>(
                page.silent().stream().filter(run.silent::add).map(disk -> disk + ": what only it has is not seen").toList());
        run.after = page.next();
        if (run.after.isEmpty()) {
            run.whole = Optional.of(run.found.whole(request.uploads()));
            left.addAll(notTaken(request.uploads()));
        }
        return new AdminResponse.Reconciled(run.name, page.blobs().size(), total(), placed, 0, 0, left);
    }

    /** What was committed just before the loss, or taken in by an earlier run, may have the last part of an upload. */
    private void lookAtKnown(ClusterMap map, Inventories.Page page) {
        List<Inventories.Blob> known = reads
                .view(reader -> page.blobs().stream().filter(blob -> reader.isOfTheLostTime(blob.pg(), blob.blob())).toList()).join();
        List<CompletableFuture<Optional<Manifest>>> manifests = known.stream().map(blob -> manifest(map, blob, 0)).toList();
        for (int i = 0; i < known.size(); i++) {
            Inventories.Blob blob = known.get(i);
            manifests.get(i).join().map(Manifest::owners).orElse(List.of()).forEach(owner -> run.found.addKnown(blob, owner));
        }
    }

    /** By its instance: the name in a manifest is the one that it had when it was written. */
    private static Optional<Extent> extent(MetaReader reader, Manifest.Owner owner) {
        return reader.answer(
                new MetaRequest.GetExtents(owner.instance(), owner.partOffset(), owner.partOffset())) instanceof MetaResponse.Extents known
                        ? known.extents().stream()
                                .filter(extent -> extent.offset() == owner.partOffset() && extent.length() == owner.length()).findFirst()
                        : Optional.empty();
    }

    private List<String> notTaken(boolean withUploads) {
        Map<BucketId, String> buckets = reads.view(ObjectNames::buckets).join();
        List<String> left = new ArrayList<>();
        run.found.incomplete().forEach(name -> left
                .add(Adoption.name(buckets, name) + ": some of its newest bytes are missing, or its parts may be of two uploads"));
        if (!withUploads) {
            run.found.uploads().forEach((name, upload) -> left.add(String.format(Locale.ROOT,
                    "%s: an upload of %d parts and %,d bytes, of which nobody knows whether it was completed: --uploads takes such in",
                    Adoption.name(buckets, name), upload.parts(), upload.size())));
        }
        return left;
    }

    private long total() {
        return reads.view(reader -> reader.counts().groups().values().stream().mapToLong(load -> load.blobs()).sum()).join();
    }

    /** By the first copy that has one. */
    private CompletableFuture<Optional<Manifest>> manifest(ClusterMap map, Inventories.Blob blob, int from) {
        if (from >= blob.copies().size()) {
            log.warn("nobody knows whose bytes a blob has pg={} blob={}", blob.pg(), blob.blob());
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Inventories.Copy copy = blob.copies().get(from);
        Optional<String> address = map.disk(copy.disk()).map(DiskRow::osd).flatMap(map::osd).map(OsdRow::address);
        return address.map(at -> rpc.call(at, new OsdRequest.DescribeShard(copy.disk(), blob.shard(copy.index())), DEADLINE)
                .handle((answer, _) -> answer instanceof OsdResponse.Described(var _, var _, Bytes bytes)
                        ? ObjectNames.decoded(bytes)
                        : Optional.<Manifest>empty()))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenCompose(found -> found.isPresent() ? CompletableFuture.completedFuture(found) : manifest(map, blob, from + 1));
    }

    private AdminResponse.Reconciled take(ClusterMap map, boolean dryRun) {
        List<List<ForgottenObjects.Item>> all = run.whole.orElseThrow();
        Map<BucketId, String> buckets = reads.view(ObjectNames::buckets).join();
        Adoption.Result sum = new Adoption.Result(0, 0, List.of());
        while (run.taken < all.size() && sum.objects() + sum.left().size() < OBJECTS_AT_ONCE && sum.bytes() < BYTES_AT_ONCE) {
            sum = sum.plus(adoption.take(map, buckets, all.get(run.taken), dryRun));
            run.taken++;
        }
        if (run.taken == all.size()) {
            run = new Run("");
            ended = true;
        }
        return new AdminResponse.Reconciled(run.name, 0, total(), 0, sum.objects(), sum.bytes(), sum.left());
    }
}
