package io.objectio.cli.output;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.protocol.admin.AdminResponse.EndingCertificate;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.ClusterStatus;
import io.objectio.protocol.admin.AdminResponse.Disk;
import io.objectio.protocol.admin.AdminResponse.Member;
import io.objectio.protocol.admin.AdminResponse.Osd;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.rpc.memory.MemoryNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Something that is not as it should be, in words and numbers, and what to do about it.
 *
 * @param urgent clients feel it: something cannot be read or written
 */
record Problem(boolean urgent, String what, String next) {
    private static final int SHARDS = 6;
    private static final int SHARDS_TO_WRITE = 5;
    private static final int NODES_NAMED = 10;
    /** Of eight disks that are fuller, seven have no room for what one had. */
    private static final int NEARLY_FULL_PERCENT = 85;
    private static final String MAKE_ROOM = "delete objects, or add a disk: objectio-cli osd disk-init, osd disk-add;"
            + " where others have room: cluster rebalance start";

    /** All that the status shows, the urgent ones first. */
    static List<Problem> of(ClusterStatus status) {
        List<Problem> problems = new ArrayList<>();
        lost(status).ifPresent(problems::add);
        writes(status).ifPresent(problems::add);
        metadata(status.meta(), isStandalone(status), problems);
        alarms(status, problems);
        status.osds().stream().filter(osd -> osd.state() == OsdState.DOWN).map(osd -> down(osd, status)).forEach(problems::add);
        status.disks().stream().filter(disk -> isUp(status, disk)).flatMap(disk -> disk(disk, status).stream()).forEach(problems::add);
        missing(status).ifPresent(problems::add);
        nearlyFull(status).ifPresent(problems::add);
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
        problems.sort(Comparator.comparing(problem -> !problem.urgent()));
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
        status.osds().stream().filter(osd -> alarms.silent().contains(osd.id())).forEach(osd -> problems.add(new Problem(false,
                osd.id() + " has fallen silent at " + osd.address()
                        + "; until its heartbeats stay away and it is DOWN, its shards count as there.",
                "stop nothing else; see whether it runs (systemctl status objectio-osd@" + osd.id()
                        + "), and whether others can call that address")));
        alarms.orphans().ifPresent(why -> problems
                .add(new Problem(false, "Shards that nobody owns keep their space: " + why + ".", "objectio-cli gc status")));
        if (!alarms.ending().isEmpty()) {
            problems.add(certificates(alarms.ending()));
        }
    }

