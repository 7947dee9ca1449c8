package io.objectio.common.files;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The file descriptors of this process: files and sockets. Threads: any. */
public final class OpenFiles {
    private static final Path OWN = Path.of("/proc/self/fd");

    private OpenFiles() {}

    /** How many it may have now; that can be changed while it runs. {@link Long#MAX_VALUE} where the system does not tell. */
    public static long limit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /**
     * How many it has. Unlike the JDK's count, this one answers when none is left. From Linux 6.2 on it is the folder's size, and nothing is listed.
     *
     * @throws IOException where there is no /proc
     */
    public static long count() throws IOException {
        long size = Files.size(OWN);
        return size > 0 ? size : listed();
    }

    static long listed() throws IOException {
        try (Stream<Path> all = Files.list(OWN)) {
            return all.count();
        } catch (IOException e) {
            if (Shortage.DESCRIPTORS.caused(e)) {
                return limit();
            }
            throw e;
        }
    }
}
