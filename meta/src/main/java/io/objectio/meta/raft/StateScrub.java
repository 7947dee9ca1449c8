package io.objectio.meta.raft;

import io.objectio.common.time.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the tables that a member's state shares with its newest checkpoint, once a day: a follower would not until it leads, and by then the others may have
 * rotted too. It only tells: a member that ended for rows which nobody asks for could cost the majority. Steps are made by one thread.
 */
final class StateScrub {
    static final Duration PERIOD = Duration.ofSeconds(10);
    /** A step ends with the file that reaches this. */
    static final long STEP_BYTES = 16 << 20;
    private static final Duration AGAIN_AFTER = Duration.ofDays(1);
    private static final Logger log = LoggerFactory.getLogger(StateScrub.class);

    private final Checkpoints checkpoints;
    private final Ticker ticker;
    private final Set<CheckpointFile> whole = new HashSet<>();
    private long begun;
    private volatile Optional<String> damage = Optional.empty();

    StateScrub(Checkpoints checkpoints, Ticker ticker) {
        this.ticker = ticker;
        this.checkpoints = checkpoints;
        this.begun = ticker.nanos();
    }

    /** For people; until that file reads well or is gone. Any thread. */
    Optional<String> damage() { return damage; }

    void step() {
        try {
            Optional<String> found = read(ticker.nanos());
            if (found.isPresent() && damage.isEmpty()) {
                log.error("the metadata of this member is damaged, make it anew (operations.md, Metadata nodes) problem=\"{}\"",
                        found.get());
            }
            damage = found;
        } catch (IOException e) {
            log.warn("the metadata is not scrubbed now cause=\"{}\"", e.toString());
        }
    }

    private Optional<String> read(long nanos) throws IOException {
        long left = STEP_BYTES;
        for (Map.Entry<CheckpointFile, Path> table : checkpoints.largeFiles().entrySet()) {
            CheckpointFile file = table.getKey();
            if (left > 0 && !whole.contains(file)) {
                Optional<String> problem = file.problemIn(table.getValue().resolveSibling(""));
                if (problem.isPresent()) {
                    // A later checkpoint may have taken the place of this one meanwhile.
                    return problem.filter(_ -> Files.exists(table.getValue()));
                }
                whole.add(file);
                left -= file.length();
            }
        }
        if (left > 0 && nanos - begun >= AGAIN_AFTER.toNanos()) {
            whole.clear();
            begun = nanos;
        }
        return left > 0 ? Optional.empty() : damage;
    }
}
