package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskProbe;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The reserve is gone too, as when another program fills the file system, or a quota is reached: writes do fail. */
class NoSpaceLeftTest extends CompactingStoreFixture {
    private final DiskLayout layout = new DiskLayout(ROOT);

    @Test
    @DisplayName("D7: a disk that has no space for a segment opens, deletes and frees itself")
    void freesItselfWithLessThanASegment() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        store.close();
        disk.space(100L << 20, 200 << 10);
        disk.noSpaceBeyond(200 << 10);
        DiskStore full = open();
        assertReads(full, 7);

        LongStream.range(1, 600).forEach(number -> delete(full, LongStream.of(number)));

        long most = full.stats().logBytes();
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            pass(full, 10);
            disk.space(100L << 20, (200 << 10) + Math.max(0, most - full.stats().logBytes()));
            assertThat(full.stats().logBytes()).isLessThan(600L * LENGTH / 3);
        });
        assertReads(full, 0);
    }

    @Test
    void theProbeOfAFullDiskLeavesWhatSpaceThereIs() throws DiskRefused, DiskIoException {
        DiskStore store = open();
        disk.space(100L << 20, 1L << 20);
        Ticks.until(store, DiskState.FULL);
        disk.noSpaceBeyond(200 << 10);
        disk.space(100L << 20, 50L << 20);
        long before = disk.changes();
        await().until(() -> {
            pass(store, 1);
            return disk.changes() > before + 4;
        });
        store.close();

        assertThat(disk.identify(ROOT.resolve(DiskProbe.FILE))).isEmpty();
    }

    @Test
    @DisplayName("D7: a segment that could not be removed is not forgotten, and goes later")
    void removesASegmentAtTheSecondTry() throws DiskRefused, DiskIoException {
        DiskStore store = open();
        put(store, 0, 600);
        Path first = layout.segment(store.segments().getFirst().segment());
        disk.failOn(FaultyDisk.Call.UNLINK, first::equals, 0, DiskIoException.Kind.NO_SPACE, true);
        delete(store, LongStream.range(0, 600));

        await().atMost(Duration.ofSeconds(30)).until(() -> {
            pass(store, 10);
            return disk.identify(first).isEmpty();
        });
    }

    @Test
    @DisplayName("D6: a disk that refuses a shard just above its reserve is FULL, so that a move to it turns elsewhere")
    void isFullWhileAShardDoesNotFit() throws DiskRefused {
        disk.space(2000L << 20, 110L << 20);
        DiskStore store = open();

        assertThat(store.openShardWrite("connection", Shards.head(Shards.id(1), 16 << 20))).isInstanceOf(WriteOpening.Refused.class);

        assertThat(store.stats().state()).isEqualTo(DiskState.FULL);
        await().during(Duration.ofMillis(300)).until(() -> {
            pass(store, 1);
            return store.stats().state() == DiskState.FULL;
        });
        disk.space(2000L << 20, 120L << 20);
        Ticks.until(store, DiskState.HEALTHY);
    }

    @Test
    @DisplayName("D7: shards leave the last inodes, without which the disk could not be opened again to delete them")
    void isFullAtItsReserveOfInodes() throws DiskRefused {
        disk.inodes(5_000_000, 4096);
        DiskStore store = open();
        assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);

        disk.inodes(5_000_000, 4095);
        Ticks.until(store, DiskState.FULL);

        assertThat(store.stats().stateCause()).isEqualTo("no inodes: free 4095 of 5000000, reserve 4096");
        assertThat(store.openShardWrite("connection", Shards.head(Shards.id(1), 2 << 20))).isInstanceOf(WriteOpening.Refused.class);
        disk.inodes(5_000_000, 4200);
        await().during(Duration.ofMillis(300)).until(() -> {
            pass(store, 1);
            return store.stats().state() == DiskState.FULL;
        });
        disk.space(100L << 20, 1L << 20);
        await().until(() -> {
            pass(store, 1);
            return store.stats().stateCause().startsWith("free ");
        });
        disk.space(100L << 20, 50L << 20);
        disk.inodes(5_000_000, 4352);
        Ticks.until(store, DiskState.HEALTHY);
    }

    @Test
    @DisplayName("D7: compaction begins no copy that would take the room which deletions need")
    void copiesNothingThatDoesNotFit() throws DiskRefused {
        DiskStore store = open();
        put(store, 0, 600);
        delete(store, LongStream.range(0, 600).filter(number -> number % 3 != 0));
        store.close();
        disk.space(100L << 20, 200 << 10);
        disk.noSpaceBeyond(200 << 10);
        DiskStore full = open();
        long before = disk.changes();

        pass(full, 20);

        assertThat(full.segments()).anyMatch(one -> one.liveBytes() > 500_000 && one.deadBytes() > one.liveBytes());
        assertThat(disk.changes() - before).isLessThan(30);
    }
}
