package io.objectio.cli.command;

import io.objectio.cli.output.ErrorCode;
import io.objectio.common.config.Durations;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * Asks the metadata service: the given nodes in order, the next one only when the one before certainly did nothing. Where all did nothing for want of a
 * leader, it begins again for as long as an election may take.
 */
final class MetaLink {
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(250);

    private final Rpc rpc;
    private final List<String> addresses;
    private final Duration timeout;
    private final Ticker ticker;
    private final Predicate<Duration> pause;
    /** Where the next question begins: behind a node that has left one unanswered. */
    private int first;

    /** pause: waits so long; false where it is not to be asked again. */
    MetaLink(Rpc rpc, List<String> addresses, Duration timeout, Ticker ticker, Predicate<Duration> pause) {
        this.rpc = rpc;
        this.addresses = List.copyOf(addresses);
        this.timeout = timeout;
        this.ticker = ticker;
        this.pause = pause;
    }

    /** The answer, which must be of that type. */
    <A extends Message> A ask(Message request, Class<A> type) throws CliFailure {
        return ask(request, type, _ -> true);
    }

    /** The first answer that is good enough; without one, the first of all. */
    <A extends Message> A ask(Message request, Class<A> type, Predicate<A> enough) throws CliFailure {
        return round(request, type, enough, ticker.nanos() + Math.min(ELECTION.toNanos(), timeout.toNanos()));
    }

    private <A extends Message> A round(Message request, Class<A> type, Predicate<A> enough, long electedBy) throws CliFailure {
        CliFailure last = new CliFailure(ErrorCode.NO_CREDENTIALS, "no address of a metadata node is known");
        Optional<A> poor = Optional.empty();
        Optional<CliFailure> refusal = Optional.empty();
        for (int number = first; number < first + addresses.size(); number++) {
            String address = addresses.get(number % addresses.size());
            try {
                A answer = answer(rpc.call(address, request, timeout).get(), type);
                if (enough.test(answer)) {
                    return answer;
                }
                poor = poor.or(() -> Optional.of(answer));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliFailure(ErrorCode.TIMED_OUT, "interrupted while " + address + " was asked", e);
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RpcException failure)) {
                    throw new CliFailure(ErrorCode.INTERNAL, "asking " + address + " failed: " + e.getCause(), e);
                }
                // A node that is joining knows no account yet.
                if (failure.code() == RpcException.Code.REFUSED) {
                    refusal = Optional.of(failure(address, failure));
                    continue;
                }
                if (failure.code() != RpcException.Code.UNREACHABLE) {
                    first = (number + 1) % addresses.size();
                    throw failure(address, failure);
                }
                last = last.code() == ErrorCode.NO_QUORUM ? last : failure(address, failure);
            } catch (CliFailure failure) {
                // Who lost its group says so, and did nothing; another one may have a leader.
                if (failure.code() != ErrorCode.NOT_LEADER && failure.code() != ErrorCode.NO_QUORUM) {
                    throw failure;
                }
                last = failure;
            }
        }
        if (poor.isPresent()) {
            return poor.get();
        }
        boolean admitted = last.code() == ErrorCode.NOT_LEADER || last.code() == ErrorCode.NO_QUORUM;
        if (admitted && ticker.nanos() - electedBy < 0 && pause.test(BETWEEN_ROUNDS)) {
            return round(request, type, enough, electedBy);
        }
        throw admitted ? last : refusal.orElse(last);
    }

    private static <A extends Message> A answer(Message answer, Class<A> type) throws CliFailure {
        if (type.isInstance(answer)) {
            return type.cast(answer);
        }
        answer.payload().release();
        if (answer instanceof MetaResponse.Failed(var error, var message)) {
            ErrorCode code = switch (error) {
                case NO_SUCH_BUCKET -> ErrorCode.NO_SUCH_BUCKET;
                case NO_SUCH_KEY -> ErrorCode.NO_SUCH_KEY;
                case NO_SUCH_OSD -> ErrorCode.NO_SUCH_OSD;
                case NO_SUCH_DISK -> ErrorCode.NO_SUCH_DISK;
                case NAME_IN_USE, ACCESS_KEY_IN_USE -> ErrorCode.NAME_IN_USE;
                case NOT_LEADER -> ErrorCode.NOT_LEADER;
                case NO_QUORUM -> ErrorCode.NO_QUORUM;
                case BUSY -> ErrorCode.BUSY;
                case INDETERMINATE -> ErrorCode.INDETERMINATE;
                case META_DISK_FULL -> ErrorCode.META_DISK_FULL;
                case NOT_AUTHORISED -> ErrorCode.NOT_AUTHORISED;
                case NO_SUCH_UPLOAD, BUCKET_EXISTS, BUCKET_OWNED_BY_YOU, BUCKET_NOT_EMPTY, INVALID_PART, PRECONDITION_FAILED, SESSION_ENDED,
                        BAD_COMMAND_NUMBER, BLOB_CONDEMNED, NO_SUCH_ACCOUNT, BAD_REQUEST, STALE, SOURCE_CHANGED, NOT_SHAREABLE,
                        REMOVAL_STOPPED, DISK_GIVEN_UP, REPAIR_PAUSED ->
                    ErrorCode.REFUSED;
            };
            throw new CliFailure(code, message);
        }
        throw new CliFailure(ErrorCode.UNEXPECTED_ANSWER,
                "asked for " + type.getSimpleName() + " and got " + answer.getClass().getSimpleName());
    }

    private CliFailure failure(String address, RpcException failure) {
        String why = " (" + failure.getMessage() + ")";
        return switch (failure.code()) {
            case UNREACHABLE -> new CliFailure(ErrorCode.UNREACHABLE, "cannot reach the metadata service at "
                    + (addresses.size() > 1 ? "any of " + String.join(", ", addresses) : address) + why, failure);
            case CONNECTION_LOST -> new CliFailure(ErrorCode.CONNECTION_LOST, "the connection to " + address + " broke" + why, failure);
            case DEADLINE ->
                new CliFailure(ErrorCode.TIMED_OUT, address + " did not answer within " + Durations.text(timeout) + why, failure);
            case BUSY -> new CliFailure(ErrorCode.BUSY, address + " is too busy" + why, failure);
            case REFUSED -> new CliFailure(ErrorCode.HANDSHAKE_REFUSED, address + " refused the connection" + why, failure);
            case UNSUPPORTED -> new CliFailure(ErrorCode.UNSUPPORTED, address + " does not know this request" + why, failure);
            case INTERNAL -> new CliFailure(ErrorCode.INTERNAL, address + " failed" + why, failure);
        };
    }
}
