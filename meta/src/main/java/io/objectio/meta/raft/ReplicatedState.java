package io.objectio.meta.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The state that the log builds. All methods but {@link #applied} are called by one thread at a time; reads by others go through views of the
 * implementation's own.
 *
 * <p>Contract: {@link #apply} writes everything of one call and the last position in one atomic step, or nothing. It may lose what it
 * applied since the last flush in a crash, but only as a whole suffix: the log replays it.
 *
 * @param <R> the answer to one command
 */
public interface ReplicatedState<R> extends AutoCloseable {
    /** The last entry applied, {@link LogPosition#NONE} at first. Any thread. */
    LogPosition applied();

    /**
     * Applies entries whose positions follow {@link #applied} without a gap.
     *
     * @return the answers to the commands of each entry, empty lists for entries that are not {@link LogEntry.Commands}
     * @throws IOException if it could not be written; the process must not go on with this state
     */
    List<List<R>> apply(List<LogEntry> entries) throws IOException;

    /** The bytes of the last {@link LogEntry.Configuration}. */
    Optional<byte[]> configuration();

    /**
     * What has to be applied next where the log may have lost entries that were acknowledged: commands as a proposer would give them.
     *
     * @param generation of the group that begins
     */
    List<byte[]> commandsAfterLoss(int generation);

    /** Addresses of processes that remember the generations that they have seen. */
    default List<String> witnesses() { return List.of(); }

    /** Those that an entry would add; it is not applied. */
    default List<String> witnessesIn(LogEntry.Commands entry) { return List.of(); }

    /** Returns when all that was applied is on stable storage. */
    void flush() throws IOException;

    /** No entry has followed the last one for a moment: time to tidy up. Changes nothing that can be read, and does not wait. */
    default void rest() {}

    /** Writes a copy of the state as of {@link #applied} into the directory, which does not exist yet; hard links are welcome. */
    void checkpoint(Path directory) throws IOException;

    /** Why a large file of such a copy fails the state's own checksums, for people; reads all of it. */
    default Optional<String> damage(Path file) throws IOException {
        return Optional.empty();
    }

    @Override
    void close() throws IOException;
}
