package io.objectio.it.heal;

import io.objectio.common.buffer.HugePages;
import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.Deterministic;
import io.objectio.osd.disk.FileDiskIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * What this machine does without us: four files are read one after another in pieces, and as much as one of them is written and synced. Each file is read
 * once, as a disk's shards are: what lies under a virtual disk has what it read lately in memory, and gave that twice as fast.
 */
final class DiskSpeed {
    private static final int PIECE = 1 << 20;
    private static final int PIECES = 128;
    private static final int SOURCES = 4;

    private final Path folder;
    /** As the store's own memory: with scattered pages the limit would be lower than what the device does. */
    private final ByteBuffer piece = HugePages.reserve(PIECE).asByteBuffer();
    private int next;

    /** Makes the files that are read: as old then as what is compared with them. */
    DiskSpeed(Path folder, int times) throws IOException {
        this.folder = Files.createDirectories(folder);
        piece.put(Deterministic.bytes("speed", PIECE));
        for (int i = 0; i < SOURCES * times; i++) {
            try (FileChannel file = FileChannel.open(folder.resolve("read" + i), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                for (int at = 0; at < PIECES; at++) {
                    file.write(piece.clear());
                }
                file.force(true);
            }
        }
    }

    /** Bytes written in a second, while four times as many are read: of the disk, past the page cache, as most of what a rebuild reads is not in it. */
    double readFourWriteOne() throws IOException {
        OpenOption direct = FileDiskIo.direct().orElseThrow();
        Path written = folder.resolve("write");
        Files.deleteIfExists(written);
        long before = Ticker.system().nanos();
        FileChannel[] sources = new FileChannel[SOURCES];
        try (FileChannel target = FileChannel.open(written, StandardOpenOption.CREATE, StandardOpenOption.WRITE, direct)) {
            for (int i = 0; i < SOURCES; i++) {
                sources[i] = FileChannel.open(folder.resolve("read" + next++), StandardOpenOption.READ, direct);
            }
            for (int at = 0; at < PIECES; at++) {
                for (FileChannel source : sources) {
                    source.read(piece.clear());
                }
                target.write(piece.clear());
            }
            target.force(true);
        } finally {
            for (FileChannel source : sources) {
                if (source != null) {
                    source.close();
                }
            }
        }
        return (double) PIECE * PIECES / (Ticker.system().nanos() - before) * 1e9;
    }
}
