package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.InstanceId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.admin.AdminResponse.VerifiedShard;
import io.objectio.protocol.admin.ObjectCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("object verify, to the character")
class ObjectVerifyTest {
    private final Console console = new Console();

    private static final int[] CRCS = {0xABCD1234, 0xBCDE2345, 0xCDEF3456, 0xDEF04567, 0xEF015678, 0xF0126789};

    private static List<VerifiedShard> shards(int blob, ShardHealth third, ShardHealth... others) {
        List<VerifiedShard> shards = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            ShardHealth health = i == 2 ? third : i < others.length ? others[i] : ShardHealth.OK;
            int actual = health == ShardHealth.OK ? CRCS[i] : 0;
            shards.add(new VerifiedShard(blob, i, health, CRCS[i], actual, "osd" + (i + 1), "/dev/vdb",
                    health == ShardHealth.UNREACHABLE ? "no connection" : ""));
        }
        return shards;
    }

    private int verify(List<VerifiedShard> shards) {
        console.store.answer(new AdminRequest.VerifyObject("bucket", "dir/key", Optional.empty()),
                new AdminResponse.ObjectVerified("bucket", "dir/key", 100, 4, 2, shards, Optional.empty()));
        return console.ask("object", "verify", "bucket/dir/key");
    }

    @Test
    @DisplayName("S63: the verdict on a large object is of all its slices")
    void objectVerifyInSlices() {
        Optional<ObjectCursor> half = Optional.of(new ObjectCursor(new InstanceId(1, 1), 1L << 30, 2L << 30, 1));
        console.store.answer(new AdminRequest.VerifyObject("bucket", "key", Optional.empty()),
                new AdminResponse.ObjectVerified("bucket", "key", 2L << 30, 4, 2, shards(0, ShardHealth.OK), half));
        console.store.answer(new AdminRequest.VerifyObject("bucket", "key", half),
                new AdminResponse.ObjectVerified("bucket", "key", 2L << 30, 4, 2, shards(1, ShardHealth.CORRUPT), Optional.empty()));

        assertThat(console.ask("object", "verify", "bucket/key")).isEqualTo(8);

        assertThat(console.out).contains("5 healthy shards available in blob 2, the weakest of 2");
        assertThat(console.err).contains("50% (1,024 of 2,048 MiB)");
    }

    @Test
    @DisplayName("S63-S65: object verify with one corrupt shard; exit 8")
    void objectVerify() {
        assertThat(verify(shards(0, ShardHealth.CORRUPT))).isEqualTo(8);
        assertThat(console.out).isEqualTo("""
                Shard 1: OK (crc: 0xABCD1234)
                Shard 2: OK (crc: 0xBCDE2345)
                Shard 3: CORRUPT (expected: 0xCDEF3456, got: 0x00000000)
                Shard 4: OK (crc: 0xDEF04567)
                Shard 5: OK (crc: 0xEF015678)
                Shard 6: OK (crc: 0xF0126789)

                Object recoverable: YES (5 healthy shards available)
                """);
        assertThat(verify(shards(0, ShardHealth.OK))).isZero();
        assertThat(console.out).endsWith("\n\nObject recoverable: YES (6 healthy shards available)\n");
    }

    @Test
    @DisplayName("S66: fewer than k healthy shards: NO, exit 9")
    void objectVerifyOfALostObject() {
        assertThat(verify(shards(0, ShardHealth.MISSING, ShardHealth.UNREACHABLE, ShardHealth.MISSING))).isEqualTo(9);
        assertThat(console.out).startsWith("""
                Shard 1: UNREACHABLE (osd1 /dev/vdb: no connection)
                Shard 2: MISSING (osd2 /dev/vdb)
                Shard 3: MISSING (osd3 /dev/vdb)
                Shard 4: OK (crc: 0xDEF04567)
                """).endsWith("\n\nObject recoverable: NO (3 healthy shards available, 4 needed; 1 more did not answer)\n");
    }

    @Test
    void objectVerifyDoesNotCountOnAFailedDisk() {
        List<VerifiedShard> shards = new ArrayList<>(shards(0, ShardHealth.OK));
        shards.set(0, new VerifiedShard(0, 0, ShardHealth.OK, 1, 1, "osd1", "/dev/vdb", "on a FAILED disk"));

        assertThat(verify(shards)).isEqualTo(8);
        assertThat(console.out).startsWith("Shard 1: OK (crc: 0x00000001), on a FAILED disk")
                .contains("available, 1 of them on FAILED disks)");
    }

    @Test
    void objectVerifyHeadsEachOfSeveralBlobsAndJudgesByTheWeakest() {
        List<VerifiedShard> shards = new ArrayList<>(shards(0, ShardHealth.OK));
        shards.addAll(shards(1, ShardHealth.MISSING));

        assertThat(verify(shards)).isEqualTo(8);
        assertThat(console.out).startsWith("Blob 1 of 2:\nShard 1: OK (crc: 0xABCD1234)\n").contains("\nBlob 2 of 2:\nShard 1: OK")
                .endsWith("\n\nObject recoverable: YES (5 healthy shards available in blob 2, the weakest of 2)\n");
    }

    @Test
    void objectVerifyOfAnEmptyObjectNeedsNoShards() {
        assertThat(verify(List.of())).isZero();
        assertThat(console.out).isEqualTo("Object recoverable: YES (100 bytes, no shards needed)\n");
    }
}
