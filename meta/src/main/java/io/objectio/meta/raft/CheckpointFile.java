package io.objectio.meta.raft;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A file as the manifest of a checkpoint lists it; length in bytes, crc: CRC32C of all of them. */
record CheckpointFile(String name, long length, int crc) {
    /** Reads all of it. */
    static CheckpointFile of(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        long length = 0;
        byte[] buffer = new byte[256 << 10];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                crc.update(buffer, 0, read);
                length += read;
            }
        }
        return new CheckpointFile(file.getFileName().toString(), length, (int) crc.getValue());
    }

    /** Is it one of the large files, which the store never changes after it has made them? */
    static boolean immutable(String name) {
        return name.endsWith(".sst");
    }

    /** Why the file of this name in that directory is not this one, for people; reads all of it. */
    Optional<String> problemIn(Path directory) {
        Path file = directory.resolve(name);
        try {
            return Optional.of(of(file)).filter(actual -> !actual.equals(this))
                    .map(actual -> String.format("%s has %d bytes with crc %08X, expected are %d bytes with crc %08X", file, actual.length,
                            actual.crc,
                            length, crc));
        } catch (NoSuchFileException _) {
            return Optional.of(file + " is missing");
        } catch (IOException e) {
            return Optional.of(file + " cannot be read (" + e.getMessage() + ")");
        }
    }
}
