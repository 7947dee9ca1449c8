package io.objectio.gateway.cluster;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.SessionId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.rpc.RpcPeer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of a gateway, and the commands and ids that belong to one: a new session every hour, and an old one is closed when its last blob and command are
 * settled, after a day at the latest. Errors are those of {@link MetaClient}. Threads: any, but one for {@link #keep}.
 *
 * <p>A command keeps its (session, number) through all its tries. If the session turns out to have ended, a command that cannot have been done is
 * tried again under a new one; one that may have been done, and a commit, whose blobs ended with their session, is not.
 */
final class GatewaySessions {
    private static final Logger log = LoggerFactory.getLogger(GatewaySessions.class);
    private static final Duration NEW_SESSION_AFTER = Duration.ofHours(1);
    private static final Duration SESSION_ENDS_AFTER = Duration.ofHours(24);
    private static final long RENEW_MILLIS = 10_000;
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final Set<MetaError> CURED_BY_WAITING = Set.of(MetaError.META_DISK_FULL, MetaError.BAD_COMMAND_NUMBER,
            MetaError.SESSION_ENDED);
    /** A request that took its blob id just before a new session began still counts on the old one. */
    private static final Duration OLD_SESSION_STAYS = Duration.ofSeconds(30);

    private final MetaChannel channel;
    private final NodeId node;
    private final Ticker ticker;
    private final IntSupplier generation;
    private final ConcurrentHashMap<SessionId, GatewaySession> sessions = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable GatewaySession> current = new AtomicReference<>();
    private final Semaphore opening = new Semaphore(1);
    private final Semaphore sessionEnded = new Semaphore(0);

    /** generation: of the newest metadata group that this gateway knows of. */
    GatewaySessions(MetaChannel channel, NodeId node, Ticker ticker, IntSupplier generation) {
        this.channel = channel;
        this.node = node;
        this.ticker = ticker;
        this.generation = generation;
    }

    boolean anyOpen() { return current.get() != null; }

    MutationAnswer submit(Mutation mutation, Duration deadline) throws MetaUnavailableException, InterruptedException {
        if (repeatable(mutation)) {
            return answer(mutation, channel.call(new MetaRequest.Submit(SessionId.NONE, 0, 0, mutation), deadline, Duration.ZERO));
        }
        long end = ticker.nanos() + deadline.toNanos();
        while (true) {
            GatewaySession session = session(end);
            MetaChannel.Reply reply = submit(session, mutation, Duration.ofNanos(Math.max(1, end - ticker.nanos())));
            if (!endedSession(reply.response())) {
                return answer(mutation, reply);
            }
            List<SessionId> ofBlobs = blobs(mutation).stream().map(blob -> blob.blob().session()).distinct().toList();
            // a blob of an earlier session is refused in the same words, and this session may be well
            if (ofBlobs.stream().allMatch(session.id::equals)) {
                ended(session);
            }
            if (reply.indeterminateBefore() || !ofBlobs.isEmpty()) {
                throw new MetaUnavailableException("a session ended while " + mutation.getClass().getSimpleName() + " was under way in "
                        + session.id + " with blobs of " + ofBlobs
                        + (reply.indeterminateBefore() ? "; an earlier try may have been applied" : ""));
            }
        }
    }

    private MetaChannel.Reply submit(GatewaySession session, Mutation mutation, Duration deadline)
            throws MetaUnavailableException, InterruptedException {
        if (!session.window.tryAcquire(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new MetaUnavailableException("meta has not answered " + GatewaySession.MAX_IN_FLIGHT + " commands of this gateway");
        }
        long number = session.numbers.next();
        try {
            return channel.call(new MetaRequest.Submit(session.id, number, session.numbers.confirmed(), mutation), deadline, Duration.ZERO);
        } finally {
            session.numbers.settled(number);
            session.window.release();
        }
    }

    private static MutationAnswer answer(Mutation mutation, MetaChannel.Reply reply) throws MetaUnavailableException {
        MetaResponse response = reply.response();
        if (response instanceof MetaResponse.Submitted submitted) {
            return submitted.answer();
        }
        if (!(response instanceof MetaResponse.Failed failed) || CURED_BY_WAITING.contains(failed.error())) {
            throw new MetaUnavailableException("meta answered " + mutation.getClass().getSimpleName() + " with " + response);
        }
        return new MutationAnswer.Refused(failed.error(), failed.message());
    }

    private static boolean endedSession(MetaResponse response) {
        return switch (response) {
            case MetaResponse.Submitted(MutationAnswer.Refused(var error, var _)) -> error == MetaError.SESSION_ENDED;
            case MetaResponse.Failed(var error, var _) -> error == MetaError.SESSION_ENDED;
            default -> false;
        };
    }

    /** May it be done twice, however late? Those need no session. */
    private static boolean repeatable(Mutation mutation) {
        return switch (mutation) {
            case Mutation.GiveUpBlobs _,Mutation.OpenSession _,Mutation.CloseSession _,Mutation.PutAccount _,Mutation.RegisterOsd _,Mutation.DiskChanged _,Mutation.ShardsDeleted _,Mutation.FailDisk _,Mutation.DiskCompared _,Mutation.ShardPlaced _,Mutation.ShardReplaced _,Mutation.SlotAdvanced _,Mutation.ShardsLost _ ->
                true;
            case Mutation.CreateBucket _,Mutation.DeleteBucket _,Mutation.CommitObject _,Mutation.CommitShared _,Mutation.CopyObject _,Mutation.CopyPart _,Mutation.MoveExtent _,Mutation.DeleteObjects _,Mutation.CreateUpload _,Mutation.CommitPart _,Mutation.CompleteUpload _,Mutation.AbortUpload _ ->
                false;
        };
    }

    /** What it brings: each is of a session, and worth nothing once that has ended. */
    private static List<WrittenBlob> blobs(Mutation mutation) {
        return switch (mutation) {
            case Mutation.CommitObject commit -> commit.body().blobs();
            case Mutation.CommitShared shared -> List.of(shared.blob());
            case Mutation.CommitPart part -> part.body().blobs();
            case Mutation.MoveExtent move -> move.to().blobs();
            default -> List.of();
        };
    }

    BlobId nextBlob() throws MetaUnavailableException {
        GatewaySession session = requireSession();
        session.openBlobs.incrementAndGet();
        return new BlobId(session.id, session.counter.incrementAndGet());
    }

    void blobDone(BlobId blob) {
        GatewaySession session = sessions.get(blob.session());
        if (session != null) {
            session.openBlobs.decrementAndGet();
        }
    }

    InstanceId nextInstance() throws MetaUnavailableException {
        GatewaySession session = requireSession();
        return new InstanceId(session.id.value(), session.counter.incrementAndGet());
    }

    private GatewaySession requireSession() throws MetaUnavailableException {
        GatewaySession session = current.get();
        if (session == null) {
            throw new MetaUnavailableException("this gateway has no session with meta now");
        }
        return session;
    }

    /** The present session, or a new one if there is none. */
    private GatewaySession session(long end) throws MetaUnavailableException, InterruptedException {
        GatewaySession session = current.get();
        return session != null ? session : successor(null, end);
    }

    /** One thread opens it, and all who ask meanwhile get the same. */
    private GatewaySession successor(@Nullable GatewaySession old, long end) throws MetaUnavailableException, InterruptedException {
        if (!opening.tryAcquire(end - ticker.nanos(), TimeUnit.NANOSECONDS)) {
            throw new MetaUnavailableException("this gateway has no session, and meta has not answered its request for one");
        }
        try {
            GatewaySession session = current.get();
            return session != null && session != old ? session : open(Duration.ofNanos(Math.max(1, end - ticker.nanos())));
        } finally {
            opening.release();
        }
    }

    private GatewaySession open(Duration deadline) throws MetaUnavailableException, InterruptedException {
        MutationAnswer answer = submit(new Mutation.OpenSession(node, RpcPeer.Role.GATEWAY), deadline);
        if (!(answer instanceof MutationAnswer.SessionOpened(var id))) {
            throw new MetaUnavailableException("meta opened no session: " + answer);
        }
        if (id.generation() < generation.getAsInt()) {
            // what it acknowledges would be gone with it
            throw new MetaUnavailableException("who answers is of an old metadata group, generation " + id.generation() + "; generation "
                    + generation.getAsInt() + " is known here");
        }
        GatewaySession opened = new GatewaySession(id, ticker.nanos());
        sessions.put(id, opened);
        GatewaySession before = current.getAndSet(opened);
        log.info("session opened session={} before={}", id, before == null ? "none" : before.id);
        return opened;
    }

    private void ended(GatewaySession session) {
        if (!session.ended) {
            session.ended = true;
            log.warn("session ended by meta session={}", session.id);
        }
        if (current.compareAndSet(session, null)) {
            sessionEnded.release();
        }
    }

    /** One round: opens, renews and closes, and then waits until the next is due. */
    void keep(Runnable whenOpen) throws MetaUnavailableException, InterruptedException {
        GatewaySession now = current.get();
        if (now == null || ticker.nanos() - now.openedNanos > NEW_SESSION_AFTER.toNanos()) {
            now = successor(now, ticker.nanos() + CALL.toNanos());
        }
        whenOpen.run();
        for (GatewaySession session : sessions.values()) {
            boolean old = session != current.get();
            if (session.ended) {
                sessions.remove(session.id);
            } else if (old && ticker.nanos() - now.openedNanos > OLD_SESSION_STAYS.toNanos()
                    && (session.idle() || ticker.nanos() - session.openedNanos > SESSION_ENDS_AFTER.toNanos())) {
                submit(new Mutation.CloseSession(session.id), CALL);
                sessions.remove(session.id);
                log.info("session closed session={}", session.id);
            } else if (endedSession(channel.call(new MetaRequest.RenewSession(session.id), CALL, Duration.ZERO).response())) {
                ended(session);
            }
        }
        // Writes need the next one as soon as this one has ended.
        if (current.get() != null && sessionEnded.tryAcquire(RENEW_MILLIS, TimeUnit.MILLISECONDS)) {
            sessionEnded.drainPermits();
        }
    }

    /** If meta can be reached at once; otherwise their leases run out. */
    void closeIdle() {
        for (GatewaySession session : sessions.values()) {
            if (!session.ended && session.idle()) {
                try {
                    channel.call(new MetaRequest.Submit(SessionId.NONE, 0, 0, new Mutation.CloseSession(session.id)),
                            Duration.ofMillis(500),
                            Duration.ZERO);
                } catch (MetaUnavailableException e) {
                    log.info("session left to its lease session={} cause=\"{}\"", session.id, e.getMessage());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
