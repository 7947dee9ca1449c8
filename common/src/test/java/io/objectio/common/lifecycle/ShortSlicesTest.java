package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("R23: threads that clients wait for have short slices, as the kernel itself tells")
@Timeout(30)
class ShortSlicesTest {
    private static final Path SELF = Path.of("/proc/thread-self/sched");
    private static final ThreadFactory PLAIN = Thread.ofPlatform().daemon().factory();
    private static final long SCHED_BATCH = 3;

    private record Seen(long slice, long priority, long policy) {}

    private static Seen seen() throws IOException {
        List<String> lines = Files.readAllLines(SELF);
        return new Seen(value(lines, "se.slice"), value(lines, "prio"), value(lines, "policy"));
    }

    /** -1 where there is no such line. */
    private static long value(List<String> lines, String name) {
        return lines.stream().filter(line -> line.startsWith(name + " "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip())).findFirst().orElse(-1);
    }

    private static <T> T on(ThreadFactory threads, Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        threads.newThread(task).start();
        return task.get();
    }

    @BeforeEach
    void kernelKnowsSlices() throws IOException {
        assumeTrue(Files.exists(SELF) && seen().slice() > 0, "needs Linux 6.12 or newer, which shows a thread's slice");
    }

    @Test
    void changesTheSliceOfThatThreadAndNothingElse() throws Exception {
        Seen usual = seen();

        assertThat(on(ShortSlices.threads(PLAIN), ShortSlicesTest::seen))
                .isEqualTo(new Seen(ShortSlices.SLICE_NANOS, usual.priority(), usual.policy()));
        assertThat(seen()).isEqualTo(usual);
        assertThat(usual.slice()).isGreaterThan(ShortSlices.SLICE_NANOS);
    }

    @Test
    void virtualThreadAsksForItsCarrier() throws Exception {
        assertThat(on(ShortSlices.threads(Thread.ofVirtual().factory()), ShortSlicesTest::seen).slice()).isEqualTo(ShortSlices.SLICE_NANOS);
    }

    @Test
    void ofManyVirtualThreadsFewAskAndOfPlatformThreadsAll() throws Exception {
        AtomicLong now = new AtomicLong(-5);
        AtomicInteger asked = new AtomicInteger();
        ThreadFactory virtual = ShortSlices.threads(Thread.ofVirtual().factory(), now::get, asked::incrementAndGet);
        ThreadFactory platform = ShortSlices.threads(PLAIN, now::get, asked::incrementAndGet);

        assertThat(List.of(on(virtual, asked::get), on(virtual, asked::get))).containsExactly(1, 1);
        now.addAndGet(ShortSlices.BETWEEN_CARRIERS_NANOS);
        assertThat(List.of(on(virtual, asked::get), on(virtual, asked::get))).containsExactly(2, 2);
        assertThat(List.of(on(platform, asked::get), on(platform, asked::get))).containsExactly(3, 4);
    }

    @Test
    void isNotPassedOnToTheThreadsThatItStarts() throws Exception {
        assertThat(on(ShortSlices.threads(PLAIN), () -> on(PLAIN, ShortSlicesTest::seen))).isEqualTo(seen());
    }

    @Test
    void threadOfLowPriorityKeepsThat() throws Exception {
        Seen low = on(LowPriority.threads("low-"), ShortSlicesTest::seen);

        assertThat(on(ShortSlices.threads(LowPriority.threads("low-")), ShortSlicesTest::seen))
                .isEqualTo(new Seen(ShortSlices.SLICE_NANOS, low.priority(), low.policy()));
    }

    @Test
    void policyThatAnOperatorChoseStaysAsItIs() throws Exception {
        Seen usual = seen();
        Seen batch = on(PLAIN, () -> {
            String thread = String.valueOf(SELF.toRealPath().getParent().getFileName());
            assertThat(new ProcessBuilder("chrt", "--batch", "--pid", "0", thread).start().waitFor()).isZero();
            return on(ShortSlices.threads(PLAIN), ShortSlicesTest::seen);
        });

        assertThat(batch).isEqualTo(new Seen(usual.slice(), usual.priority(), SCHED_BATCH));
    }
}
