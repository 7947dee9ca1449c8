package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.checksum.Crc;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Files under large/ that no entry names are removed while the disk serves. */
class LargeFilesTest extends FaultyStoreFixture {
    private static final long OF_FIRST_OPENING = 1L << 32 | 999;
    /** Its directory is looked at last. */
    private static final int LAST = 0xff;

    private final DiskLayout layout = new DiskLayout(root);

    @BeforeEach
    void storeOne() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 1))).isInstanceOf(WriteResult.Stored.class);
        }
    }

    private Path orphan(long number) throws DiskIoException {
        disk.createDirectories(layout.largeDirectory(Shards.id(number)));
        Path file = layout.largeFile(Shards.id(number), OF_FIRST_OPENING);
        disk.open(file, DiskIo.Mode.CREATE_NEW).close();
        return file;
    }

    /** Compaction has the same thread. */
    private static void tickAndWait(DiskStore store) throws Exception {
        store.tick();
        assertThat(get(store.compact(Long.MAX_VALUE))).isInstanceOf(CompactionResult.Skipped.class);
    }

    @Test
    @DisplayName("D7: an opening does not wait for them, and of two files of a shard only the one that is named stays")
    void removesThemAfterTheOpening() throws Exception {
        Path earlierTry = orphan(1);
        try (DiskStore store = open()) {
            assertThat(disk.identify(earlierTry)).isPresent();
            tickAndWait(store);
            assertThat(disk.identify(earlierTry)).isEmpty();
            assertThat(verify(store, 1)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    @DisplayName("the file of a shard that is being written has no entry either, and stays")
    void leavesWhatIsBeingWritten() throws Exception {
        Path earlierTry = orphan(2);
        ByteBuffer bytes = Shards.bytes(2, 1 << 20);
        try (DiskStore store = open()) {
            ShardWrite write = ((WriteOpening.Opened) store.openShardWrite(this, Shards.head(Shards.id(2), 1 << 20))).write();
            assertThat(get(write.append(Shards.crcs(Shards.id(2), 0, bytes), Shards.payload(bytes)))).isInstanceOf(WriteResult.Taken.class);
            tickAndWait(store);
            assertThat(disk.identify(earlierTry)).isEmpty();
            assertThat(get(write.finish(Crc.of(bytes), Bytes.empty()))).isInstanceOf(WriteResult.Stored.class);
            assertThat(verify(store, 2)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    void restsAfterALargeDirectory() throws Exception {
        for (long i = 0; i < 2 * LargeFiles.FILES_PER_TICK; i++) {
            orphan(i << 8 | 2);
        }
        Path last = orphan(LAST);
        try (DiskStore store = open()) {
            tickAndWait(store);
            tickAndWait(store);
            assertThat(disk.list(layout.largeDirectory(Shards.id(2)))).isEmpty();
            assertThat(disk.identify(last)).isPresent();
            tickAndWait(store);
            assertThat(disk.identify(last)).isEmpty();
        }
    }

    @Test
    @DisplayName("where the log is damaged a file's completion may be lost, so it is put aside before the disk serves")
    void keepsThemWhereTheLogIsDamaged() throws Exception {
        Path file = orphan(2);
        disk.unlink(layout.segment(1));
        try (DiskStore store = open()) {
            assertThat(store.replayStatus().damage()).isNotEmpty();
            assertThat(disk.list(layout.quarantine())).containsExactly(file.getFileName().toString());
        }
    }
}
