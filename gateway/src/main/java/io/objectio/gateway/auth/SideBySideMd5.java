package io.objectio.gateway.auth;

import io.objectio.codec.digest.Md5Lanes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.time.Ticker;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * MD5 of large bodies on one thread, beside reading, encoding and sending them. What waits of several bodies is digested together, in the lanes of one vector,
 * which takes hardly longer than one of them: the more uploads run, the less each one's MD5 costs. So bytes wait a little for company, unless all lanes are taken
 * or somebody waits for the value.
 *
 * <pre>
 * from      event                                  to        bodies are digested
 * WAITING   each {@value #TRY_AFTER}th large body  TRYING    where they are read, by the JDK
 * TRYING    nearly as fast as the JDK              ON        here
 * TRYING    slower                                 WAITING   where they are read; for good (OFF) without vectors
 * ON        a fault                                OFF       the same; those that were under way fail
 * </pre>
 *
 * <p>It is slow until the JVM has compiled it, which it does between short trials. A busy process may fail many: after {@value #TRIALS} they come ever
 * more seldom, and never end. Threads: any; a body's bytes are added by one at a time.
 */
final class SideBySideMd5 {
    private static final Logger log = LoggerFactory.getLogger(SideBySideMd5.class);
    /** Of all bodies of the process: it lives from having many. */
    static final SideBySideMd5 SHARED = new SideBySideMd5(Md5Lanes::find, Duration.ofMillis(400), 0.6, Duration.ofMillis(10));
    /** Shorter ones are done before others could join. */
    static final long LEAST_BYTES = 1 << 20;
    /** A process that sees few large bodies is not to pay for trials. */
    static final int TRY_AFTER = 16;
    static final int TRIALS = 10;
    private static final int TRIAL_BYTES = 256 << 10;

    private enum State {
        WAITING, TRYING, ON, OFF
    }

    /** Where the kernel comes from. */
    interface Lanes {
        Optional<Md5Lanes> find();
    }

    /** Whole blocks; last: with the body's end; since: when it came, in the ticker's nanoseconds. */
    private record Piece(ByteBuffer blocks, Payload memory, boolean last, long since) {}

    private record Head(Body body, Piece piece) {}

    /** A body that is digested here. */
    final class Body {
        private final Md5Lanes.Message message = new Md5Lanes.Message();
        private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
        private final CompletableFuture<byte[]> value = new CompletableFuture<>();
        private ByteBuffer rest = ByteBuffer.allocate(0);
        private long length;

        /** Takes over the reference. */
        void add(Payload bytes) {
            ByteBuffer all = bytes.bytes();
            if (rest.hasRemaining()) {
                int missing = Math.min(Md5Lanes.BLOCK_BYTES - rest.remaining(), all.remaining());
                ByteBuffer joined = ByteBuffer.allocate(rest.remaining() + missing).put(rest).put(all.slice(0, missing)).flip();
                all.position(missing);
                rest = takeBlocks(joined, CountedPayload.unpooled(joined));
            }
            if (!rest.hasRemaining()) {
                rest = takeBlocks(all, bytes);
            } else {
                bytes.release();
            }
        }

        /** Returns a copy of what is behind the whole blocks. */
        private ByteBuffer takeBlocks(ByteBuffer bytes, Payload memory) {
            int left = bytes.remaining() % Md5Lanes.BLOCK_BYTES;
            ByteBuffer behind = ByteBuffer.allocate(left).put(bytes.slice(bytes.limit() - left, left)).flip();
            ByteBuffer blocks = bytes.slice(bytes.position(), bytes.remaining() - left).order(ByteOrder.LITTLE_ENDIAN);
            if (blocks.hasRemaining()) {
                length += blocks.remaining();
                queue(this, new Piece(blocks, memory, false, ticker.nanos()));
            } else {
                memory.release();
            }
            return behind;
        }

        /** Waits until all of it is digested. Once. */
        byte[] value() throws InterruptedException {
            ByteBuffer end = Md5Lanes.end(length, rest);
            queue(this, new Piece(end, CountedPayload.unpooled(end), true, ticker.nanos()));
            try {
                return value.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("the MD5 of a body could not be computed", e.getCause());
            }
        }
    }

    private final Ticker ticker = Ticker.system();
    private final Lanes lanes;
    private final Duration trial;
    private final double enough;
    private final long patienceNanos;
    private final AtomicInteger seen = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    /** Bodies with pieces that wait, the longest waiting first. */
    private final Set<Body> waiting = new LinkedHashSet<>();
    /** Pieces that wait and are the last of their bodies. */
    private int ends;
    private volatile State state = State.WAITING;

    /**
     * trial: how long one takes where it is not fast enough; enough: of the JDK's speed, with a single body. A second one more than makes up for what is missing.
     * patience: about as long as a disk takes for the shards of the same memory.
     */
    SideBySideMd5(Lanes lanes, Duration trial, double enough, Duration patience) {
        this.lanes = lanes;
        this.trial = trial;
        this.enough = enough;
        this.patienceNanos = patience.toNanos();
    }

    /** A body of that length; empty if it is to be digested where it is read. */
    Optional<Body> open(long length) {
        if (length < LEAST_BYTES) {
            return Optional.empty();
        }
        if (state == State.WAITING && isDue(seen.incrementAndGet())) {
            state = State.TRYING;
            // Not of low priority: the thread that it starts would inherit that, and uploads wait for it.
            Thread.ofPlatform().name("md5-trial").daemon().start(this::tryOut);
        }
        return state == State.ON ? Optional.of(new Body()) : Optional.empty();
    }

    private static boolean isDue(int body) { return body <= TRIALS * TRY_AFTER ? body % TRY_AFTER == 0 : Integer.bitCount(body) == 1; }

    private void tryOut() {
        Optional<Md5Lanes> found = lanes.find();
        if (found.isEmpty() || !isFast(found.get())) {
            state = found.isPresent() ? State.WAITING : State.OFF;
            return;
        }
        Thread.ofPlatform().name("md5").daemon().start(() -> run(found.get()));
        state = State.ON;
        log.info("MD5 of large bodies side by side lanes={}", found.get().count());
    }

    private boolean isFast(Md5Lanes found) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(TRIAL_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        RunningDigest jdk = RunningDigest.message("MD5");
        long best = Long.MAX_VALUE;
        long begun = ticker.nanos();
        for (long now = begun; now - begun < trial.toNanos(); now = ticker.nanos()) {
            jdk.update(bytes);
            long between = ticker.nanos();
            best = Math.min(best, between - now);
            found.update(List.of(new Md5Lanes.Message()), List.of(bytes.clear()), TRIAL_BYTES / Md5Lanes.BLOCK_BYTES);
            bytes.clear();
            if ((ticker.nanos() - between) * enough <= best) {
                return true;
            }
        }
        return false;
    }

    private void queue(Body body, Piece piece) {
        lock.lock();
        try {
            if (state == State.ON) {
                body.pieces.add(piece);
                waiting.add(body);
                ends += piece.last() ? 1 : 0;
                arrived.signal();
                return;
            }
        } finally {
            lock.unlock();
        }
        piece.memory().release();
        body.value.completeExceptionally(ended());
    }

    private void run(Md5Lanes found) {
        try {
            while (true) {
                List<Head> heads = next(found.count());
                List<ByteBuffer> blocks = heads.stream().map(head -> head.piece().blocks()).toList();
                int most = blocks.stream().mapToInt(ByteBuffer::remaining).min().orElseThrow() / Md5Lanes.BLOCK_BYTES;
                found.update(heads.stream().map(head -> head.body().message).toList(), blocks, most);
                heads.forEach(this::took);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            log.error("digesting bodies side by side failed, the JDK does it from here on", e);
            end();
        }
    }

    private List<Head> next(int most) throws InterruptedException {
        lock.lock();
        try {
            while (waiting.isEmpty()) {
                arrived.await();
            }
            for (long left = patience(); left > 0 && waiting.size() < most && ends == 0; left = patience()) {
                long _ = arrived.awaitNanos(left);
            }
            return waiting.stream().limit(most).map(body -> new Head(body, body.pieces.getFirst())).toList();
        } finally {
            lock.unlock();
        }
    }

    /** How long the oldest piece still waits for company. */
    private long patience() {
        long now = ticker.nanos();
        return patienceNanos - waiting.stream().mapToLong(body -> now - body.pieces.getFirst().since()).max().orElse(0);
    }

    private void took(Head head) {
        Piece piece = head.piece();
        if (piece.blocks().hasRemaining()) {
            return;
        }
        lock.lock();
        try {
            head.body().pieces.removeFirst();
            ends -= piece.last() ? 1 : 0;
            // behind the others, who may have waited longer
            waiting.remove(head.body());
            if (!head.body().pieces.isEmpty()) {
                waiting.add(head.body());
            }
        } finally {
            lock.unlock();
        }
        piece.memory().release();
        if (piece.last()) {
            head.body().value.complete(head.body().message.value());
        }
    }

    private void end() {
        List<Piece> left = new ArrayList<>();
        lock.lock();
        try {
            state = State.OFF;
            for (Body body : waiting) {
                left.addAll(body.pieces);
                body.value.completeExceptionally(ended());
            }
            waiting.clear();
        } finally {
            lock.unlock();
        }
        left.forEach(piece -> piece.memory().release());
    }

    private static IllegalStateException ended() { return new IllegalStateException("digesting side by side has ended"); }
}
