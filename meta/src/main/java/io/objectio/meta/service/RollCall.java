package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Which OSDs are UP and do not answer. One that was stopped is UP for half a minute more, and that is just when somebody asks whether the next may be stopped.
 *
 * @param silent did not answer
 */
record RollCall(Set<OsdId> silent) {
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    /** Asks all at once. Blocking: for virtual threads. */
    static RollCall take(ClusterMap map, Rpc rpc) {
        Map<OsdId, CompletableFuture<Boolean>> answers = map.osds().stream().filter(osd -> osd.state() == OsdState.UP)
                .collect(Collectors.toMap(OsdRow::id,
                        osd -> rpc.call(osd.address(), new OsdRequest.GetGeneration(), DEADLINE).handle((_, failure) -> failure == null)));
        return new RollCall(answers.entrySet().stream().filter(answer -> !answer.getValue().join()).map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
    }

    /** The disk as it will be once its OSD is DOWN, if that is silent. */
    DiskRow judged(DiskRow disk) {
        return silent.contains(disk.osd()) && disk.state() != DiskState.FAILED ? disk.withState(DiskState.AWAY) : disk;
    }
}
