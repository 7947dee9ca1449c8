package io.objectio.common.tls;

import java.io.IOException;

/** A certificate or key file cannot be used. The message names the file, what is wrong with it, and what to do. Nothing has changed. */
public sealed class TlsFileException extends IOException {
    private static final long serialVersionUID = 1;

    public TlsFileException(String message) { super(message); }

    public TlsFileException(String message, Throwable cause) { super(message, cause); }

    /** The certificate is not valid at this time; with another clock or a renewed file, the same may work later. */
    public static final class NotValidNow extends TlsFileException {
        private static final long serialVersionUID = 1;

        NotValidNow(String message) { super(message); }
    }
}
