package io.objectio.gateway.http;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;

/**
 * Netty's epoll, able to answer a client that has closed its side. Such a socket waits for no event for a while. Netty then takes it out of epoll and never
 * puts it back (4.2.18 to 4.2.21, since its pull request 16689), so the next wait for room or for input fails and cuts the answer off. Here it stays in, edge-triggered
 * and for no event: a reset, which epoll reports unasked, wakes the loop once and not for ever.
 */
record HalfOpenEpoll(IoHandler epoll) implements IoHandler {
    static IoHandlerFactory factory() {
        IoHandlerFactory plain = EpollIoHandler.newFactory();
        return executor -> new HalfOpenEpoll(plain.newHandler(executor));
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception { return new Kept(epoll.register(handle)); }

    @Override
    public void initialize() { epoll.initialize(); }

    @Override
    public int run(IoHandlerContext context) { return epoll.run(context); }

    @Override
    public void wakeup() { epoll.wakeup(); }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) { return epoll.isCompatible(type); }

    @Override
    public void prepareToDestroy() { epoll.prepareToDestroy(); }

    @Override
    public void destroy() { epoll.destroy(); }

    private record Kept(IoRegistration socket) implements IoRegistration {
        @Override
        public long submit(IoOps ops) { return socket.submit(ops.equals(EpollIoOps.NONE) ? EpollIoOps.EPOLLET : ops); }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's signature
        public <T> T attachment() { return socket.attachment(); }

        @Override
        public boolean isValid() { return socket.isValid(); }

        @Override
        public boolean cancel() { return socket.cancel(); }
    }
}
