package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What heartbeats that come on time do not tell by themselves. */
class OsdsAsTheyAreTest {
    @TempDir
    Path directory;

    @Test
    void theStatusNamesAnOsdThatIsHeardOfAndCannotBeCalled() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.submit(new Mutation.RegisterOsd(new OsdId("osd2"), "local:mistyped", FailureDomain.ofHost("i"), List.of()));

            assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).alarms().silent())
                    .containsExactly(new OsdId("osd2"));
        }
    }

    @Test
    void anOsdWhoseFileSystemHasGrownIsAskedToRegisterAgain() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            assertThat(isKnownWith(store, (1L << 40) + (1L << 30))).isTrue();
            assertThat(isKnownWith(store, 4L << 40)).isFalse();

            store.submit(new Mutation.RegisterOsd(new OsdId("osd1"), "local:osd1", FailureDomain.ofHost("h"),
                    List.of(NodeFixture.openDisk(new DiskId(1, 0), 4L << 40))));
            assertThat(isKnownWith(store, 4L << 40)).isTrue();
        }
    }

    private static boolean isKnownWith(RepairFixture store, long capacity) throws Exception {
        MetaRequest beat = new MetaRequest.Heartbeat(new OsdId("osd1"), List.of(NodeFixture.openDisk(new DiskId(1, 0), capacity)));
        return ((MetaResponse.HeartbeatSeen) store.ask(beat)).known();
    }

    @Test
    void anotherOsdAtItsAddressDoesNotAnswerForIt() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.submit(new Mutation.RegisterOsd(new OsdId("osd2"), "local:osd1", FailureDomain.ofHost("i"), List.of()));

            assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).alarms().silent())
                    .containsExactly(new OsdId("osd2"));
        }
    }

    @Test
    void theStatusHasWhatScrubsHaveFoundAlsoWhileADiskIsClosed() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            DiskId disk = store.group().slots().getFirst().current();
            for (var said : List.of(List.of(new OsdResponse.WrongBlobs(disk, 2)), List.<OsdResponse.WrongBlobs>of())) {
                store.wrongBlobs = said;
                assertThat(((AdminResponse.ClusterStatus) store.ask(new AdminRequest.GetClusterStatus())).alarms().wrongBlobs())
                        .isEqualTo(2);
            }
        }
    }
}
