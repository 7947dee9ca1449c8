package io.objectio.meta.service;

import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.time.Ticker;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Disks that were removed while their OSD was away do not know it, and no command can name them: they are told when it reports them. Any thread; nothing waits. */
final class RemovedDisks {
    private static final Logger log = LoggerFactory.getLogger(RemovedDisks.class);
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final FreshReads reads;
    private final Rpc rpc;
    private final Ticker ticker;
    /** When each was last told because of a heartbeat. */
    private final Map<DiskId, Long> told = new ConcurrentHashMap<>();

    RemovedDisks(FreshReads reads, Rpc rpc, Ticker ticker) {
        this.reads = reads;
        this.rpc = rpc;
        this.ticker = ticker;
    }

    void registered(Mutation.RegisterOsd osd) {
        var _ = reads.view(reader -> toClose(reader, osd.osd(), osd.disks()))
                .thenAccept(removed -> removed.forEach(disk -> close(osd.osd(), osd.address(), disk))).exceptionally(failure -> {
                    log.info("removed disks are looked for at the next heartbeat osd={} cause=\"{}\"", osd.osd(), failure.getMessage());
                    return null;
                });
    }

    /** Disks of a heartbeat that have no row: an OSD that was only cut off does not register again. */
    void reported(MetaReader reader, OsdRow osd, List<DiskReport> disks) {
        long now = ticker.nanos();
        told.values().removeIf(at -> now - at > DEADLINE.toNanos());
        toClose(reader, osd.id(), disks).stream().filter(disk -> told.putIfAbsent(disk.disk(), now) == null)
                .forEach(disk -> close(osd.id(), osd.address(), disk));
    }

    /** Not one that is mounted by mistake where its successor belongs: the OSD would forget that path. */
    private static List<DiskReport> toClose(MetaReader reader, OsdId osd, List<DiskReport> disks) {
        return disks.stream().filter(disk -> reader.removed(disk)
                && reader.map().disks().stream().noneMatch(row -> row.osd().equals(osd) && row.path().equals(disk.path()))).toList();
    }

    private void close(OsdId osd, String address, DiskReport disk) {
        var _ = rpc
                .call(address,
                        new OsdRequest.ControlDisk(disk.disk(), disk.path(), OsdRequest.DiskAction.REMOVE, disk.incarnation(), false,
                                false),
                        DEADLINE)
                .whenComplete((answer, failure) -> log.warn("a disk is back that was removed osd={} path={} disk={} outcome=\"{}\"",
                        osd, disk.path(), disk.disk(),
                        answer instanceof OsdResponse.DiskControlled done
                                ? done.message()
                                : answer != null ? DiskCalls.why(answer) : failure));
    }
}
