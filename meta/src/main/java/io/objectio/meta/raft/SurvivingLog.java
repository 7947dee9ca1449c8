package io.objectio.meta.raft;

import io.objectio.common.files.FileLookup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * What a member can still give of its log, whatever became of the rest: the whole entries that follow its state without a gap. Only reads.
 *
 * @param last     the last of them, or the state's position where none follows
 * @param reached  the highest index that the files show to have been written; above last: something is missing
 * @param problem  where and why the whole entries end before that
 */
record SurvivingLog(Path current, LogPosition applied, LogPosition last, long reached, Optional<String> problem) {
    /** Takes entries in the order of the log. */
    interface Sink {
        void take(LogEntryProto entry) throws IOException;
    }

    /** group: Ratis' folder of the group; it may be gone. */
    static SurvivingLog read(Path group, LogPosition applied) throws IOException {
        Path current = group.resolve("current");
        LogPosition last = applied;
        long reached = applied.index();
        Optional<String> problem = FileLookup.isDirectory(current) ? Optional.empty() : Optional.of(current + " is gone");
        for (LogFolder.Segment segment : LogFolder.segments(current)) {
            SegmentScan scan = SegmentScan.read(segment.file());
            for (LogPosition position : scan.positions()) {
                reached = Math.max(reached, position.index());
                if (position.index() > last.index() && problem.isEmpty()) {
                    if (position.index() == last.index() + 1 && position.term() >= last.term()) {
                        last = position;
                    } else {
                        problem = Optional.of(segment.file() + " has " + position + " behind " + last);
                    }
                }
            }
            reached = Math.max(reached, Math.max(segment.end().orElse(-1L), scan.goodBehind().orElse(-1L)));
            if (problem.isEmpty() && last.index() < reached) {
                problem = Optional.of(segment.file() + " is damaged " + scan.damage().orElse("or cut short"));
            }
        }
        return new SurvivingLog(current, applied, last, reached, problem);
    }

    /** Is there a gap between the state and the first segment, or between two? */
    boolean lacksAFile() throws IOException {
        long next = applied.index() + 1;
        for (LogFolder.Segment segment : LogFolder.segments(current)) {
            if (segment.start() > next) {
                return true;
            }
            next = Math.max(next, segment.end().map(end -> end + 1).orElse(Long.MAX_VALUE));
        }
        return false;
    }

    /** Hands over the entries behind that position, up to last. */
    void replay(LogPosition from, Sink sink) throws IOException {
        long next = from.index() + 1;
        for (LogFolder.Segment segment : LogFolder.segments(current)) {
            if (next > last.index() || segment.start() > next) {
                break;
            }
            if (segment.end().isPresent() && segment.end().get() < next) {
                continue;
            }
            List<LogEntryProto> entries = SegmentScan.entries(segment.file());
            for (LogEntryProto entry : entries) {
                if (entry.getIndex() == next && next <= last.index()) {
                    sink.take(entry);
                    next++;
                }
            }
        }
        if (next != last.index() + 1) {
            throw new IOException("the log in " + current + " gave entries up to index " + (next - 1) + ", expected is " + last);
        }
    }
}
