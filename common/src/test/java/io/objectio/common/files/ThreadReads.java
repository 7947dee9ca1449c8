package io.objectio.common.files;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Shows what native code reads, whether from the page cache or not. */
public final class ThreadReads {
    private ThreadReads() {}

    /** Bytes that this platform thread has read so far. */
    public static long bytes() throws IOException {
        Path counters = Path.of("/proc/thread-self/io");
        assumeTrue(Files.isReadable(counters), "this kernel does not count I/O");
        return Long.parseLong(Files.readAllLines(counters).getFirst().substring("rchar: ".length()));
    }
}
