package io.objectio.meta.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link {@code latest-term-T-index-N} beside the group's folder: how far this member's log goes, for {@code ls -la} on a host where nothing runs
 * any more (S49). Ratis names the open segment without its end.
 *
 * <p>In a group it is renamed before each sync, so that after a kill it names at least every entry that this member has acknowledged; a power
 * cut may bring an older name back. Threads: any.
 */
final class LatestLink {
    private static final Logger log = LoggerFactory.getLogger(LatestLink.class);
    private static final Pattern NAME = Pattern.compile("latest-term-(\\d{1,18})-index-(\\d{1,18})");

    private final Path raft;
    private final Path target;
    private Optional<LogPosition> shown;
    private boolean failed;

    /** raft: the folder that has the group's folder. */
    LatestLink(Path raft, String group) throws IOException {
        // To a file: Ratis takes each folder here for one of a group.
        this(raft, Path.of(group, "current", "raft-meta"));
    }

    /** target: a file that is there, relative to the folder; whoever copies the folder may follow the link. */
    LatestLink(Path raft, Path target) throws IOException {
        this.raft = raft;
        this.target = target;
        this.shown = find(raft);
    }

    /** What the link says, if there is one. */
    static Optional<LogPosition> find(Path raft) throws IOException {
        return StableFiles.list(raft).stream().map(file -> NAME.matcher(file.getFileName().toString())).filter(Matcher::matches)
                .map(name -> new LogPosition(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))).max(LogPosition::compareTo);
    }

    /** Never fails: without the link the log is as good as with it. */
    synchronized void show(LogPosition position) {
        if (position.index() < 0 || shown.equals(Optional.of(position))) {
            return;
        }
        Path next = path(position);
        try {
            Optional<Path> before = shown.map(this::path).filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS));
            if (before.isPresent()) {
                Files.move(before.get(), next, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.deleteIfExists(next);
                Files.createSymbolicLink(next, target);
            }
            shown = Optional.of(position);
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                log.warn("the link that shows the end of the metadata log cannot be renamed link={}", next, e);
            }
            failed = true;
        }
    }

    private Path path(LogPosition position) { return path(raft, position); }

    static Path path(Path raft, LogPosition position) {
        return raft.resolve("latest-term-" + position.term() + "-index-" + position.index());
    }
}
