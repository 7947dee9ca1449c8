package io.objectio.meta.service;

import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who works on what, and what has to wait after a failed try; in the leader's memory. One lease for each group, so that two workers do not do the
 * same blobs; nothing depends on that but work. Times are nanoseconds of a ticker. One thread at a time.
 */
final class RepairLeases {
    /** A worker reports each second; after this it is gone. */
    static final Duration LEASE = Duration.ofSeconds(15);
    /** More than the longest time between two reports that a worker can be set to. */
    private static final Duration OVERDUE = Duration.ofSeconds(6);
    private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
    private static final int MAX_DOUBLINGS = 6;

    /** What was leased: a group's work, or a list of checks under a number. */
    sealed interface Subject {
        record Group(RepairOrder.Work work) implements Subject {}

        record Checks(long number) implements Subject {}
    }

    record Lease(long id, Subject subject, NodeId worker, long until) {}

    /** A failed try: when the next one may be, and why it failed. */
    record Waiting(int failures, long until, String cause) {}

    /** A worker whose report is overdue, and the time until its leases run out. */
    record Overdue(NodeId worker, Duration left) {}

    private final Map<Long, Lease> leases = new HashMap<>();
    private final Set<PgId> groups = new HashSet<>();
    private final Map<Subject, Waiting> waiting = new HashMap<>();
    private long last;

    /** A new reign: ids begin at a number that no earlier leader gave out. */
    void begin(long term) {
        leases.clear();
        groups.clear();
        waiting.clear();
        last = term << 32;
    }

    /** May it be leased now? */
    boolean free(Subject subject, long now) {
        boolean taken = (subject instanceof Subject.Group(var work) && groups.contains(work.pg()))
                || leases.values().stream().anyMatch(lease -> lease.subject().equals(subject));
        return !taken && waiting(subject, now).isEmpty();
    }

    Optional<Waiting> waiting(Subject subject, long now) {
        return Optional.ofNullable(waiting.get(subject)).filter(wait -> wait.until() - now > 0);
    }

    Lease grant(Subject subject, NodeId worker, long now) {
        Lease lease = new Lease(++last, subject, worker, now + LEASE.toNanos());
        leases.put(lease.id(), lease);
        if (subject instanceof Subject.Group(var work)) {
            groups.add(work.pg());
        }
        return lease;
    }

    /** False if this leader does not know the lease. */
    boolean renew(long id, NodeId worker, long now) {
        Lease lease = leases.get(id);
        if (lease == null || !lease.worker().equals(worker)) {
            return false;
        }
        leases.put(id, new Lease(id, lease.subject(), worker, now + LEASE.toNanos()));
        return true;
    }

    /** The lease that ends unfinished, if it is known: its work is free at once, and the failures before it still count. */
    Optional<Lease> giveBack(long id) {
        Optional<Lease> lease = Optional.ofNullable(leases.get(id));
        lease.ifPresent(this::drop);
        return lease;
    }

    /** The lease that ends, if it is known; without progress its group has to wait, twice as long with each failure in a row. */
    Optional<Lease> end(long id, boolean progress, String cause, long now) {
        Optional<Lease> lease = giveBack(id);
        lease.ifPresent(known -> {
            if (progress) {
                waiting.remove(known.subject());
            } else if (known.subject() instanceof Subject.Group) {
                int failures = Optional.ofNullable(waiting.get(known.subject())).map(Waiting::failures).orElse(0) + 1;
                long pause = FIRST_WAIT.toNanos() << Math.min(failures - 1, MAX_DOUBLINGS);
                waiting.put(known.subject(), new Waiting(failures, now + pause, cause));
            }
        });
        return lease;
    }

    /** Leases whose worker was not heard of in time; their work is free again. */
    List<Lease> expire(long now) {
        List<Lease> gone = new ArrayList<>(leases.values().stream().filter(lease -> lease.until() - now < 0).toList());
        gone.forEach(this::drop);
        return gone;
    }

    /** The one that has been silent longest, if any is overdue. */
    Optional<Overdue> overdue(long now) {
        return leases.values().stream().map(lease -> new Overdue(lease.worker(), Duration.ofNanos(Math.max(0, lease.until() - now))))
                .min(Comparator.comparing(Overdue::left)).filter(first -> LEASE.minus(first.left()).compareTo(OVERDUE) >= 0);
    }

    /** A worker asks once at a time, so a lease that it does not name is one that it never heard of. */
    List<Lease> forgotten(NodeId worker, List<Long> held) {
        List<Lease> gone = leases.values().stream().filter(lease -> lease.worker().equals(worker) && !held.contains(lease.id())).toList();
        gone.forEach(this::drop);
        return gone;
    }

    /** The map changed: what failed may succeed now. */
    void tryAll() { waiting.clear(); }

    List<Lease> active() { return List.copyOf(leases.values()); }

    private void drop(Lease lease) {
        leases.remove(lease.id());
        if (lease.subject() instanceof Subject.Group(var work)) {
            groups.remove(work.pg());
        }
    }
}
