package io.objectio.osd.rebuild;

import io.objectio.codec.ErasureCodec;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.time.Scheduler;
import io.objectio.osd.scrub.BlobCheck;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.RepairBlobs;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.osd.RebuildBlob.Place;
import io.objectio.protocol.rpc.Rpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Checks whole blobs: the data cells are read, the parity is made of them again, and the CRC of the plain bytes, of each data shard, and of each parity shard
 * as it should be, are compared with those of the commit. What the disks have of the parity is their own scrubs' work. On the caller's thread, a
 * virtual one.
 */
public final class WholeBlobs implements BlobCheck {
    /** What meta has of a blob now. */
    public interface Rows {
        CompletableFuture<RepairBlobs> find(PgId pg, BlobId blob);
    }

    private final Rows rows;
    private final Supplier<Optional<ClusterMap>> map;
    private final BiFunction<Integer, Integer, ErasureCodec> codecs;
    private final BlobSums sums;

    /** @param codecs by k and m */
    public WholeBlobs(Rows rows, Supplier<Optional<ClusterMap>> map, BiFunction<Integer, Integer, ErasureCodec> codecs,
            RebuildMemory memory,
            Rpc rpc, Scheduler scheduler) {
        this.rows = rows;
        this.map = map;
        this.codecs = codecs;
        this.sums = new BlobSums(memory, rpc, scheduler);
    }

    @Override
    public Outcome check(PgId pg, BlobId blob) throws InterruptedException {
        try {
            RepairBlobs found = rows.find(pg, blob).get();
            return found.blobs().isEmpty()
                    ? new Outcome.Unknown("it is no blob any more")
                    : check(found.group(), found.blobs().getFirst().row());
        } catch (ExecutionException e) {
            return new Outcome.Unknown("meta does not answer: " + e.getCause());
        } catch (BlobSums.NotReadable | TimeoutException e) {
            return new Outcome.Unknown(String.valueOf(e.getMessage()));
        }
    }

    private Outcome check(PgRow group, BlobRow row) throws InterruptedException, BlobSums.NotReadable, TimeoutException {
        int k = group.scheme().k();
        int m = group.scheme().m();
        List<Place> places = new ArrayList<>();
        for (int index = 0; index < k; index++) {
            Optional<Place> place = place(group, row, index);
            if (place.isEmpty()) {
                return new Outcome.Unknown("shard " + (index + 1) + " is missing, or its disk is away");
            }
            places.add(place.get());
        }
        return judged(row,
                sums.sum(codecs.apply(k, m), row.pg(), row.blob(), new StripeLayout(k, m, row.length(), group.scheme().cellBytes()),
                        places, List.of()));
    }

    private static Outcome judged(BlobRow row, BlobSums.Sums sums) {
        List<String> wrong = new ArrayList<>();
        for (int index = 0; index < row.shardCrcs().size(); index++) {
            int crc = sums.shardCrcs().get(index);
            if (crc != row.shardCrcs().get(index)) {
                wrong.add(String.format("shard %d should have crc %08x and the commit says %08x", index + 1, crc,
                        row.shardCrcs().get(index)));
            }
        }
        if (sums.plainCrc() != row.plainCrc()) {
            wrong.add(String.format("the plain bytes have crc %08x and the commit says %08x", sums.plainCrc(), row.plainCrc()));
        }
        return wrong.isEmpty() ? new Outcome.Good() : new Outcome.Wrong(String.join("; ", wrong));
    }

    private Optional<Place> place(PgRow group, BlobRow row, int index) {
        Optional<ShardException> exception = row.exceptions().stream().filter(one -> one.index() == index).findFirst();
        Optional<DiskId> disk = exception.isPresent()
                ? exception.get().elsewhere().map(at -> at.disk())
                : Optional.of(group.slots().get(index).home(row.blob()));
        // A host that has lost its power would cost a deadline for each blob.
        return disk.flatMap(id -> map.get().filter(now -> now.there(id)).flatMap(now -> now.disk(id).map(DiskRow::osd).flatMap(now::osd))
                .map(OsdRow::address)
                .map(address -> new Place(index, id, address)));
    }
}
