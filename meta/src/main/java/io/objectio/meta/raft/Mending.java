package io.objectio.meta.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces damaged files of a member's folder, or of a {@link FolderCopy}, by what other folders of the same member have whole. Each file is replaced
 * in one step. Nobody else may write the folder that is mended; the others may be in use, gone or unreadable. Waits for the disks.
 *
 * @param sources the folders to take from, the most trusted first
 */
record Mending(List<Path> sources) {
    private static final Logger log = LoggerFactory.getLogger(Mending.class);

    private interface Listing<T> {
        List<T> of(Path source) throws IOException;
    }

    /**
     * Afterwards it is whole; fails with a sentence for people otherwise. A start may have taken it a second time, with the same rows in other files than
     * the copies have: then it becomes theirs.
     */
    void checkpoint(Checkpoints.Checkpoint checkpoint) throws IOException {
        IOException failure = new IOException("no copy has its manifest");
        for (CheckpointManifest manifest : Stream
                .concat(CheckpointManifest.find(checkpoint.directory()).stream(), manifestsAt(checkpoint.position()))
                .distinct().toList()) {
            try {
                for (CheckpointFile file : manifest.files()) {
                    file(checkpoint, file);
                }
                manifest.write(checkpoint.directory());
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private Stream<CheckpointManifest> manifestsAt(LogPosition position) {
        return checkpoints().filter(other -> other.position().equals(position))
                .flatMap(other -> CheckpointManifest.find(other.directory()).stream());
    }

    void file(Checkpoints.Checkpoint checkpoint, CheckpointFile file) throws IOException {
        Optional<String> problem = file.problemIn(checkpoint.directory());
        if (problem.isPresent()) {
            Path whole = whole(file);
            StableFiles.replace(checkpoint.directory().resolve(file.name()), whole);
            log.warn("metadata mended from={} problem=\"{}\"", whole, problem.get());
        }
    }

    /** Where a file of that name, length and CRC lies. */
    Path whole(CheckpointFile file) throws IOException {
        return checkpoints().map(Checkpoints.Checkpoint::directory).filter(directory -> file.problemIn(directory).isEmpty()).findFirst()
                .orElseThrow(() -> new IOException(file.name() + " is whole in no checkpoint of " + sources)).resolve(file.name());
    }

    /** Copies keep no log in front of their checkpoint. Nobody needs that: where it is damaged it goes now, as it would have later. */
    void raftLog(Path member, Path current) throws IOException {
        List<LogFolder.Segment> segments = LogFolder.segments(member.resolve(current));
        for (int i = 0; i < segments.size(); i++) {
            LogFolder.Segment segment = segments.get(i);
            Predicate<Checkpoints.Checkpoint> covers = checkpoint -> segment.end().filter(end -> end <= checkpoint.position().index())
                    .isPresent();
            if (!segment(current, segment) && Checkpoints.in(member).list().stream().anyMatch(covers)
                    && checkpoints().filter(covers).anyMatch(copy -> Checkpoints.problem(copy).isEmpty())) {
                for (LogFolder.Segment old : segments.subList(0, i + 1)) {
                    Files.deleteIfExists(old.file());
                    StableFiles.syncNameOf(old.file());
                }
                log.warn("metadata mended problem=\"{} is damaged, and dropped: a checkpoint has all of it\"", segment.file());
            }
        }
    }

    /**
     * False where damage is left, which may be a torn tail.
     *
     * @param current the segment's directory, as seen from its folder
     */
    boolean segment(Path current, LogFolder.Segment segment) throws IOException {
        Optional<String> problem = DamagedSegment.problem(segment);
        if (problem.isEmpty()) {
            return true;
        }
        DamagedSegment damaged = new DamagedSegment(segment);
        for (LogFolder.Segment other : all(source -> LogFolder.segments(source.resolve(current))).toList()) {
            Optional<byte[]> mended = other.start() == segment.start() ? damaged.mendedBy(other.file()) : Optional.empty();
            if (mended.isPresent()) {
                StableFiles.replace(segment.file(), mended.get());
                log.warn("metadata mended from={} problem=\"{} {}\"", other.file(), segment.file(), problem.get());
                return segment(current, segment);
            }
        }
        return false;
    }

    private Stream<Checkpoints.Checkpoint> checkpoints() { return all(source -> Checkpoints.in(source).list()); }

    /** Lazily: a disk that is not needed cannot hold anything up. */
    private <T> Stream<T> all(Listing<T> listing) {
        return sources.stream().flatMap(source -> {
            try {
                return listing.of(source).stream();
            } catch (IOException e) {
                log.warn("copy of the metadata passed over folder={} cause=\"{}\"", source, e.toString());
                return Stream.empty();
            }
        });
    }
}
