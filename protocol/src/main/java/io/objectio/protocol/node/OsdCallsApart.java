package io.objectio.protocol.node;

import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends what is for OSDs by a client of its own. Closes both. */
record OsdCallsApart(Rpc usual, Rpc ofOsds) implements Rpc {
    @Override
    public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
        return (request instanceof OsdRequest ? ofOsds : usual).call(address, request, deadline);
    }

    @Override
    public void close() {
        try (usual) {
            ofOsds.close();
        }
    }
}
