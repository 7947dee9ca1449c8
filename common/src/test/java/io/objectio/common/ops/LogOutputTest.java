package io.objectio.common.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogOutputTest {
    private final CompletableFuture<Boolean> reads = new CompletableFuture<>();
    private final BlockingQueue<String> read = new LinkedBlockingQueue<>();
    private final PrintStream reader = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
        @Override
        public void write(byte[] bytes, int offset, int length) {
            reads.join();
            read.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
        }
    };

    private static void say(LogOutput output, String line) throws IOException { output.write(line.getBytes(StandardCharsets.UTF_8)); }

    @Test
    void aLineIsOutWhenItsWriteReturnsEvenIfTheThreadIsInterrupted() throws IOException {
        LogOutput output = LogOutput.start(reader, Duration.ofMinutes(1), 1);
        var _ = reads.completeOnTimeout(true, 50, TimeUnit.MILLISECONDS);
        Thread.currentThread().interrupt();

        say(output, "halting");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(read).containsExactly("halting");
    }

    @Test
    void aReaderThatStandsStillHoldsUpOneWriteAndIsToldWhatItMissed() throws Exception {
        LogOutput output = LogOutput.start(reader, Duration.ofMillis(100), 2);
        for (int i = 0; i < 10_000; i++) {
            say(output, Integer.toString(i));
        }

        reads.complete(true);

        assertThat(read.take()).isEqualTo("0");
        assertThat(read.take()).isEqualTo("1");
        assertThat(read.take()).endsWith("leftOut=9998\n");
        say(output, "again");
        assertThat(read.take()).isEqualTo("again");
    }
}
