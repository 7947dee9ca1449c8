package io.objectio.it.bench;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.codec.ErasureCodecs;
import io.objectio.common.buffer.HugePages;
import io.objectio.common.files.Trees;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.FileDiskIo;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/** What this machine does without the store. Bytes per second, or calls per second. */
final class Limits {
    /** Of each round: short ones, so that some fall where the machine has nothing else to do. */
    private static final double SECONDS = 0.15;
    private static final int ROUNDS = 15;
    /** Rounds that do not count, until all is compiled. */
    private static final int WARM_UP = 4;
    /** Stripes with cells of this size, together 96 MiB. */
    private static final int RING = 16;
    private static final int CELL = 1 << 20;
    /** Bytes of an array before its first element. */
    private static final int ARRAY_HEAD = 16;
    private static final int PAGE = 4096;
    private static final int PIECE = 1 << 20;
    private static final int PIECES = 2048;

    private Limits() {}

    /** What one core's MD5 takes in. */
    static double md5() throws GeneralSecurityException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] piece = new byte[1 << 20];
        return best(piece.length, () -> md5.update(piece))[0];
    }

    /** 4 KiB appended to one growing file and synced, over and over. */
    static double appendsPerSecond(Path folder) throws IOException {
        Files.createDirectories(folder);
        Path file = folder.resolve("appends");
        ByteBuffer piece = ByteBuffer.allocateDirect(4096);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            double begin = Store.now();
            int count = 0;
            do {
                channel.write(piece.clear());
                channel.force(false);
                count++;
            } while (Store.now() - begin < 3);
            return count / (Store.now() - begin);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** What one core copies from memory to memory, beyond every cache. */
    static double memoryCopy() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment from = arena.allocate(256 << 20);
            MemorySegment to = arena.allocate(256 << 20);
            return best(from.byteSize(), () -> to.copyFrom(from))[0];
        }
    }

    /**
     * A new file of 2 GiB, written and read from one end to the other. Past the page cache: with it, the first run measures how fast a virtual machine
     * gets memory. Out of huge pages, as the store's own.
     */
    record Sequential(double write, double read) {
        static Sequential measure(Path folder) throws IOException {
            Path file = folder.resolve("sequential");
            OpenOption direct = FileDiskIo.direct().orElseThrow();
            ByteBuffer piece = HugePages.reserve(PIECE).asByteBuffer();
            double begin = Store.now();
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, direct)) {
                for (int i = 0; i < PIECES; i++) {
                    channel.write(piece.clear().putLong(0, i));
                }
                channel.force(true);
            }
            double written = Store.now();
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, direct)) {
                int read = channel.read(piece.clear());
                while (read >= 0) {
                    read = channel.read(piece.clear());
                }
            } finally {
                Files.deleteIfExists(file);
            }
            double bytes = (double) PIECES * PIECE;
            return new Sequential(bytes / (written - begin), bytes / (Store.now() - written));
        }
    }

    /** The page cache forgets all files of a folder. Unlike dropping the whole cache that takes no root, and other programs keep theirs. */
    static void dropCached(Path folder) throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor();
        for (Path file : Trees.files(folder)) {
            Process dd = new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0", "status=none").redirectErrorStream(true)
                    .start();
            String said = new String(dd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (dd.waitFor() != 0 && Files.exists(file)) {
                throw new IOException("the page cache does not forget " + file + ": " + said);
            }
        }
    }

    /** Encoding 4+2 with cells of 64 KiB in cache: the chosen backend, and the reference. Bytes of data. */
    static double[] encodeInCache() throws CodecException {
        int bytes = 64 << 10;
        return best(4.0 * bytes, encoding("auto", bytes, 1), encoding("reference", bytes, 1));
    }

    /** Encoding 4+2 with cells of 1 MiB beyond every cache, and a plain XOR that reads and writes as much. Bytes of data. */
    static double[] encodeAndXorOutOfCache() throws CodecException {
        return best(4.0 * CELL, encoding("auto", CELL, RING), xor());
    }

    /**
     * XOR of four inputs into two outputs. With the spare words all arrays begin at the same place of a page, as the cells of a codec do: behind one another
     * without them, a store to an output looks to some processors like the next load of an input, which then waits for it.
     */
    private static Runnable xor() {
        int words = CELL / Long.BYTES;
        int spareWords = (PAGE - ARRAY_HEAD) / Long.BYTES;
        long[][][] ring = new long[RING][6][words + spareWords];
        int[] at = new int[1];
        return () -> {
            long[][] one = ring[at[0]++ % RING];
            xor(one[0], one[1], one[2], one[3], one[4], one[5], words);
        };
    }

    private static void xor(long[] a, long[] b, long[] c, long[] d, long[] p, long[] q, int words) {
        for (int i = 0; i < words; i++) {
            long both = a[i] ^ b[i] ^ c[i];
            p[i] = both ^ d[i];
            q[i] = both;
        }
    }

    private static Runnable encoding(String backend, int bytes, int stripes) throws CodecException {
        ErasureCodec codec = ErasureCodecs.choose(backend, Ticker.system()::nanos).codec(4, 2);
        ByteBuffer[][] data = new ByteBuffer[stripes][4];
        ByteBuffer[][] parity = new ByteBuffer[stripes][2];
        for (int stripe = 0; stripe < stripes; stripe++) {
            Arrays.setAll(data[stripe], _ -> cell(bytes));
            Arrays.setAll(parity[stripe], _ -> cell(bytes));
        }
        int[] at = new int[1];
        return () -> {
            int stripe = at[0]++ % stripes;
            codec.encode(data[stripe], parity[stripe], bytes);
        };
    }

    private static ByteBuffer cell(int bytes) { return ByteBuffer.allocateDirect(bytes + 128).alignedSlice(64).limit(bytes); }

    /** The best round of each. They take turns, so that a busy moment of the machine hits all. */
    private static double[] best(double bytes, Runnable... works) {
        double[] best = new double[works.length];
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < works.length; i++) {
                double rate = rate(bytes, works[i]);
                best[i] = round < WARM_UP ? 0 : Math.max(best[i], rate);
            }
        }
        return best;
    }

    private static double rate(double bytes, Runnable work) {
        double begin = Store.now();
        long calls = 0;
        do {
            work.run();
            calls++;
        } while (Store.now() - begin < SECONDS);
        return calls * bytes / (Store.now() - begin);
    }
}
