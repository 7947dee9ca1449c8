package io.objectio.meta.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The folders in which Ratis gathers a leader's snapshot, and puts our checkpoints aside for it. Waits for the disk; one thread at a time. */
record IncomingSnapshot(Checkpoints checkpoints) {
    /** Removes what earlier transfers have left, each as large as the state at worst. Ratis never does. */
    void clear() throws IOException {
        for (Path leftover : gathered()) {
            StableFiles.deleteTree(leftover);
        }
        Path root = checkpoints.root().toAbsolutePath();
        for (Path leftover : named(root.resolveSibling(""), root.getFileName() + ".tmp")) {
            StableFiles.deleteTree(leftover);
        }
    }

    /** Where the one that has arrived stands; it is whole and on stable storage then. */
    LogPosition accept() throws IOException {
        List<Checkpoints.Checkpoint> found = new ArrayList<>();
        for (Path directory : gathered()) {
            found.addAll(new Checkpoints(directory, directory).list());
            Checkpoints.syncTree(directory);
        }
        if (found.size() != 1) {
            throw new IOException(checkpoints.scratch() + " holds " + found.size() + " snapshots, expected is one");
        }
        Optional<String> problem = Checkpoints.problem(found.getFirst());
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return found.getFirst().position();
    }

    private List<Path> gathered() throws IOException { return named(checkpoints.scratch(), "snapshot-"); }

    private static List<Path> named(Path directory, String prefix) throws IOException {
        return StableFiles.list(directory).stream().filter(path -> path.getFileName().toString().startsWith(prefix)).toList();
    }
}
