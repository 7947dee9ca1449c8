package io.objectio.gateway.rewrite;

import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.OwnedExtent;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.WrittenBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Live bytes in a blob that is mostly dead. */
record LiveExtent(BlobRow blob, OwnedExtent owned) {
    long length() { return owned.extent().length(); }

    /** Copies what it has of bytes that begin there in the blob, to their place among its own. Changes no position. */
    void copy(ByteBuffer bytes, long at, ByteBuffer own) {
        long begin = owned.extent().blobOffset();
        long from = Math.max(at, begin);
        long to = Math.min(at + bytes.remaining(), begin + length());
        if (from < to) {
            own.put((int) (from - begin), bytes, bytes.position() + (int) (from - at), (int) (to - from));
        }
    }

    /** What makes the bytes that were written anew those of the extent. */
    Mutation.OfBody move(WrittenBody to) {
        return new Mutation.MoveExtent(owned.extent(), to);
    }

    /**
     * What manifests are to say of the bytes: as the blob's own manifest does, with the time at which they were first written. Of what was copied
     * here it knows no name.
     */
    Manifest.Owner whole(List<Manifest.Owner> owners) {
        Extent extent = owned.extent();
        long end = extent.blobOffset() + extent.length();
        Optional<Manifest.Owner> known = owners.stream().filter(owner -> owner.instance().equals(owned.instance())
                && owner.blobOffset() <= extent.blobOffset() && end <= owner.blobOffset() + owner.length()).findFirst();
        return known.map(owner -> new Manifest.Owner(owner.bucket(), owner.key(), owner.instance(), owner.part(),
                owner.partOffset() + extent.blobOffset() - owner.blobOffset(), 0, extent.length(), owner.timeMillis(),
                end == owner.blobOffset() + owner.length() ? owner.size() : Optional.empty()))
                .orElseGet(() -> new Manifest.Owner(Optional.empty(), Optional.empty(), owned.instance(), 0, extent.offset(), 0,
                        extent.length(), 0, Optional.empty()));
    }
}
