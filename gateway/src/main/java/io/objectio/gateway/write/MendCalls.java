package io.objectio.gateway.write;

import io.objectio.common.id.DiskId;
import io.objectio.common.time.Scheduler;
import io.objectio.gateway.cluster.OsdClient;
import io.objectio.gateway.stripe.Waiting;
import io.objectio.protocol.meta.WrittenBlob.Place;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Calls to several disks side by side, for a thread that may wait. A disk that is BUSY is asked again. Any thread. */
record MendCalls(OsdClient osds, WriteLimits limits, Scheduler scheduler, Waiting waiting) {
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    /** Looks at an answer, whose payload it does not own; empty if all is well, else what is wrong. */
    interface Judge {
        Optional<String> wrong(Place place, Message answer);
    }

    /**
     * Returns why calls failed. Such a call may have been carried out.
     *
     * @param request asked anew for each sending
     * @param patient a disk that has fallen silent has its whole deadline
     */
    Map<Place, String> ask(List<Place> places, Function<Place, OsdRequest> request, Judge judge, boolean patient)
            throws InterruptedException {
        Map<Place, String> failures = new LinkedHashMap<>();
        List<Place> open = new ArrayList<>(places);
        for (int tries = 0; !open.isEmpty(); tries++) {
            if (tries > 0) {
                await(new CompletableFuture<>(), limits.busyPause().multipliedBy(tries));
            }
            boolean again = tries < limits.busyTries();
            Map<Place, CompletableFuture<Message>> calls = new LinkedHashMap<>();
            try {
                open.forEach(place -> calls.put(place,
                        osds.call(request.apply(place), limits.cellDeadline()).exceptionally(MendCalls::unanswered)));
                open.clear();
                for (var call : calls.entrySet()) {
                    Place place = call.getKey();
                    switch (answer(place.disk(), call.getValue(), patient)) {
                        case OsdResponse.Refused(var reason, _) when reason == OsdResponse.Reason.BUSY && again -> open.add(place);
                        case OsdResponse.Refused(var reason, var message) -> failures.put(place, reason + ": " + message);
                        case Message answer -> judge.wrong(place, answer).ifPresent(why -> failures.put(place, why));
                    }
                }
            } finally {
                calls.values().forEach(MendCalls::release);
            }
        }
        return failures;
    }

    /** For the end of a sentence. */
    static String text(Map<Place, String> failures) {
        return failures.entrySet().stream().map(one -> "; disk " + one.getKey().disk() + " " + one.getValue())
                .collect(Collectors.joining());
    }

    private Message answer(DiskId disk, CompletableFuture<Message> call, boolean patient) throws InterruptedException {
        do {
            await(call, LOOK_EVERY);
        } while (!call.isDone() && (patient || !osds.silent(disk)));
        return call.getNow(new OsdResponse.Refused(OsdResponse.Reason.DISK_AWAY, "it answers nothing"));
    }

    private void await(CompletableFuture<Message> call, Duration atMost) throws InterruptedException {
        CompletableFuture<Void> over = call.handle((_, _) -> null);
        Scheduler.Cancellable timer = scheduler.schedule(atMost, () -> over.complete(null));
        try {
            waiting.until(over);
            over.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a wait cannot fail", e);
        } finally {
            timer.cancel();
        }
    }

    private static Message unanswered(Throwable failure) {
        Throwable cause = RpcException.causeOf(failure);
        boolean busy = cause instanceof RpcException rpc && rpc.code() == RpcException.Code.BUSY;
        return new OsdResponse.Refused(busy ? OsdResponse.Reason.BUSY : OsdResponse.Reason.DISK_AWAY, String.valueOf(cause));
    }

    private static void release(CompletableFuture<Message> call) { var _ = call.thenAccept(answer -> answer.payload().release()); }
}
