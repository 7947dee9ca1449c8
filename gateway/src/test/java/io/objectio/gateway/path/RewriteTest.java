package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.TestCluster;
import io.objectio.gateway.rewrite.SparseBlobs;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.OwnedExtent;
import io.objectio.protocol.meta.MetaResponse.SparseBlob;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blobs that are mostly dead are written anew; metadata lists them, the oldest first, until their last extent has another place. */
class RewriteTest {
    private static final int UNREADABLE = 40;
    private static final int READABLE = 20;

    private final List<SparseBlob> listed = new CopyOnWriteArrayList<>();

    @Test
    void thoseThatCannotBeReadDoNotHoldUpTheOthers() throws Exception {
        ManualTime time = new ManualTime();
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS)) {
            for (int i = 0; i < UNREADABLE + READABLE; i++) {
                MetaResponse.ObjectFound found = path.put(DataPath.bytes(1000, i));
                listed.add(new SparseBlob(found.blobs().getFirst(),
                        List.of(new OwnedExtent(found.version().instance(), found.extents().getFirst()))));
            }
            List<SparseBlob> unreadable = List.copyOf(listed.subList(0, UNREADABLE));
            for (int disk = 1; disk <= 6; disk++) {
                path.disk(disk).stored().keySet()
                        .removeIf(shard -> unreadable.stream().anyMatch(blob -> blob.row().blob().equals(shard.blob())));
            }
            path.meta.asks(request -> request instanceof MetaRequest.ListSparse(var skip, var limit)
                    ? Optional.of(new MetaResponse.SparseBlobs(listed.stream().skip(skip).limit(limit).toList()))
                    : Optional.empty());
            path.meta.answers(mutation -> {
                if (mutation instanceof Mutation.MoveExtent move) {
                    listed.removeIf(blob -> blob.live().getFirst().extent().equals(move.from()));
                }
                return Optional.of(new MutationAnswer.Done());
            });
            try (SparseBlobs _ = new SparseBlobs(path.meta, path.reader, path.writer, Ticker.system(), time, RandomSource.seeded(1))) {
                time.advance(Duration.ofSeconds(10));
                await().untilAsserted(() -> assertThat(listed).isEqualTo(unreadable));
            }
        }
    }

    @Test
    void theOwnersAreNotAskedOfADiskThatIsAway() throws Exception {
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS)) {
            MetaResponse.BlobRow blob = path.put(DataPath.bytes(1000, 1)).blobs().getFirst();
            path.meta.map(TestCluster.withState(path.meta.map(), TestCluster.disk(1), DiskState.AWAY));

            assertThat(path.reader.manifest(blob)).isPresent();
            assertThat(path.osd(1).seen()).noneMatch(OsdRequest.DescribeShard.class::isInstance);
        }
    }

    /** Of the first blob only a part is live, and its row has another plain CRC than its shards give. */
    @ParameterizedTest
    @ValueSource(ints = {1000, 200_000})
    void onlyBytesOfABlobThatIsAsItWasWrittenGetNewChecksums(int length) throws Exception {
        ManualTime time = new ManualTime();
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS)) {
            byte[] bytes = DataPath.bytes(600_000, 1);
            int from = (256 << 10) - 500;
            for (int wrong = 1; wrong >= 0; wrong--) {
                MetaResponse.ObjectFound found = path.put(bytes);
                MetaResponse.BlobRow row = found.blobs().getFirst();
                listed.add(new SparseBlob(
                        new MetaResponse.BlobRow(row.pg(), row.pgEpoch(), row.blob(), row.length(), row.plainCrc() ^ wrong, row.shardCrcs(),
                                List.of()),
                        List.of(new OwnedExtent(found.version().instance(), new Extent(0, row.pg(), row.blob(), from, length)))));
            }
            SparseBlob wrong = listed.getFirst();
            CountDownLatch ended = new CountDownLatch(1);
            path.meta.asks(request -> {
                if (!(request instanceof MetaRequest.ListSparse(var skip, var _))) {
                    return Optional.empty();
                }
                if (skip >= listed.size()) {
                    ended.countDown();
                }
                return Optional.of(new MetaResponse.SparseBlobs(listed.stream().skip(skip).toList()));
            });
            List<WrittenBody> moved = new CopyOnWriteArrayList<>();
            path.meta.answers(mutation -> {
                if (mutation instanceof Mutation.MoveExtent move) {
                    moved.add(move.to());
                    listed.removeIf(blob -> blob.live().getFirst().extent().equals(move.from()));
                }
                return Optional.of(new MutationAnswer.Done());
            });
            try (SparseBlobs _ = new SparseBlobs(path.meta, path.reader, path.writer, Ticker.system(), time, RandomSource.seeded(1))) {
                time.advance(Duration.ofSeconds(10));
                assertThat(ended.await(30, TimeUnit.SECONDS)).isTrue();
            }
            assertThat(listed).containsExactly(wrong);
            assertThat(path.get(path.found(moved.getFirst(), length), 0, length - 1))
                    .isEqualTo(Arrays.copyOfRange(bytes, from, from + length));
        }
    }
}
