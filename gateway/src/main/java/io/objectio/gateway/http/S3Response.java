package io.objectio.gateway.http;

import io.objectio.common.buffer.Payload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The answer to one request: {@link #send} for a short one, or begin, write..., end. The server adds request id, date, length and connection
 * headers. A HEAD request is answered like a GET; its bytes are left out here. Used by the request's thread only.
 */
public interface S3Response {
    /** What will go out with send or begin; changes after that have no effect. */
    Headers headers();

    /** The whole answer. Does not wait. */
    void send(int status, byte[] body) throws IOException;

    /** Status and headers of an answer whose body of exactly length bytes follows. */
    void begin(int status, long length) throws IOException;

    /**
     * Takes over the payload's reference, also when it throws; the memory is released once the bytes are on the wire. Waits while the client
     * is slow.
     */
    default void write(Payload bytes) throws IOException, InterruptedException {
        Queue<Payload> one = new ArrayDeque<>(List.of(bytes));
        try {
            writeSome(one);
        } finally {
            one.forEach(Payload::release);
        }
    }

    /**
     * Writes the first piece as {@link #write} does, and with it as many of the next as the socket has room for. Those are taken out of the queue; what stays
     * in it, also after an exception, is the caller's, and after a return no byte of that has been sent.
     */
    void writeSome(Queue<Payload> pieces) throws IOException, InterruptedException;

    /** Waits, at most so long, until {@link #write} need not wait; false if it still would have to. */
    boolean awaitRoom(Duration atMost) throws IOException, InterruptedException;

    /** Ends what begin has begun. A body of another length than announced breaks the connection. */
    void end() throws IOException;

    /** Status and headers are out: no other status can be sent. */
    boolean begun();

    /** The connection is closed once this answer is out. */
    void closeAfterwards();
}
