package io.objectio.meta.service;

import io.objectio.protocol.meta.MetaResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a leader that asks for this member's digest, as it does every few seconds. On a disk that hangs the read holds its thread, so there is one
 * at a time, and on no virtual thread, whose carrier a standalone's clients need. Any thread; nothing waits on the caller's.
 */
final class OwnDigest {
    private final Supplier<MetaResponse> read;
    private @Nullable CompletableFuture<MetaResponse> reading;

    OwnDigest(Supplier<MetaResponse> read) { this.read = read; }

    /** May be of a read that began before the call: a digest names its index. */
    synchronized CompletableFuture<MetaResponse> get() {
        if (reading == null || reading.isDone()) {
            reading = CompletableFuture.supplyAsync(read, Thread.ofPlatform().name("meta-digest").daemon()::start);
        }
        return reading;
    }
}
