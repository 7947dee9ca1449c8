package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.protocol.meta.MetaResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class OwnDigestTest {
    @Test
    void aDiskThatHangsHoldsOneThreadAndNoCarrier() {
        CompletableFuture<MetaResponse> disk = new CompletableFuture<>();
        List<Thread> readers = new CopyOnWriteArrayList<>();
        OwnDigest digest = new OwnDigest(() -> {
            readers.add(Thread.currentThread());
            return disk.join();
        });

        List<CompletableFuture<MetaResponse>> answers = List.of(digest.get(), digest.get(), digest.get());
        disk.complete(new MetaResponse.DigestIs(7, Bytes.of(new byte[32])));
        assertThat(answers).map(CompletableFuture::join).containsOnly(disk.join());
        assertThat(readers).singleElement().matches(thread -> !thread.isVirtual());

        digest.get().join();
        assertThat(readers).as("a later question is read anew").hasSize(2);
    }
}
