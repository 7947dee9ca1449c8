package io.objectio.gateway.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.objectio.common.lifecycle.Liveness;
import io.objectio.common.lifecycle.ShortSlices;
import io.objectio.common.ops.AcceptFailures;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens, and gives every request to the handler on a virtual thread. Constructors assemble, start acts; close ends in reverse. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is a closed channel
public final class HttpServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpServer.class);
    private static final int BACKLOG = 1024;
    private static final long GRACE_SECONDS = 10;
    /** The AWS SDK for Java sends on a connection unchecked for 2 s after its last use. */
    private static final Duration DRAIN = Duration.ofSeconds(3);

    /** What all connections share. draining: every answer is the last of its connection. */
    record Shared(HttpConfig config, RequestHandler handler, Clock clock, RequestIds ids, ExecutorService threads, Set<Channel> channels,
            Admission admission, AtomicBoolean draining) {}

    private final Shared shared;
    private final Optional<TlsCertificates> tls;
    private final MultiThreadIoEventLoopGroup loops;
    private final Scheduler.Cancellable watched;
    private final Class<? extends ServerChannel> channelType;
    private @Nullable Channel listener;

    /** tls: what to show over https; empty: plain http. */
    public HttpServer(HttpConfig config, Optional<TlsCertificates> tls, RequestHandler handler, Clock clock, RandomSource random) {
        this.tls = tls;
        ExecutorService threads = Executors
                .newThreadPerTaskExecutor(ShortSlices.threads(Thread.ofVirtual().name("s3-request-", 0).factory()));
        this.shared = new Shared(config, handler, clock, new RequestIds(random), threads, ConcurrentHashMap.newKeySet(),
                Admission.ofThisProcess(), new AtomicBoolean());
        boolean epoll = Epoll.isAvailable();
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        int loopCount = config.eventLoopThreads() > 0
                ? config.eventLoopThreads()
                : Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        this.loops = new MultiThreadIoEventLoopGroup(loopCount, ShortSlices.threads(new DefaultThreadFactory("s3-io", true)), io);
        this.watched = Liveness.ofThisProcess().watch(loops);
        this.channelType = epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /**
     * Binds and serves.
     *
     * @throws IOException if the port is in use or may not be bound; the message says which
     */
    public void start() throws IOException {
        HttpConfig config = shared.config();
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops).channel(channelType).option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true).childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, ClientOutput.ROOM)
                // Netty's adaptive allocator makes and zeroes new memory all the time under large bodies
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(AdaptiveRecvByteBufAllocator.DEFAULT_MINIMUM,
                                AdaptiveRecvByteBufAllocator.DEFAULT_INITIAL, StrictRequestDecoder.PIECE_BYTES))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        tls.ifPresent(certificates -> channel.pipeline().addLast(certificates.handler(channel, shared.threads())));
                        Connection.serve(channel, shared);
                    }
                });
        ChannelFuture bound = bootstrap.bind(new InetSocketAddress(config.host(), config.port())).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("cannot listen on " + config.host() + ":" + config.port() + ": " + bound.cause().getMessage(),
                    bound.cause());
        }
        AcceptFailures.logThoseOf(bound.channel());
        listener = bound.channel();
        log.info("s3 listener open address={} tls={} transport={}", address(), tls.isPresent(), channelType.getSimpleName());
    }

    /** Where it listens, with the real port. */
    public InetSocketAddress address() {
        Channel open = listener;
        if (open == null) {
            throw new IllegalStateException("not started");
        }
        return (InetSocketAddress) open.localAddress();
    }

    /** To be called once a second while requests wait for memory that clients hold: who has taken nothing for a while is cut off. */
    public void cutOffStalled() {
        StalledClients.look(shared.channels());
    }

    /**
     * Sends clients to other gateways before {@link #close}, without failing a request: takes no more connections, and answers one more request on each
     * with {@code Connection: close}. Returns when all have gone, after 3 s at most.
     */
    public void drain() {
        stopListening();
        awaitEach(Channel::closeFuture, Ticker.system().nanos() + DRAIN.toNanos());
    }

    /** Takes no more requests, lets running ones end and their answers go out for a while, then cuts them off. */
    @Override
    public void close() {
        long deadline = Ticker.system().nanos() + TimeUnit.SECONDS.toNanos(GRACE_SECONDS);
        stopListening();
        shared.threads().shutdown();
        shared.channels().forEach(Connection::closeIfIdle);
        try {
            if (!shared.threads().awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS)) {
                log.warn("requests cut off after graceSeconds={}", GRACE_SECONDS);
                shared.threads().shutdownNow();
            }
        } catch (InterruptedException e) {
            shared.threads().shutdownNow();
            Thread.currentThread().interrupt();
        }
        // A request's thread ends before a slow client has taken all of its answer.
        awaitEach(channel -> channel.writeAndFlush(Unpooled.EMPTY_BUFFER), deadline);
        shared.channels().forEach(Channel::close);
        watched.cancel();
        loops.shutdownGracefully(0, GRACE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private void stopListening() {
        shared.draining().set(true);
        Channel open = listener;
        if (open != null && open.isOpen()) {
            open.close().awaitUninterruptibly();
        }
    }

    private void awaitEach(Function<Channel, ChannelFuture> what, long deadlineNanos) {
        for (Channel channel : shared.channels()) {
            what.apply(channel).awaitUninterruptibly(deadlineNanos - Ticker.system().nanos(), TimeUnit.NANOSECONDS);
        }
    }
}
