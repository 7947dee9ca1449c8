package io.objectio.meta.service;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.NodeId;
import io.objectio.meta.state.Volume;
import io.objectio.protocol.meta.RepairReport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How fast repair goes, out of the workers' own sums: a report that comes twice, late or not at all changes nothing. Times are nanoseconds of a
 * ticker. One thread at a time.
 */
final class RepairRates {
    /** What is called the speed now. */
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration SAMPLE = Duration.ofMillis(500);
    private static final Duration SILENT = Duration.ofSeconds(15);

    /** The last report with more shards than the one before, and how many more bytes it had. */
    private record Made(long at, long bytes) {}

    private record Seen(RepairReport.Figures figures, long at, Optional<Made> made) {
        /** Has it made shards lately? The time in which its limit pays for them does not count. */
        boolean working(long now) {
            long limit = figures.brakes().bytesPerSecond();
            return made.filter(last -> now - last.at() - SILENT.toNanos() < (limit == 0 ? 0 : (long) (1e9 * last.bytes() / limit)))
                    .isPresent();
        }
    }

    private record Sample(long at, Sums sums) {}

    /** Of all workers since this leader began. */
    record Sums(long shards, long objects, long bytes, Map<DiskId, RepairReport.DiskWork> disks) {
        static final Sums NONE = new Sums(0, 0, 0, Map.of());
    }

    private final Map<NodeId, Seen> workers = new HashMap<>();
    private final Map<NodeId, Long> runBefore = new HashMap<>();
    /** When two runs of a name were last heard in turn. */
    private final Map<NodeId, Long> namesakesAt = new HashMap<>();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final RepairForecast forecast = new RepairForecast();
    private Sums sums = Sums.NONE;
    private long completedBefore;
    private boolean idle = true;
    private long limit;
    /** Of the mean worker. */
    private long restedNanos;

    void begin() {
        workers.clear();
        samples.clear();
        forecast.forget();
        sums = Sums.NONE;
        completedBefore = 0;
        idle = true;
    }

    /** A worker counts from its first report to this leader on, and anew when that is of another run: it has made nothing before it asked for work. */
    void report(NodeId worker, RepairReport.Figures now, long at) {
        Seen before = workers.put(worker, new Seen(now, at, Optional.empty()));
        if (before != null && before.figures().run() != now.run()) {
            if (Objects.equals(runBefore.put(worker, before.figures().run()), now.run())) {
                namesakesAt.put(worker, at);
            }
        } else if (before != null && now.shards() >= before.figures().shards()) {
            Made made = new Made(at, now.bytesWritten() - before.figures().bytesWritten());
            workers.put(worker, new Seen(now, at, now.shards() > before.figures().shards() ? Optional.of(made) : before.made()));
            add(now, before.figures());
            restedNanos += (now.brakes().restedNanos() - before.figures().brakes().restedNanos()) / Math.max(1, working(at).size());
        } else if (before != null) {
            workers.put(worker, new Seen(before.figures(), at, before.made()));
        }
        forecast.made(new Volume(sums.shards(), sums.bytes()), new RepairReport.Brakes(limitOfAll(at), restedNanos), at);
        if (samples.isEmpty() || at - samples.getLast().at() >= SAMPLE.toNanos()) {
            samples.add(new Sample(at, sums));
            while (samples.size() > 2 && at - samples.getFirst().at() > SHORT.toNanos()) {
                samples.removeFirst();
            }
        }
    }

    /** It has said that it stops; what it made stays in the sums. */
    void left(NodeId worker) { workers.remove(worker); }

    private void add(RepairReport.Figures now, RepairReport.Figures before) {
        Map<DiskId, RepairReport.DiskWork> disks = new HashMap<>(sums.disks());
        for (RepairReport.DiskWork work : now.disks()) {
            RepairReport.DiskWork old = before.disks().stream().filter(one -> one.disk().equals(work.disk())).findFirst()
                    .orElse(new RepairReport.DiskWork(work.disk(), 0, 0));
            disks.merge(work.disk(), new RepairReport.DiskWork(work.disk(), work.shards() - old.shards(), work.bytes() - old.bytes()),
                    (a, b) -> new RepairReport.DiskWork(a.disk(), a.shards() + b.shards(), a.bytes() + b.bytes()));
        }
        sums = new Sums(sums.shards() + now.shards() - before.shards(),
                sums.objects() + now.objects() - before.objects(),
                sums.bytes() + now.bytesWritten() - before.bytesWritten(), Map.copyOf(disks));
    }

