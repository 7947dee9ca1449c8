package io.objectio.cli.output;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.Member;
import io.objectio.protocol.admin.AdminResponse.Osd;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that is not as it should be, in words and numbers, and what to do about it.
 *
 * @param urgent clients feel it: something cannot be read or written
 */
record Problem(boolean urgent, String what, String next) {
    private static final int SHARDS = 6;
    static final int SHARDS_TO_WRITE = 5;
    private static final String OSD_OF_STANDALONE = "after test fail-osd it comes back by itself; else look at the store's log, and restart the store";

    /** All that the status shows, in this order: what may be the cause of the rest, what is urgent, the others. */
    static List<Problem> of(ClusterStatus status) {
        List<Problem> problems = new ArrayList<>();
        lost(status).ifPresent(problems::add);
        if (allSilent(status) && writableWhereUp(status).count() >= SHARDS_TO_WRITE) {
            problems.add(noOsdAnswers(status));
        } else {
            writes(status).ifPresent(problems::add);
            status.osds().stream().filter(osd -> status.alarms().silent().contains(osd.id())).map(osd -> silent(osd, status))
                    .forEach(problems::add);
        }
        metadata(status.meta(), isStandalone(status), problems);
        alarms(status, problems);
        status.osds().stream().filter(osd -> osd.state() == OsdState.DOWN).map(osd -> down(osd, status)).forEach(problems::add);
        status.disks().stream().filter(disk -> isUp(status, disk)).flatMap(disk -> DiskProblems.of(disk, status).stream())
                .forEach(problems::add);
        missing(status).ifPresent(problems::add);
        DiskProblems.nearlyFull(status).ifPresent(problems::add);
        if (status.exposed() > 0) {
            problems.add(new Problem(false,
                    "Too many shards of " + objects(status.exposed(), status)
                            + " share a host, rack or datacenter: without it there would be too few to read.",
                    "repair spreads them as soon as other disks take shards: objectio-cli repair status; before you stop anything: cluster ok-to-stop"));
        }
        if (status.repairPaused()) {
            problems.add(new Problem(false, "Repair is paused: shards that are lost are not made anew.", "objectio-cli repair resume"));
        }
        if (status.noRepairManager()) {
            problems.add(new Problem(false,
                    "No repair manager is in touch with the metadata leader: shards that are lost are not made anew.",
                    isStandalone(status) ? "look at the store's log" : "start one (systemctl start objectio-repair), or look at its log"));
        }
        status.removalStopped().ifPresent(why -> problems.add(new Problem(false,
                "Nothing is removed, and deleted objects keep their space: " + why + ".",
                "objectio-cli gc status; unless it is a clock, and where verify --full finds nothing wrong: objectio-cli gc resume")));
        List<Problem> causes = NoticeProblems.causes(status);
        problems.sort(Comparator.comparing((Problem problem) -> !causes.contains(problem)).thenComparing(problem -> !problem.urgent()));
        return problems;
    }

    private static void alarms(ClusterStatus status, List<Problem> problems) {
        AdminResponse.Alarms alarms = status.alarms();
        if (alarms.noGateway()) {
            problems.add(new Problem(true, "No gateway is in touch with the metadata: no client is served.",
                    isStandalone(status) ? "look at the store's log" : "start one (systemctl start objectio-gateway), or look at its log"));
        }
        if (alarms.wrongBlobs() > 0) {
            problems.add(new Problem(true, "A scrub has found " + Units.counted(alarms.wrongBlobs(), "blob")
                    + " to be other than what was written, which no repair can mend.",
                    "objectio-cli scrub status; the OSDs' logs name them, keep those"));
        }
        alarms.orphans().ifPresent(why -> problems
                .add(new Problem(false, "Shards that nobody owns keep their space: " + why + ".", "objectio-cli gc status")));
        problems.addAll(NoticeProblems.of(status));
    }

    private static Problem silent(Osd osd, ClusterStatus status) {
        return new Problem(false,
                osd.id() + " has fallen silent at " + osd.address()
                        + "; until its heartbeats stay away and it is DOWN, its shards count as there.",
                isStandalone(status)
                        ? OSD_OF_STANDALONE
                        : "stop nothing else; see whether it runs (systemctl status objectio-osd@" + osd.id()
                                + "), and whether others can call that address");
    }

