package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.DrainPlanner;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.state.Counts;
import io.objectio.protocol.admin.AdminResponse.StopCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what clients would feel without some parts of the cluster. A host is its OSDs and the metadata nodes at the same address, as far as addresses tell
 * hosts apart. Pure.
 *
 * @param counts   what is missing, judged by a map
 * @param comparing disks that may lack shards which count as there
 * @param silentMillis after which a member counts as down
 */
record StopAdvisor(ClusterMap map, List<GroupStatus.Member> members, Set<String> gateways, Function<ClusterMap, Counts> counts,
        List<DiskRow> comparing, MoveTargets.Sizes sizes, long silentMillis) {
    /** The first that nothing is called: an answer for the others alone would be one to another question. */
    Optional<String> unknown(List<String> targets) {
        return targets.stream().filter(target -> parts(List.of(target)).isEmpty()).findFirst();
    }

    /** Without all of them at once. */
    StopCheck check(List<String> targets) {
        Set<OsdId> osds = osds(targets);
        List<GroupStatus.Member> meta = members(targets);
        List<String> effects = new ArrayList<>();
        boolean ok = osds.isEmpty() || withoutOsds(osds, effects);
        ok &= meta.isEmpty() || withoutMembers(meta, effects);
        ok &= targets.stream().noneMatch(gateways::contains) || withoutGateways(targets, effects);
        if (!disksIn(targets).isEmpty()) {
            effects.add("Gateways there are not known, nor metadata nodes at an address that no OSD has: name them too");
        }
        return new StopCheck(String.join(", ", targets), String.join(", ", parts(targets)), ok, effects);
    }

    private List<String> parts(List<String> targets) {
        return Stream.of(osds(targets).stream().map(OsdId::name).sorted(), members(targets).stream().map(GroupStatus.Member::node),
                gateways.stream().filter(targets::contains).sorted()).flatMap(names -> names).toList();
    }

    /** Those of the hosts, racks and datacenters that are named. */
    private List<DiskRow> disksIn(List<String> targets) {
        return map.disks().stream().filter(disk -> DomainLevel.HOST.of(disk).stream().anyMatch(targets::contains)).toList();
    }

    private Set<OsdId> osds(List<String> targets) {
        return Stream.concat(disksIn(targets).stream().map(DiskRow::osd),
                map.osds().stream().map(OsdRow::id).filter(osd -> targets.contains(osd.name()))).collect(Collectors.toSet());
    }

    private List<GroupStatus.Member> members(List<String> targets) {
        Set<String> hosts = new HashSet<>();
        for (DiskRow disk : disksIn(targets)) {
            hosts.add(disk.domain().host());
            map.osd(disk.osd()).map(osd -> hostOf(osd.address()))
                    .filter(address -> !address.startsWith("127.") && !address.equals("localhost") && !address.equals("local"))
                    .ifPresent(hosts::add);
        }
        return members.stream().filter(member -> targets.contains(member.node()) || hosts.contains(hostOf(member.rpcAddress()))).toList();
    }

    private static String hostOf(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    private boolean withoutOsds(Set<OsdId> osds, List<String> effects) {
        Counts now = counts.apply(map);
        Counts after = counts.apply(map.withDisks(disk -> osds.contains(disk.osd())
                ? disk.withState(DiskState.AWAY)
                : disk));
        long lost = after.lost() - now.lost();
        List<DiskRow> doubted = comparing.stream().filter(disk -> !osds.contains(disk.osd())).toList();
        long atStake = doubted.isEmpty()
                ? lost
                : counts.apply(
                        map.withDisks(disk -> osds.contains(disk.osd()) || doubted.contains(disk) ? disk.withState(DiskState.AWAY) : disk))
                        .lost() - now.lost();
        if (lost > 0) {
            effects.add(String.format(Locale.ROOT, "Reads: %,d objects could not be read until it is back", lost));
        } else if (atStake > 0) {
            effects.add(
                    String.format(Locale.ROOT, "Reads: %,d objects would need disks that are still being compared, as %s %s; wait for that",
                            atStake, doubted.getFirst().osd(), doubted.getFirst().path()));
        } else {
            int worst = after.missing().size() - 1;
            while (worst > 0 && after.missing().get(worst) == 0) {
                worst--;
            }
            int spares = after.missing().size() - 1 - worst;
            effects.add("Reads go on: " + (worst == 0
                    ? "no object has a shard there"
                    : "up to " + worst + " shards of an object would be missing, and " + (spares == 0 ? "no" : spares)
                            + " more could be lost"));
        }
        LayoutCheck.Outcome disks = new LayoutCheck(map, CodingScheme.RS_4_2, _ -> 0).without(disk -> osds.contains(disk.osd()));
        effects.add(
                (disks.writes() ? "Writes go on: " : "Writes stop until it is back: ") + disks.disksLeft() + " disks would take shards, "
                        + disks.disksNeeded() + " are needed");
        space(osds).ifPresent(effects::add);
        return atStake <= 0 && disks.writes();
    }

    /** No reason to say no: a restart ends long before a disk is full. */
    private Optional<String> space(Set<OsdId> osds) {
        Set<DiskId> leaving = map.disks().stream().filter(disk -> osds.contains(disk.osd())).map(DiskRow::id).collect(Collectors.toSet());
        List<DrainPlanner.Move> moves = DrainPlanner.plan(
                map.withDisks(disk -> leaving.contains(disk.id()) ? disk.withState(DiskState.FAILED) : disk), leaving, sizes::room,
                sizes.slotBytes());
        long all = moves.stream().map(DrainPlanner.Move::pg).mapToLong(sizes.slotBytes()).sum();
        long tooMuch = moves.stream().filter(move -> move.to().isPresent() && !move.fits()).map(DrainPlanner.Move::pg)
                .mapToLong(sizes.slotBytes()).sum();
        return tooMuch == 0
                ? Optional.empty()
                : Optional.of("Space runs out if it stays away: its shards are made anew on the other disks, which lack room for "
                        + Math.ceilDiv(100 * tooMuch, all) + " % of them and would get FULL. Before a long stop: repair pause");
    }

    private boolean withoutMembers(List<GroupStatus.Member> stopped, List<String> effects) {
        long left = members.stream().filter(member -> member.silentMillis() <= silentMillis && !stopped.contains(member)).count();
        int majority = members.size() / 2 + 1;
        boolean goesOn = left >= majority;
        effects.add((goesOn ? "Metadata goes on: " : "Everything stops until it is back: ") + left + " of " + members.size()
                + " metadata nodes would be left, and a majority is " + majority
                + (goesOn && stopped.stream().anyMatch(GroupStatus.Member::leader) ? "; another one leads after a moment" : ""));
        return goesOn;
    }

    private boolean withoutGateways(List<String> targets, List<String> effects) {
        long others = gateways.stream().filter(name -> !targets.contains(name)).count();
        effects.add(others > 0
                ? others + " other gateways serve: clients go on as far as a balancer or their own list leads them there"
                : "No other gateway is left: no client would be served");
        return others > 0;
    }
}
