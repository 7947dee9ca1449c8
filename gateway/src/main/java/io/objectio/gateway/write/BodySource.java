package io.objectio.gateway.write;

import io.objectio.common.buffer.Payload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/** The plain bytes of a request's body, decoded and digested. Read by one virtual thread. */
public interface BodySource {
    /**
     * Puts at least one byte into target (direct), or returns -1 at the end of the body. Waits for the client: back pressure is not calling.
     * What is checked at the end (length, MD5, SHA-256, checksums, chunk signatures) is checked before -1 is returned.
     *
     * @throws IOException if the body is cut short or fails a check; nothing of it may become visible. S3's own errors arrive as a subclass.
     */
    int read(ByteBuffer target) throws IOException, InterruptedException;

    /** Waits, at most so long, until so many bytes or all that are left have come; false if they have not. */
    default boolean awaitBytes(int bytes, Duration atMost) throws IOException, InterruptedException {
        return true;
    }

    /** Hears that a client is silent while memory is held for it. */
    interface Pauses {
        /** Longer than TCP needs to send a lost packet again a few times, shorter than others wait for memory. */
        Duration LENGTH = Duration.ofSeconds(5);

        /** Nothing has come for {@link #LENGTH}; throws if the client is not waited for any longer. */
        void paused() throws WriteUnavailableException;
    }

    /**
     * Fills the memory with the next bytes of the body; returns how many there were, fewer only at its end. Takes over the reference, and may hold it until
     * the end of the body: bytes may be digested beside what the caller does with them, which is not to change them.
     */
    default int fill(Payload memory, Pauses pauses) throws IOException, WriteUnavailableException, InterruptedException {
        try (memory) {
            ByteBuffer target = memory.bytes();
            while (target.hasRemaining()) {
                if (!awaitBytes(1, Pauses.LENGTH)) {
                    pauses.paused();
                } else if (read(target) < 0) {
                    break;
                }
            }
            return target.position();
        }
    }

    /** What remains in the buffer, which is used up. */
    static BodySource of(ByteBuffer left) {
        return target -> {
            int taken = Math.min(target.remaining(), left.remaining());
            target.put(left.slice(left.position(), taken));
            left.position(left.position() + taken);
            return taken == 0 ? -1 : taken;
        };
    }
}
