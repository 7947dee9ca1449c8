package io.objectio.repair.execute;

import static io.objectio.repair.execute.FakeCluster.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.Slot;
import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.repair.budget.RepairConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A slot moves from disk 3 to disk 7 of osd4, one call at a time, and the test answers the calls. */
@Timeout(20)
class FaultDuringATaskTest {
    private static final RepairConfig CONFIG = new RepairConfig(2, 1, 1, 16, new ByteSize(1 << 20), new ByteRate(0), new ByteRate(0),
            Duration.ofHours(1), Duration.ofMillis(2));

    private record Call(String address, OsdRequest.RebuildShards request, CompletableFuture<Message> answer) {
        List<DiskId> sources() { return request.blobs().getFirst().sources().stream().map(RebuildBlob.Place::disk).toList(); }
    }

    private final FakeCluster cluster = new FakeCluster(1, 0);
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Semaphore reports = new Semaphore(0);
    private final Rpc rpc = new Rpc() {
        @Override
        public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
            if (request instanceof OsdRequest.RebuildShards rebuild) {
                Call call = new Call(address, rebuild, new CompletableFuture<>());
                calls.add(call);
                return call.answer();
            }
            if (request instanceof MetaRequest.LeaseRepair) {
                reports.release();
            }
            return cluster.call(address, request, deadline);
        }

        @Override
        public void close() {}
    };
    private final Worker worker = new Worker(CONFIG, new NodeId("repair1"), 1,
            new MetaDoor(rpc, List.of(FakeCluster.META), Ticker.system()),
            rpc, Ticker.system());

    @BeforeEach
    void begin() {
        IntStream.rangeClosed(1, 64).forEach(cluster::put);
        cluster.lose(3, 7);
        worker.start();
    }

    @AfterEach
    void end() {
        worker.close();
        assertThat(cluster.problems).isEmpty();
    }

    /** Returns when the worker knows. */
    private void changeTheMap(Runnable change) throws InterruptedException {
        synchronized (cluster) {
            change.run();
            cluster.mapEpoch = cluster.mapEpoch.next();
        }
        reports.drainPermits();
        reports.acquire(2);
    }

    private void answer(Call call) { call.answer().complete(cluster.call(call.address(), call.request(), CONFIG.deadline()).join()); }

    @Test
    @DisplayName("S25, R22: a frozen OSD keeps no task once it is DOWN, and nothing counts as made there")
    void goesOnWithoutAnOsdThatIsDown() throws Exception {
        assertThat(calls.take().address()).isEqualTo("osd4");

        changeTheMap(() -> cluster.osdsDown.add(4));

        while (true) {
            reports.acquire();
            synchronized (cluster) {
                if (!cluster.ended.isEmpty()) {
                    assertThat(cluster.advanceSizes).isEmpty();
                    break;
                }
            }
        }
        assertThat(calls).isEmpty();
    }

    @Test
    @DisplayName("R23: a source that is found slow is asked last from the next call on, and what was made stays")
    void plansAnewWhenASourceFallsIll() throws Exception {
        Call first = calls.take();
        assertThat(first.sources()).startsWith(disk(1));

        changeTheMap(() -> cluster.states.put(1, DiskState.SUSPECT));
        answer(first);

        Call second = calls.take();
        assertThat(second.sources()).endsWith(disk(1));
        assertThat(second.request().blobs().getFirst().blob()).isEqualTo(FakeCluster.blob(17));
    }

    @Test
    @DisplayName("R24: a task whose lease has lapsed makes no further call, and who has the work now neither ends nor waits for that")
    void aLapsedTaskMakesWay() throws Exception {
        Call first = calls.take();

        cluster.forgetLeases();
        reports.drainPermits();
        reports.acquire(10);
        answer(first);
        // The lapsed task ends, with no other call answered.
        while (worker.tasks() > 1) {
            reports.acquire();
        }
        while (!cluster.moved() || !cluster.idle()) {
            reports.acquire();
            Optional.ofNullable(calls.poll()).ifPresent(this::answer);
        }

        assertThat(cluster.advanceSizes).as("the one call of the lapsed task, then the rest").containsExactly(16, 48);
        assertThat(cluster.ended).isNotEmpty().allMatch(RepairReport.Ended::progress);
    }

    @Test
    @DisplayName("R22: a group whose second slot begins to move during a slice is not made to rest as if repair had failed")
    void anotherMoveOfTheGroupIsNoFailure() throws Exception {
        Call first = calls.take();

        changeTheMap(() -> {
            cluster.slots.set(0, Slot.moving(disk(1), disk(8)));
            cluster.groupEpoch = cluster.groupEpoch.next();
        });
        answer(first);
        while (!cluster.moved() || !cluster.idle()) {
            reports.acquire();
            Optional.ofNullable(calls.poll()).ifPresent(this::answer);
        }

        assertThat(cluster.ended).isNotEmpty().allMatch(RepairReport.Ended::progress);
        assertThat(cluster.lacking()).isEmpty();
    }

    @Test
    void aDiskThatGetsFullEndsNoTask() throws Exception {
        Call first = calls.take();

        changeTheMap(() -> cluster.states.put(1, DiskState.FULL));
        answer(first);

        assertThat(calls.take().sources()).startsWith(disk(1));
        assertThat(cluster.ended).isEmpty();
    }
}
