package io.objectio.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.objectio.common.buffer.Payload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The way of an answer's body to its client. The request's thread calls; the event loop only signals that there is room, or that the client is gone.
 *
 * <pre>
 * answer                     who writes it to the socket
 * small                      the event loop, all in one turn
 * large                      the event loop, piece by piece; what waits for it is counted, and that is the back pressure
 * large, over plain http     the request's thread, while the bytes are in its processor's cache; the event loop only what the socket had no room for
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows as an inactive channel
final class ClientOutput {
    /** A writer waits above the high mark until the channel has fallen below the low one. */
    static final WriteBufferWaterMark ROOM = new WriteBufferWaterMark(256 << 10, 1 << 20);
    /** Beyond this much what was written is handed to the channel at once. */
    private static final int PIECE_BYTES = 64 << 10;
    /** From here on an answer is worth a descriptor of its own. */
    private static final int LARGE_BYTES = 1 << 20;

    private static final CompletableFuture<Optional<OwnDescriptor>> NONE = CompletableFuture.completedFuture(Optional.empty());

    /** bytes: released when the message has been written; it is nobody else's from here on. */
    private record Unsent(Object message, Payload bytes) {}

    private final Channel channel;
    private final Duration timeout;
    private final Pace pace;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition signalled = lock.newCondition();
    /** What was written and not handed to the channel yet. */
    private final List<Unsent> unsent = new ArrayList<>();
    private int unsentBytes;
    /** Messages that the channel has and the socket has not. */
    private final AtomicInteger queued = new AtomicInteger();
    /** One of them never got there: bytes after it would take its place. */
    private volatile boolean lost;
    private CompletableFuture<Optional<OwnDescriptor>> own = NONE;
    private long length;
    private long written;

    /** timeout: how long the client may take next to nothing. */
    ClientOutput(Channel channel, Duration timeout) {
        this.channel = channel;
        this.timeout = timeout;
        this.pace = new Pace(timeout);
    }

    /** The head, and how many bytes will follow. */
    void begin(HttpResponse head, long length) {
        this.length = length;
        unsent.add(new Unsent(head, Payload.empty()));
        if (length >= LARGE_BYTES && channel instanceof EpollSocketChannel socket && channel.pipeline().get(SslHandler.class) == null) {
            handOver();
            own = CompletableFuture.supplyAsync(OwnDescriptor.of(socket), channel.eventLoop());
            own.whenComplete((_, _) -> signal());
        }
    }

    /** Bytes written so far. */
    long written() { return written; }

    /** See {@link S3Response#writeSome}. */
    void writeSome(Queue<Payload> pieces) throws IOException, InterruptedException {
        while (!awaitRoom(timeout)) {
            // it is slow, but not so slow that it is cut off
        }
        Optional<OwnDescriptor> socket = own.join();
        long sent = socket.isPresent() ? writeDirectly(socket.get(), pieces) : 0;
        do {
            Payload piece = pieces.remove();
            ByteBuffer left = piece.bytes().position((int) Math.min(sent, piece.length()));
            sent -= piece.length();
            written += piece.length();
            if (socket.isPresent() && left.remaining() <= StalledClients.LITTLE_BYTES) {
                // nobody is cut off for so little, so it must not hold the memory of the whole that it is left of
                add(Unpooled.copiedBuffer(left), Payload.empty());
                piece.release();
            } else {
                add(Unpooled.wrappedBuffer(left), piece);
            }
        } while (sent > 0);
        if (unsentBytes > (socket.isPresent() ? 0 : PIECE_BYTES)) {
            handOver();
        }
    }

    /** Gives the socket what it has room for, in one call: one for each cell woke the client for each. Returns how many bytes that were. */
    private long writeDirectly(OwnDescriptor socket, Queue<Payload> pieces) throws ClientGoneException {
        if (lost || !channel.isActive()) {
            throw gone();
        }
        try {
            return socket.write(pieces.stream().map(Payload::bytes).toArray(ByteBuffer[]::new));
        } catch (IOException e) {
            throw gone();
        }
    }

    private ClientGoneException gone() {
        return new ClientGoneException("the client closed the connection after " + written + " of " + length + " bytes");
    }

    private void add(ByteBuf bytes, Payload owner) {
        if (bytes.isReadable()) {
            unsent.add(new Unsent(new DefaultHttpContent(bytes), owner));
            unsentBytes += bytes.readableBytes();
        }
    }

    /** See {@link S3Response#awaitRoom}. */
    boolean awaitRoom(Duration atMost) throws IOException, InterruptedException {
        if (hasRoom()) {
            return true;
        }
        lock.lockInterruptibly();
        try {
            long left = atMost.toNanos();
            while (!hasRoom() && left > 0) {
                if (!channel.isActive()) {
                    throw gone();
                }
                long borne = pace.leftNanos(written - unsentBytes - channel.bytesBeforeWritable());
                if (borne <= 0) {
                    throw new ClientGoneException("the client took next to nothing for " + timeout.toSeconds()
                            + " s, cut off after " + written + " of " + length + " bytes");
                }
                long most = Math.min(left, borne);
                long waited = most - signalled.awaitNanos(most);
                pace.waited(waited);
                left -= waited;
            }
            return hasRoom();
        } finally {
            lock.unlock();
        }
    }

    /** Who writes to the socket itself waits until nothing of this answer is before it. */
    private boolean hasRoom() {
        return own.isDone() && (own.join().isPresent() ? queued.get() == 0 : channel.isWritable());
    }

    /** All has been written. */
    void end() {
        unsent.add(new Unsent(LastHttpContent.EMPTY_LAST_CONTENT, Payload.empty()));
        if (unsentBytes > PIECE_BYTES) {
            handOver();
        } else {
            handOverAtOnce();
        }
    }

    /** The request is over, whatever became of it: bytes that never went anywhere are given back. */
    void close() {
        unsent.forEach(one -> one.bytes().release());
        unsent.clear();
        unsentBytes = 0;
        own.thenAccept(socket -> socket.ifPresent(OwnDescriptor::close));
    }

    /** Piece by piece, so that the channel counts what waits for the event loop. */
    private void handOver() {
        queued.addAndGet(unsent.size());
        unsent.forEach(this::toChannel);
        channel.flush();
        unsent.clear();
        unsentBytes = 0;
    }

    /** All in one turn of the event loop. */
    private void handOverAtOnce() {
        List<Unsent> all = List.copyOf(unsent);
        queued.addAndGet(all.size());
        try {
            channel.eventLoop().execute(() -> {
                all.forEach(this::toChannel);
                channel.flush();
            });
            unsent.clear();
            unsentBytes = 0;
        } catch (RejectedExecutionException e) {
            // the server has stopped: the channel is closed, and nobody waits for these bytes
            close();
        }
    }

    private void toChannel(Unsent one) {
        channel.write(one.message()).addListener(write -> {
            one.bytes().release();
            if (!write.isSuccess()) {
                lost = true;
            }
            if (queued.decrementAndGet() == 0 && length >= LARGE_BYTES) {
                signal();
            }
        });
    }

    /** There may be room, or the client is gone. Any thread. */
    void signal() {
        lock.lock();
        try {
            signalled.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
