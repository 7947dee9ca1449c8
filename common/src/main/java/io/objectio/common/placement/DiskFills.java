package io.objectio.common.placement;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * How full the disks of a plan are for their size, kept in order while its moves are added. Those that may take shards are also kept by rack and host, so
 * that a search leaves whole domains out. One thread.
 */
final class DiskFills {
    /** Ordered by share, the emptiest first. */
    record Fill(DiskRow disk, long bytes) implements Comparable<Fill> {
        double share() { return shareWith(0); }

        double shareWith(long more) { return (double) (bytes + more) / disk.capacityBytes(); }

        @Override
        public int compareTo(Fill other) {
            int byShare = Double.compare(share(), other.share());
            return byShare != 0 ? byShare : disk.id().compareTo(other.disk.id());
        }
    }

    private final Map<DiskId, Fill> byDisk = new HashMap<>();
    private final NavigableSet<Fill> all = new TreeSet<>();
    private final Predicate<DiskRow> takes;
    private final Map<FailureDomain, NavigableSet<Fill>> takersOfHost = new HashMap<>();
    /** In the order of their emptiest takers: a host is taken out while that changes. */
    private final Map<List<String>, NavigableSet<NavigableSet<Fill>>> hostsOfRack = new HashMap<>();

    /** disks: each of a capacity above zero. */
    DiskFills(List<DiskRow> disks, ToLongFunction<DiskId> bytes, Predicate<DiskRow> takes) {
        this.takes = takes;
        disks.forEach(disk -> put(new Fill(disk, bytes.applyAsLong(disk.id()))));
    }

    Optional<Fill> of(DiskId disk) { return Optional.ofNullable(byDisk.get(disk)); }

    /** A view, which must not be walked further after a {@link #move}. */
    Collection<Fill> fullestFirst() { return all.descendingSet(); }

    double meanShare() { return all.stream().mapToDouble(Fill::share).average().orElse(0); }

    void move(Fill from, Fill to, long bytes) {
        put(new Fill(from.disk(), from.bytes() - bytes));
        put(new Fill(to.disk(), to.bytes() + bytes));
    }

    /**
     * The emptiest taker for which all three hold.
     *
     * @param domain      asked of one disk for its whole rack, then of one for its host
     * @param emptyEnough where it does not hold, it holds for no fuller disk
     */
    Optional<Fill> emptiestTaker(BiPredicate<DomainLevel, DiskRow> domain, Predicate<Fill> emptyEnough, Predicate<Fill> suits) {
        Optional<Fill> best = Optional.empty();
        for (NavigableSet<NavigableSet<Fill>> rack : hostsOfRack.values()) {
            if (domain.test(DomainLevel.RACK, rack.first().first().disk())) {
                for (NavigableSet<Fill> host : rack) {
                    if (!emptyEnough.test(host.first()) || (best.isPresent() && best.get().compareTo(host.first()) < 0)) {
                        break;
                    }
                    if (domain.test(DomainLevel.HOST, host.first().disk())) {
                        Optional<Fill> found = best.<Collection<Fill>>map(host::headSet).orElse(host).stream().takeWhile(emptyEnough)
                                .filter(suits).findFirst();
                        best = found.isPresent() ? found : best;
                    }
                }
            }
        }
        return best;
    }

    private void put(Fill fill) {
        DiskRow disk = fill.disk();
        Optional<Fill> before = Optional.ofNullable(byDisk.put(disk.id(), fill));
        before.ifPresent(all::remove);
        all.add(fill);
        if (takes.test(disk)) {
            NavigableSet<Fill> host = takersOfHost.computeIfAbsent(disk.domain(), _ -> new TreeSet<>());
            NavigableSet<NavigableSet<Fill>> rack = hostsOfRack.computeIfAbsent(DomainLevel.RACK.of(disk),
                    _ -> new TreeSet<>(Comparator.comparing(NavigableSet::first)));
            if (!host.isEmpty()) {
                rack.remove(host);
            }
            before.ifPresent(host::remove);
            host.add(fill);
            rack.add(host);
        }
    }
}
