package io.objectio.meta.raft;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileLookup;
import io.objectio.common.files.Shortage;
import io.objectio.common.lifecycle.StartRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the state, or puts the newest whole checkpoint in its place when it is damaged; never begins with an empty one in a member that
 * has been in use.
 *
 * @param <R> the answer to one command
 */
final class StateFolder<R> {
    private static final Logger log = LoggerFactory.getLogger(StateFolder.class);

    private final MemberFolder member;
    private final Path directory;
    private final Checkpoints checkpoints;
    private final StateOpener<R> opener;
    private final Mending mending;

    /** copies: of the member's folder, by which a checkpoint is mended. */
    StateFolder(MemberFolder folder, List<Path> copies, StateOpener<R> opener) {
        this.member = folder;
        this.directory = folder.state();
        this.checkpoints = folder.checkpoints();
        this.mending = new Mending(copies);
        this.opener = opener;
    }

    MemberFolder member() { return member; }

    Checkpoints checkpoints() { return checkpoints; }

    /** A first start: nothing was ever acknowledged, so whatever an interrupted one left behind goes. */
    ReplicatedState<R> create() throws IOException {
        StableFiles.deleteTree(directory);
        StableFiles.deleteTree(checkpoints.root());
        StableFiles.deleteTree(checkpoints.scratch());
        return opener.create(directory);
    }

    /**
     * @param installed where a snapshot of the leader stands for the log: an older state must not be used
     */
    ReplicatedState<R> open(LogPosition installed) throws IOException, StartRefused {
        checkpoints.clearScratch();
        if (!FileLookup.isDirectory(directory)) {
            return restore(directory + " is gone");
        }
        ReplicatedState<R> state;
        try {
            state = opener.open(directory);
        } catch (IOException e) {
            return restore(notOpened(e, directory + " does not open"));
        }
        Optional<String> why;
        try {
            why = state.applied().index() < installed.index() && checkpointAt(installed).isPresent()
                    ? Optional.of(directory + " is older than the snapshot that was installed at " + installed)
                    : checkpoints.damage(state).map(damage -> directory + " is damaged (" + damage + ")");
        } catch (IOException | RuntimeException e) {
            state.close();
            try {
                // Its own work in the background may have met the damage first.
                opener.open(directory).close();
            } catch (IOException damaged) {
                return restore(notOpened(damaged, directory + " does not open again"));
            }
            throw e;
        }
        if (why.isEmpty()) {
            return state;
        }
        state.close();
        return restore(why.get());
    }

    /** The damage in words. A shortage is none: a checkpoint would not open either, and the only good state must not be put aside for it. */
    private String notOpened(IOException failure, String what) throws StartRefused {
        boolean space = Shortage.SPACE.caused(failure);
        if (space || Shortage.DESCRIPTORS.caused(failure)) {
            throw new StartRefused(ExitCode.REFUSED, "The metadata state in " + directory + " cannot be opened for lack of "
                    + (space ? "space or inodes (df, df -i)" : "file descriptors (ulimit -n)")
                    + ". Keep the folder as it is, and start again when there are more.", failure);
        }
        return what + " (" + failure.getMessage() + ")";
    }

    private Optional<Checkpoints.Checkpoint> checkpointAt(LogPosition installed) throws IOException {
        return checkpoints.list().stream().filter(checkpoint -> checkpoint.position().index() >= installed.index()).findFirst();
    }

    private ReplicatedState<R> restore(String why) throws IOException, StartRefused {
        log.warn("the state cannot be used as it is cause=\"{}\"", why);
        StringBuilder problems = new StringBuilder();
        for (Checkpoints.Checkpoint checkpoint : checkpoints.list()) {
            Optional<String> problem = Checkpoints.problem(checkpoint).flatMap(found -> mend(checkpoint, found));
            if (problem.isPresent()) {
                log.error("checkpoint is damaged directory={} problem={}", checkpoint.directory(), problem.get());
                problems.append(' ').append(problem.get()).append('.');
                continue;
            }
            putAside();
            checkpoints.restore(checkpoint, directory);
            log.warn("state restored from a checkpoint position={} from={} to={}", checkpoint.position(), checkpoint.directory(),
                    directory);
            try {
                return opener.open(directory);
            } catch (IOException e) {
                log.error("restored checkpoint does not open directory={}", checkpoint.directory(), e);
                problems.append(' ').append(notOpened(e, checkpoint.directory() + " does not open")).append('.');
            }
        }
        throw new StartRefused(ExitCode.REFUSED, "The metadata state cannot be used: " + why + ", and there is no whole checkpoint in "
                + checkpoints.root() + " to take its place." + problems
                + " An empty state is never started in its place. While other members live, empty this node's folder and start it with"
                + " --join HOST:PORT of one of them. If there is none, put the folder back as it was."
                + (mending.sources().isEmpty() ? "" : " Or move it away: the next start then offers its latest copy."));
    }

    /** The problem that is left. */
    private Optional<String> mend(Checkpoints.Checkpoint checkpoint, String problem) {
        try {
            mending.checkpoint(checkpoint);
            return Checkpoints.problem(checkpoint);
        } catch (IOException e) {
            return Optional.of(mending.sources().isEmpty() ? problem : problem + "; " + e.getMessage());
        }
    }

    /** Replaces the state by the newest checkpoint, which a leader has just sent. */
    ReplicatedState<R> reopen(LogPosition installed) throws IOException {
        Checkpoints.Checkpoint checkpoint = checkpointAt(installed)
                .orElseThrow(() -> new IOException("no checkpoint of " + installed + " in " + checkpoints.root()));
        StableFiles.deleteTree(directory);
        checkpoints.restore(checkpoint, directory);
        return opener.open(directory);
    }

    /** Keeps the damaged state for inspection; only the last one. */
    private void putAside() throws IOException {
        if (Files.isDirectory(directory)) {
            Path aside = directory.resolveSibling(directory.getFileName() + ".damaged");
            StableFiles.deleteTree(aside);
            Files.move(directory, aside);
        }
    }
}
