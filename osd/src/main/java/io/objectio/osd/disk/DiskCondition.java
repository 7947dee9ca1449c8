package io.objectio.osd.disk;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.stream.Stream;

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
 * FAILED_BY_ORDER   failed, for this cause                            an operator or a test; such a disk is not probed
 * FAILED_IN_META    held as failed                                    it works here, and what it holds may be out of date
 * VANISHED          away                                              the path leads nowhere or elsewhere
 * RETURNED          not away, held as suspect                         the very files that are held open are at the path again, perhaps not all
 * SPACE_LOW         full, for this cause                              bytes or inodes at the reserve, a shard that would reach into it, or ENOSPC
 * SPACE_BACK        not full
 * SLOW              suspect                                           against the disks of the whole cluster
 * QUICK             not slow
 * TIME_PASSED       read errors older than an hour are forgotten      suspect ends by itself
 * COMPARED          not held                                          its inventory was compared with what meta has
 * </pre>
 *
 * <p>Nothing leads out of failed: such a disk is opened anew, after a probe and a comparison of its inventory. Each trouble keeps its own cause, so that the
 * right one is told when another ends. Immutable.
 */
public final class DiskCondition {
    static final Duration READ_ERROR_MEMORY = Duration.ofHours(1);

    /** What the cause of a disk begins with whose call is past its deadline. */
    public static final String HANGS = "an I/O hangs";
    /** For the end of a cause. */
    public static final String COMPARING = "its inventory is being compared";

    public static final DiskCondition GOOD = new DiskCondition(new EnumMap<>(Trouble.class), List.of());

    /** The first that a disk has is shown. */
    private enum Trouble {
        FAILED, AWAY, HELD_AS_FAILED, FULL, HELD_AS_SUSPECT, READ_ERRORS, SLOW;

        DiskState shown() {
            return switch (this) {
                case FAILED, HELD_AS_FAILED -> DiskState.FAILED;
                case AWAY -> DiskState.AWAY;
                case FULL -> DiskState.FULL;
                case HELD_AS_SUSPECT, READ_ERRORS, SLOW -> DiskState.SUSPECT;
            };
        }
    }

    private final EnumMap<Trouble, String> causes;
    private final List<Long> readErrors;
    private final DiskState state;
    private final String cause;

    private DiskCondition(EnumMap<Trouble, String> causes, List<Long> readErrors) {
        this.causes = causes;
        this.readErrors = readErrors;
        this.state = causes.keySet().stream().findFirst().map(Trouble::shown).orElse(DiskState.HEALTHY);
        this.cause = causes.values().stream().findFirst().orElse("");
    }

    public DiskState state() { return state; }

    /** Of the state, for people; empty if that is HEALTHY. */
    public String cause() { return cause; }

    /** Not only shown so. */
    public boolean failed() { return causes.containsKey(Trouble.FAILED); }

    /** It owes a comparison of its inventory. */
    public boolean isHeld() {
        return causes.containsKey(Trouble.HELD_AS_FAILED) || causes.containsKey(Trouble.HELD_AS_SUSPECT);
    }

    /** It is held, and nothing keeps it from being compared. */
    public boolean comparing() {
        return isHeld() && !failed() && state != DiskState.AWAY;
    }

    /** When those of the last hour came, in ticker nanoseconds. */
    List<Long> readErrors() { return readErrors; }

    /** The condition after an event; mostReadErrors: so many within an hour are a failed disk. */
    public DiskCondition after(DiskEvent event, String what, long nanos, int mostReadErrors) {
        return switch (event) {
            case READ_ERROR -> at(nanos).readError(what, nanos, mostReadErrors);
            case WRITE_ERROR, SUPERBLOCK_ERROR, INDEX_DAMAGED, HUNG -> with(Trouble.FAILED, what);
            case FAILED_BY_ORDER -> anew(Trouble.FAILED, what);
            case FAILED_IN_META -> with(Trouble.HELD_AS_FAILED, what);
            case VANISHED -> with(Trouble.AWAY, what);
            case RETURNED -> causes.containsKey(Trouble.AWAY) ? without(Trouble.AWAY).with(Trouble.HELD_AS_SUSPECT, what) : this;
            case SPACE_LOW -> anew(Trouble.FULL, what);
            case SPACE_BACK -> without(Trouble.FULL);
            case TIME_PASSED -> at(nanos);
            case SLOW -> with(Trouble.SLOW, what);
            case QUICK -> without(Trouble.SLOW);
            case COMPARED -> without(Trouble.HELD_AS_FAILED).without(Trouble.HELD_AS_SUSPECT);
        };
    }

    /** Shown as that until it is COMPARED; FAILED takes no shards, SUSPECT does. */
    public DiskCondition held(DiskState shown, String what) {
        return with(shown == DiskState.FAILED ? Trouble.HELD_AS_FAILED : Trouble.HELD_AS_SUSPECT, what);
    }

    private DiskCondition readError(String what, long nanos, int most) {
        List<Long> errors = Stream.concat(readErrors.stream(), Stream.of(nanos)).toList();
        return new DiskCondition(causes, errors).with(errors.size() >= most ? Trouble.FAILED : Trouble.READ_ERRORS, what);
    }

    private DiskCondition at(long nanos) {
        List<Long> recent = readErrors.stream().filter(at -> nanos - at < READ_ERROR_MEMORY.toNanos()).toList();
        return new DiskCondition(recent.isEmpty() ? without(Trouble.READ_ERRORS).causes : causes, recent);
    }

    private DiskCondition with(Trouble trouble, String what) {
        EnumMap<Trouble, String> next = new EnumMap<>(causes);
        return next.putIfAbsent(trouble, what) == null ? new DiskCondition(next, readErrors) : this;
    }

    private DiskCondition anew(Trouble trouble, String what) {
        return what.equals(causes.get(trouble)) ? this : without(trouble).with(trouble, what);
    }

    private DiskCondition without(Trouble trouble) {
        EnumMap<Trouble, String> next = new EnumMap<>(causes);
        return next.remove(trouble) == null ? this : new DiskCondition(next, readErrors);
    }
}
