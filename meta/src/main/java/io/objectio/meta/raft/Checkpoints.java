package io.objectio.meta.raft;

import io.objectio.common.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Copies of the state by position, each a directory {@code <term>_<index>} with a {@link CheckpointManifest}.
 *
 * <p>The files are hard links where the store makes them so: a checkpoint guards against a torn or deleted state. Against a flipped bit in a shared
 * file there are the other members, or {@link Mending}.
 */
final class Checkpoints {
    private static final Pattern NAME = Pattern.compile("(\\d+)_(\\d+)");

    /** A checkpoint on disk. */
    record Checkpoint(Path directory, LogPosition position) {}

    /** A file of the state fails the state's own checksums, or cannot be read. */
    static final class DamagedStateException extends IOException {
        private static final long serialVersionUID = 1;

        DamagedStateException(String message) { super(message); }
    }

    private final Path root;
    private final Path scratch;

    Checkpoints(Path root, Path scratch) {
        this.root = root;
        this.scratch = scratch;
    }

    /** Those of a member's folder, or of a copy of one. */
    static Checkpoints in(Path folder) {
        return new Checkpoints(folder.resolve("snapshots"), folder.resolve("scratch"));
    }

    Path root() { return root; }

    Path scratch() { return scratch; }

    /** By position, newest first; not verified. */
    List<Checkpoint> list() throws IOException {
        List<Checkpoint> found = new ArrayList<>();
        for (Path directory : StableFiles.list(root)) {
            Matcher name = NAME.matcher(directory.getFileName().toString());
            if (name.matches()) {
                found.add(new Checkpoint(directory, new LogPosition(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))));
            }
        }
        found.sort(Comparator.comparingLong((Checkpoint checkpoint) -> checkpoint.position().index()).reversed());
        return found;
    }

    /**
     * Takes a checkpoint of the state as it is; returns when it is on stable storage under its name.
     *
     * @throws DamagedStateException none is taken: its manifest would vouch for the damage, and the log that can undo it would be dropped
     */
    Checkpoint take(ReplicatedState<?> state) throws IOException {
        LogPosition position = state.applied();
        Path target = root.resolve(position.term() + "_" + position.index());
        StableFiles.createDirectories(root);
        Path next = scratch.resolve("taking-" + target.getFileName());
        Map<Path, CheckpointFile> known = gather(state, next);
        List<CheckpointFile> files = new ArrayList<>();
        for (Path file : StableFiles.list(next)) {
            StableFiles.syncFile(file);
            CheckpointFile before = known.get(file);
            files.add(before != null ? before : CheckpointFile.of(file));
        }
        new CheckpointManifest(position, files).write(next);
        StableFiles.deleteTree(target);
        Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
        StableFiles.syncDirectory(root);
        return new Checkpoint(target, position);
    }

    /** Why {@link #take(ReplicatedState)} would find the state damaged. */
    Optional<String> damage(ReplicatedState<?> state) throws IOException {
        Path next = scratch.resolve("checking");
        try {
            gather(state, next);
            return Optional.empty();
        } catch (DamagedStateException e) {
            return Optional.ofNullable(e.getMessage());
        } finally {
            StableFiles.deleteTree(next);
        }
    }

    /**
     * Puts the state's files into a new directory. Returns those that the newest checkpoint links, too, with their CRCs from there: so a start reads
     * what is new and not the whole state, and damage that came since is not certified. The other large ones are checked by the state.
     */
    private Map<Path, CheckpointFile> gather(ReplicatedState<?> state, Path directory) throws IOException {
        StableFiles.createDirectories(scratch);
        StableFiles.deleteTree(directory);
        state.checkpoint(directory);
        Map<Path, CheckpointFile> known = new HashMap<>();
        for (Map.Entry<CheckpointFile, Path> old : largeFiles().entrySet()) {
            Path file = directory.resolve(old.getKey().name());
            if (Files.exists(file) && Files.isSameFile(file, old.getValue())) {
                known.put(file, old.getKey());
            }
        }
        for (Path file : StableFiles.list(directory)) {
            if (CheckpointFile.immutable(file.getFileName().toString()) && !known.containsKey(file)) {
                Optional<String> damage = state.damage(file);
                if (damage.isPresent()) {
                    throw new DamagedStateException(damage.get());
                }
            }
        }
        return known;
    }

    /**
     * Takes over a checkpoint of another folder, unless it is here already. Large files that the newest one here has, too, are linked; the others come
     * from where they are whole.
     */
    Checkpoint take(Checkpoint other, Mending sources) throws IOException {
        Path target = root.resolve(other.directory().getFileName());
        if (!FileLookup.isDirectory(target)) {
            Path next = scratch.resolve("taking-" + target.getFileName());
            for (Path directory : List.of(root, scratch, next)) {
                StableFiles.createDirectory(directory);
            }
            Map<CheckpointFile, Path> here = largeFiles();
            CheckpointManifest manifest = CheckpointManifest.read(other.directory());
            for (CheckpointFile file : manifest.files()) {
                Path same = here.get(file);
                if (same != null) {
                    Files.createLink(next.resolve(file.name()), same);
                } else {
                    StableFiles.copy(sources.whole(file), next.resolve(file.name()), 0, file.length());
                }
            }
            manifest.write(next);
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
            StableFiles.syncDirectory(root);
        }
        return new Checkpoint(target, other.position());
    }

    /** The immutable ones of the newest checkpoint whose manifest can be read, as far as they are there. */
    Map<CheckpointFile, Path> largeFiles() throws IOException {
        for (Checkpoint checkpoint : list()) {
            Path directory = checkpoint.directory();
            Optional<CheckpointManifest> manifest = CheckpointManifest.find(directory);
            if (manifest.isPresent()) {
                return manifest.get().files().stream()
                        .filter(file -> CheckpointFile.immutable(file.name()) && Files.exists(directory.resolve(file.name())))
                        .collect(Collectors.toMap(file -> file, file -> directory.resolve(file.name())));
            }
        }
        return Map.of();
    }

    /** Keeps the newest ones; the rest and what crashes left behind go. */
    void retain(int count) throws IOException {
        List<Checkpoint> all = list();
        for (Checkpoint old : all.subList(Math.min(count, all.size()), all.size())) {
            StableFiles.deleteTree(old.directory());
        }
    }

    void clearScratch() throws IOException {
        for (Path leftover : StableFiles.list(scratch)) {
            StableFiles.deleteTree(leftover);
        }
    }

    /** Why the checkpoint is not whole, or empty if every file matches its manifest. */
    static Optional<String> problem(Checkpoint checkpoint) {
        Path directory = checkpoint.directory();
        try {
            CheckpointManifest manifest = CheckpointManifest.read(directory);
            return manifest.position().equals(checkpoint.position())
                    ? manifest.files().stream().flatMap(file -> file.problemIn(directory).stream()).findFirst()
                    : Optional.of(directory + " is of " + manifest.position() + " and not of " + checkpoint.position());
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Puts a checkpoint in the place of the state: large immutable files as links, those that the store may change as copies. The directory
     * must not exist; it appears under its name only when it is whole.
     */
    void restore(Checkpoint checkpoint, Path target) throws IOException {
        StableFiles.createDirectories(scratch);
        Path next = scratch.resolve("restoring-" + checkpoint.directory().getFileName());
        StableFiles.deleteTree(next);
        Files.createDirectory(next);
        for (CheckpointFile listed : CheckpointManifest.read(checkpoint.directory()).files()) {
            Path file = checkpoint.directory().resolve(listed.name());
            Path copy = next.resolve(listed.name());
            if (CheckpointFile.immutable(listed.name())) {
                Files.createLink(copy, file);
            } else {
                Files.copy(file, copy);
                StableFiles.syncFile(copy);
            }
        }
        StableFiles.syncDirectory(next);
        Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
        StableFiles.syncNameOf(target);
    }

    /** Syncs whatever is in the tree, files and directories. */
    static void syncTree(Path directory) throws IOException {
        for (Path file : StableFiles.list(directory)) {
            if (Files.isDirectory(file)) {
                syncTree(file);
            } else {
                StableFiles.syncFile(file);
            }
        }
        StableFiles.syncDirectory(directory);
    }

}
