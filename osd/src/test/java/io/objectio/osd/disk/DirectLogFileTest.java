package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What went past the page cache is what readers find, though the cache had the blocks before. */
class DirectLogFileTest {
    private static final int BLOCK = 4096;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"READ_WRITE_DIRECT, 8", "READ_WRITE_DIRECT, 4096", "READ_WRITE_DIRECT, 4100", "READ_WRITE_LARGE_DIRECT, 8",
            "READ_WRITE_LARGE_DIRECT, 256"})
    void readersSeeWhatWasWrittenPastTheCache(DiskIo.Mode mode, int kibibytes) throws DiskIoException, IOException {
        int length = kibibytes << 10;
        Path path = folder.resolve("segment");
        Files.write(path, new byte[length + 2 * BLOCK]);
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        ByteBuffer head = ByteBuffer.allocateDirect(100).put(bytes, 0, 100).flip();
        ByteBuffer rest = ByteBuffer.allocateDirect(length - 100).put(bytes, 100, length - 100).flip();

        try (DiskFile file = new FileDiskIo().open(path, mode)) {
            file.writeDurably(new ByteBuffer[]{head, rest}, BLOCK);

            ByteBuffer read = ByteBuffer.allocate(length);
            file.read(read, BLOCK);
            assertThat(read.array()).isEqualTo(bytes);
        }
        assertThat(Files.size(path)).isEqualTo(length + 2L * BLOCK);
    }
}
