package io.objectio.gateway.http;

import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A second descriptor of a connection's socket, for a thread that is not its event loop's. The number of the channel's own belongs to another connection as soon as the
 * channel is closed; this one names the same socket until it is closed itself. One thread writes and closes.
 */
final class OwnDescriptor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OwnDescriptor.class);
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final MethodHandle FCNTL = Linker.nativeLinker().downcallHandle(
            Linker.nativeLinker().defaultLookup().findOrThrow("fcntl"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));

    private final FileDescriptor socket;

    private OwnDescriptor(FileDescriptor socket) { this.socket = socket; }

    /** To be got in the channel's event loop, which is what closes it. Empty if the channel is closed, or there are no more descriptors. */
    static Supplier<Optional<OwnDescriptor>> of(EpollSocketChannel channel) {
        // what the first call of this class takes is the caller's time, not the event loop's
        return () -> copy(channel);
    }

    private static Optional<OwnDescriptor> copy(EpollSocketChannel channel) {
        if (!channel.isOpen()) {
            return Optional.empty();
        }
        try {
            int copy = (int) FCNTL.invokeExact(channel.fd().intValue(), F_DUPFD_CLOEXEC, 0);
            return copy < 0 ? Optional.empty() : Optional.of(new OwnDescriptor(new FileDescriptor(copy)));
        } catch (Throwable e) {
            throw new IllegalStateException("fcntl(2) cannot be called", e);
        }
    }

    /** Gives the socket as much as it takes now, up to the first piece that is in the heap; returns how many bytes. No position moves. */
    long write(ByteBuffer[] pieces) throws IOException {
        int direct = 0;
        while (direct < pieces.length && pieces[direct].isDirect()) {
            direct++;
        }
        return direct == 0 ? 0 : socket.writev(pieces, 0, direct, Long.MAX_VALUE);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            log.warn("descriptor of a client's connection not closed", e);
        }
    }
}
