package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.osd.disk.FaultyDisk.Call;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.MemoryIndexes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Large shards that are damaged or gone, and faults while they are replaced. */
class LargeShardFaultsTest extends FaultyStoreFixture {
    @Test
    @DisplayName("D20: a power cut at any moment of the mending of a large shard leaves its good parts readable")
    void powerCutInTheMendingOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        int cuts = 0;
        for (Loss loss : Loss.values()) {
            for (int at = 1; at < 40; at++) {
                FaultyDisk copy = disk.copy();
                MemoryIndexes with = indexes.copy();
                DiskStore store = open(copy, with);
                copy.cutPowerAt(at);
                WriteResult result = get(putLarge(store, 7));
                boolean cut = copy.powerIsCut();
                if (!cut) {
                    copy.cutPowerAt(1);
                }
                store.close();
                copy.powerOn(loss, at);
                with.crash(at);
                String when = "loss " + loss + ", cut at " + at;
                assertRepairable(copy, with, when, result instanceof WriteResult.Stored);
                cuts += cut ? 1 : 0;
            }
        }
        assertThat(cuts).isGreaterThan(3 * Loss.values().length);
    }

    private void assertRepairable(FaultyDisk on, MemoryIndexes with, String when, boolean acknowledged) throws Exception {
        DiskStore again = open(on, with);
        assertThat(again.stats().state()).as(when).isEqualTo(DiskState.HEALTHY);
        assertThat(again.replayStatus().damage()).as(when).isEmpty();
        assertThat(get(again.read(Shards.id(7), 0, 1))).as(when).isInstanceOfSatisfying(ShardRead.Intact.class,
                good -> good.bytes().release());
        if (acknowledged) {
            assertThat(verify(again, 7)).as(when).isInstanceOf(ShardVerification.Intact.class);
        }
        assertThat(get(putLarge(again, 7))).as(when).isInstanceOf(WriteResult.Stored.class);
        assertThat(verify(again, 7)).as(when).isInstanceOf(ShardVerification.Intact.class);
        assertThat(verify(again, 8)).as(when).isInstanceOf(ShardVerification.Intact.class);
        again.close();
        on.assertNothingOpen();
    }

    @Test
    @DisplayName("D20: a full disk in the mending of a large shard loses nothing, and it is repaired when there is space")
    void fullDiskInTheMendingOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        for (Call call : List.of(Call.WRITE, Call.OPEN_NEW, Call.RENAME, Call.SYNC_DIRECTORY)) {
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            DiskStore store = open(copy, with);
            copy.failOn(call, path -> !path.toString().endsWith(".tmp"), 0, DiskIoException.Kind.NO_SPACE, false);
            WriteResult result = get(putLarge(store, 7));
            copy.noFault();
            assertThat(verify(store, 8)).as("%s: %s", call, result).isInstanceOf(ShardVerification.Intact.class);
            assertThat(store.stats().state()).as("%s: %s", call, result).isNotEqualTo(DiskState.FAILED);
            store.close();
            assertRepairable(copy, with, "no space for " + call, result instanceof WriteResult.Stored);
        }
    }

    /** Shard 7 is large and damaged, shard 8 large and whole. */
    private void prepareDamagedLargeShard() throws Exception {
        DiskStore store = open();
        assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
        assertThat(get(putLarge(store, 8))).isInstanceOf(WriteResult.Stored.class);
        store.close();
        Path file = largeFile(7);
        byte[] content = disk.content(file);
        content[LARGE / 2] ^= 1;
        disk.plant(file, content);
    }

    private Path largeFile(int number) throws DiskIoException {
        for (String made : disk.list(new DiskLayout(root).large())) {
            Path directory = new DiskLayout(root).large().resolve(made);
            for (String name : disk.list(directory)) {
                if (name.startsWith(DiskLayout.name(Shards.id(number)))) {
                    return directory.resolve(name);
                }
            }
        }
        throw new AssertionError("no file of shard " + number);
    }

    @Test
    @DisplayName("A large shard whose file somebody removed is lost in the inventory, before anyone reads it")
    void inventoryHasShardsWithoutTheirFilesAsLost() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
            assertThat(get(putLarge(store, 8))).isInstanceOf(WriteResult.Stored.class);
            assertThat(get(put(store, 9))).isInstanceOf(WriteResult.Stored.class);
            disk.unlink(largeFile(7));

            assertThat(get(store.list(Optional.empty(), 100, true))).filteredOn(ShardEntry::lost).extracting(ShardEntry::shard)
                    .containsExactly(Shards.id(7));
        }
    }

    @Test
    @DisplayName("S7: a file whose inode cannot be read is one lost shard, and the inventory goes on behind it")
    void inventoryPassesARottenInode() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
            assertThat(get(putLarge(store, 8))).isInstanceOf(WriteResult.Stored.class);
            disk.failOn(FaultyDisk.Call.STAT, largeFile(7)::equals, 0, DiskIoException.Kind.FAILED, false);

            assertThat(get(store.list(Optional.empty(), 100, true))).extracting(ShardEntry::lost).containsExactly(true, false);
            assertThat(store.stats().state()).isEqualTo(DiskState.SUSPECT);
        }
    }

    @Test
    @DisplayName("S7: a damaged file that cannot be moved to quarantine is replaced all the same, and its disk has not failed")
    void replacesAFileThatCannotBeMoved() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
            disk.plant(largeFile(7), new byte[100]);
            disk.failOn(FaultyDisk.Call.RENAME, _ -> true, 0, DiskIoException.Kind.FAILED, false);

            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);

            Ticks.until(store, DiskState.SUSPECT);
            assertThat(verify(store, 7)).isInstanceOf(ShardVerification.Intact.class);
        }
    }

    @Test
    void aQuarantineThatSomebodyRemovedIsMadeAnew() throws Exception {
        try (DiskStore store = open()) {
            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);
            disk.plant(largeFile(7), new byte[100]);
            Path quarantine = new DiskLayout(root).quarantine();
            disk.unlink(quarantine);

            assertThat(get(putLarge(store, 7))).isInstanceOf(WriteResult.Stored.class);

            await().until(() -> disk.identify(quarantine).isPresent() && disk.list(quarantine).size() == 1);
            assertThat(store.stats().state()).isEqualTo(DiskState.HEALTHY);
        }
    }
}