    private static boolean allSilent(ClusterStatus status) {
        int silent = status.alarms().silent().size();
        return silent > 1 && !isStandalone(status) && silent == status.osds().stream().filter(osd -> osd.state() == OsdState.UP).count();
    }

    /** Only the leader has asked them, and it cannot tell their fault from its own. */
    private static Problem noOsdAnswers(ClusterStatus status) {
        return new Problem(true,
                "None of the " + status.alarms().silent().size() + " OSDs that are UP answers the metadata leader"
                        + status.meta().leader().map(leader -> ", " + leader).orElse("")
                        + ": unless the fault is the leader's own, nothing can be read or written.",
                "see whether they run; if clients are served, look at the leader's log, routes and limit of open files"
                        + (status.meta().members().stream().anyMatch(member -> member.healthy() && !member.leader())
                                ? ", and until then: objectio-cli meta transfer-leader"
                                : ""));
    }

    /** Urgent, and not only by the word of a leader that may be at fault itself, or for a stuck thread that clients may not need. */
    boolean surelyFelt(ClusterStatus status) {
        return urgent && !equals(noOsdAnswers(status)) && !NoticeProblems.causes(status).contains(this);
    }

    /** Redundancy is counted by blobs and their owners, so a large object counts once for each of its parts. */
    static boolean countsParts(ClusterStatus status) {
        return status.missing().stream().mapToLong(Long::longValue).sum() + status.lost() > status.objects();
    }

    private static String objects(long count, ClusterStatus status) {
        return Units.counted(count, "object") + (!countsParts(status) ? "" : count == 1 ? " or part of one" : " or parts of objects");
    }

    private static boolean isUp(ClusterStatus status, Disk disk) {
        return status.osds().stream().anyMatch(osd -> osd.id().equals(disk.osd()) && osd.state() == OsdState.UP);
    }

    private static Optional<Problem> lost(ClusterStatus status) {
        return status.lost() == 0
                ? Optional.empty()
                : Optional.of(new Problem(true, "Too few shards are left to read " + objects(status.lost(), status) + ".",
                        "bring disks and OSDs back that are away, before anything else; which objects: objectio-cli repair lost"));
    }

    private static long writable(ClusterStatus status) { return takingShards(status).count(); }

    static Stream<Disk> takingShards(ClusterStatus status) {
        return writableWhereUp(status).filter(disk -> !status.alarms().silent().contains(disk.osd()));
    }

    private static Stream<Disk> writableWhereUp(ClusterStatus status) {
        return status.disks().stream().filter(disk -> disk.state().writable() && isUp(status, disk));
    }

    private static Optional<Problem> writes(ClusterStatus status) {
        long disks = writable(status);
        if (disks >= SHARDS) {
            return Optional.empty();
        }
        boolean stopped = disks < SHARDS_TO_WRITE;
        long full = status.disks().stream().filter(disk -> disk.state() == DiskState.FULL && isUp(status, disk)).count();
        return Optional.of(new Problem(stopped,
                (stopped ? "Writes are refused: " : "Objects are written with five of their six shards: ")
                        + (disks == 1 ? "1 disk takes" : disks + " disks take")
                        + " shards, and an object has six on different disks, five at least.",
                disks + full >= SHARDS
                        ? DiskProblems.MAKE_ROOM
                        : "bring disks back that are away, or add one: objectio-cli osd disk-init, osd disk-add"));
    }

    /** Its OSDs have no address outside its process. */
    static boolean isStandalone(ClusterStatus status) {
        return status.osds().stream().anyMatch(osd -> osd.address().startsWith(MemoryNetwork.SCHEME));
    }

