package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse.Glanced;
import io.objectio.protocol.osd.OsdResponse.WrongBlobs;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Which OSDs are UP and do not answer. One that was stopped is UP for half a minute more, and that is just when somebody asks whether the next may be stopped.
 *
 * @param silent did not answer, or another OSD did at their address
 * @param wrong  what the scrubs of the others have found
 */
record RollCall(Set<OsdId> silent, List<WrongBlobs> wrong) {
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    /** Asks all at once. Blocking: for virtual threads. */
    static RollCall take(ClusterMap map, Rpc rpc) {
        Map<OsdId, CompletableFuture<Optional<Glanced>>> answers = map.osds().stream().filter(osd -> osd.state() == OsdState.UP)
                .collect(Collectors.toMap(OsdRow::id, osd -> call(osd, rpc)));
        return new RollCall(
                answers.entrySet().stream().filter(one -> one.getValue().join().isEmpty()).map(Map.Entry::getKey)
                        .collect(Collectors.toSet()),
                answers.values().stream().flatMap(answer -> answer.join().stream()).flatMap(answer -> answer.wrong().stream()).toList());
    }

    /** Whether this OSD, and no other, answers at its address. Blocking. */
    static boolean answers(OsdRow osd, Rpc rpc) {
        return call(osd, rpc).join().isPresent();
    }

    private static CompletableFuture<Optional<Glanced>> call(OsdRow osd, Rpc rpc) {
        return rpc.call(osd.address(), new OsdRequest.Glance(), DEADLINE)
                .handle((answer, _) -> answer instanceof Glanced one && one.osd().equals(osd.id()) ? Optional.of(one) : Optional.empty());
    }

    /** The disk as it will be once its OSD is DOWN, if that is silent. */
    DiskRow judged(DiskRow disk) {
        return silent.contains(disk.osd()) && disk.state() != DiskState.FAILED ? disk.withState(DiskState.AWAY) : disk;
    }
}
