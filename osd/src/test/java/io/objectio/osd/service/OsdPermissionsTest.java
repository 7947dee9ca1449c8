package io.objectio.osd.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.RpcPeer.Role;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OsdPermissionsTest {
    @Test
    void allDaemonsMayAskWhoAnswersOrTheyWouldTakeThemselvesForCutOff() {
        assertThat(Stream.of(Role.values()).filter(role -> OsdPermissions.allowed(new OsdRequest.Glance(), role)))
                .containsExactly(Role.META, Role.OSD, Role.GATEWAY, Role.REPAIR);
    }
}
