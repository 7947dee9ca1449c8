package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogStateMachineTest {
    private static final LogPosition SNAPSHOT = new LogPosition(2, 0);

    @TempDir
    Path directory;

    @Test
    @DisplayName("S52: the members that are told beside a snapshot are not taken for the entry behind it")
    void theConfigurationBesideASnapshotIsNoEntry() throws Exception {
        List<String> faults = new CopyOnWriteArrayList<>();
        ClusterId cluster = new ClusterId(1, 1);
        Identity identity = new Identity(cluster, new NodeId("meta2"), new Invitation(cluster, new UUID(1, 1), 1, 1), true);
        RaftConfigurationProto members = RaftConfigurationProto.getDefaultInstance();
        try (MemberFolder folder = MemberFolder.open(directory);
                GuardKeeper guard = new GuardKeeper(folder.guardFile(), Guard.initial(identity), (what, _) -> faults.add(what),
                        Ticker.system())) {
            StateFolder<Long> states = new StateFolder<>(folder, List.of(),
                    new TestState.Opener());
            ReplicatedState<Long> state = states.create();
            state.apply(List.of(new LogEntry.Marker(SNAPSHOT)));
            try (LogStateMachine<Long> machine = new LogStateMachine<>("meta2", states, state, guard, (what, _) -> faults.add(what),
                    () -> {})) {
                machine.initialize(unused(RaftServer.class), RaftGroupId.randomId(), unused(RaftStorage.class));
                assertThat(CompletableFuture.runAsync(() -> machine.notifyConfigurationChanged(0, 1, members)))
                        .succeedsWithin(Duration.ofSeconds(20));
                assertThat(state.applied()).isEqualTo(SNAPSHOT);
                machine.notifyConfigurationChanged(3, 1, members);
                assertThat(state.applied()).isEqualTo(new LogPosition(3, 1));
            }
        }
        assertThat(faults).isEmpty();
    }

    /** Ratis wants them, and only the server's name and the index of its members are asked for. */
    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (_, method, _) -> switch (method.getName()) {
            case "getId" -> RaftPeerId.valueOf("meta2");
            case "getDivision", "getRaftConf" -> unused(method.getReturnType());
            case "getLogEntryIndex" -> 1L;
            default -> throw new AssertionError(method);
        }));
    }
}
