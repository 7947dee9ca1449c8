package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheEvictionTest {
    private static final String NAME = "evicting";

    @TempDir
    Path directory;

    @Test
    @DisplayName("A stop cannot deadlock: when the close of the log asks for its lock, no eviction is left that could queue behind it")
    void endsBeforeTheLogIsClosed() throws Exception {
        RaftMemberConfig.Peer self = Members.peer(NAME);
        Members.Member member = Members.start(
                Members.config(directory, self, new RaftMemberConfig.Begin.AsGroup(List.of(self), Optional.empty()), RaftTimeouts.DEFAULT));
        member.awaitReady();
        RaftLogBase log = (RaftLogBase) member.raft().running().server().getDivision(RaftGroupId.valueOf(member.raft().self().group()))
                .getRaftLog();
        Thread eviction = threadIn("AwaitToRun$RunnableImpl", "run").orElseThrow();
        FutureTask<Void> close = new FutureTask<>(() -> {
            member.close();
            return null;
        });

        try (var _ = log.writeLock()) {
            Thread.ofPlatform().daemon().start(close);
            Members.await("the close waits for the lock", () -> threadIn("SegmentedRaftLog", "close").isPresent());

            assertThat(eviction.isAlive()).isFalse();
        } finally {
            close.get(20, TimeUnit.SECONDS);
        }
        assertThat(member.faults()).isEmpty();
    }

    private static Optional<Thread> threadIn(String type, String method) {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().startsWith(NAME + "@"))
                .filter(thread -> Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().endsWith(type) && frame.getMethodName().equals(method)))
                .findFirst();
    }
}
