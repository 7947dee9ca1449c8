package io.objectio.meta.service;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.time.Clock;
import io.objectio.common.time.Ticker;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.CommandLimits;
import io.objectio.meta.command.LogCommand;
import io.objectio.meta.command.LogEntryCodec;
import io.objectio.meta.raft.GroupStatus;
import io.objectio.meta.raft.ProposalFailed;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The replicated state as the service uses it: commands in, linearizable views out. Any thread. */
final class MetaLog {
    private final RaftMember<MutationAnswer> member;
    private final MetaReplica.Opener replica;
    private final GroupClock clock;
    private final TermRounds rounds;
    private final MemberWatch watch;

    MetaLog(RaftMember<MutationAnswer> member, MetaReplica.Opener replica, Clock wall, Ticker ticker, Rpc rpc) {
        this.rounds = new TermRounds(member, rpc);
        this.clock = new GroupClock(new CommandClock(wall, ticker), ticker);
        this.watch = new MemberWatch(member.node().name(), member::damage, rpc, ticker, member::reconnect, clock::heard);
        this.member = member;
        this.replica = replica;
    }

    RaftMember<MutationAnswer> member() { return member; }

    MemberWatch watch() { return watch; }

    /** prepare: adds the time. Everything else is judged in apply. The future may end with {@link ProposalFailed}. */
    CompletableFuture<MutationAnswer> submit(MetaRequest.Submit submit) {
        return propose(
                new LogCommand(submit.session(), submit.number(), submit.confirmed(), clock.now(), new Command.Outside(submit.mutation())));
    }

    /** A command of the leader's own, or one that needs no session. */
    CompletableFuture<MutationAnswer> submit(Command command) {
        return propose(LogCommand.of(clock.now(), command));
    }

    private CompletableFuture<MutationAnswer> propose(LogCommand command) {
        byte[] bytes = LogEntryCodec.encode(command);
        if (bytes.length > CommandLimits.MAX_BYTES) {
            return CompletableFuture.completedFuture(new MutationAnswer.Refused(MetaError.BAD_REQUEST,
                    "the command has " + bytes.length + " bytes, at most " + CommandLimits.MAX_BYTES + " are allowed: cut it"));
        }
        return member.propose(bytes);
    }

    /** Ends when a view opened from then on is fresh for a request that came before the call. */
    CompletableFuture<Void> barrier() {
        return fresh() ? CompletableFuture.completedFuture(null) : rounds.prove();
    }

    /** Is a view fresh without a barrier? */
    boolean fresh() { return member.readyAlone(); }

    /** The time of a command that is given now. */
    Instant now() { return clock.now(); }

    /** By this node's clock alone. */
    Instant ownTime() { return clock.own(); }

    /** May that be done which only so much time allows? Not while the wall clock is in doubt. */
    boolean timeCounts(Duration age) {
        return clock.waits(age).isEmpty();
    }

    /** Why it may not be done yet, for people. */
    Optional<String> waits(Duration age) { return clock.waits(age); }

    /** Of the median of the members'. */
    Duration clockAhead() { return clock.ahead(); }

    /** Where the leader answers, if that is known and another node. */
    Optional<String> leaderElsewhere() {
        GroupStatus status = member.status();
        return status.leading()
                ? Optional.empty()
                : status.members().stream().filter(GroupStatus.Member::leader).map(GroupStatus.Member::rpcAddress)
                        .filter(address -> !address.isEmpty()).findFirst();
    }

    MetaReader read() { return replica.read(); }

    /** Of the last entry that is applied here. */
    long appliedIndex() { return replica.state().applied().index(); }

    /** After that entry, whoever leads; empty if it is too long ago, or not applied here in time. Touches no disk. */
    CompletableFuture<Optional<Bytes>> digestAt(long index, Duration patience) {
        return member.whenApplied(index).copy().completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(_ -> replica.state().digestAt(index));
    }

    /** What a request gets whose command or barrier had no answer. */
    static MetaResponse failure(Throwable failure, boolean write) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof FreshReads.BusyException) {
            return new MetaResponse.Failed(MetaError.BUSY, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof IllegalArgumentException) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST, String.valueOf(cause.getMessage()));
        }
        if (!(cause instanceof ProposalFailed failed)) {
            throw new CompletionException(cause);
        }
        MetaError error = switch (failed.code()) {
            case NOT_LEADER -> MetaError.NOT_LEADER;
            case NO_QUORUM, CLOSED -> MetaError.NO_QUORUM;
            case BUSY -> MetaError.BUSY;
            case INDETERMINATE -> write ? MetaError.INDETERMINATE : MetaError.NO_QUORUM;
        };
        return new MetaResponse.Failed(error, String.valueOf(failed.getMessage()));
    }
}
