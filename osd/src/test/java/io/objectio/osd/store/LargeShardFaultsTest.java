package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Large shards that are damaged or gone, and faults while they are set aside. */
class LargeShardFaultsTest extends FaultyStoreFixture {
    @Test
    @DisplayName("D20: a power cut at any moment of the quarantine of a large shard leaves it damaged or quarantined, and it can be repaired")
    void powerCutInTheQuarantineOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        int cuts = 0;
        for (Loss loss : Loss.values()) {
            for (int at = 1; at < 40; at++) {
                FaultyDisk copy = disk.copy();
                MemoryIndexes with = indexes.copy();
                DiskStore store = open(copy, with);
                copy.cutPowerAt(at);
                QuarantineResult result = get(store.quarantine(Shards.id(7)));
                boolean cut = copy.powerIsCut();
                if (!cut) {
                    copy.cutPowerAt(1);
                }
                store.close();
                copy.powerOn(loss, at);
                with.crash(at);
                String when = "loss " + loss + ", cut at " + at;
                assertRepairable(copy, with, when, result instanceof QuarantineResult.Quarantined);
                cuts += cut ? 1 : 0;
            }
        }
        assertThat(cuts).isGreaterThan(3 * Loss.values().length);
    }

    private void assertRepairable(FaultyDisk on, MemoryIndexes with, String when, boolean acknowledged) throws Exception {
        DiskStore again = open(on, with);
        assertThat(again.stats().state()).as(when).isEqualTo(DiskState.HEALTHY);
        assertThat(again.replayStatus().damage()).as(when).isEmpty();
        ShardVerification found = verify(again, 7);
        assertThat(found).as(when).isNotInstanceOf(ShardVerification.Intact.class);
        if (found instanceof ShardVerification.Corrupt && again.stats().quarantinedCount() == 0) {
            assertThat(acknowledged).as(when + ": an acknowledged quarantine holds").isFalse();
            assertThat(get(again.quarantine(Shards.id(7)))).as(when).isInstanceOf(QuarantineResult.Quarantined.class);
        }
        assertThat(get(putLarge(again, 7))).as(when).isInstanceOf(WriteResult.Stored.class);
        assertThat(verify(again, 7)).as(when).isInstanceOf(ShardVerification.Intact.class);
        assertThat(verify(again, 8)).as(when).isInstanceOf(ShardVerification.Intact.class);
        again.close();
        on.assertNothingOpen();
    }

    @Test
    @DisplayName("D20: a full disk in the quarantine of a large shard loses nothing, and it is repaired when there is space")
    void fullDiskInTheQuarantineOfALargeShard() throws Exception {
        prepareDamagedLargeShard();
        for (Call call : List.of(Call.WRITE, Call.OPEN_NEW, Call.RENAME, Call.SYNC_DIRECTORY)) {
            FaultyDisk copy = disk.copy();
            MemoryIndexes with = indexes.copy();
            DiskStore store = open(copy, with);
            copy.failOn(call, path -> !path.toString().endsWith(".tmp"), 0, DiskIoException.Kind.NO_SPACE, false);
            QuarantineResult result = get(store.quarantine(Shards.id(7)));
            copy.noFault();
            assertThat(verify(store, 8)).as("%s: %s", call, result).isInstanceOf(ShardVerification.Intact.class);
            assertThat(store.stats().state()).as("%s: %s", call, result).isNotEqualTo(DiskState.FAILED);
            store.close();
            assertRepairable(copy, with, "no space for " + call, result instanceof QuarantineResult.Quarantined);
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

            assertThat(get(store.list(Optional.empty(), 100))).filteredOn(ShardEntry::lost).extracting(ShardEntry::shard)
                    .containsExactly(Shards.id(7));
        }
    }
}
