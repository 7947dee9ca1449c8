package io.objectio.meta.state;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command.DamagedShard;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A blob with damaged shards, as the disks are now.
 *
 * @param shards     those that have not come to another disk since; without a disk where they are not there at all
 * @param gone       how many shards are not there at all, as the counts of the state have it
 * @param bad        how many are not there or damaged
 * @param exceptions has it exception rows?
 * @param owners     objects that have bytes in it
 * @param length     its bytes, without parity
 */
public record DamagedBlob(PgId pg, BlobId blob, CodingScheme scheme, List<DamagedShard> shards, int gone, int bad, boolean exceptions,
        int owners, long length) {
    public DamagedBlob { shards = List.copyOf(shards); }

    /** How many shards it can spare when it is whole. */
    public int m() { return scheme.m(); }

    /** How many more shards it can lose; below 0: fewer than k are good. */
    public int spares() { return m() - bad; }

    boolean lost() { return spares() < 0; }

    /** Is a damaged one there, among as many as it takes? */
    public boolean worthReading() { return bad > gone && gone <= m(); }

    /** Its damaged shards, where enough good ones are known. */
    public Volume toMend() {
        return lost() ? Volume.NONE : new Volume(bad - gone, (bad - gone) * length / scheme.k());
    }

    /** The good ones too. */
    public Stream<ShardId> allShards() {
        return IntStream.range(0, scheme.shardCount()).mapToObj(index -> new ShardId(pg, blob, index));
    }
}
