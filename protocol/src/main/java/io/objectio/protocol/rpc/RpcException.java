package io.objectio.protocol.rpc;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A call without a response. */
public final class RpcException extends Exception {
    private static final long serialVersionUID = 1;

    /** Why. {@link #mayHaveHappened} tells whether the effect is possible. */
    public enum Code {
        /** No connection: the request was never sent. Retry freely. */
        UNREACHABLE(false),
        /** The connection broke after the request may have been sent: indeterminate. */
        CONNECTION_LOST(true),
        /** No response in time: indeterminate. */
        DEADLINE(true),
        /** The server's queue was full and it did nothing. Retry after a pause. */
        BUSY(false),
        /** The handshake failed: other cluster, wrong secret, or this role may not ask that. Do not retry. */
        REFUSED(false),
        /** The other side does not know this message or format level. Do not retry. */
        UNSUPPORTED(false),
        /** The handler failed unexpectedly; its log has the cause. Indeterminate. */
        INTERNAL(true);

        private final boolean mayHaveHappened;

        Code(boolean mayHaveHappened) { this.mayHaveHappened = mayHaveHappened; }

        public boolean mayHaveHappened() { return mayHaveHappened; }
    }

    private final Code code;

    public RpcException(Code code, String message) {
        super(message);
        this.code = code;
    }

    public RpcException(Code code, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    public Code code() { return code; }

    /** The message alone: it ends up in what operators read. */
    @Override
    public String toString() { return String.valueOf(getMessage()); }

    /** For people: why a call to that address failed, with the address said once. */
    public static String at(String address, @Nullable Throwable failure) {
        String why = String.valueOf(failure);
        return why.contains(address) ? why : address + ": " + why;
    }

    /** What a call failed with, out of what a later stage of its future is told; null where it did not fail. */
    public static @Nullable Throwable causeOf(@Nullable Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
