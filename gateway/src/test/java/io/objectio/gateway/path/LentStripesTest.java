package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.buffer.Payload;
import io.objectio.gateway.cluster.TestCluster;
import io.objectio.gateway.stripe.Stripe;
import io.objectio.gateway.stripe.StripeMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("S5: an OSD that sits on its cells takes no memory from other writes")
class LentStripesTest {
    @Test
    void cellsKeepTheirBytesHoweverManyStripesFollow() throws Exception {
        StripeMemory memory = StripeMemory.standard(2);
        List<Payload> kept = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            Stripe stripe = memory.take(100_000, 6, 0);
            stripe.cell(5).put(DataPath.bytes(100_000, i));
            stripe.lend(0).release();
            kept.add(stripe.lend(5));
            stripe.release();
        }
        assertThat(memory.inUse()).as("whole stripes that are kept").isEqualTo(2);
        for (int i = 0; i < 10; i++) {
            try (Payload cell = kept.get(i)) {
                assertThat(cell.bytes()).isEqualTo(ByteBuffer.wrap(DataPath.bytes(100_000, i)));
            }
        }
        assertThat(memory.inUse()).isZero();
    }

    @Test
    void moreWritersThanStripesAreAllServed() throws Exception {
        byte[] bytes = DataPath.bytes(1 << 20, 1);
        try (DataPath path = new DataPath(6, 1, DataPath.SMALL_CELLS);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            path.osd(6).hang();
            for (var written : IntStream.range(0, 20).mapToObj(_ -> threads.submit(() -> path.put(bytes))).toList()) {
                assertThat(path.get(written.get(), 0, bytes.length - 1)).isEqualTo(bytes);
            }
            path.osd(6).letGo(TestCluster.disk(6));
            await().until(() -> path.memory.inUse() == 0);
        }
    }
}
