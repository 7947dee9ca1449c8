package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.store.RowView;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The row of a condemned blob stays as long as a gateway's session, and words about its shards may still come. */
class CondemnedBlobTest extends SlotFixture {
    @BeforeEach
    void condemnTheFirst() {
        driver.delete(bucket, "first");
        driver.finishTasks();
        driver.lead(new Command.CondemnBlobs(Duration.ZERO, driver.reading(reader -> reader.garbage(Instant.EPOCH, 1))));
        assertThat(condemned(1)).containsExactly(first);
    }

    @Test
    @DisplayName("D7: a shard that a scrub finds damaged just before it is deleted leaves no row behind")
    void itsLostShardsGetNoRow() {
        lost(first, A);
        assertNoExceptionRow();
        assertThat(missing()).containsExactly(1L, 0L, 0L);
    }

    @Test
    void itsShardsGetNoNewPlace() { assertStale(driver.submitWithout(new Mutation.ShardReplaced(placed(first, B), A))); }

    @Test
    void aMovePassesItWithoutARow() {
        begin(B);
        advance(Optional.empty(), second, second);
        end();
        assertNoExceptionRow();
    }

    @Test
    void whatAReaderFoundOfItIsNoDamage() {
        List<Finding> findings = Stream.of(first, second).map(blob -> new Finding(shard(blob), A, Finding.Kind.CORRUPT)).toList();
        List<DamagedBlob> damaged = driver.reading(reader -> reader.damagedBlobs(reader.map(), findings));
        assertThat(damaged).extracting(DamagedBlob::blob).containsExactly(second);
    }

    @Test
    void noDiskIsAskedForIt() {
        assertThat(driver.ask(new MetaRequest.CompareInventory(A, Optional.empty(), Optional.empty(), List.of(shard(second)))))
                .isEqualTo(new MetaResponse.InventoryCompared(List.of(), Optional.empty()));
    }

    @Test
    void itsRowGoesWithADiskThatIsRemovedBeforeTheLastDeletion() {
        deleted(first, A);
        fail(1);
        begin(B);
        advance(Optional.empty(), second, second);
        end();
        driver.renewSession();
        for (int index = 1; index < 6; index++) {
            driver.submitWithout(new Mutation.ShardsDeleted(disk(index + 1), LIFE, List.of(new ShardId(PG, first, index))));
        }
        assertThat(known()).isTrue();
        driver.lead(new Command.RemoveDisk(A, LIFE));
        driver.finishTasks();
        assertThat(known()).isFalse();
    }

    private boolean known() { return driver.reading(reader -> reader.blobKnown(PG, first)); }

    private void assertNoExceptionRow() {
        try (RowView rows = store.view()) {
            assertThat(BlobCatalog.exceptions(rows, PG, first)).isEmpty();
        }
    }
}
