package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration was copied, or a replaced host is switched on again: two processes call themselves osd1. */
class NamesakeTest {
    private static final OsdId OSD = new OsdId("osd1");

    @Test
    void anotherAddressIsTakenOnlyWhenTheOneInUseHasFallenSilent(@TempDir Path directory) throws Exception {
        try (NodeFixture nodes = new NodeFixture(); NodeFixture.Node node = nodes.startAlone(directory)) {
            nodes.registerSixDisks(node.address());
            Mutation other = new Mutation.RegisterOsd(OSD, "elsewhere:9200", FailureDomain.ofHost("i"), List.of());

            assertThat(nodes.submit(node.address(), SessionId.NONE, 0, other)).isInstanceOfSatisfying(MutationAnswer.Refused.class,
                    refused -> assertThat(refused.message()).startsWith("osd1 runs at local:osd1: give this one another name"));
            assertThat(nodes.awaitGroups(node.address()).disks()).allMatch(disk -> disk.state() == DiskState.HEALTHY);

            nodes.nanosAhead.set(Duration.ofSeconds(16).toNanos());
            assertThat(nodes.submit(node.address(), SessionId.NONE, 0, other)).isInstanceOf(MutationAnswer.Done.class);
            assertThat(nodes.awaitGroups(node.address()).osd(OSD).orElseThrow().address()).isEqualTo("elsewhere:9200");
        }
    }
}
