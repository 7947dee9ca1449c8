package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcPeer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where disks stand and what the cluster can do without. Any thread. */
final class TopologyAdmin {
    static final CodingScheme SCHEME = CodingScheme.RS_4_2;

    private final MetaLog metaLog;
    private final StateCache cache;
    private final RepairDesk desk;
    private final Heartbeats heartbeats;
    private final long memberSilentMillis;

    /** memberSilentMillis: after which a metadata node counts as down. */
    TopologyAdmin(MetaLog metaLog, StateCache cache, RepairDesk desk, Heartbeats heartbeats, long memberSilentMillis) {
        this.metaLog = metaLog;
        this.cache = cache;
        this.desk = desk;
        this.heartbeats = heartbeats;
        this.memberSilentMillis = memberSilentMillis;
    }

    Message topology(MetaReader reader) {
        ClusterMap map = cache.map(reader);
        return new AdminResponse.TopologyIs(map.osds(),
                map.disks().stream().filter(disk -> Superseded.by(map, disk).isEmpty()).toList(),
                survival(new LayoutCheck(map, SCHEME, reader.spread(map).holdings(reader.damagedBlobs(map, desk.openFindings(reader))))));
    }

    static AdminResponse.Survival survival(LayoutCheck check) {
        return new AdminResponse.Survival(check.spares(), check.levels(), check.obstacle());
    }

    /** Those that have a session. */
    static Set<String> gateways(MetaReader reader) {
        return reader.openSessions().stream().filter(session -> session.role() == RpcPeer.Role.GATEWAY)
                .map(MetaReader.OpenSession::owner).collect(Collectors.toSet());
    }

    Message check(MetaReader reader, List<String> targets, RollCall roll) {
        ClusterMap map = cache.map(reader).withDisks(roll::judged);
        Set<String> gateways = gateways(reader);
        var members = metaLog.member().status().members();
        var findings = desk.openFindings(reader);
        var sizes = new MoveTargets.Sizes(CapacityPlanning.room(heartbeats.reports()), reader.slotBytes(map));
        StopAdvisor advisor = new StopAdvisor(map, members, gateways, judged -> reader.health(judged, findings), heartbeats.comparing(map),
                sizes, memberSilentMillis);
        return advisor.unknown(targets)
                .<Message>map(target -> new MetaResponse.Failed(MetaError.NO_SUCH_OSD, "nothing here is called '" + target + "'. OSDs: "
                        + names(map.osds().stream().map(osd -> osd.id().name())) + "; hosts: "
                        + names(map.disks().stream().map(disk -> disk.domain().host())) + "; racks: "
                        + names(map.disks().stream().map(disk -> disk.domain().rack())) + "; datacenters: "
                        + names(map.disks().stream().map(disk -> disk.domain().datacenter())) + "; metadata nodes: "
                        + names(members.stream().map(member -> member.node())) + "; gateways: " + names(gateways.stream())))
                .orElseGet(() -> withSilent(advisor.check(targets), roll));
    }

    private static AdminResponse.StopCheck withSilent(AdminResponse.StopCheck check, RollCall roll) {
        Stream<String> silent = roll.silent().stream().sorted().map(osd -> osd + " does not answer, and is counted as stopped");
        return new AdminResponse.StopCheck(check.target(), check.parts(), check.ok(),
                Stream.concat(silent, check.effects().stream()).toList());
    }

    private static String names(Stream<String> names) { return names.distinct().sorted().collect(Collectors.joining(", ")); }
}
