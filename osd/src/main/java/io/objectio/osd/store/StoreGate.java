package io.objectio.osd.store;

import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskState;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** What a disk's state allows at this moment, asked before each call. Any thread. */
final class StoreGate {
    private static final String CLOSED = "the store is closed";

    private final DiskHealth health;
    private final AtomicBoolean closed = new AtomicBoolean();

    StoreGate(DiskHealth health) { this.health = health; }

    DiskState state() { return health.state(); }

    private String cause() { return health.condition().cause(); }

    boolean closed() { return closed.get(); }

    /** false: it is closed already. */
    boolean close() { return closed.compareAndSet(false, true); }

    /** Empty: shards can be read. */
    <T> Optional<T> unlessServing(BiFunction<DiskState, String, T> refusal) {
        return unless(DiskState::serves, refusal);
    }

    /** Empty: shards can be deleted, which a full disk allows too. */
    <T> Optional<T> unlessDeleting(BiFunction<DiskState, String, T> refusal) {
        return unless(DiskState::takesDeletes, refusal);
    }

    boolean mayDelete() { return !closed() && state().takesDeletes(); }

    /** Empty: new shards are taken. */
    <T> Optional<T> unlessTaking(BiFunction<DiskState, String, T> refusal) {
        return unless(DiskState::takesShards, refusal);
    }

    private <T> Optional<T> unless(Predicate<DiskState> allowed, BiFunction<DiskState, String, T> refusal) {
        if (closed.get()) {
            return Optional.of(refusal.apply(DiskState.AWAY, CLOSED));
        }
        DiskState state = state();
        return allowed.test(state) ? Optional.empty() : Optional.of(refusal.apply(state, cause()));
    }
}
