package io.objectio.osd.disk;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All that a disk's state is judged by. The transition table; what a condition is shown as is the first that holds of FAILED, AWAY, FULL,
 * SUSPECT, HEALTHY:
 *
 * <pre>
 * event             effect                                            why
 * READ_ERROR        counted; suspect; too many in an hour: failed    one bad sector is not a bad disk
 * WRITE_ERROR       failed                                            after a failed write or sync nothing is known of the bytes; a segment that was removed
 * SUPERBLOCK_ERROR  failed                                            a disk that cannot say who it is
 * INDEX_DAMAGED     failed                                            only its next opening can make the index anew
 * HUNG              failed                                            an I/O past its deadline
 * FAILED_BY_ORDER   failed                                            an operator or a test
 * VANISHED          away                                              the path leads nowhere or elsewhere
 * RETURNED          not away, held as suspect                         the very files that are held open are at the path again, perhaps not all
 * SPACE_LOW         full                                              free space at the reserve, or ENOSPC
 * SPACE_BACK        not full
 * SLOW              suspect                                           against the disks of the whole cluster
 * QUICK             not slow
 * TIME_PASSED       read errors older than an hour are forgotten      suspect ends by itself
 * COMPARED          not held                                          its inventory was compared with what meta has
 * </pre>
 *
 * <p>Nothing leads out of failed: such a disk is opened anew, after a probe and a comparison of its inventory.
 *
 * @param held       shown until its inventory was compared: FAILED or SUSPECT; empty if it is not waited for
 * @param readErrors when read errors of the last hour came, in ticker nanoseconds
 * @param cause      of the last change, for people
 */
public record DiskCondition(boolean failed, boolean away, boolean full, boolean slow, Optional<DiskState> held, List<Long> readErrors,
        String cause) {
    static final Duration READ_ERROR_MEMORY = Duration.ofHours(1);

    /** What the cause of a disk begins with whose call is past its deadline. */
    public static final String HANGS = "an I/O hangs";
    /** What the cause of a disk ends with that waits for nothing but this. */
    public static final String COMPARING = "its inventory is being compared";

    public static final DiskCondition GOOD = new DiskCondition(false, false, false, false, Optional.empty(), List.of(), "");

    public DiskCondition { readErrors = List.copyOf(readErrors); }

    public DiskState state() {
        if (failed || (held.isPresent() && held.get() == DiskState.FAILED && !away)) {
            return DiskState.FAILED;
        }
        if (away) {
            return DiskState.AWAY;
        }
        if (full) {
            return DiskState.FULL;
        }
        return readErrors.isEmpty() && held.isEmpty() && !slow ? DiskState.HEALTHY : DiskState.SUSPECT;
    }

    /** The condition after an event. The cause is of what the state is shown for; mostReadErrors: so many within an hour are a failed disk. */
    public DiskCondition after(DiskEvent event, String what, long nanos, int mostReadErrors) {
        DiskCondition next = switch (event) {
            case READ_ERROR -> readError(nanos, mostReadErrors);
            case WRITE_ERROR, SUPERBLOCK_ERROR, INDEX_DAMAGED, HUNG, FAILED_BY_ORDER ->
                new DiskCondition(true, away, full, slow, held, readErrors, cause);
            case VANISHED -> new DiskCondition(failed, true, full, slow, held, readErrors, cause);
            case RETURNED -> new DiskCondition(failed, false, full, slow, away ? held.or(() -> Optional.of(DiskState.SUSPECT)) : held,
                    readErrors, cause);
            case SPACE_LOW -> new DiskCondition(failed, away, true, slow, held, readErrors, cause);
            case SPACE_BACK -> new DiskCondition(failed, away, false, slow, held, readErrors, cause);
            case TIME_PASSED -> new DiskCondition(failed, away, full, slow, held, recent(nanos), cause);
            case SLOW -> new DiskCondition(failed, away, full, true, held, readErrors, cause);
            case QUICK -> new DiskCondition(failed, away, full, false, held, readErrors, cause);
            case COMPARED -> new DiskCondition(failed, away, full, slow, Optional.empty(), readErrors, cause);
        };
        return because(next, what);
    }

    /** Shown as that until it is COMPARED; FAILED takes no shards, SUSPECT does. */
    public DiskCondition held(DiskState shown, String what) {
        return because(new DiskCondition(failed, away, full, slow, Optional.of(shown), readErrors, cause), what);
    }

    private DiskCondition because(DiskCondition next, String what) {
        // a disk that waits for its comparison and fails meanwhile is shown the same, and waits for something else
        return next.state() == state() && next.failed == failed
                ? next
                : new DiskCondition(next.failed, next.away, next.full, next.slow, next.held, next.readErrors, what);
    }

    private DiskCondition readError(long nanos, int most) {
        List<Long> errors = new ArrayList<>(recent(nanos));
        errors.add(nanos);
        return new DiskCondition(failed || errors.size() >= most, away, full, slow, held, errors, cause);
    }

    private List<Long> recent(long nanos) { return readErrors.stream().filter(at -> nanos - at < READ_ERROR_MEMORY.toNanos()).toList(); }
}
