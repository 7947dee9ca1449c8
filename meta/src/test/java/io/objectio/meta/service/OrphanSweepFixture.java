package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardEntry;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A sweep against a real state, and OSDs that list what the test put there. */
abstract class OrphanSweepFixture {
    static final long MIB = 1L << 20;

    final StateDriver driver = new StateDriver();
    final BucketId bucket = driver.createBucket("photos");
    final Map<DiskId, NavigableMap<ShardId, Long>> stored = new HashMap<>();
    final List<DiskId> listings = new ArrayList<>();
    Set<DiskId> silent = Set.of();
    boolean timeCounts = true;
    boolean listingFails;
    boolean repairing;
    boolean comparing;
    Runnable afterACommand = () -> {};
    /** Questions that are answered before the leader is gone. */
    int views = Integer.MAX_VALUE;
    final OrphanSweep sweep = new OrphanSweep(Duration.ofHours(6), new OrphanSweep.Door() {
        @Override
        public <T> T view(Function<MetaReader, T> question) {
            if (views-- <= 0) {
                throw new CompletionException(new IllegalStateException("not the leader"));
            }
            return driver.reading(question);
        }

        @Override
        public ClusterMap map() { return view(MetaReader::map); }

        @Override
        public MutationAnswer submit(Command command) {
            MutationAnswer answer = driver.lead(command);
            afterACommand.run();
            return answer;
        }

        @Override
        public Optional<String> waits() { return Optional.of("the clock jumped").filter(_ -> !timeCounts); }
    }, rpc(), _ -> repairing, disk -> !(comparing && disk.id().equals(StateDriver.disk(1))), Runnable::run, RandomSource.seeded(1));

    BlobId blobOf(String key) { return ((MetaResponse.ObjectFound) driver.lookup(bucket, key)).blobs().getFirst().blob(); }

    ShardId store(int disk, ShardId shard, long bytes) {
        stored.computeIfAbsent(StateDriver.disk(disk), _ -> new TreeMap<>()).put(shard, bytes);
        return shard;
    }

    List<ShardId> condemned(int disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(StateDriver.disk(disk), 10_000))).shards();
    }

    private Rpc rpc() {
        return new Rpc() {
            @Override
            public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
                OsdRequest.ListShards list = (OsdRequest.ListShards) request;
                return silent.contains(list.disk())
                        ? CompletableFuture.failedFuture(new RpcException(RpcException.Code.CONNECTION_LOST, "as the test says"))
                        : CompletableFuture.completedFuture(list(list));
            }

            @Override
            public void close() {}
        };
    }

    private Message list(OsdRequest.ListShards list) {
        assertThat(list.lookAtFiles()).as("hours of seeks on a full disk").isFalse();
        listings.add(list.disk());
        if (listingFails) {
            return new OsdResponse.Refused(OsdResponse.Reason.DISK_AWAY, "as the test says");
        }
        NavigableMap<ShardId, Long> all = stored.computeIfAbsent(list.disk(), _ -> new TreeMap<>());
        NavigableMap<ShardId, Long> behind = list.after().map(after -> all.tailMap(after, false)).orElse(all);
        return new OsdResponse.ShardPage(
                behind.entrySet().stream().limit(list.limit()).map(entry -> new ShardEntry(entry.getKey(), entry.getValue(), 0)).toList(),
                behind.size() > list.limit());
    }
}
