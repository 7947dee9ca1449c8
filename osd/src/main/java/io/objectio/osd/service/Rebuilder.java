package io.objectio.osd.service;

import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes shards anew. Threads: any; nothing waits on the caller's. */
public interface Rebuilder {
    /** Why a request cannot be meant, if it cannot. */
    Optional<OsdResponse> wrong(OsdRequest.RebuildShards request);

    /** Answers BlobSummed or Refused. */
    CompletableFuture<OsdResponse> sum(OsdRequest.SumBlob request);

    /** One result for each blob, in order; empty if too many requests run. Targets other than store are written over the network. */
    Optional<CompletableFuture<List<RebuildResult>>> rebuild(DiskStore store, List<RebuildBlob> blobs);
}
