package io.objectio.osd.store;

/** A disk gives no page of its inventory now: it fails, hangs or is too busy. May be asked again. */
public final class NotListedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotListedException(String why) { super(why); }
}
