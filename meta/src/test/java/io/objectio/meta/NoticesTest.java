package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Noticed;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticesTest {
    private static final Instant END = Instant.parse("2032-01-01T00:00:00Z");

    @Test
    void theStatusNamesNodesOfEveryRoleForAsLongAsTheySaySo(@TempDir Path directory) throws Exception {
        try (NodeFixture nodes = new NodeFixture(); NodeFixture.Node meta = nodes.startAlone(directory)) {
            tell(nodes, meta, RpcPeer.Role.OSD, "osd1", END);
            tell(nodes, meta, RpcPeer.Role.REPAIR, "repair1", END);
            tell(nodes, meta, RpcPeer.Role.GATEWAY, "gateway1", END);
            tell(nodes, meta, RpcPeer.Role.META, "meta2", END);
            assertThat(ending(nodes, meta)).extracting(Noticed::node).containsExactly("gateway1", "meta2", "osd1", "repair1");

            nodes.nanosAhead.addAndGet(Duration.ofSeconds(16).toNanos());
            tell(nodes, meta, RpcPeer.Role.OSD, "osd1", END);
            assertThat(ending(nodes, meta)).containsExactly(new Noticed(RpcPeer.Role.OSD, "osd1", new MetaRequest.CertificateEnds(END)));
        }
    }

    @Test
    void aGatewayIsNamedForTheOsdsThatAnswerTheLeaderUntilItTakesThatBack(@TempDir Path directory) throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            OsdId answering = new OsdId("osd1");
            OsdId silent = new OsdId("osd2");
            store.submit(new Mutation.RegisterOsd(silent, "local:mistyped", FailureDomain.ofHost("i"), List.of()));

            MetaRequest notice = new MetaRequest.CannotCall(List.of(answering, silent, new OsdId("removed")));
            store.ask(notice);
            assertThat(cutOff(store)).as("osd1 has only just started").isEmpty();

            store.nodes.nanosAhead.addAndGet(Duration.ofSeconds(16).toNanos());
            store.ask(new MetaRequest.Heartbeat(answering, List.of()));
            store.ask(notice);
            assertThat(cutOff(store))
                    .containsExactly(new Noticed(RpcPeer.Role.GATEWAY, "gateway1", new MetaRequest.CannotCall(List.of(answering))));

            store.ask(new MetaRequest.CannotCall(List.of()));
            assertThat(cutOff(store)).isEmpty();
        }
    }

    private static List<Noticed> cutOff(RepairFixture store) throws Exception {
        return ((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).alarms().notices();
    }

    private static void tell(NodeFixture nodes, NodeFixture.Node meta, RpcPeer.Role role, String name, Instant end) throws Exception {
        try (Rpc node = nodes.rpc(role, name)) {
            assertThat(node.call(meta.address(), new MetaRequest.CertificateEnds(end), Duration.ofSeconds(20)).get())
                    .isEqualTo(new MetaResponse.Noted());
        }
    }

    private static List<Noticed> ending(NodeFixture nodes, NodeFixture.Node meta) throws Exception {
        return ((AdminResponse.ClusterStatus) nodes.ask(meta.address(), new AdminRequest.GetClusterStatus())).alarms().notices();
    }
}
