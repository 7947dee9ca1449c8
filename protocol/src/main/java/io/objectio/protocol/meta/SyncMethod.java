package io.objectio.protocol.meta;

/** How a disk makes the groups of its log durable. Append-only: the ordinal is the byte form, also in logs of metadata. */
public enum SyncMethod {
    /** Not open, or read-only. */
    NONE,
    /** A write through the page cache and fdatasync. */
    FDATASYNC,
    /** One write past the page cache: O_DIRECT and O_DSYNC. */
    DIRECT
}
