package io.objectio.common.buffer;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/**
 * Direct buffers of one size, bounded in number: the bound is the process's memory for that purpose and its back pressure. A free buffer is
 * kept for the next taker, the last one first, as it may still be in the processor's caches; nothing is zeroed between uses.
 *
 * <p>As many again may be lent to somebody who might never give them back. Those take nobody's place once their taker has left.
 *
 * <p>Threads: any; {@link #take} waits on the caller's (virtual) thread.
 */
public final class BufferPool {
    /** Disks take the bytes of such buffers past the page cache. */
    private static final int ALIGNED_FROM_BYTES = 1 << 18;

    private final String name;
    private final int bufferBytes;
    private final int maxBuffers;
    private final Semaphore free;
    private final Semaphore loans;
    private final ConcurrentLinkedDeque<ByteBuffer> idle = new ConcurrentLinkedDeque<>();
    private final IntFunction<ByteBuffer> fresh;

    public BufferPool(String name, int bufferBytes, int maxBuffers) {
        this.name = name;
        this.bufferBytes = bufferBytes;
        this.maxBuffers = maxBuffers;
        this.free = new Semaphore(maxBuffers, true);
        this.loans = new Semaphore(maxBuffers);
        this.fresh = bufferBytes < ALIGNED_FROM_BYTES
                ? ByteBuffer::allocateDirect
                : new BufferRegion((long) bufferBytes * maxBuffers)::take;
    }

    public int bufferBytes() { return bufferBytes; }

    public int maxBuffers() { return maxBuffers; }

    /** Takers and loans now; zero when nothing runs, which is what leak tests ask. */
    public int inUse() {
        return 2 * maxBuffers - free.availablePermits() - loans.availablePermits();
    }

    /**
     * A buffer of bufferBytes, position 0, limit bufferBytes; whoever takes it gives it back with {@link #give} exactly once.
     *
     * @throws TimeoutException if none came free in time; nothing was taken, the caller may answer "slow down"
     */
    public ByteBuffer take(long timeoutMillis) throws InterruptedException, TimeoutException {
        if (!free.tryAcquire(timeoutMillis, TimeUnit.MILLISECONDS)) {
            throw new TimeoutException(
                    "all " + maxBuffers + " buffers of " + bufferBytes + " bytes of pool '" + name + "' were in use for " + timeoutMillis
                            + " ms");
        }
        return taken();
    }

    /** The same without waiting; empty if all are in use. */
    public Optional<ByteBuffer> takeNow() {
        return free.tryAcquire() ? Optional.of(taken()) : Optional.empty();
    }

    private ByteBuffer taken() {
        ByteBuffer buffer = idle.poll();
        return buffer != null ? buffer.clear() : fresh.apply(bufferBytes).slice(0, bufferBytes);
    }

    public void give(ByteBuffer buffer) {
        if (buffer.capacity() != bufferBytes) {
            throw new IllegalArgumentException("pool '" + name + "' has buffers of " + bufferBytes + " bytes, not " + buffer.capacity());
        }
        idle.push(buffer);
        free.release();
    }

    /**
     * Makes a taken buffer a loan, which comes back with its last release; empty if too many are out. In place of {@link #give}, the taker releases it and
     * calls {@link #leave}.
     */
    public Optional<Payload> lend(ByteBuffer buffer) {
        if (!loans.tryAcquire()) {
            return Optional.empty();
        }
        return Optional.of(new CountedPayload(buffer, () -> {
            idle.push(buffer);
            loans.release();
        }));
    }

    /** The place of a taker whose buffer is a loan goes to the next one. */
    public void leave() { free.release(); }
}
