package io.objectio.meta.raft;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What can still be read of a log segment, and what a copy makes of it. A copy has the same bytes at the same places, but may end sooner: what lies
 * behind its end stays as it is. No whole entry is ever changed, so the copy of another history is of no use. Only reads.
 */
final class DamagedSegment {
    private static final Logger log = LoggerFactory.getLogger(DamagedSegment.class);
    private static final int BLOCK_BYTES = 4096;

    private final LogFolder.Segment segment;
    /** With zeros for what cannot be read. */
    private final byte[] bytes;
    private int unreadableUpTo;

    /** Empty if it is whole. */
    static Optional<String> problem(LogFolder.Segment segment) {
        try {
            SegmentScan scan = SegmentScan.read(segment.file());
            long last = segment.start() + scan.positions().size() - 1;
            return scan.damage().or(() -> segment.end().filter(end -> last < end).map(_ -> "ends at index " + last));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    DamagedSegment(LogFolder.Segment segment) throws IOException {
        this.segment = segment;
        try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "r")) {
            bytes = new byte[Math.toIntExact(file.length())];
            for (int at = 0; at < bytes.length; at += BLOCK_BYTES) {
                int length = Math.min(BLOCK_BYTES, bytes.length - at);
                try {
                    file.seek(at);
                    file.readFully(bytes, at, length);
                } catch (IOException e) {
                    log.debug("block cannot be read file={} at={}", segment.file(), at, e);
                    unreadableUpTo = at + length;
                }
            }
        }
    }

    /** The new content; empty unless the copy adds something, contradicts nothing, and has all that cannot be read here. */
    Optional<byte[]> mendedBy(Path copy) {
        byte[] other;
        try {
            other = Files.readAllBytes(copy);
        } catch (IOException e) {
            log.warn("copy of a log segment passed over file={} cause=\"{}\"", copy, e.toString());
            return Optional.empty();
        }
        // An open one does not grow: the member's own may hold entries that are not synced yet.
        int good = SegmentScan.goodBytes(copy, other, segment.end().isPresent() ? other.length : Math.min(other.length, bytes.length));
        if (good <= SegmentScan.goodBytes(segment.file(), bytes, bytes.length) || good < unreadableUpTo) {
            return Optional.empty();
        }
        byte[] mended = Arrays.copyOf(bytes, Math.max(bytes.length, good));
        System.arraycopy(other, 0, mended, 0, good);
        return Optional.of(mended).filter(_ -> SegmentScan.keepsEntries(bytes, mended));
    }
}
