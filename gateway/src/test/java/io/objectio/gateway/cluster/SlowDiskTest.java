package io.objectio.gateway.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One disk that takes a quarter of a second must not set the pace of all reads. */
class SlowDiskTest {
    private static final DiskId SLOW = TestCluster.disk(1);
    private static final DiskId OTHER = TestCluster.disk(2);

    private final AtomicLong now = new AtomicLong(1);
    private final ClusterMap map = TestCluster.map(6, 1, CodingScheme.RS_4_2);
    private Duration pace = Duration.ofMillis(1);
    /** Answers wait for it. */
    private CompletableFuture<Void> pause = CompletableFuture.completedFuture(null);
    private final OsdClient osds = new OsdClient(new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            now.addAndGet(pace.toNanos());
            return pause.thenApply(_ -> new OsdResponse.CellData(0, CrcList.empty(), Payload.empty()));
        }

        @Override
        public void close() {}
    }, () -> map, now::get);

    private void readAll(int times, Duration each) {
        for (int i = 0; i < times; i++) {
            for (int disk = 1; disk <= 6; disk++) {
                read(TestCluster.disk(disk), 1, each);
            }
        }
    }

    private void read(DiskId disk, int times, Duration each) {
        pace = each;
        for (int i = 0; i < times; i++) {
            CompletableFuture<Message> _ = osds.call(
                    new OsdRequest.ReadCell(disk, new ShardId(TestCluster.pg(0), new BlobId(SessionId.of(1, 1), 1), 0), 0, 10),
                    Duration.ofSeconds(10));
        }
    }

    @Test
    void aDiskIsSlowAfterTwelveLateAnswersHoweverManyWereQuickBefore() {
        readAll(2_000, Duration.ofMillis(1));
        read(SLOW, 11, Duration.ofMillis(250));
        assertThat(osds.slow(SLOW)).isFalse();
        read(SLOW, 1, Duration.ofMillis(250));
        assertThat(osds.slow(SLOW)).isTrue();
        assertThat(osds.slow(OTHER)).isFalse();
    }

    @Test
    void aSlowDiskIsTriedAgainAndTrustedOnceItIsQuick() {
        readAll(1_000, Duration.ofMillis(1));
        read(SLOW, 12, Duration.ofMillis(250));
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(osds.slow(SLOW)).as("tried again").isFalse();
        read(SLOW, 12, Duration.ofMillis(250));
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(osds.slow(SLOW)).as("for longer, as it is no better").isTrue();
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        read(SLOW, 20, Duration.ofMillis(1));
        assertThat(osds.slow(SLOW)).isFalse();
    }

    @Test
    void onePauseThatHoldsUpAllCallsInFlightMakesNoDiskSlow() {
        readAll(1_000, Duration.ofMillis(1));
        pause = new CompletableFuture<>();
        read(SLOW, 16, Duration.ZERO);
        now.addAndGet(Duration.ofMillis(30).toNanos());
        pause.complete(null);
        read(SLOW, 1, Duration.ofMillis(1));
        assertThat(osds.slow(SLOW)).isFalse();
        read(SLOW, 1, Duration.ofMillis(30));
        assertThat(osds.slow(SLOW)).as("late again after the pause").isTrue();
    }

    @Test
    void noDiskIsSlowWhereAllAre() {
        readAll(1_000, Duration.ofMillis(1));
        readAll(5, Duration.ofMillis(250));
        readAll(20, Duration.ofMillis(250));
        assertThat(osds.slow(SLOW)).isFalse();
    }

    @Test
    void fewLateAnswersAmongQuickOnesDoNotMakeADiskSlow() {
        readAll(1_000, Duration.ofMillis(1));
        for (int i = 0; i < 50; i++) {
            read(SLOW, 2, Duration.ofMillis(1));
            read(SLOW, 1, Duration.ofMillis(250));
        }
        assertThat(osds.slow(SLOW)).isFalse();
    }

    @Test
    void anOverdueDiskIsSlowUntilItAnswersOrIsTriedAgain() {
        osds.overdue(SLOW);
        read(OTHER, 1, Duration.ofSeconds(2));
        assertThat(osds.slow(SLOW)).isTrue();
        assertThat(osds.slow(OTHER)).isFalse();
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(osds.slow(SLOW)).as("tried again").isFalse();

        osds.overdue(SLOW);
        read(SLOW, 1, Duration.ofMillis(1));
        assertThat(osds.slow(SLOW)).as("it was only a pause").isFalse();
    }

    @Test
    void disksAreNotFoundSlowOneAfterTheOther() {
        readAll(1_000, Duration.ofMillis(1));
        List<DiskId> all = IntStream.rangeClosed(1, 6).mapToObj(TestCluster::disk).toList();
        all.forEach(disk -> read(disk, 12, Duration.ofMillis(50)));
        assertThat(all).filteredOn(osds::slow).containsExactly(SLOW, OTHER);
    }

    @ParameterizedTest
    @CsvSource({"8, false", "40, true"})
    void aLongQueueMakesNoDiskSlowThatServesItAsFastAsOthersWould(int millisEach, boolean slow) {
        readAll(200, Duration.ofMillis(8));
        Queue<CompletableFuture<Void>> queue = new ArrayDeque<>();
        for (int i = 0; i < 100; i++) {
            pause = new CompletableFuture<>();
            queue.add(pause);
            read(SLOW, 1, Duration.ZERO);
            if (queue.size() == 16) {
                now.addAndGet(Duration.ofMillis(millisEach).toNanos());
                queue.remove().complete(null);
            }
        }
        assertThat(osds.slow(SLOW)).isEqualTo(slow);
    }
}
