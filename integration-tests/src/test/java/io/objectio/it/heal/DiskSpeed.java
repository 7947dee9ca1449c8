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
 * What this machine does without us: four files are read one after another in pieces, and as much as one of them is written and synced. It is as much as a
 * rebuild writes, as a device may take the first few hundred MiB three times as fast as the rest.
 */
final class DiskSpeed {
    private static final int PIECE = 1 << 20;
    private static final int BURST_PIECES = 128;
    private static final int SOURCES = 4;

    /** Bytes written in a second, while four times as many are read: of all, and of the first 128 MiB. */
    record Rates(double sustained, double burst) {
        Rates meanWith(Rates other) { return new Rates((sustained + other.sustained) / 2, (burst + other.burst) / 2); }
    }

    private final Path folder;
    private final int pieces;
    /** As the store's own memory: with scattered pages the limit would be lower than what the device does. */
    private final ByteBuffer piece = HugePages.reserve(PIECE).asByteBuffer();

    /** Makes the files that are read: as old then as what is compared with them. bytes: to write in each measurement. */
    DiskSpeed(Path folder, long bytes) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.pieces = Math.max(BURST_PIECES, Math.toIntExact(bytes / PIECE));
        piece.put(Deterministic.bytes("speed", PIECE));
        for (int i = 0; i < SOURCES; i++) {
            try (FileChannel file = FileChannel.open(folder.resolve("read" + i), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                for (int at = 0; at < pieces; at++) {
                    file.write(piece.clear());
                }
                file.force(true);
            }
        }
    }

    /** Of the disk, past the page cache, as most of what a rebuild reads is not in it. */
    Rates readFourWriteOne() throws IOException {
        return readFourWriteOne(false);
    }

    /** Bytes written in a second where each MiB is synced, as a rebuild beside clients has to: a device may answer no read while it flushes. */
    double withShortSyncs() throws IOException {
        return readFourWriteOne(true).sustained();
    }

    private Rates readFourWriteOne(boolean syncEachPiece) throws IOException {
        OpenOption direct = FileDiskIo.direct().orElseThrow();
        Path written = folder.resolve("write");
        long before = Ticker.system().nanos();
        double burst = 0;
        FileChannel[] sources = new FileChannel[SOURCES];
        try (FileChannel target = FileChannel.open(written, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, direct)) {
            for (int i = 0; i < SOURCES; i++) {
                sources[i] = FileChannel.open(folder.resolve("read" + i), StandardOpenOption.READ, direct);
            }
            for (int done = 1; done <= pieces; done++) {
                for (FileChannel source : sources) {
                    source.read(piece.clear());
                }
                target.write(piece.clear());
                if (syncEachPiece) {
                    target.force(false);
                }
                if (done == BURST_PIECES) {
                    target.force(true);
                    burst = rate(done, before);
                }
            }
            target.force(true);
            return new Rates(rate(pieces, before), burst);
        } finally {
            for (FileChannel source : sources) {
                if (source != null) {
                    source.close();
                }
            }
            Files.deleteIfExists(written);
        }
    }

    private static double rate(int pieces, long since) { return 1e9 * PIECE * pieces / (Ticker.system().nanos() - since); }
}
