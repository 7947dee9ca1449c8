package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration was copied, or a replaced host is switched on again: two processes call themselves osd1. */
class NamesakeTest {
    private static final OsdId OSD = new OsdId("osd1");

    private final NodeFixture nodes = new NodeFixture();
    private NodeFixture.Node node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = nodes.startAlone(directory);
        nodes.registerSixDisks(node.address());
        nodes.awaitGroups(node.address());
    }

    @AfterEach
    void close() throws Exception {
        node.close();
        nodes.close();
    }

    private String refusalOfOneWith(DiskId disk) throws Exception { return refusalOf("elsewhere:9200", "i", disk); }

    private String refusalOf(String address, String host, DiskId disk) throws Exception {
        DiskReport open = NodeFixture.openDisk(disk, 1L << 40);
        Mutation register = new Mutation.RegisterOsd(OSD, address, FailureDomain.ofHost(host), List.of(open));
        return nodes.submit(node.address(), SessionId.NONE, 0, register) instanceof MutationAnswer.Refused refused ? refused.message() : "";
    }

    @Test
    void anOsdThatHasMovedIsTakenOnceItsOldAddressIsSilent() throws Exception {
        assertThat(refusalOfOneWith(new DiskId(1, 0))).isEqualTo("osd1 is at local:osd1: if it has moved here, this passes within 15s");
        assertThat(nodes.awaitGroups(node.address()).disks()).allMatch(disk -> disk.state() == DiskState.HEALTHY);

        nodes.nanosAhead.set(Duration.ofSeconds(16).toNanos());
        assertThat(refusalOfOneWith(new DiskId(1, 0))).isEmpty();
        assertThat(nodes.awaitGroups(node.address()).osd(OSD).orElseThrow().address()).isEqualTo("elsewhere:9200");
    }

    @Test
    void oneWithOtherDisksDoesNotTakeTheNameWhileTheRealOneRestarts() throws Exception {
        nodes.nanosAhead.set(Duration.ofSeconds(16).toNanos());
        assertThat(refusalOfOneWith(new DiskId(2, 0))).endsWith("give this one another name");
    }

    @Test
    void aCopiedAddressDoesNotMakeItTheSameOsd() throws Exception {
        assertThat(refusalOf("local:osd1", "i", new DiskId(2, 0))).endsWith("give this one another name");
        assertThat(refusalOf("local:osd1", "h", new DiskId(2, 0))).as("its disks were replaced").isEmpty();
    }
}
