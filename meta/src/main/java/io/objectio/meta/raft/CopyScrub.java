package io.objectio.meta.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** One reading of all that a {@link FolderCopy} has, which mends what has rotted. In steps, so that the log is copied in between. One thread at a time. */
final class CopyScrub {
    private final Mending mending;
    private final Path current;
    /** By name: later checkpoints link the same files. */
    private final Set<String> seen = new HashSet<>();
    private boolean done;

    /** current: the directory of the log, as seen from a copy. */
    CopyScrub(Mending mending, Path current) {
        this.mending = mending;
        this.current = current;
    }

    void begin() { done = false; }

    boolean isDone() { return done; }

    /** Fails at what cannot be mended, and begins there the next time. */
    void step(Path copy, Checkpoints.Checkpoint checkpoint) throws IOException {
        if (done) {
            return;
        }
        if (CheckpointManifest.find(checkpoint.directory()).isEmpty()) {
            mending.checkpoint(checkpoint);
        }
        long left = StateScrub.STEP_BYTES;
        for (CheckpointFile file : CheckpointManifest.read(checkpoint.directory()).files()) {
            if (left > 0 && !seen.contains(file.name())) {
                mending.file(checkpoint, file);
                seen.add(file.name());
                left -= file.length();
            }
        }
        for (LogFolder.Segment segment : LogFolder.segments(copy.resolve(current))) {
            String name = segment.file().getFileName().toString();
            if (left > 0 && !seen.contains(name)) {
                if (!mending.segment(current, segment)) {
                    throw new IOException(segment.file() + " is damaged, and whole in none of " + mending.sources());
                }
                seen.add(name);
                left -= Files.size(segment.file());
            }
        }
        if (left > 0) {
            done = true;
            seen.clear();
        }
    }
}
