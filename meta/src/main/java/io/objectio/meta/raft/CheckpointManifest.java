package io.objectio.meta.raft;

import io.objectio.common.checksum.Crc;
import io.objectio.protocol.wire.FieldReader;
import io.objectio.protocol.wire.FieldWriter;
import io.objectio.protocol.wire.WireException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a checkpoint has to hold, so that a torn or damaged one is told from a whole one.
 *
 * <pre>
 * 8 magic "OIOSNAP1" | 2 format | 8 term | 8 index | list of (name, length 64, crc32c 32) | 4 crc32c of all before
 * </pre>
 */
record CheckpointManifest(LogPosition position, List<CheckpointFile> files) {
    static final String NAME = "snapshot.manifest";
    private static final Logger log = LoggerFactory.getLogger(CheckpointManifest.class);
    private static final long MAGIC = 0x4f494f534e415031L;
    private static final int FORMAT = 1;

    /** Fails with a sentence for people, also where it is missing or damaged. */
    static CheckpointManifest read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        try {
            return decode(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new IOException(file + " is missing", e);
        } catch (IOException | WireException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    /** For who has another way; the failure is logged. */
    static Optional<CheckpointManifest> find(Path directory) {
        try {
            return Optional.of(read(directory));
        } catch (IOException e) {
            log.warn("manifest passed over problem=\"{}\"", e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns when it is on stable storage, and with it the names of all files in the directory. */
    void write(Path directory) throws IOException {
        StableFiles.replace(directory.resolve(NAME), encode());
    }

    private byte[] encode() {
        FieldWriter out = new FieldWriter(1024).i64(MAGIC).u16(FORMAT).i64(position.term()).i64(position.index());
        out.list(files, (writer, file) -> writer.text(file.name()).i64(file.length()).i32(file.crc()));
        byte[] body = out.toArray();
        return new FieldWriter(body.length + 4).raw(body).i32(Crc.of(body, 0, body.length)).toArray();
    }

    private static CheckpointManifest decode(byte[] bytes) {
        if (bytes.length < 4) {
            throw new WireException("it has " + bytes.length + " bytes");
        }
        byte[] body = Arrays.copyOf(bytes, bytes.length - 4);
        int crc = new FieldReader(Arrays.copyOfRange(bytes, body.length, bytes.length)).i32();
        if (crc != Crc.of(body, 0, body.length)) {
            throw new WireException("its crc does not match");
        }
        FieldReader in = new FieldReader(body);
        long magic = in.i64();
        int format = in.u16();
        if (magic != MAGIC || format != FORMAT) {
            throw new WireException("it is of format " + format + ", this program knows " + FORMAT);
        }
        LogPosition position = new LogPosition(in.i64(), in.i64());
        List<CheckpointFile> files = in.list(reader -> new CheckpointFile(reader.text(), reader.i64(), reader.i32()));
        in.end();
        return new CheckpointManifest(position, files);
    }
}
