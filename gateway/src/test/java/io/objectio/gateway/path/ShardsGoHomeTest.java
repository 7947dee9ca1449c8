package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.gateway.cluster.TestCluster;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A download has looked its object up while three shards were on stand-ins; they have gone home since. */
class ShardsGoHomeTest {
    @Test
    @DisplayName("R9: a download finds shards that repair has moved meanwhile, and does not ask for each stripe")
    void findsThemThere() throws Exception {
        try (DataPath path = new DataPath(9, 1, DataPath.SMALL_CELLS)) {
            byte[] bytes = DataPath.bytes(1 << 20, 1);
            MetaResponse.ObjectFound now = path.put(bytes);
            BlobRow row = now.blobs().getFirst();
            List<ShardException> standIns = IntStream.range(0, 3).mapToObj(index -> new ShardException(index,
                    Optional.of(new MetaResponse.Elsewhere(TestCluster.disk(7 + index), path.meta.map().disks().getFirst().incarnation()))))
                    .toList();
            MetaResponse.ObjectFound before = new MetaResponse.ObjectFound(now.version(), now.extents(),
                    List.of(new BlobRow(row.pg(), row.pgEpoch(), row.blob(), row.length(), row.plainCrc(), row.shardCrcs(), standIns)),
                    false);
            AtomicInteger asked = new AtomicInteger();
            path.meta.asks(request -> Optional.of(request).filter(MetaRequest.GetRepairBlobs.class::isInstance).map(_ -> {
                asked.incrementAndGet();
                return new MetaResponse.RepairBlobs(path.meta.map().pgs().getFirst(), List.of(new MetaResponse.RepairBlob(row, 1)),
                        Optional.empty(), false, 0);
            }));

            assertThat(path.get(before, 0, bytes.length - 1)).isEqualTo(bytes);
            assertThat(asked).as("of four stripes, three may be read at once").hasValueBetween(1, 3);
        }
    }
}
