package io.objectio.meta.service;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Mutation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Slot 0 of one of two groups moves. */
class StateCacheTest {
    private static final PgId AT_REST = new PgId(0, 1, 2);

    private final StateDriver driver = new StateDriver();
    private final StateCache cache = new StateCache();
    private final BlobId blob = driver.nextBlob();

    @BeforeEach
    void beginAMove() {
        driver.put(driver.createBucket("photos"), "key", "e", driver.body(blob(blob, 10)));
        driver.lead(new Command.CreatePgs(2, List.of(new PgRow(AT_REST, group().scheme(), group().epoch(), group().slots()))));
        driver.lead(new Command.BeginMove(PG, 0, disk(1), disk(7), group().epoch()));
    }

    @Test
    @DisplayName("S13: an advance of a slot is seen without every group being read again")
    void readsOnlyMovingGroupsAfterAnAdvance() {
        ClusterMap before = driver.reading(cache::map);
        advance();

        ClusterMap after = driver.reading(cache::map);
        assertThat(after.pg(PG).orElseThrow().slots().getFirst().settled()).contains(blob);
        assertThat(after.pgs()).isEqualTo(driver.reading(MetaReader::map).pgs());
        assertThat(after.pg(AT_REST)).containsSame(before.pg(AT_REST).orElseThrow());
    }

    @Test
    @DisplayName("S13: a new map shares the groups that are as they were, and has those anew that have changed")
    void decodesOnlyWhatHasChangedUnderANewEpoch() {
        driver.lead(new Command.CancelMove(PG, 0, disk(7), disk(1), group().epoch()));
        ClusterMap before = driver.reading(cache::map);
        driver.lead(new Command.BeginMove(PG, 1, disk(2), disk(8), group().epoch()));

        ClusterMap after = driver.reading(cache::map);
        assertThat(after.pgs()).isEqualTo(driver.reading(MetaReader::map).pgs()).isNotEqualTo(before.pgs());
        assertThat(after.pg(AT_REST)).containsSame(before.pg(AT_REST).orElseThrow());
    }

    @Test
    void anOlderViewKeepsItsOwnCursors() {
        try (MetaReader older = driver.state().read()) {
            advance();
            assertThat(driver.reading(cache::map).pgs()).isNotEqualTo(older.map().pgs());
            assertThat(cache.map(older).pgs()).isEqualTo(older.map().pgs());
        }
    }

    @Test
    void seesAGroupThatBeginsToMove() {
        PgRow atRest = driver.reading(cache::map).pg(AT_REST).orElseThrow();
        advance();
        driver.lead(new Command.BeginMove(AT_REST, 0, disk(1), disk(8), atRest.epoch()));

        assertThat(driver.reading(cache::map).pgs()).isEqualTo(driver.reading(MetaReader::map).pgs()).hasSize(2)
                .allMatch(PgRow::moving);
    }

    private void advance() {
        driver.submitWithout(new Mutation.SlotAdvanced(PG, 0, group().epoch(), disk(7), LIFE, Optional.empty(), blob, List.of(blob),
                driver.reading(MetaReader::lossesSeen)));
    }

    private PgRow group() { return driver.reading(MetaReader::map).pg(PG).orElseThrow(); }
}
