package io.objectio.gateway.write;

import io.objectio.common.buffer.BufferPool;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.time.Scheduler;
import io.objectio.gateway.cluster.MetaUnavailableException;
import io.objectio.gateway.stripe.Stripe;
import io.objectio.gateway.stripe.StripeMemory;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBody;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Small objects that arrive while the last ones are on their way to the disks share the next blob: thirty-two cost 6 shards then, and not 192. One that
 * comes alone waits for nobody. Threads: any; waits on the caller's.
 *
 * <pre>
 * an object is there   nothing is on its way      it goes alone, at once, unless a {@link Crowd} is expected
 *                      a blob is                  it joins the one that gathers; a full one goes at once
 * a blob is durable    it was the last that went  the one that gathers goes when its crowd is there
 * a blob is held up    others wait for it         after some patience the one that gathers goes
 * </pre>
 */
final class SmallWrites {
    private static final Logger log = LoggerFactory.getLogger(SmallWrites.class);

    private final StripedObjectWriter.Parts parts;
    /** Not the memory of stripes: whoever waits here for others must not hold what they need. */
    private final StripeMemory bodies = new StripeMemory(List.of(new BufferPool("body-4k", 4 << 10, 2048),
            new BufferPool("body-16k", 16 << 10, 512), new BufferPool("body-64k", StripedObjectWriter.MAX_SMALL_BYTES, 256)));
    /** Of the last blob that went, while it is on its way. */
    private @Nullable Turn last;
    private @Nullable SharedBlob gathering;
    private final Crowd crowd;
    private boolean waiting;

    SmallWrites(StripedObjectWriter.Parts parts) {
        this.parts = parts;
        this.crowd = new Crowd(parts.limits().company());
    }

    /** Of a blob on its way to the disks; run when it is there, given up or held up, any number of times. */
    private final class Turn implements Runnable {
        @Override
        public void run() {
            synchronized (SmallWrites.this) {
                if (last == this) {
                    last = null;
                    sendNext();
                }
            }
        }
    }

    /** As {@link ObjectWriter#write}. */
    MutationAnswer write(BodySource body, Upload upload)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        Stripe bytes = read(body, (int) upload.length());
        boolean handedOver = false;
        try {
            // Whatever is wrong with the body is found here, and concerns no other.
            Mutation.OfBody commit = upload.maker().commit(new WrittenBody(upload.whole().instance(), List.of(), List.of()));
            Turn turn = new Turn();
            Optional<SharedBlob.Member> member = join(turn, upload.whole(), commit, bytes);
            handedOver = true;
            return member.isPresent() ? member.get().answer() : alone(turn, new Upload(upload.whole(), commit::with), bytes);
        } finally {
            if (!handedOver) {
                bytes.release();
            }
        }
    }

    /** Writes them as blobs that they share, whatever else is on its way; returns how many were committed. */
    int together(List<StripedObjectWriter.Small> objects) throws WriteUnavailableException, InterruptedException {
        int committed = 0;
        SharedBlob shared = new SharedBlob(parts);
        List<SharedBlob.Member> members = new ArrayList<>();
        try {
            for (StripedObjectWriter.Small object : objects) {
                int length = object.bytes().remaining();
                if (shared.full(length, object.commit())) {
                    List<SharedBlob.Member> full = List.copyOf(members);
                    members.clear();
                    committed += write(shared, full);
                    shared = new SharedBlob(parts);
                }
                Stripe bytes = take(length);
                bytes.plain(length).put(object.bytes().duplicate());
                members.add(shared.join(object.whole(), object.commit(), bytes));
            }
        } finally {
            // also what was taken before one could not be
            committed += write(shared, members);
        }
        return committed;
    }

    private static int write(SharedBlob shared, List<SharedBlob.Member> members) throws WriteUnavailableException, InterruptedException {
        if (members.isEmpty()) {
            return 0;
        }
        shared.write(CodingScheme.RS_4_2.k(), () -> {}, () -> {});
        int committed = 0;
        for (SharedBlob.Member member : members) {
            try {
                if (member.answer() instanceof MutationAnswer.Refused refused) {
                    log.debug("not rewritten cause=\"{}\"", refused.message());
                } else {
                    committed++;
                }
            } catch (MetaUnavailableException e) {
                log.info("not rewritten cause=\"{}\"", e.getMessage());
            }
        }
        return committed;
    }

    private Stripe take(int length) throws WriteUnavailableException, InterruptedException {
        try {
            return bodies.take(length, 1, parts.memoryWait().toMillis());
        } catch (TimeoutException e) {
            throw new WriteUnavailableException("too many bodies are being written: " + e.getMessage(), e);
        }
    }

    private Stripe read(BodySource body, int length) throws IOException, WriteUnavailableException, InterruptedException {
        while (!body.awaitBytes(length, SlowTurn.PROMPT)) {
            // a slow client holds no memory of ours meanwhile
        }
        Stripe bytes = take(length);
        boolean whole = false;
        try {
            ObjectWrite.fill(body, bytes, length, 0, length, () -> {});
            ObjectWrite.requireEnd(body, length);
            whole = true;
            return bytes;
        } finally {
            if (!whole) {
                bytes.release();
            }
        }
    }

    /** Its place in a blob, which has the bytes from now on; empty: it goes alone, and has the turn. */
    private synchronized Optional<SharedBlob.Member> join(Turn turn, Manifest.Owner whole, Mutation.OfBody commit, Stripe bytes) {
        if (last == null && gathering == null && crowd.awaited(1, parts.ticker().nanos()) == 0) {
            last = turn;
            return Optional.empty();
        }
        if (gathering != null && gathering.full(whole.length(), commit)) {
            send(gathering);
        }
        if (gathering == null) {
            gathering = new SharedBlob(parts);
            if (last != null) {
                Scheduler.Cancellable _ = parts.scheduler().schedule(parts.limits().patience(), last);
            }
        }
        SharedBlob.Member member = gathering.join(whole, commit, bytes);
        sendNext();
        return Optional.of(member);
    }

    /** Under the lock: the one that gathers goes, if nothing is on its way and nobody else is expected. */
    private void sendNext() {
        if (last != null || gathering == null) {
            return;
        }
        long wait = crowd.awaited(gathering.objects(), parts.ticker().nanos());
        if (wait == 0) {
            send(gathering);
        } else if (!waiting) {
            waiting = true;
            Scheduler.Cancellable _ = parts.scheduler().schedule(Duration.ofNanos(wait), this::waited);
        }
    }

    private synchronized void waited() {
        waiting = false;
        sendNext();
    }

    /** Under the lock: nothing joins it any more. */
    private void send(SharedBlob blob) {
        Turn turn = new Turn();
        gathering = null;
        last = turn;
        Thread _ = Thread.ofVirtual().name("shared-blob").start(() -> blob.write(CodingScheme.RS_4_2.k(), turn, () -> answered(blob)));
    }

    private synchronized void answered(SharedBlob blob) { crowd.answered(blob.objects(), parts.ticker().nanos()); }

    private MutationAnswer alone(Turn turn, Upload upload, Stripe bytes)
            throws IOException, WriteUnavailableException, MetaUnavailableException, InterruptedException {
        try {
            return ObjectWrite.run(parts, upload, BodySource.of(bytes.plain((int) upload.length())), turn);
        } finally {
            turn.run();
            bytes.release();
        }
    }
}
