package io.objectio.common.ops;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.slf4j.LoggerFactory;

/** Says why a listener takes no connections. Without it Netty says, each second, that an event reached the tail of a pipeline. */
public final class AcceptFailures extends ChannelInboundHandlerAdapter {
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(AcceptFailures.class));

    private AcceptFailures() {}

    /** listener: bound, so that this comes behind Netty's own handler, which pauses it for a second. */
    public static void logThoseOf(Channel listener) {
        listener.pipeline().addLast(new AcceptFailures());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.warn("new connections have to wait; if too many files are open, see `ulimit -n` or LimitNOFILE address={} cause=\"{}\"",
                context.channel().localAddress(), cause.toString());
    }
}
