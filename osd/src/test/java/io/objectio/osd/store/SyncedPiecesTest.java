package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Beside clients a rebuilt large shard is synced in steps, and without them the whole file. */
class SyncedPiecesTest extends FaultyStoreFixture {
    private static final int PIECE = 2 << 20;
    private static final ShardId SHARD = Shards.id(7);

    private final ByteBuffer bytes = Shards.bytes(7, 2 * PIECE);

    @ParameterizedTest(name = "beside clients: first piece {0}, second {1}")
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    @DisplayName("A rebuilt shard that was answered survives a power cut, whenever clients came and went")
    void rebuiltShardSurvivesAPowerCut(boolean first, boolean second) throws Exception {
        try (DiskStore store = open()) {
            assertThat(rebuild(store, first, second)).isInstanceOf(WriteResult.Stored.class);
            disk.cutPowerAt(1);
        }
        disk.powerOn(Loss.LOST, 1);
        indexes.crash(1);

        try (DiskStore again = open()) {
            assertThat(verify(again, 7)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(Loss.class)
    @DisplayName("A power cut at any step of a rebuild beside clients leaves the whole shard, or none and no answer that it is stored")
    void powerCutAtEachStep(Loss loss) throws Exception {
        assertThat(cutEachStep(loss, 0)).as("six writes, their syncs and the log's record were cut").isGreaterThan(13);
        assertThat(cutEachStep(loss, 3000)).as("where syncs are dear: two writes, their syncs and the log's record").isGreaterThan(5);
    }

    /** Returns how many cuts it took until the shard was answered. */
    private int cutEachStep(Loss loss, int syncMicros) throws Exception {
        int at = 0;
        boolean stored = false;
        while (!stored) {
            assertThat(++at).as("steps of one shard").isLessThan(40);
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            try (DiskStore store = openWithSyncsOf(syncMicros, copy, with)) {
                copy.cutPowerAt(at);
                stored = rebuild(store, true, true) instanceof WriteResult.Stored;
                if (!copy.powerIsCut()) {
                    copy.cutPowerAt(1);
                }
            }
            copy.powerOn(loss, at);
            with.crash(at);

            try (DiskStore again = open(copy, with)) {
                assertThat(verify(again, 7)).as("cut at %d", at).isInstanceOfAny(ShardVerification.Intact.class,
                        stored ? ShardVerification.Intact.class : ShardVerification.Absent.class);
            }
        }
        return at;
    }

    @Test
    @DisplayName("R23: the second step has a sync of its own; that it fails once fails the shard and the disk")
    void failedSyncOfAPieceIsNotForgotten() throws Exception {
        try (DiskStore store = open()) {
            disk.failOn(Call.SYNC, path -> path.startsWith(new DiskLayout(root).large()), 1, DiskIoException.Kind.FAILED, true);

            assertThat(rebuild(store, true, true)).isInstanceOf(WriteResult.Unavailable.class);
            assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
        }
    }

    @ParameterizedTest(name = "a sync at the opening took {0} us")
    @CsvSource({"200, Unavailable", "3000, Stored"})
    @DisplayName("R23: a disk whose syncs were slow when it opened has one for each piece, so that a third is never made")
    void slowSyncsAreFew(int micros, String result) throws Exception {
        try (DiskStore store = openWithSyncsOf(micros, disk, indexes)) {
            disk.failOn(Call.SYNC, path -> path.startsWith(new DiskLayout(root).large()), 2, DiskIoException.Kind.FAILED, true);

            assertThat(rebuild(store, true, true).getClass().getSimpleName()).isEqualTo(result);
        }
    }

    /** So long they take while it opens. */
    private DiskStore openWithSyncsOf(int micros, FaultyDisk on, MemoryIndexes with) throws Exception {
        AtomicLong perLook = new AtomicLong(micros * 1000L);
        DiskStore store = new DiskStoreOpener(on, with, Clock.system(), () -> nanos.addAndGet(perLook.get()), RandomSource.seeded(1000),
                memory, ledger).open(root, CLUSTER, CONFIG, (_, _, _) -> {});
        perLook.set(0);
        return store;
    }

    /** besideClients: for each piece. */
    private WriteResult rebuild(DiskStore store, boolean... besideClients) throws Exception {
        ShardHead head = Shards.head(SHARD, bytes.remaining());
        ShardWrite write = ((WriteOpening.Opened) store.openShardWriteInBackground("rebuild", head)).write();
        for (int i = 0; i < besideClients.length; i++) {
            if (besideClients[i]) {
                assertThat(get(store.read(Shards.id(1), 0, 1))).isInstanceOf(ShardRead.Absent.class);
            } else {
                nanos.addAndGet(Duration.ofSeconds(2).toNanos());
            }
            ByteBuffer piece = bytes.slice(i * PIECE, PIECE);
            get(write.append(Shards.crcs(SHARD, (long) i * PIECE, piece), Shards.payload(piece)));
        }
        return get(write.finish(Crc.of(bytes), head.manifest()));
    }
}
