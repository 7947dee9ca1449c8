package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest.ControlScrubs;
import io.objectio.protocol.admin.AdminResponse.DiskScrub;
import io.objectio.protocol.admin.AdminResponse.ScrubsAre;
import io.objectio.protocol.osd.OsdRequest.ControlScrub;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes orders about scrubs on to the OSDs that have the disks, all at once, and gathers how the scrubs stand. Blocking: for virtual threads. */
final class ScrubAdmin {
    private static final Logger log = LoggerFactory.getLogger(ScrubAdmin.class);
    /** An OSD that is there answers in milliseconds; one that is not must not hold up the others' figures. */
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final FreshReads reads;
    private final StateCache cache;
    private final DiskCalls calls;
    private final Map<DiskId, Long> wrongBlobs = new ConcurrentHashMap<>();

    ScrubAdmin(FreshReads reads, StateCache cache, Rpc rpc) {
        this.reads = reads;
        this.cache = cache;
        this.calls = new DiskCalls(rpc, DEADLINE);
    }

    Message answer(ControlScrubs request) {
        ClusterMap map = reads.view(cache::map).join();
        Optional<OsdId> osd = request.osd();
        if (osd.isPresent() && map.osd(osd.get()).isEmpty()) {
            return DiskAdministration.noSuchOsd(osd.get());
        }
        List<DiskRow> disks = map.disks().stream()
                .filter(disk -> Superseded.by(map, disk).isEmpty() && osd.filter(one -> !one.equals(disk.osd())).isEmpty())
                .sorted(Comparator.comparing(DiskRow::osd).thenComparing(DiskRow::path)).toList();
        if (osd.isPresent() && request.disk().isPresent()) {
            Optional<DiskRow> named = DiskAdministration.find(map, osd.get(), request.disk().get());
            if (named.isEmpty()) {
                return DiskAdministration.noSuchDisk(map, osd.get(), request.disk().get());
            }
            disks = List.of(named.get());
        }
        if (request.order() != ScrubOrder.STATUS) {
            log.info("scrub by order order={} disks={}", request.order(), disks.size());
        }
        List<CompletableFuture<DiskScrub>> asked = disks.stream().map(disk -> ask(map, disk, request.order())).toList();
        return new ScrubsAre(asked.stream().map(CompletableFuture::join).toList());
    }

    /** Blobs that are not what was committed, by the last word of each disk. */
    long wrongBlobs(ClusterMap map, RollCall roll) {
        // A disk that is gone counts until its slots have moved.
        wrongBlobs.entrySet().removeIf(one -> one.getValue() == 0 || map.pgs().stream().noneMatch(pg -> pg.names(one.getKey())));
        roll.wrong().forEach(one -> wrongBlobs.put(one.disk(), one.count()));
        return wrongBlobs.values().stream().mapToLong(Long::longValue).sum();
    }

    private CompletableFuture<DiskScrub> ask(ClusterMap map, DiskRow disk, ScrubOrder order) {
        return calls.ask(map, new ControlScrub(disk.id(), order)).thenApply(answer -> answer instanceof OsdResponse.ScrubIs(var status)
                ? new DiskScrub(disk.id(), disk.osd(), disk.path(), disk.state(), Optional.of(status), "")
                : new DiskScrub(disk.id(), disk.osd(), disk.path(), disk.state(), Optional.empty(), DiskCalls.why(answer)));
    }
}
