package io.objectio.meta.raft;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has the log looked at for the guard, {@link GuardKeeper#PERIOD} after Ratis begins to sync something, and again until that is synced. A member with others
 * looks all the time, as terms change without an entry; one that is alone rests while nothing is written. Threads: the guard's own looks, any may call.
 */
final class GuardWatch {
    /** What a look at the log found; alone: the member is the whole group. */
    record Look(GuardKeeper.Observed observed, boolean alone) {}

    private final Executor later;
    private final Supplier<Optional<Look>> look;
    private final Consumer<Look> found;
    private final AtomicBoolean due = new AtomicBoolean();
    private volatile long syncing = -1;

    /**
     * @param later runs a look after {@link GuardKeeper#PERIOD}, or never where the member has ended; whoever closes it writes the guard then
     * @param look empty once Ratis has closed the log, as it does when the group has sent the member away
     */
    GuardWatch(Executor later, Supplier<Optional<Look>> look, Consumer<Look> found) {
        this.later = later;
        this.look = look;
        this.found = found;
    }

    /** Ratis syncs its log up to this index, which is the last one. */
    void syncs(long index) {
        syncing = index;
        soon();
    }

    /** One look, and more as long as there is something to see. */
    void soon() {
        if (due.compareAndSet(false, true)) {
            later.execute(this::lookNow);
        }
    }

    private boolean mayChange(Look now) {
        return !now.alone() || now.observed().flushed().filter(last -> last.index() >= syncing).isEmpty();
    }

    private void lookNow() {
        due.set(false);
        boolean more = true;
        try {
            Optional<Look> now = look.get();
            now.ifPresent(found);
            more = now.filter(this::mayChange).isPresent();
        } finally {
            if (more) {
                soon();
            }
        }
    }
}
