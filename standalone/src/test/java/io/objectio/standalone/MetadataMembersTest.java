package io.objectio.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MetadataMembersTest {
    private final CompletableFuture<Void> stopped = CompletableFuture.failedFuture(new IllegalStateException("closed before it was ready"));
    private final CompletableFuture<Void> other = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = MetadataMembers.firstReady(List.of(stopped, other));

    @Test
    @DisplayName("S2: a member that is stopped before there is a leader does not end the start")
    void waitsForTheOthers() {
        assertThat(ready).isNotDone();
        other.complete(null);
        assertThat(ready).isCompleted();
    }

    @Test
    void missingMembersAreBlamedOnlyWhereNobodyLeads() {
        List<Path> missing = List.of(Path.of("/d2/metadata"), Path.of("/d4/metadata"));

        assertThat(MetadataMembers.whyNotReady(false, missing).orElseThrow()).contains("/d2/metadata", "/d4/metadata", "Bring one");
        assertThat(MetadataMembers.whyNotReady(true, missing)).isEmpty();
        assertThat(MetadataMembers.whyNotReady(false, List.of())).isEmpty();
    }

    @Test
    void failsWhenNoneIsLeft() {
        other.completeExceptionally(new IllegalStateException("closed, too"));
        assertThat(ready).isCompletedExceptionally();
    }
}
