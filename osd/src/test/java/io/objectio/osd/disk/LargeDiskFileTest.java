package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.time.RandomSource;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LargeDiskFileTest {
    @TempDir
    Path folder;

    private final RandomSource random = RandomSource.seeded(5);
    private final AtomicLong now = new AtomicLong();
    private final FileDiskIo io = new FileDiskIo(() -> now.addAndGet(1000));

    private static ByteBuffer memory(byte[] bytes, int from, int length, int shift) {
        ByteBuffer target = ByteBuffer.allocateDirect(length + shift + 3 * 4096).alignedSlice(4096).position(shift);
        return target.put(bytes, from, length).flip().position(shift);
    }

    /** Cells of whole blocks and a last one that is none, in memory that lies on pages or beside them. */
    private void writes(Path path, byte[] bytes, int cell, int shift) throws Exception {
        try (DiskFile file = io.open(path, DiskIo.Mode.CREATE_LARGE)) {
            if (shift != 1) {
                assertThat(file.reserve(bytes.length)).isEqualTo(file.length() == bytes.length);
            }
            for (int at = 0; at < bytes.length; at += cell) {
                ByteBuffer source = memory(bytes, at, Math.min(cell, bytes.length - at), shift);
                file.write(source, at);
                assertThat(source.remaining()).isZero();
            }
            file.sync();
            assertThat(file.length()).isEqualTo(bytes.length);
        }
        assertThat(Files.readAllBytes(path)).isEqualTo(bytes);
    }

    @Test
    void everyLengthAndPlaceInMemoryIsWrittenWhole() throws Exception {
        int number = 0;
        for (int length : new int[]{1, 4095, 4096, 4097, 262_144, 1_048_576, 1_048_577, 1_310_719, 3_000_000}) {
            for (int shift : new int[]{0, 1, 512}) {
                // twice, as files are written past the cache and through it in turn
                writes(folder.resolve("file" + number++), random.bytes(length), 262_144, shift);
                writes(folder.resolve("file" + number++), random.bytes(length), 65_536, shift);
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void reservesZerosBehindWhatIsWrittenAndNotOnceItsNameIsAnothers() throws Exception {
        Path path = folder.resolve("file");
        byte[] bytes = random.bytes(4096);
        try (DiskFile file = io.open(path, DiskIo.Mode.CREATE_LARGE)) {
            file.write(memory(bytes, 0, bytes.length, 0), 0);
            assertThat(file.reserve(100_000)).isTrue();
            assertThat(Files.readAllBytes(path)).isEqualTo(Arrays.copyOf(bytes, 100_000));
            Files.move(path, folder.resolve("moved"));
            assertThat(file.reserve(200_000)).isFalse();
            Files.createFile(path);
            assertThat(file.reserve(200_000)).isFalse();
            assertThat(path).isEmptyFile();
        }
    }

    @Test
    void whatIsReadOnceIsTheSameAtEveryPlaceInFileAndMemory() throws Exception {
        for (int length : new int[]{1, 4096, 262_143, 262_144, 300_000}) {
            byte[] bytes = random.bytes(length);
            Path path = folder.resolve("read" + length);
            writes(path, bytes, 262_144, 0);
            try (DiskFile file = io.open(path, DiskIo.Mode.READ_ONCE)) {
                for (int offset : new int[]{0, 100, 4096, 262_144, 400_000}) {
                    for (int shift : new int[]{0, 1}) {
                        ByteBuffer target = ByteBuffer.allocateDirect(262_144 + 3 * 4096).alignedSlice(4096).position(shift)
                                .limit(shift + 262_144);
                        int expected = Math.clamp(length - offset, 0, 262_144);
                        assertThat(file.read(target, offset)).as("length=%d offset=%d shift=%d", length, offset, shift).isEqualTo(expected);
                        assertThat(target.position()).isEqualTo(shift + expected);
                        assertThat(target.limit()).isEqualTo(shift + 262_144);
                        byte[] read = new byte[expected];
                        target.get(shift, read);
                        assertThat(read)
                                .isEqualTo(Arrays.copyOfRange(bytes, Math.min(offset, length), Math.min(offset, length) + expected));
                    }
                }
            }
        }
        assertThatThrownBy(() -> io.open(folder.resolve("not there"), DiskIo.Mode.READ_ONCE)).isInstanceOfSatisfying(DiskIoException.class,
                e -> assertThat(e.kind()).isEqualTo(DiskIoException.Kind.NOT_FOUND));
    }

    @Test
    void aFileThatIsThereIsNotTouched() throws Exception {
        Files.writeString(folder.resolve("there"), "kept");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> io.open(folder.resolve("there"), DiskIo.Mode.CREATE_LARGE)).isInstanceOfSatisfying(
                    DiskIoException.class,
                    e -> assertThat(e.kind()).isEqualTo(DiskIoException.Kind.EXISTS));
        }
        assertThat(folder.resolve("there")).hasContent("kept");
    }

    @Test
    void theCacheIsTakenOnlyWhereItTookFarLessTimeForAByte() {
        assertThat(isDirectWhenItTakes(0.5)).isTrue();
        assertThat(isDirectWhenItTakes(2.3)).as("what the cache seems to gain beside direct writes").isTrue();
        assertThat(isDirectWhenItTakes(4)).as("a disk that seeks").isFalse();
    }

    /** times: how long it takes for a byte, to the cache's time. */
    private static boolean isDirectWhenItTakes(double times) {
        DirectChoice choice = new DirectChoice("test");
        for (int i = 0; i < 24; i++) {
            boolean direct = choice.tryDirect();
            assertThat(direct).as("in turn").isEqualTo(i % 2 == 1);
            // sizes differ, so that it is the time for a byte that counts
            choice.wrote(direct, direct ? 4_000_000 : 1_000_000, direct ? (long) (4_000_000 * times) : 1_000_000);
        }
        boolean taken = choice.tryDirect();
        assertThat(choice.tryDirect()).as("decided").isEqualTo(taken);
        return taken;
    }

    @Test
    void whereItDoesNotGoItIsNotAskedForAgain() {
        DirectChoice choice = new DirectChoice("test");
        choice.cannot("no such option");
        assertThat(choice.tryDirect()).isFalse();
        assertThat(choice.tryDirect()).isFalse();
    }
}
