package io.objectio.repair.execute;

import io.objectio.common.id.DiskId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * In which order waiting calls pass the {@link Gate}. Rescues go first, or they would share a limit in equal parts with all the others. Then those that make the
 * most objects whole for their bytes: all of it takes as long in any order, and in this one the fewest objects lack a shard meanwhile. Nobody is passed for ever.
 * Under the gate's lock.
 */
final class GateQueue {
    /** About a second for each MiB of an object's shard. */
    private static final long YIELD_NANOS_PER_BYTE = 1_000;
    private static final long MAX_YIELD_NANOS = Duration.ofSeconds(3).toNanos();

    private static final long RESCUE_AHEAD_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * @param bytes      to be written to each disk
     * @param objects    that it makes whole
     * @param endangered the next loss would be data
     * @param rescue     endangered, and enough sources are known
     * @param recalls    {@link Gate#recalls} when its task began
     */
    record Call(Map<DiskId, Long> bytes, int objects, boolean endangered, boolean rescue, long recalls) {
        long allBytes() { return bytes.values().stream().mapToLong(Long::longValue).sum(); }
    }

    /** A call's place in the queue. */
    static final class Ticket {
        private final Call call;
        private final long due;

        private Ticket(Call call, long due) {
            this.call = call;
            this.due = due;
        }
    }

    private final List<Ticket> waiting = new ArrayList<>();

    Ticket join(Call call, long now) {
        long yields = call.rescue()
                ? -RESCUE_AHEAD_NANOS
                : Math.min(MAX_YIELD_NANOS, call.allBytes() / Math.max(1, call.objects()) * YIELD_NANOS_PER_BYTE);
        Ticket ticket = new Ticket(call, now + yields);
        waiting.add(ticket);
        return ticket;
    }

    /**
     * Whether none of those before it could go, or waits for one of its disks: a call to two would never find both free. One that waits for other disks holds up
     * nobody, nor does an ordinary one hold up what is endangered.
     */
    boolean isNext(Ticket ticket, Predicate<Call> couldGo) {
        return !isKeptOut(ticket) && before(ticket).noneMatch(other -> couldGo.test(other.call) && !isKeptOut(other));
    }

    private Stream<Ticket> before(Ticket ticket) { return waiting.stream().filter(other -> other.due - ticket.due < 0); }

    private boolean isKeptOut(Ticket ticket) { return before(ticket).anyMatch(other -> keepsOut(other.call, ticket.call)); }

    private static boolean keepsOut(Call earlier, Call later) {
        return (earlier.endangered() || !later.endangered()) && !Collections.disjoint(earlier.bytes().keySet(), later.bytes().keySet());
    }

    void leave(Ticket ticket) { waiting.remove(ticket); }
}
