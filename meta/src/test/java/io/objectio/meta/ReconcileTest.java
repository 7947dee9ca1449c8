package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.Reconciled;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are older than the disks are told where the shards are by now. */
class ReconcileTest {
    private static final Incarnation LIFE = Incarnation.of(1, 1);
    private static final DiskId LATER = new DiskId(1, 77);

    @TempDir
    Path directory;

    private static List<ShardException> exceptions(RepairFixture store, PgRow pg, BlobId blob) throws Exception {
        return ((MetaResponse.RepairBlobs) store.ask(new MetaRequest.GetRepairBlobs(pg.id(), List.of(blob)))).blobs().getFirst().row()
                .exceptions();
    }

    @Test
    void aDiskThatCannotBeAskedIsNamedAndLacksNothing() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "a", 2);
            for (int index = 0; index < 5; index++) {
                store.inventories.put(pg.slots().get(index).current(), List.of(new ShardId(pg.id(), blob, index)));
            }
            store.diskComes(LATER, 5);
            store.submit(new Mutation.DiskChanged(pg.slots().get(5).current(), LIFE, DiskState.AWAY, "gone"));

            Reconciled looked = (Reconciled) store.ask(new AdminRequest.Reconcile("", false, false));

            assertThat(looked.left()).singleElement().asString().startsWith("osd1 /disk")
                    .endsWith(" is AWAY: what only it has is not seen");
            assertThat(looked.placed()).isZero();
        }
    }

    @Test
    void shardsThatMovedMeanwhileAreFoundAndThoseThatAreNowhereAreMissing() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BlobId blob = store.putObject(store.createBucket(1, "photos"), "moved", 2);
            for (int index = 0; index < 4; index++) {
                store.inventories.put(pg.slots().get(index).current(), List.of(new ShardId(pg.id(), blob, index)));
            }
            store.inventories.put(LATER, List.of(new ShardId(pg.id(), blob, 4)));
            assertThat(store.ask(new AdminRequest.Reconcile("", false, false))).as("removal goes on")
                    .isEqualTo(new Reconciled("", 0, 0, 0, 0, 0, List.of()));
            store.diskComes(LATER, 5);

            Reconciled looked = (Reconciled) store.ask(new AdminRequest.Reconcile("", true, false));
            assertThat(looked.placed()).isEqualTo(2);
            assertThat(exceptions(store, pg, blob)).as("a dry run").isEmpty();

            Reconciled mended = (Reconciled) store.ask(new AdminRequest.Reconcile("", false, false));
            assertThat(mended.placed()).isEqualTo(2);
            assertThat(exceptions(store, pg, blob)).containsExactlyInAnyOrder(
                    new ShardException(4, Optional.of(new Elsewhere(LATER, LIFE))),
                    new ShardException(5, Optional.empty()));
            assertThat(((Reconciled) store.ask(new AdminRequest.Reconcile(mended.cursor(), false, false))).cursor()).as("the end")
                    .isEmpty();
            assertThat(store.refusal(new AdminRequest.Reconcile("99", false, false))).isInstanceOf(MetaResponse.Failed.class);
        }
    }

    @Test
    @DisplayName("S76: shards of disks that were replaced meanwhile are found, and so are those that were made anew")
    void findsWhatLeftADiskThatIsGone() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            PgRow pg = store.group();
            BucketId bucket = store.createBucket(1, "photos");
            BlobId moved = store.putObject(bucket, "moved", 2);
            BlobId mended = store.putObject(bucket, "mended", 3);
            store.lose(mended, 5);
            for (int index = 0; index < 6; index++) {
                store.inventories.put(index < 5 ? pg.slots().get(index).current() : LATER,
                        List.of(new ShardId(pg.id(), moved, index), new ShardId(pg.id(), mended, index)));
            }
            store.diskComes(LATER, 5);
            store.submit(new Mutation.DiskChanged(pg.slots().get(5).current(), LIFE, DiskState.AWAY, "gone"));

            assertThat(((Reconciled) store.ask(new AdminRequest.Reconcile("", false, false))).placed()).isEqualTo(2);

            for (BlobId blob : List.of(moved, mended)) {
                assertThat(exceptions(store, pg, blob)).containsExactly(new ShardException(5, Optional.of(new Elsewhere(LATER, LIFE))));
            }
        }
    }
}
