package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.config.ByteRate;
import io.objectio.common.config.Durations;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import java.time.Duration;
import java.util.Optional;

/** The line of {@code repair status} that says why repair goes at its speed, or stands still. */
final class RepairReason {
    private RepairReason() {}

    /** waiting: slots that are at rest on a disk that is not there; resting: why, if the leader has judged this map. */
    static String of(MetaReader reader, ClusterMap map, Counts counts, RepairDesk.View view, long waiting,
            Optional<MovePlanning.Resting> resting) {
        RepairSettings settings = reader.repairSettings();
        if (settings.paused()) {
            return "paused by an operator"
                    + (view.findings() > 0 ? ", and " + view.findings() + " shards that were found damaged or absent wait" : "")
                    + "; `objectio-cli repair resume` goes on";
        }
        if (view.workers() == 0) {
            return "no repair manager is in touch with the metadata leader";
        }
        if (view.overdue().isPresent()) {
            RepairLeases.Overdue overdue = view.overdue().get();
            return "repair manager " + overdue.worker() + " does not report; its tasks are taken from it in " + seconds(overdue.left());
        }
        if (view.candidates().isEmpty()) {
            return RepairDesk.queue(reader.countsBy(map)) == 0 && waiting == 0
                    ? nothingMissing(reader, map, view)
                    : noDisk(map, waiting, resting);
        }
        boolean allWait = view.candidates().stream().allMatch(candidate -> view.waiting().containsKey(candidate.work()));
        if (allWait) {
            return standstill(map, counts, view, waiting, resting);
        }
        String limit = settings.bytesPerSecond() > 0 ? "limited by an operator to " + new ByteRate(settings.bytesPerSecond()) + "; " : "";
        return limit + view.pace().orElse("a repair manager is about to take the next task");
    }

    private static String standstill(ClusterMap map, Counts counts, RepairDesk.View view, long waiting,
            Optional<MovePlanning.Resting> resting) {
        Optional<String> lastTry = view.candidates().stream().filter(candidate -> !candidate.lacksDisk()).findFirst()
                .map(candidate -> view.waiting().get(candidate.work()));
        boolean onlyStandIns = view.candidates().stream()
                .allMatch(candidate -> candidate.work() instanceof RepairOrder.Work.Exceptions(var _, int gone) && gone == 0);
        if (onlyStandIns && RepairDesk.queue(counts) == 0 && counts.lost() == 0) {
            return "no shard is missing; some wait on stand-ins until their own disks take them" + lastTry.map(": "::concat).orElse("");
        }
        Optional<String> failed = lastTry.map(cause -> whatFailed(counts) + cause);
        return waiting > 0
                ? noDisk(map, waiting, resting) + failed.map("; of the rest "::concat).orElse("")
                : failed.orElse(
                        "no disk can take what is missing (" + map.writableDisks().size()
                                + " disks take shards): delete objects, or add a disk");
    }

    /** Objects that have too few shards are in no queue, and are tried all the same. */
    private static String whatFailed(Counts counts) {
        return RepairDesk.queue(counts) == 0 && counts.lost() > 0
                ? counts.lost() + " objects have too few shards (`objectio-cli repair lost` names them) and are tried again at growing"
                        + " intervals, at once when a disk is back; the last try: "
                : "the last try failed, tried again later: ";
    }

    private static String nothingMissing(MetaReader reader, ClusterMap map, RepairDesk.View view) {
        int damaged = RepairList.damaged(reader.damagedBlobs(map), map).size();
        if (damaged > 0) {
            return damaged + " shards cannot be made again; `objectio-cli repair list --state unrepairable` names them";
        }
        if (view.findings() == 0 && view.passes().stream().anyMatch(pass -> !pass.done())) {
            return "a pass reads shards and mends what is not good";
        }
        return view.findings() > 0
                ? "looks at shards that were found damaged or absent"
                        + view.findingsRest().map(cause -> "; the last try failed, tried again later: " + cause)
                                .or(() -> view.pace().map(pace -> "; " + pace)).orElse("")
                : "nothing to repair";
    }

    private static String noDisk(ClusterMap map, long slots, Optional<MovePlanning.Resting> resting) {
        long writable = map.writableDisks().size();
        return slots + " slots are on disks that are away or have failed" + (map.pgs().stream().allMatch(pg -> writable < pg.slots().size())
                ? ", and only " + writable + " disks take shards: bring a disk back, replace it or add one"
                : resting.map(why -> atRest(why, writable)).orElse(""));
    }

    private static String atRest(MovePlanning.Resting why, long writable) {
        String noTarget = why.withoutTarget() == 0
                ? ""
                : "; no other disk can take " + why.withoutTarget() + " of them (" + writable
                        + " disks take shards): bring a disk back, replace it or add one";
        return noTarget + why.waitEnds().map(left -> "; a disk that is away may come back, and is waited for " + seconds(left) + " more")
                .orElse("");
    }

    private static String seconds(Duration left) { return Durations.text(Duration.ofSeconds(Math.ceilDiv(left.toNanos(), 1_000_000_000))); }
}
