package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A store on a disk that is not to be trusted, or that fails while it is opened. */
class DiskFaultsTest extends FaultyStoreFixture {
    @Test
    @DisplayName("R70: under a superblock alarm nothing on the disk changes, and what can be read is served")
    void superblockAlarmChangesNothing() throws Exception {
        byte[] formatted = disk.content(root.resolve("superblock.a"));
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        assertThat(get(putLarge(store, 2))).isInstanceOf(WriteResult.Stored.class);
        disk.cutPowerAt(1);
        store.close();
        disk.powerOn(Loss.KEPT, 1);
        indexes.crash(1);
        Path segment = onlySegment();
        byte[] log = disk.content(segment);
        int end = log.length;
        while (log[end - 1] == 0) {
            end--;
        }
        // A torn group, a half-made segment and a large file without completion: a start would cut and remove all three.
        int next = (end + 4095) & -4096;
        log = Arrays.copyOf(log, Math.max(log.length, next + 8192));
        log[next + 100] = 1;
        disk.plant(segment, log);
        disk.open(root.resolve("log/0000000000000009.tmp"), DiskIo.Mode.CREATE_NEW).close();
        DiskLayout layout = new DiskLayout(root);
        disk.createDirectory(layout.largeDirectory(Shards.id(3)));
        disk.open(layout.largeFile(Shards.id(3), 77), DiskIo.Mode.CREATE_NEW).close();
        disk.plant(root.resolve("superblock.a"), formatted);

        long before = disk.changes();
        DiskStore alarmed = open();
        assertThat(alarmed.stats().state()).isEqualTo(DiskState.FAILED);
        assertThat(verify(alarmed, 1)).isInstanceOf(ShardVerification.Intact.class);
        assertThat(verify(alarmed, 2)).isInstanceOf(ShardVerification.Intact.class);
        assertThat(get(put(alarmed, 5))).isInstanceOf(WriteResult.Unavailable.class);
        assertThat(get(alarmed.delete(List.of(Shards.id(1)))).getFirst()).isInstanceOf(DeleteResult.Unavailable.class);
        alarmed.tick();
        alarmed.close();
        assertThat(disk.changes()).as("writes, syncs, cuts, renames and removals").isEqualTo(before);
        assertThat(disk.content(segment)).isEqualTo(log);
        disk.assertNothingOpen();
    }

    private Path onlySegment() throws DiskIoException {
        List<String> written = new ArrayList<>();
        for (String name : disk.list(root.resolve("log"))) {
            byte[] content = disk.content(root.resolve("log").resolve(name));
            boolean used = false;
            for (int i = 8192; i < content.length && !used; i++) {
                used = content[i] != 0;
            }
            if (used) {
                written.add(name);
            }
        }
        assertThat(written).hasSize(1);
        return root.resolve("log").resolve(written.getFirst());
    }

    @Test
    @DisplayName("an opening that fails at any call leaves no file open and nothing locked")
    void failedOpeningLeavesNothingOpen() throws Exception {
        DiskStore store = open();
        for (int i = 0; i < 30; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Stored.class);
        }
        assertThat(get(putLarge(store, 100))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        disk.assertNothingOpen();
        Predicate<Path> anywhere = _ -> true;
        int failures = 0;
        for (Call call : Call.values()) {
            for (int skip = 0; skip < 60; skip++) {
                FaultyDisk copy = disk.copy();
                copy.failOn(call, anywhere, skip, DiskIoException.Kind.FAILED, true);
                String outcome = "opened";
                try {
                    open(copy, indexes.copy()).close();
                } catch (DiskRefused e) {
                    failures++;
                    outcome = String.valueOf(e.getMessage());
                }
                String when = call + " fails after " + skip + ": " + outcome;
                assertThatCode(copy::assertNothingOpen).as(when).doesNotThrowAnyException();
            }
        }
        assertThat(failures).isGreaterThan(10);
    }

    @Test
    @DisplayName("a bad sector in what a start replays costs the shard on it: the disk opens at the second try, to be compared with the metadata")
    void badSectorInTheReplayedLogIsDamageAndNotTheLossOfTheDisk() throws Exception {
        DiskStore store = open();
        for (int i = 1; i <= 3; i++) {
            assertThat(get(put(store, i))).isInstanceOf(WriteResult.Stored.class);
        }
        disk.cutPowerAt(1);
        store.close();
        disk.powerOn(Loss.KEPT, 1);
        indexes.crash(1);
        disk.spoil(onlySegment(), 8192 + 100);
        DiskStoreOpener opener = new DiskStoreOpener(disk, indexes, Clock.system(), nanos::get, RandomSource.seeded(9), memory, ledger);
        assertThatThrownBy(() -> opener.open(root, CLUSTER, CONFIG, (_, _, _) -> {})).isInstanceOfSatisfying(DiskRefused.class,
                refused -> assertThat(refused.reason()).isEqualTo(DiskRefused.Reason.IO_ERROR));
        try (DiskStore again = opener.open(root, CLUSTER, CONFIG, (_, _, _) -> {})) {
            assertThat(again.replayStatus().doubt()).isPresent();
            assertThat(verify(again, 1)).isInstanceOf(ShardVerification.Absent.class);
            assertThat(verify(again, 2)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(verify(again, 3)).isInstanceOf(ShardVerification.Intact.class);
            assertThat(get(put(again, 1))).as("its repair").isInstanceOf(WriteResult.Stored.class);
        }
        disk.assertNothingOpen();
    }

    @Test
    @DisplayName("an index that does not open because the disk is full is kept, and opens when there is space")
    void keepsTheIndexOfAFullDisk() throws Exception {
        DiskStore store = open();
        assertThat(get(put(store, 1))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        indexes.full(true);
        assertThatThrownBy(this::open).isInstanceOf(DiskRefused.class).hasMessageContaining("is full");
        assertThat(disk.list(new DiskLayout(root).quarantine())).isEmpty();
        indexes.full(false);
        store = open();
        assertThat(store.replayStatus().indexRebuilt()).isFalse();
        store.close();
    }
}