    private static void metadata(AdminResponse.MetaStatus meta, boolean standalone, List<Problem> problems) {
        if (meta.leader().isEmpty()) {
            problems.add(new Problem(true, "The metadata has no leader: nothing can be looked up or written.", "objectio-cli meta status"));
        }
        int members = meta.members().size();
        long healthy = meta.members().stream().filter(Member::healthy).count();
        long spare = healthy - (members / 2 + 1);
        meta.syncing()
                .forEach(node -> problems
                        .add(new Problem(spare < 0, "Metadata node " + node + " is getting its copy, and does not count until it has all.",
                                "let it and the leader run, or it begins again: objectio-cli meta status")));
        for (Member member : meta.members()) {
            if (!member.healthy() && member.leader()) {
                problems.add(
                        new Problem(true, "Metadata node " + member.name() + " leads and cannot write its log: nothing can be written.",
                                "its disk hangs; look at the kernel's messages: dmesg"));
            } else if (!member.healthy() && !meta.syncing().contains(member.name())) {
                problems.add(new Problem(spare < 0, "Metadata node " + member.name() + " is down"
                        + member.lastSeenMillis().map(millis -> ", last seen " + Units.largest(millis) + " ago").orElse("") + ": " + healthy
                        + " of " + members + " are left, and "
                        + (spare < 0 ? "nothing can be written." : (spare == 0 ? "none" : spare) + " of them may be lost."),
                        bringBack(member, standalone)));
            } else if (member.diverged().isPresent()) {
                problems.add(new Problem(member.leader(), "Metadata node " + member.name() + " " + member.diverged().get()
                        + (member.leader() ? "; it leads, and clients get no answers, or may get wrong ones." : "."),
                        (meta.members().stream().filter(other -> other.healthy() && other.diverged().isEmpty()).count() > members / 2
                                ? "make it anew, and keep its folder"
                                : "make none anew yet; bring back those that are down") + ": docs/operations.md, Metadata nodes"));
            } else if (member.damage().isPresent()) {
                problems.add(new Problem(false,
                        "Metadata node " + member.name() + " is damaged, and stops when it needs those rows: " + member.damage().get()
                                + ".",
                        (standalone ? "the store makes it anew by itself while all others are well; if they are not" : "make it anew")
                                + ": docs/operations.md, Metadata nodes"));
            }
        }
    }

    private static String bringBack(Member member, boolean standalone) {
        return standalone
                ? "see whether its disk hangs or is gone: objectio-cli osd disk-status; the store makes the node anew on another disk by itself"
                : "start it again (systemctl start objectio-meta@" + member.name()
                        + "); if it runs, look at the network to it; if its disk hangs or is gone: docs/operations.md, Metadata nodes";
    }

    private static Problem down(Osd osd, ClusterStatus status) {
        return new Problem(false,
                osd.id() + " is DOWN with " + Units.counted(osd.disks(), "disk") + ", last seen " + OsdListView.lastSeen(osd) + ".",
                isStandalone(status)
                        ? OSD_OF_STANDALONE
                        : "start it again (systemctl start objectio-osd@" + osd.id()
                                + "); if it never comes back, its shards are made anew " + whenRepaired(status)
                                + ": repair status, then osd remove " + osd.id());
    }

    private static String whenRepaired(ClusterStatus status) {
        if (status.repairPaused()) {
            return "after repair resume";
        }
        if (status.noRepairManager()) {
            return "once a repair manager runs";
        }
        return writable(status) < SHARDS ? "as far as there are disks to take them" : "by themselves";
    }

    private static Optional<Problem> missing(ClusterStatus status) {
        long lacking = status.missing().stream().skip(1).mapToLong(Long::longValue).sum();
        return lacking == 0
                ? Optional.empty()
                : Optional.of(new Problem(false,
                        "Shards of " + objects(lacking, status) + " are missing; " + (status.lost() > 0 ? "these" : "everything")
                                + " can be read.",
                        "they are rebuilt " + whenRepaired(status) + ": objectio-cli repair status --watch"));
    }

    /** What is no problem, and worth a line. */
    static List<String> notes(ClusterStatus status) {
        long draining = status.disks().stream().filter(disk -> disk.state() == DiskState.DRAINING).count();
        List<String> notes = new ArrayList<>();
        if (draining > 0) {
            notes.add("Being emptied: " + Units.counted(draining, "disk") + ", see objectio-cli osd drain-status");
        }
        if (status.crowding().displaced() > 0) {
            notes.add("Shards of " + Units.counted(status.crowding().displaced(), "group")
                    + " share hosts or racks since disks were out; repair spreads them again, to disks that have been well for a while");
        }
        if (status.crowding().crowded() > 0) {
            notes.add("Shards of " + Units.counted(status.crowding().crowded(), "group")
                    + " share hosts or racks without need; to spread them: objectio-cli cluster rebalance start");
        }
        if (status.meta().members().size() < 3 && !isStandalone(status)) {
            notes.add("The metadata has " + Units.counted(status.meta().members().size(), "node")
                    + " and stops with the loss of one; three go on: docs/operations.md, Metadata nodes");
        }
        return notes;
    }

    Fields json() { return new Fields().put("urgent", urgent).put("what", what).put("next", next); }
}
