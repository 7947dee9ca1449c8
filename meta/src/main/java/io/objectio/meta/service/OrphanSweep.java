package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks through the inventories of all disks for shards that nothing needs (a gateway died in the middle of a PUT, a write came after its blob was
 * given up, a disk came back with copies that were made anew meanwhile), and has them condemned. Only a leader does.
 *
 * <p>A pass counts a disk through before it condemns anything on it. More shards of unknown blobs in a day than one percent of the disk, or 1 GiB where
 * that is more, are not believed: nothing goes, and an alarm says so until a pass finds less or an operator believes it. A metadata service that lost its memory must not be able to
 * erase data. Copies of known blobs have no such cap: a disk that was FAILED may come back with all that was made anew meanwhile, and is looked
 * through as soon as nothing moves. Nothing goes while any disk is being compared, as that one may lack the copy that the rows name.
 *
 * <p>Threads: {@link #tick} by any one; a pass runs on a thread of its own and blocks.
 */
final class OrphanSweep {
    private static final long MB = 1_000_000;
    private static final Logger log = LoggerFactory.getLogger(OrphanSweep.class);
    static final int PAGE = 2_000;
    /** Marks of up to three rows each. */
    static final int SHARDS_PER_COMMAND = 200;
    /** A pass remembers so many of a disk; what is more is counted, and looked for again when these are condemned. */
    static final int MAX_REMEMBERED = 10_000;
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int CAP_PART = 100;
    private static final long CAP_BYTES = 1L << 30;
    /** A new leader has other things to do first. */
    private static final Duration NEW_LEADER_WAITS = Duration.ofMinutes(10);
    /** Before a disk is looked through again whose sweep did not come to its end, or that had copies of groups under repair. */
    private static final Duration AGAIN_AFTER = Duration.ofMinutes(30);
    /** Objects are taken in only while nothing is removed. */
    private static final String FORGOTTEN = "the disks hold much that a recovery of the metadata may have forgotten:"
            + " 'objectio-cli meta reconcile' takes it in";

    /** dayBytes: what would have gone of the disk in a day, with what it was raised for. forgotten: some may be of objects that a recovery lost. */
    private record Alarm(String text, long dayBytes, boolean forgotten) {}

    /** The way to the state. Each throws what the future of the call would end with. */
    interface Door {
        <T> T view(Function<MetaReader, T> question);

        ClusterMap map();

        MutationAnswer submit(Command command);

        /** Why the clock is in doubt, by which the cap counts its day; for people. */
        Optional<String> waits();
    }

    private final long everyNanos;
    private final Door door;
    private final DiskCalls calls;
    private final Predicate<PgId> repairing;
    private final Predicate<DiskRow> compared;
    private final Executor threads;
    private final RandomSource random;
    private final AtomicBoolean running = new AtomicBoolean();
    private final Map<DiskId, Alarm> alarms = new ConcurrentHashMap<>();
    /** What may go of a disk beyond its cap, until a sweep of it has come to its end. */
    private final Map<DiskId, Alarm> believed = new ConcurrentHashMap<>();
    private long next;
    private boolean ticked;
    private boolean led;
    private final Set<DiskId> failed = new HashSet<>();
    /** Disks that came back, or whose pass met a comparison. */
    private final Set<DiskId> owed = ConcurrentHashMap.newKeySet();
    /** Those that are owed a pass from {@link #laterAt} on. */
    private final Set<DiskId> later = ConcurrentHashMap.newKeySet();
    private long laterAt;

    /** compared: of a disk that is there, do the rows know what it lacks? threads: one for each pass, which blocks. */
    OrphanSweep(Duration every, Door door, Rpc rpc, Predicate<PgId> repairing, Predicate<DiskRow> compared, Executor threads,
            RandomSource random) {
        this.everyNanos = every.toNanos();
        this.door = door;
        this.calls = new DiskCalls(rpc, DEADLINE);
        this.repairing = repairing;
        this.compared = compared;
        this.threads = threads;
        this.random = random;
    }

    /** Begins a pass if this node leads and one is due, over all disks or those that are owed one. The interval runs whoever leads. */
    void tick(boolean leads, ClusterMap map, long now) {
        long soonest = now + Math.min(everyNanos, NEW_LEADER_WAITS.toNanos());
        if (!ticked) {
            ticked = true;
            // Nobody knows when the last pass was, and the process may never get as old as the interval.
            next = soonest;
            laterAt = now + AGAIN_AFTER.toNanos();
        } else if (leads && !led && next - soonest < 0) {
            next = soonest;
        }
        led = leads;
        if (!leads) {
            believed.clear();
        }
        for (DiskRow disk : map.disks()) {
            if (disk.state() == DiskState.FAILED) {
                failed.add(disk.id());
            } else if (map.readable(disk.id()) && failed.remove(disk.id())) {
                owed.add(disk.id());
            }
        }
        if (later.isEmpty()) {
            laterAt = now + AGAIN_AFTER.toNanos();
        } else if (now - laterAt >= 0) {
            laterAt = now + AGAIN_AFTER.toNanos();
            Set.copyOf(later).stream().filter(later::remove).forEach(owed::add);
        }
        boolean due = now - next >= 0;
        if (leads && (due || (!owed.isEmpty() && calm(map))) && running.compareAndSet(false, true)) {
            next = due ? now + everyNanos : next;
            threads.execute(() -> {
                try {
                    pass(_ -> due);
                } catch (CompletionException e) {
                    log.info("pass over the inventories ended early reason={}", String.valueOf(e.getMessage()));
                } finally {
                    running.set(false);
                }
            });
        }
    }

    private boolean calm(ClusterMap map) {
        return allCompared(map) && map.pgs().stream().noneMatch(pg -> RepairOrder.moving(pg) || repairing.test(pg.id()));
    }

    private boolean allCompared(ClusterMap map) { return map.disks().stream().filter(disk -> map.there(disk.id())).allMatch(compared); }

    /** What was found and stays, for people. */
    Optional<String> alarm() {
        Map<DiskId, Alarm> now = Map.copyOf(alarms);
        String advice = believed.keySet().containsAll(now.keySet())
                ? "They were let go, and a pass did not get through them; the next one that can has them removed"
                : now.values().stream().anyMatch(Alarm::forgotten)
                        ? "Some may be of objects that a recovery of the metadata forgot: first objectio-cli meta reconcile, then gc resume"
                        : "If these were deleted while a disk was away, say objectio-cli gc resume";
        return now.isEmpty()
                ? Optional.empty()
                : Optional.of(now.values().stream().map(Alarm::text).sorted().collect(Collectors.joining("; ")) + ". " + advice
                        + door.waits().map(why -> ". No pass counts yet: " + why).orElse(""));
    }

    /** An operator believes what the alarm says, and no more: it goes as soon as nothing moves. Only this leader knows; another one raises the alarm anew. */
    void believe() {
        alarms.forEach((disk, alarm) -> {
            log.warn("an operator lets orphans go: {}", alarm.text());
            believed.put(disk, alarm);
            owed.add(disk);
            alarms.remove(disk, alarm);
        });
    }

    /**
     * The disks that are wanted, one after the other, and before each of them those that are owed a pass. From any of them on: a pass of days may never come to its
     * end, as it ends with its leader.
     */
    void pass(Predicate<DiskId> wanted) {
        List<DiskId> disks = new ArrayList<>(door.map().disks().stream().map(DiskRow::id).toList());
        Collections.rotate(disks, random.nextInt(Math.max(1, disks.size())));
        Stream.of(alarms.keySet(), believed.keySet(), owed, later).forEach(known -> known.retainAll(Set.copyOf(disks)));
        Set<DiskId> early = new HashSet<>();
        // Behind its own stop it counts on, so that one word of an operator does for all disks; the state lets nothing go.
        boolean ownStop = false;
        for (DiskId disk : disks) {
            if (!owed.isEmpty() && !(ownStop && stopped()) && calm(door.map())) {
                for (DiskId first : Set.copyOf(owed)) {
                    early.add(first);
                    ownStop |= sweep(first, ownStop);
                }
            }
            if (!early.contains(disk) && wanted.test(disk)) {
                ownStop |= sweep(disk, ownStop);
            }
        }
    }

    /** True if it has stopped all removal. */
    private boolean sweep(DiskId id, boolean thoughStopped) {
        ClusterMap map = door.map();
        boolean mayCount = map.there(id) && (thoughStopped || !stopped());
        owed.remove(id);
        later.remove(id);
        Optional<DiskRow> disk = map.disk(id).filter(row -> row.state() != DiskState.FAILED);
        if (disk.isEmpty()) {
            believed.remove(id);
            alarms.remove(id);
            return false;
        }
        boolean done = false;
        try {
            Optional<Orphans> orphans = mayCount ? count(disk.get(), map, Optional.empty()) : Optional.empty();
            Optional<Alarm> letGo = Optional.ofNullable(believed.get(id));
            long cap = Math.max(disk.get().capacityBytes() / CAP_PART, CAP_BYTES) + letGo.map(Alarm::dayBytes).orElse(0L);
            Optional<Alarm> alarm = orphans.flatMap(found -> overCap(disk.get(), found, cap));
            done = alarm.isPresent() || orphans.filter(found -> condemnAll(disk.get(), map, found, cap)).isPresent();
            if (done) {
                letGo.ifPresent(used -> believed.remove(id, used));
                alarm.ifPresentOrElse(raised -> raise(id, raised), () -> alarms.remove(id));
            }
            return alarm.filter(Alarm::forgotten).isPresent();
        } finally {
            if (!done) {
                later.add(id);
                // It is still there, also if it was let go.
                Optional.ofNullable(believed.get(id)).ifPresent(alarm -> alarms.putIfAbsent(id, alarm));
            }
        }
    }

    private void raise(DiskId disk, Alarm alarm) {
        if (alarms.put(disk, alarm) == null) {
            log.error("orphans are not believed and stay: {}", alarm.text());
        }
    }

    /** unknown: how many are of blobs without row, and their bytes. */
    private record Orphans(List<Command.Orphan> some, long unknown, long unknownBytes, boolean forgotten) {}

    private Optional<Alarm> overCap(DiskRow disk, Orphans orphans, long cap) {
        long before = door.view(reader -> reader.orphanBytes(disk.id()));
        if (orphans.unknown() > 0 && before + orphans.unknownBytes() > cap) {
            if (orphans.forgotten() && door.submit(new Command.StopRemoval(FORGOTTEN)) instanceof MutationAnswer.Refused refused) {
                log.warn("removal was not stopped error={} message={}", refused.error(), refused.message());
            }
            return Optional.of(new Alarm(String.format(Locale.ROOT,
                    "%s %s has %,d shards of %,d MB that no row names, and %,d MB went in the last day: at most %,d MB a day go by themselves",
                    disk.osd(), disk.path(), orphans.unknown(), orphans.unknownBytes() / MB, before / MB, cap / MB),
                    before + orphans.unknownBytes(), orphans.forgotten()));
        }
        return Optional.empty();
    }

    /** Those that were remembered, and all behind them. False if some are left. */
    private boolean condemnAll(DiskRow disk, ClusterMap map, Orphans first, long cap) {
        Optional<Orphans> next = Optional.of(first);
        while (next.isPresent()) {
            List<Command.Orphan> some = next.get().some();
            if (!some.isEmpty() && !condemn(disk, some, cap)) {
                return false;
            }
            if (some.size() < MAX_REMEMBERED) {
                return true;
            }
            next = stopped() ? Optional.empty() : count(disk, map, Optional.of(some.getLast().shard()));
        }
        return false;
    }

    private boolean stopped() { return door.view(MetaReader::removalStopped).isPresent() || door.waits().isPresent(); }

    /** False if they have to wait, or the state refuses, which holds to the cap too. */
    private boolean condemn(DiskRow disk, List<Command.Orphan> some, long cap) {
        for (int from = 0; from < some.size(); from += SHARDS_PER_COMMAND) {
            // Asked here, as the count may be minutes old.
            ClusterMap map = door.map();
            if (!map.there(disk.id())) {
                return false;
            }
            if (!allCompared(map)) {
                log.info("orphans stay until all disks are compared osd={} path={}", disk.osd(), disk.path());
                owed.add(disk.id());
                return false;
            }
            MutationAnswer answer = door.submit(new Command.CondemnOrphans(disk.id(), disk.incarnation(), cap,
                    some.subList(from, Math.min(some.size(), from + SHARDS_PER_COMMAND))));
            if (answer instanceof MutationAnswer.Refused(var error, var message)) {
                log.warn("orphans were not condemned disk={} error={} message={}", disk.id(), error, message);
                return false;
            }
        }
        log.info("orphans condemned osd={} path={} shards={} bytes={}", disk.osd(), disk.path(), some.size(),
                some.stream().mapToLong(Command.Orphan::bytes).sum());
        return true;
    }

    /**
     * All of a disk, or behind a shard as many as are remembered. Empty if the disk did not say that much. Every page is compared with a state that is read after it
     * was listed.
     */
    private Optional<Orphans> count(DiskRow disk, ClusterMap map, Optional<ShardId> behind) {
        List<Command.Orphan> some = new ArrayList<>();
        long count = 0;
        long bytes = 0;
        boolean forgotten = false;
        Predicate<PgId> spare = pg -> {
            boolean spared = repairing.test(pg);
            if (spared) {
                later.add(disk.id());
            }
            return spared;
        };
        Optional<ShardId> after = behind;
        boolean more = true;
        while (more) {
            Message answer = calls.ask(map, new OsdRequest.ListShards(disk.id(), after, PAGE, false)).join();
            if (!(answer instanceof OsdResponse.ShardPage(var shards, var further))) {
                log.info("inventory could not be read osd={} path={} cause=\"{}\"", disk.osd(), disk.path(), DiskCalls.why(answer));
                return Optional.empty();
            }
            List<ShardId> listed = shards.stream().map(OsdResponse.ShardEntry::shard).toList();
            Map<ShardId, Boolean> known = door.view(reader -> reader.orphans(disk.id(), listed, spare).stream()
                    .collect(Collectors.toMap(shard -> shard, shard -> reader.blobKnown(shard.pg(), shard.blob()))));
            forgotten = forgotten || (known.containsValue(false)
                    && door.view(reader -> known.keySet().stream().anyMatch(shard -> reader.mayBeForgotten(shard.pg(), shard.blob()))));
            for (OsdResponse.ShardEntry entry : shards) {
                if (known.containsKey(entry.shard())) {
                    boolean unknown = !known.getOrDefault(entry.shard(), true);
                    count += unknown ? 1 : 0;
                    bytes += unknown ? entry.length() : 0;
                    if (some.size() < MAX_REMEMBERED) {
                        some.add(new Command.Orphan(entry.shard(), entry.length()));
                    }
                }
            }
            more = further && !listed.isEmpty() && (behind.isEmpty() || some.size() < MAX_REMEMBERED);
            after = listed.isEmpty() ? after : Optional.of(listed.getLast());
        }
        return Optional.of(new Orphans(some, count, bytes, forgotten));
    }
}