    /** queue: objects that lack shards now. When there are some again, completed begins at zero. */
    void queueIs(long queue) {
        if (queue > 0 && idle) {
            completedBefore = sums.objects();
            samples.clear();
            forecast.begin();
        }
        idle = queue == 0;
    }

    /** Bytes a second: the operator's limit, else what the workers have told, of an idle store this one; 0 for none. */
    long limitFor(NodeId worker, long now) {
        long ofAll = limit > 0 ? limit : limitOfAll(now);
        return ofAll > 0
                ? ofAll
                : Optional.ofNullable(workers.get(worker)).map(seen -> seen.figures().brakes().bytesPerSecond()).orElse(0L);
    }

    boolean idle() { return idle; }

    long completed() { return sums.objects() - completedBefore; }

    long inFlight(long now) { return alive(now).stream().mapToLong(seen -> seen.figures().inFlight()).sum(); }

    int workers(long now) { return alive(now).size(); }

    Optional<String> pace(long now) {
        return namesakesAt.entrySet().stream().filter(heard -> now - heard.getValue() < SILENT.toNanos()).findFirst()
                .map(heard -> "two repair managers are called " + heard.getKey()
                        + " and take each other's tasks away: give one another name")
                .or(() -> alive(now).stream().map(seen -> seen.figures().pace()).filter(pace -> !pace.isEmpty()).findFirst());
    }

    private List<Seen> alive(long now) { return workers.values().stream().filter(seen -> now - seen.at() < SILENT.toNanos()).toList(); }

    private List<Seen> working(long now) { return alive(now).stream().filter(seen -> seen.working(now)).toList(); }

    /** Bytes a second; 0 if one of them has none. */
    private long limitOfAll(long now) {
        List<Long> limits = working(now).stream().map(seen -> seen.figures().brakes().bytesPerSecond()).toList();
        return limits.contains(0L) ? 0 : limits.stream().mapToLong(Long::longValue).sum();
    }

    /** Per second over the last seconds, up to the newest report; all zero where there are no two samples. */
    Sums speed(long now) {
        Optional<Sample> first = samples.stream().filter(sample -> now - sample.at() <= SHORT.toNanos()).findFirst();
        long reported = workers.values().stream().mapToLong(Seen::at).max().orElse(now);
        if (first.isEmpty() || reported - first.get().at() <= 0) {
            return Sums.NONE;
        }
        double seconds = (reported - first.get().at()) / 1e9;
        Sums from = first.get().sums();
        Map<DiskId, RepairReport.DiskWork> disks = new HashMap<>();
        sums.disks().forEach((disk, work) -> {
            RepairReport.DiskWork old = from.disks().getOrDefault(disk, new RepairReport.DiskWork(disk, 0, 0));
            if (work.shards() > old.shards()) {
                disks.put(disk, new RepairReport.DiskWork(disk, Math.round((work.shards() - old.shards()) / seconds),
                        Math.round((work.bytes() - old.bytes()) / seconds)));
            }
        });
        return new Sums(Math.round((sums.shards() - from.shards()) / seconds), Math.round((sums.objects() - from.objects()) / seconds),
                Math.round((sums.bytes() - from.bytes()) / seconds), disks);
    }

    /** Until all that is made; empty where there is nothing to make, or nothing is made. */
    Optional<Long> etaSeconds(Volume left, long now) {
        return left.shards() == 0 || workers(now) == 0 ? Optional.empty() : forecast.seconds(left, now);
    }

    /** An operator's limit, 0 for none: what was learnt under another is forgotten. */
    void limitIs(long bytesPerSecond) {
        if (bytesPerSecond != limit) {
            limit = bytesPerSecond;
            forecast.forget();
        }
    }
}
