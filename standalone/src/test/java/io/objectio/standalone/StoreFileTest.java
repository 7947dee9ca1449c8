package io.objectio.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.osd.disk.SuperblockStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFileTest {
    @TempDir
    Path folder;

    private final StoreFile store = new StoreFile(new ClusterId(1, 2), false,
            List.of(new StoreFile.Entry(new OsdId("osd1"), Path.of("/mnt/with blank/a")),
                    new StoreFile.Entry(new OsdId("osd1"), Path.of("/mnt/b"))));

    @Test
    void comesBackAsItWasWritten() throws IOException {
        assertThat(StoreFile.read(folder)).isEmpty();
        store.write(folder);
        assertThat(StoreFile.read(folder)).contains(store);
        store.whenFormed().write(folder);
        assertThat(StoreFile.read(folder)).contains(new StoreFile(store.cluster(), true, store.disks()));
    }

    @Test
    void remembersDisksThatWereAddedSinceTheFirstStart() throws IOException {
        StoreFile.Entry added = new StoreFile.Entry(new OsdId("osd2"), Path.of("/mnt/new disk"));
        StoreFile more = store.withAdded(added).withAdded(added).whenFormed();
        more.write(folder);
        assertThat(StoreFile.read(folder)).contains(more);
        assertThat(more.added()).containsExactly(added);
        assertThat(store.withAdded(store.disks().getFirst())).as("known already").isEqualTo(store);
    }

    @Test
    void remembersWhereMetadataMembersAre() throws IOException {
        StoreFile.Member one = new StoreFile.Member(new NodeId("meta1"), 9103, Path.of("/mnt/a b/metadata"));
        StoreFile.Member two = new StoreFile.Member(new NodeId("meta2"), 9104, Path.of("/mnt/c/metadata"));
        new StoreFile(store.cluster(), true, store.disks(), List.of(), List.of(one, two)).withMoved(two.node(), Path.of("/mnt/d/metadata"))
                .write(folder);
        assertThat(StoreFile.read(folder).orElseThrow().members()).containsExactly(one,
                new StoreFile.Member(two.node(), 9104, Path.of("/mnt/d/metadata")));
    }

    @Test
    void whatIsInTheDataDirectoryMovesWithIt() throws IOException {
        Path before = folder.resolve("before");
        Files.createDirectory(before);
        in(before).write(before);
        Path copy = Files.createDirectory(before.resolve("copy"));
        in(before).write(copy, before);
        Path after = Files.move(before, folder.resolve("after"));
        assertThat(StoreFile.read(after)).contains(in(after));
        assertThat(StoreFile.read(after.resolve("copy"), after)).contains(in(after));
    }

    /** Earlier versions wrote all paths in full. */
    @Test
    void disksAtTheOldPlaceAreNotThoseOfACopyThatHasItsOwn() throws IOException {
        Path before = folder.resolve("before");
        Path after = folder.resolve("after");
        Files.createDirectory(after);
        in(before).write(after);
        assertThat(StoreFile.read(after)).as("only the list was moved").contains(in(before));
        Files.createFile(Files.createDirectory(after.resolve("disk2")).resolve(SuperblockStore.FILE_A));
        assertThat(StoreFile.read(after)).contains(in(after));
    }

    private StoreFile in(Path data) {
        OsdId osd = new OsdId("osd1");
        return new StoreFile(store.cluster(), true,
                List.of(new StoreFile.Entry(osd, data.resolve("disk1")), new StoreFile.Entry(osd, data.resolve("disk2"))),
                List.of(new StoreFile.Entry(osd, Path.of("/mnt/new"))),
                List.of(new StoreFile.Member(new NodeId("meta1"), 9103, data.resolve("disk1/metadata"))));
    }

    @Test
    void damageIsSaidAndNeverTakenForAFirstStart() throws IOException {
        for (String text : List.of("", "objectio-store 1\ncluster 00000000000000010000000000000002\nformed yew\n",
                "objectio-store 2\n", "objectio-store 1\ncluster 12\nformed yes\n",
                "objectio-store 1\ncluster 00000000000000010000000000000002\nformed yes\nother line\n")) {
            Files.writeString(StoreFile.in(folder), text);
            assertThatThrownBy(() -> StoreFile.read(folder)).as(text).isInstanceOf(IOException.class).hasMessageContaining("store");
        }
    }

    /** Rot in a path or a port would leave a file that can be read, and that would replace its copies on the disks. */
    @Test
    void noFlippedBitAndNoLostEndGoesUnnoticed() throws IOException {
        in(folder).write(folder);
        byte[] whole = Files.readAllBytes(StoreFile.in(folder));
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] rotten = whole.clone();
            rotten[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(StoreFile.in(folder), rotten);
            assertThatThrownBy(() -> StoreFile.read(folder), "bit %d", bit).isInstanceOf(IOException.class);
        }
        for (int length = 0; length < whole.length; length++) {
            Files.write(StoreFile.in(folder), Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> StoreFile.read(folder), "%d bytes", length).isInstanceOf(IOException.class);
        }
    }

    @Test
    void readsWhatWasWrittenBeforeThereWasACrc() throws IOException {
        Files.writeString(StoreFile.in(folder), """
                objectio-store 1
                cluster 00000000000000010000000000000002
                formed no
                disk osd1 /mnt/with blank/a
                disk osd1 /mnt/b
                """);
        assertThat(StoreFile.read(folder)).contains(store);
    }
}
