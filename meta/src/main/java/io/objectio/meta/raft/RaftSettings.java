package io.objectio.meta.raft;

import io.objectio.common.tls.NodeTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Every setting of Ratis that is not its default, or whose default we rely on, with the reason. */
final class RaftSettings {
    /** An entry must fit: 64 commands of up to 1 MiB together, with room for framing. */
    private static final SizeInBytes ENTRY_LIMIT = SizeInBytes.valueOf("4MB");
    private static final SizeInBytes WRITE_BUFFER = SizeInBytes.valueOf((4L << 20) + (64 << 10));
    private static final TimeDuration NEVER = TimeDuration.valueOf(3650, TimeUnit.DAYS);
    /** Four of the steps in which the log takes space. */
    static final long LEAST_FREE_AT_START = 16L << 20;
    /** Of the log in front of a checkpoint. */
    static final long KEPT_ENTRIES = 4_000;

    private RaftSettings() {}

    static RaftProperties properties(Path folder, String host, int port, RaftTimeouts timeouts, boolean alone) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new GrpcWithInbox());
        storage(properties, folder);
        log(properties);
        snapshots(properties);
        elections(properties, timeouts, alone);
        limits(properties);
        // Ratis binds all interfaces unless told otherwise.
        GrpcConfigKeys.Server.setHost(properties, host);
        GrpcConfigKeys.Server.setPort(properties, port);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("64MB"));
        // A follower syncs each batch by itself. With more on their way each has one entry, and a commit waits for all their syncs (decision 0032).
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 2);
        return properties;
    }

    /** Members show each other certificates, on all of Ratis' services: the ones for clients and administration listen too, and nobody has a use for them. */
    static Parameters parameters(Optional<NodeTls> tls, Partition partition) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, partition.atRaftsDoor());
        if (tls.isPresent()) {
            GrpcTlsConfig config = GrpcTlsConfig.newBuilder().setName("members").setSslProvider(SslProvider.JDK)
                    .setKeyManager(tls.get().keyManager()).setTrustManager(tls.get().trustManager(Set.of("meta"))).setMutualTls(true)
                    .build();
            GrpcConfigKeys.TLS.setConf(parameters, config);
            GrpcConfigKeys.Server.setTlsConf(parameters, config);
            GrpcConfigKeys.Admin.setTlsConf(parameters, config);
            GrpcConfigKeys.Client.setTlsConf(parameters, config);
        }
        return parameters;
    }

    private static void storage(RaftProperties properties, Path folder) {
        // The defaults are under /tmp.
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, folder.resolve("removed").toFile());
        // Refuses to start on a full disk instead of failing later; MemberFolder says it first, in words.
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.valueOf(LEAST_FREE_AT_START));
    }

    private static void log(RaftProperties properties) {
        // True would append a second entry for nearly every commit round; the commit index is learned again after an election.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Either one acknowledges what may not be on the disk.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // False acknowledges resent entries whose write failed.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, true);
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // Purging works by whole segments; zeros written in advance make the sync cheap; the cache is heap: three segments
        // for each of up to five members in a process.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("12MB"));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 100ms,50, 1s,1000");
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_LIMIT);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, WRITE_BUFFER);
        // The worker syncs as soon as its queue has no further write; the default of 128 forces extra syncs.
        RaftServerConfigKeys.Log.setForceSyncNum(properties, 1024);
        // One dead member must not keep every log for ever; one that was away for a moment still catches up by log.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, KEPT_ENTRIES);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(BoundedAppender.CHUNK_BYTES));
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, BoundedAppender.CHUNKS_IN_FLIGHT);
    }

    private static void snapshots(RaftProperties properties) {
        // Checkpointer orders them.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        // Whoever asks for one gets one; the default passes over it where fewer than 1,024 entries are new.
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        // Our open takes the checkpoint.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, LogStateMachine.KEPT_CHECKPOINTS);
    }

    private static void elections(RaftProperties properties, RaftTimeouts timeouts, boolean alone) {
        TimeDuration min = TimeDuration.valueOf(timeouts.min().toMillis(), TimeUnit.MILLISECONDS);
        TimeDuration max = TimeDuration.valueOf(timeouts.max().toMillis(), TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, max);
        // A lone member has nobody to wait for.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, alone ? TimeDuration.valueOf(20, TimeUnit.MILLISECONDS) : min);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, alone ? TimeDuration.valueOf(40, TimeUnit.MILLISECONDS) : max);
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // To the server this is the pause of the JVM after which a leader steps down. A lone member on a busy machine would do so again and again.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, alone ? NEVER : max);
        // The default gives a newcomer up after three timeouts, in which no large snapshot is checked.
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(timeouts.newcomer().toMillis(), TimeUnit.MILLISECONDS));
        // Only raises alarms.
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
        // By default a process that stood still for 60 s goes on with a closed server. Raft bears a pause: whoever slept follows again.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
    }

    /**
     * Between the making of the server and that of its division, which read one key with two meanings. To the division it is how long a leader that lost its majority stays
     * out of elections: never for good, as a lone member may get company.
     */
    static void beforeDivision(RaftProperties properties) {
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, RaftServerConfigKeys.Rpc.timeoutMax(properties));
    }

    private static void limits(RaftProperties properties) {
        RaftServerConfigKeys.Write.setElementLimit(properties, 65_536);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("64MB"));
        // Every write leaves an object for this long; our own answers do the work.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    }
}
