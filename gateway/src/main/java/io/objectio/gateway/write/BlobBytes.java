package io.objectio.gateway.write;

import io.objectio.codec.ErasureCodec;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.checksum.CrcSum;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ShardId;
import io.objectio.gateway.stripe.Stripe;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of one blob while it is written: the stripes in hand, and the running CRCs of the plain bytes and of each shard. {@link #encode} runs
 * on the body's thread; the stripes are added, sent and released where the machine runs.
 */
public final class BlobBytes {
    private final StripeLayout layout;
    private final long objectOffset;
    private final ErasureCodec codec;
    private final CrcSum plainCrc = new CrcSum();
    private final CrcSum[] shardCrcs;
    private final @Nullable Stripe[] inHand;
    private Bytes manifest = Bytes.empty();
    private ObjectWriteMachine.@Nullable BlobSums sums;

    /** objectOffset: where the blob begins in the body. */
    public BlobBytes(StripeLayout layout, long objectOffset, ErasureCodec codec) {
        this.layout = layout;
        this.objectOffset = objectOffset;
        this.codec = codec;
        this.shardCrcs = new CrcSum[layout.k() + layout.m()];
        for (int i = 0; i < shardCrcs.length; i++) {
            shardCrcs[i] = new CrcSum();
        }
        this.inHand = new Stripe[layout.stripeCount()];
    }

    public StripeLayout layout() { return layout; }

    public long objectOffset() { return objectOffset; }

    public Bytes manifest() { return manifest; }

    public void manifest(Bytes bytes) { manifest = bytes; }

    /**
     * Takes the CRCs of a stripe whose plain bytes are there, and makes its parity; stripes come in order. The bytes are read once for all CRCs: those of
     * granules, which are sent with them, give those of shards and blob. Those of data are taken before the codec runs: should it damage a cell, its OSD
     * refuses the shard, and the write fails.
     */
    public void encode(BlobId blob, Stripe stripe, int number) {
        int plain = (int) layout.dataLength(number);
        int k = layout.k();
        int shards = layout.k() + layout.m();
        boolean full = plain == k * stripe.cellBytes();
        stripe.zeroFrom(plain, k);
        for (int i = 0; i < k; i++) {
            sum(shardCrcs[i], blob, stripe, number, i);
            if (full) {
                sum(plainCrc, blob, stripe, number, i);
            }
        }
        if (!full) {
            plainCrc.add(stripe.plain(plain)); // the cells end with zeros that are not the blob's
        }
        codec.encode(stripe.cells(0, k), stripe.cells(k, shards), stripe.cellBytes());
        for (int i = k; i < shards; i++) {
            sum(shardCrcs[i], blob, stripe, number, i);
        }
        if (number == layout.stripeCount() - 1) {
            int[] crcs = new int[shards];
            for (int i = 0; i < shards; i++) {
                crcs[i] = shardCrcs[i].value();
            }
            sums = new ObjectWriteMachine.BlobSums(plainCrc.value(), CrcList.of(crcs));
        }
    }

    private void sum(CrcSum sum, BlobId blob, Stripe stripe, int number, int index) {
        long offset = layout.cellOffset(number);
        sum.add(blob, index, offset, stripe.crcs(blob, index, offset), stripe.cellBytes());
    }

    /** Null until the last stripe was encoded. */
    public ObjectWriteMachine.@Nullable BlobSums sums() { return sums; }

    void add(int number, Stripe stripe) { inHand[number] = stripe; }

    Stripe stripe(int number) {
        Stripe stripe = inHand[number];
        if (stripe == null) {
            throw new IllegalStateException("stripe " + number + " was released before its last cell was sent");
        }
        return stripe;
    }

    /** Has a cell that is still in hand other CRCs than it was sent with? */
    boolean hasChanged(int number, ShardId shard, CrcList sent) {
        Stripe stripe = inHand[number];
        return stripe != null && !sent.equals(CrcList.of(Crc.granules(shard, layout.cellOffset(number), stripe.cell(shard.index()))));
    }

    void release(int number) {
        Stripe stripe = inHand[number];
        if (stripe != null) {
            inHand[number] = null;
            stripe.release();
        }
    }

    void releaseAll() {
        for (int i = 0; i < inHand.length; i++) {
            release(i);
        }
    }
}
