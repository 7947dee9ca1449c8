package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks disks at the OSDs that a map names, but none that is DOWN: a host without power costs a whole deadline, each time. Threads: any. */
record DiskCalls(Rpc rpc, Duration deadline) {
    /** Never fails: where no answer comes, it is DISK_AWAY with the reason for people. The request may have been carried out all the same. */
    CompletableFuture<Message> ask(ClusterMap map, OsdRequest request) {
        Optional<OsdRow> osd = map.disk(request.disk()).map(DiskRow::osd).flatMap(map::osd);
        if (osd.isEmpty() || osd.get().state() != OsdState.UP) {
            return CompletableFuture
                    .completedFuture(away(osd.map(row -> "its OSD is " + row.state()).orElse("no OSD has disk " + request.disk())));
        }
        return rpc.call(osd.get().address(), request, deadline).exceptionally(failure -> away(String.valueOf(failure.getMessage())));
    }

    /** Of an answer that is not the one hoped for, for people. Releases it. */
    static String why(Message answer) {
        answer.payload().release();
        if (answer instanceof OsdResponse.Refused(var reason, var message)) {
            return message.isEmpty() ? reason.toString() : message;
        }
        return "its OSD answered " + answer.getClass().getSimpleName();
    }

    private static Message away(String why) { return new OsdResponse.Refused(OsdResponse.Reason.DISK_AWAY, why); }
}
