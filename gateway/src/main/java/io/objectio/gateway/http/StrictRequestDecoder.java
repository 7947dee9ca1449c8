package io.objectio.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;

/**
 * Netty's decoder, refusing what two parsers could read as different requests: both kinds of length, several lengths, bare line feeds, lines
 * folded into the next one (RFC 9112, 5.2), more than one Host, other versions than 1.0 and 1.1.
 */
final class StrictRequestDecoder extends HttpRequestDecoder {
    /** Bytes of one piece of a body as it is received and handed over; larger pieces cost fewer hand-overs. */
    static final int PIECE_BYTES = 128 << 10;

    private boolean inHead = true;
    private boolean afterLineFeed;
    private boolean folded;

    StrictRequestDecoder(HttpConfig config) {
        super(new HttpDecoderConfig().setMaxInitialLineLength(config.maxRequestLine()).setMaxHeaderSize(config.maxHeaderBytes())
                .setMaxChunkSize(PIECE_BYTES).setAllowDuplicateContentLengths(false).setStrictLineParsing(true).setAllowPartialChunks(true)
                .setUseRfc9112TransferEncoding(true));
    }

    /** The parent joins folded lines silently; here the bytes that it took of a head are looked through for them. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        int from = in.readerIndex();
        int already = out.size();
        super.decode(context, in, out);
        if (inHead) {
            lookForFolds(in, from);
        }
        for (Object decoded : out.subList(already, out.size())) {
            if (decoded instanceof HttpMessage message) {
                inHead = false;
                check(message);
            }
            if (decoded instanceof LastHttpContent) {
                inHead = true;
                afterLineFeed = false;
                folded = false;
            }
        }
    }

    private void lookForFolds(ByteBuf in, int from) {
        int end = in.readerIndex();
        for (int at = from; at < end && !folded;) {
            if (afterLineFeed) {
                byte first = in.getByte(at);
                folded = first == ' ' || first == '\t';
                afterLineFeed = false;
            }
            int lineFeed = in.indexOf(at, end, (byte) '\n');
            afterLineFeed = lineFeed >= 0;
            at = lineFeed >= 0 ? lineFeed + 1 : end;
        }
    }

    private void check(HttpMessage message) {
        if (message.decoderResult().isFailure()) {
            return;
        }
        HttpHeaders headers = message.headers();
        if (folded) {
            refuse(message, "a header line is folded");
        } else if (headers.getAll("host").size() > 1) {
            refuse(message, "more than one Host");
        } else if (message.protocolVersion().majorVersion() != 1 || message.protocolVersion().minorVersion() > 1) {
            refuse(message, "version " + message.protocolVersion());
        }
    }

    private static void refuse(HttpMessage message, String why) {
        message.setDecoderResult(DecoderResult.failure(new IllegalArgumentException(why)));
    }

    @Override
    protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
        throw new IllegalArgumentException("both Transfer-Encoding and Content-Length");
    }
}