    private static Problem certificates(List<EndingCertificate> ending) {
        String nodes = ending.stream().limit(NODES_NAMED).map(EndingCertificate::node).collect(Collectors.joining(", "));
        return new Problem(false,
                "Certificates end, the first at " + ending.getFirst().at() + ", and their nodes can then make no connection: " + nodes
                        + (ending.size() > NODES_NAMED ? " and " + (ending.size() - NODES_NAMED) + " more." : "."),
                "objectio-cli cluster init as at first, then copy each NODE.pem to its host: docs/operations.md, Certificates");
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

    private static long writable(ClusterStatus status) {
        return status.disks().stream()
                .filter(disk -> disk.state().writable() && isUp(status, disk) && !status.alarms().silent().contains(disk.osd())).count();
    }

    private static Optional<Problem> writes(ClusterStatus status) {
        long disks = writable(status);
        if (disks >= SHARDS) {
            return Optional.empty();
        }
        boolean stopped = disks < SHARDS_TO_WRITE;
        return Optional.of(new Problem(stopped,
                (stopped ? "Writes are refused: " : "Objects are written with five of their six shards: ")
                        + (disks == 1 ? "1 disk takes" : disks + " disks take")
                        + " shards, and an object has six on different disks, five at least.",
                "bring disks back that are away, or add one: objectio-cli osd disk-init, osd disk-add"));
    }

    /** Its OSDs have no address outside its process. */
    private static boolean isStandalone(ClusterStatus status) {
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
                        + "); if its disk hangs or is gone: docs/operations.md, Metadata nodes";
    }

    private static Problem down(Osd osd, ClusterStatus status) {
        return new Problem(false,
                osd.id() + " is DOWN with " + Units.counted(osd.disks(), "disk") + ", last seen " + OsdListView.lastSeen(osd) + ".",
                "start it again (systemctl start objectio-osd@" + osd.id()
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

    private static Optional<Problem> disk(Disk disk, ClusterStatus status) {
        String which = "Disk " + disk.path() + " of " + disk.osd() + " is " + disk.state()
                + (disk.errorText().isEmpty() ? "" : " (" + disk.errorText() + ")");
        if (disk.errorText().equals(DiskReport.COMPARING)) {
            return Optional.of(new Problem(false, which + ": the shards that it lacks are being counted.",
                    "wait; that ends by itself: objectio-cli osd disk-status"));
        }
        if (disk.errorText().equals(DiskReport.OPENING)) {
            return Optional.of(new Problem(false, which + ": its OSD is reading it, all of its log if the index was lost.",
                    "wait; the OSD's log says how far it is. If that stays silent, look at dmesg"));
        }
        if (disk.errorText().equals(DiskReport.BY_TEST)) {
            return Optional.of(new Problem(false, which + ".", "wait; it comes back by itself when the time of test fail-disk is over"));
        }
        if (disk.errorText().equals(DiskReport.READ_ONLY)) {
            return Optional.of(new Problem(false, which + ": its OSD may not write there.",
                    "look at its mount options, its owner and dmesg; if it stays so: docs/operations.md, Rescue a dying disk"));
        }
        if (status.lost() > 0 && (disk.state() == DiskState.FAILED || disk.state() == DiskState.AWAY)) {
            return Optional.of(new Problem(false, which + ".",
                    (disk.state() == DiskState.AWAY ? "mount it again" : "leave it in, repair reads what it still gives")
                            + "; keep it while objects have too few shards, as it may have one that they need"));
        }
        return switch (disk.state()) {
            case HEALTHY, DRAINING -> Optional.empty();
            case SUSPECT -> Optional.of(new Problem(false, which + ": it is used and watched.", disk.errorText().equals(DiskReport.SLOW)
                    ? "objectio-cli osd disk-status -o wide has its times; if it lasts, replace it: objectio-cli osd disk-fail "
                            + disk.osd() + " "
                            + disk.path()
                    : "look at its kernel messages: dmesg"));
            case FULL -> Optional.of(new Problem(false, which + ": it takes no new shards.", disk.errorText().equals(DiskReport.NO_INODES)
                    ? "see df -i; delete large objects, or give it a file system with more: docs/operations.md, File systems"
                    : MAKE_ROOM));
            case AWAY -> Optional.of(new Problem(false, which + ".", "mount it again, and it comes back by itself; or replace it:"
                    + " objectio-cli osd disk-fail " + disk.osd() + " " + disk.path()));
            case FAILED -> Optional.of(new Problem(false, which + ".",
                    "replace it: a new disk at " + disk.path() + ", then objectio-cli osd"
                            + " disk-init and disk-add " + disk.osd() + " " + disk.path() + "; or osd remove " + disk.osd() + " "
                            + disk.path()));
        };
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

    /** Not where a small store lies on a disk that others have filled, and could double. */
    private static Optional<Problem> nearlyFull(ClusterStatus status) {
        record Room(Disk disk, long free, long percent) {}
        // Of all disks, as they may be directories of one file system.
        long stored = status.disks().stream().mapToLong(disk -> disk.usedBytes().orElse(0L)).sum();
        List<Room> little = status.disks().stream().filter(disk -> disk.state().writable() && status.freeBytes().containsKey(disk.id()))
                .map(disk -> {
                    long free = status.freeBytes().getOrDefault(disk.id(), 0L);
                    return new Room(disk, free,
                            disk.capacityBytes().filter(all -> all > 0).map(all -> (all - free) * 100 / all).orElse(0L));
                }).filter(room -> room.percent() >= NEARLY_FULL_PERCENT && room.free() < stored).toList();
        return little.stream().max(Comparator.comparingLong(Room::percent)).map(least -> new Problem(false,
                "Space runs out on " + Units.counted(little.size(), "disk") + ": " + least.disk().path() + " of " + least.disk().osd()
                        + " is " + least.percent() + "% full, " + Units.bytes(least.free())
                        + " are free. The shards of a lost disk may find no room.",
                MAKE_ROOM));
    }

    /** What is no problem, and worth a line. */
    static List<String> notes(ClusterStatus status) {
        long draining = status.disks().stream().filter(disk -> disk.state() == DiskState.DRAINING).count();
        List<String> notes = new ArrayList<>();
        if (draining > 0) {
            notes.add("Being emptied: " + Units.counted(draining, "disk") + ", see objectio-cli osd drain-status");
        }
        if (status.crowdedGroups() > 0) {
            notes.add("Shards of " + Units.counted(status.crowdedGroups(), "group")
                    + " share hosts or racks without need; to spread them: objectio-cli cluster rebalance start");
        }
        return notes;
    }

    Fields json() { return new Fields().put("urgent", urgent).put("what", what).put("next", next); }
}
