package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.config.Durations;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.meta.command.Command.SetOsdState;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Who was heard of when; in the leader's memory only. A new leader judges nobody before a whole timeout has passed since it began to lead.
 * Time is given in nanoseconds of a ticker. Threads: any, under its lock.
 */
final class Heartbeats {
    /** Of fewer disks nobody can say which is the slow one. */
    private static final int MIN_PEERS = 4;

    private record Heard(long atNanos, List<DiskReport> disks) {}

    private final Duration timeout;
    private final Map<OsdId, Heard> heard = new HashMap<>();
    private long leadingSince;
    private boolean leads;

    Heartbeats(Duration timeout) { this.timeout = timeout; }

    /** This node is found to lead. What it heard in an earlier reign counts for nothing; what came since the last {@link #end} is of this one. */
    synchronized void begin(long now) {
        if (leads) {
            heard.clear();
        }
        leadingSince = now;
        leads = true;
    }

    /** This node does not lead. */
    synchronized void end() {
        heard.clear();
        leads = false;
    }

    /** Has everybody who runs had the time to find this leader? */
    synchronized boolean ledForATimeout(long now) {
        return leads && silent(leadingSince, now);
    }

    /** Is it the first time that this leader hears of the OSD? */
    synchronized boolean heard(OsdId osd, List<DiskReport> disks, long now) {
        return heard.put(osd, new Heard(now, disks)) == null;
    }

    /** Has this leader heard of every OSD that the rows have as UP? Before that it knows too little to place anything. */
    synchronized boolean heardOfAll(List<OsdRow> rows) {
        return rows.stream().filter(row -> row.state() == OsdState.UP).allMatch(row -> heard.containsKey(row.id()));
    }

    synchronized Optional<Long> lastSeenMillis(OsdId osd, long now) {
        return Optional.ofNullable(heard.get(osd)).map(one -> (now - one.atNanos()) / 1_000_000);
    }

    /** Those that are UP, and half way to DOWN. */
    synchronized List<OsdId> overdue(List<OsdRow> rows, long now) {
        return rows.stream().filter(row -> leads && row.state() == OsdState.UP).map(OsdRow::id)
                .filter(osd -> now - Optional.ofNullable(heard.get(osd)).map(Heard::atNanos).orElse(leadingSince) > timeout.toNanos() / 2)
                .toList();
    }

    /**
     * Refuses a process at another address than its name has: each of two would call the other's disks AWAY. An OSD that has moved brings disks with it, and is silent
     * at its old address. One whose file was copied, address and all, is told by its host.
     */
    Optional<MutationAnswer> namesake(ClusterMap map, Mutation.RegisterOsd asking, long now) {
        List<DiskId> disks = map.disks().stream().filter(disk -> disk.osd().equals(asking.osd())).map(DiskRow::id).toList();
        boolean stranger = !disks.isEmpty()
                && asking.disks().stream().noneMatch(report -> report.mount().isPresent() && disks.contains(report.disk()));
        boolean otherHost = map.disks().stream()
                .noneMatch(disk -> disk.osd().equals(asking.osd()) && disk.domain().host().equals(asking.domain().host()));
        return map.osd(asking.osd()).filter(row -> {
            boolean runs = row.state() == OsdState.UP && overdue(List.of(row), now).isEmpty();
            return row.address().equals(asking.address()) ? stranger && otherHost && runs : stranger || runs;
        })
                .map(row -> new MutationAnswer.Refused(MetaError.NAME_IN_USE, row.id() + " is at " + row.address() + (stranger
                        ? ", and this process has none of its disks open: mount them, or give this one another name"
                        : ": if it has moved here, this passes within " + Durations.text(timeout.dividedBy(2)))));
    }

    /** In words, with the timeout that it is judged by. */
    String lastHeard(OsdId osd, long now) {
        return lastSeenMillis(osd, now).map(millis -> String.format(Locale.ROOT, "heard of %.1f s ago", millis / 1000.0))
                .orElse("not heard of since this node leads") + "; the heartbeat timeout is " + timeout.toMillis() / 1000.0 + " s";
    }

    /** The last one of each disk, however old. */
    synchronized Map<DiskId, DiskReport> reports() {
        Map<DiskId, DiskReport> reports = new HashMap<>();
        heard.values().forEach(one -> one.disks().forEach(report -> reports.put(report.disk(), report)));
        return reports;
    }

    /** The last one of that disk, by the OSD that its row names. */
    synchronized Optional<DiskReport> report(DiskRow row) {
        return Stream.ofNullable(heard.get(row.osd())).flatMap(one -> one.disks().stream()).filter(report -> report.disk().equals(row.id()))
                .findFirst();
    }

    /** Has a disk that is there told what it lacks? Its row cannot say, and a report of another state may be from before it came back. */
    synchronized boolean compared(DiskRow row) {
        // Drain and undrain set these, whatever the disk has reported.
        boolean mayBeByOrder = row.state() == DiskState.DRAINING || row.state() == DiskState.HEALTHY;
        return report(row).filter(report -> !report.comparing()).map(DiskReport::state)
                .filter(state -> mayBeByOrder ? state.writable() || state == DiskState.FULL : state == row.state()).isPresent();
    }

    /** Disks that are there, and say that they do not know yet what they lack. */
    List<DiskRow> comparing(ClusterMap map) {
        return reports().values().stream().filter(report -> report.comparing() && map.there(report.disk()))
                .flatMap(report -> map.disk(report.disk()).stream()).sorted(Comparator.comparing(DiskRow::osd).thenComparing(DiskRow::path))
                .toList();
    }

    /** Those of OSDs that are not silent. */
    synchronized List<DiskReport> reportsNow(long now) {
        return heard.values().stream().filter(one -> !silent(one.atNanos(), now)).flatMap(one -> one.disks().stream()).toList();
    }

    private boolean silent(long sinceNanos, long now) { return now - sinceNanos > timeout.toNanos(); }

    /** The middle of all disks whose OSDs are not silent; unknown where fewer than four have done enough to say. */
    synchronized DiskPace pace(long now) {
        List<DiskPace> all = reportsNow(now).stream().map(DiskReport::pace).toList();
        return new DiskPace(middle(all.stream().mapToInt(DiskPace::read)), middle(all.stream().mapToInt(DiskPace::sync)));
    }

    private static int middle(IntStream micros) {
        int[] known = micros.filter(one -> one > 0).sorted().toArray();
        return known.length < MIN_PEERS ? 0 : known[(known.length - 1) / 2];
    }

    /** What has to change of the rows. */
    synchronized List<SetOsdState> judge(List<OsdRow> rows, long now) {
        List<SetOsdState> changes = new ArrayList<>();
        for (OsdRow row : rows) {
            Heard last = heard.get(row.id());
            boolean silent = silent(last == null ? leadingSince : last.atNanos(), now);
            if (row.state() == OsdState.UP && silent) {
                changes.add(new SetOsdState(row.id(), OsdState.UP, OsdState.DOWN));
            } else if (row.state() == OsdState.DOWN && last != null && !silent) {
                changes.add(new SetOsdState(row.id(), OsdState.DOWN, OsdState.UP));
            }
        }
        return changes;
    }
}
