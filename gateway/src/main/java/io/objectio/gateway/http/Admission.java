package io.objectio.gateway.http;

import io.objectio.common.files.OpenFiles;
import io.objectio.common.ops.LimitedLog;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;

/** What clients may take of memory and descriptors, whose end is that of the process: so many connections, and so much for their heads and bodies. Any thread. */
final class Admission {
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(Admission.class));
    /** A connection with a head at its bound takes less, so that the rest of the process has room: some 10,000 for 512 MiB. */
    private static final int HEAP_FOR_A_CONNECTION = 48 << 10;
    private static final int MOST_CONNECTIONS = 32_768;
    /** To disks, metadata and the connections to OSDs; half of all at most. */
    private static final int DESCRIPTORS_LEFT = 8_192;

    private final int connections;
    private final Semaphore heads;
    private final BodyMemory bodies;

    Admission(int connections, int headBytes, long bodyBytes) {
        this.bodies = new BodyMemory(bodyBytes);
        this.connections = connections;
        this.heads = new Semaphore(headBytes);
    }

    static Admission ofThisProcess() { return within(Runtime.getRuntime().maxMemory(), OpenFiles.limit()); }

    /** The JVM allows as much direct memory as heap, unless it is told otherwise. */
    static Admission within(long heapBytes, long descriptors) {
        long connections = Math.min(MOST_CONNECTIONS,
                Math.min(heapBytes / HEAP_FOR_A_CONNECTION, descriptors - Math.min(descriptors / 2, DESCRIPTORS_LEFT)));
        return new Admission((int) connections, HeadMemory.SHARED_BYTES, heapBytes / 8 * 3);
    }

    int connections() { return connections; }

    BodyMemory bodies() { return bodies; }

    /** For a new connection. */
    HeadMemory headMemory() { return new HeadMemory(heads); }

    void turnedAway(String remote, String why) { log.warn("connection turned away remote={} cause=\"{}\"", remote, why); }
}
