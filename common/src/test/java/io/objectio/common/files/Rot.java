package io.objectio.common.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

/** Flips bits in place, so that every link to the file has them. */
public final class Rot {
    /** Among the first rows of a table of RocksDB, which opens it all the same, and in the first entry of a log segment. */
    private static final int EARLY = 20;

    private Rot() {}

    public static void at(Path file, long offset) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int value = bytes.readUnsignedByte();
            bytes.seek(offset);
            bytes.write(value ^ 0x10);
        }
    }

    public static void early(Path file) throws IOException { at(file, EARLY); }

    /** In each file below the folder that has this in its name; there has to be one. */
    public static void inEach(Path folder, String part) throws IOException {
        List<Path> files = Trees.files(folder).stream().filter(file -> file.getFileName().toString().contains(part)).toList();
        assertThat(files).as("%s in %s", part, folder).isNotEmpty();
        for (Path file : files) {
            early(file);
        }
    }
}
