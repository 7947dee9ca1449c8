package io.objectio.protocol.rpc;

import java.util.concurrent.CompletionStage;

/**
 * The answering side. Called on an event loop: parse, hand over, return; never wait. The handler owns the request's payload and releases it;
 * the layer takes over the response's payload. A stage that ends with {@link RpcException} is answered with its code, any other failure
 * is logged and answered INTERNAL.
 */
public interface RpcHandler {
    CompletionStage<Message> handle(Message request, RpcPeer peer);

    /**
     * Does handling this request do no more than put it in a queue, and does its order among others not matter? Then whoever asks from within
     * the same process does it on its own thread, and none is woken for it; so does an event loop of the background.
     */
    default boolean handsOver(Message request) { return false; }

    /** Is it taken even when all places for requests are? For the few, one at a time from each peer, by whose absence that peer would be given up. */
    default boolean isVital(Message request) {
        return false;
    }

    /** The peer's connection is gone: what it left half done may be abandoned. */
    default void disconnected(RpcPeer peer) {}
}
