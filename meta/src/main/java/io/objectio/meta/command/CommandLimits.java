package io.objectio.meta.command;

/** Bounds of one command, so that no command holds up the others and an entry stays small. What does not fit goes on by a cursor. */
public final class CommandLimits {
    /** Bytes of a command in the log. */
    public static final int MAX_BYTES = 768 << 10;
    /** Rows that it may write or delete. */
    public static final int MAX_ROWS_WRITTEN = 1_000;
    /** The same for bodies that share a blob: twenty rows for each of them that takes the place of another one, and one large release. */
    public static final int MAX_ROWS_OF_SHARED = 2 * MAX_ROWS_WRITTEN;
    /** The same for what only the disks knew, where an upload is one body: four rows for each blob that fits in {@link #MAX_BYTES}. */
    public static final int MAX_ROWS_OF_ADOPTED = 12_000;
    /** The same for the advance of a slot: five for each blob that it may pass. */
    public static final int MAX_ROWS_OF_ADVANCE = 5_000;
    /** The same for a move that ends or turns, which cannot be cut: two for each way in which the group's blobs lie on stand-ins. */
    public static final int MAX_ROWS_OF_TURN = 200_000;
    /** Rows that it may read: the 10,000 parts of the largest upload, and 1,000 around them. */
    public static final int MAX_ROWS_READ = 11_000;
    /** The same where all placement groups have to be looked at: two rows or three for each of them, once in the life of a disk. */
    public static final int MAX_ROWS_READ_OF_GROUPS = 300_000;
    /** Commands of a session that may be unconfirmed. */
    public static final int MAX_OPEN_COMMANDS = 4_096;

    private CommandLimits() {}
}
