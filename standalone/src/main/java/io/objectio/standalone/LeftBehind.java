package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.RaftMemberConfig.Begin.AsSurvivor;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Keeps metadata from starting that a recovery has left behind. The disks that were given up for lost may come back, and have a majority of the old group: it knows nothing
 * that was written since, and would answer as if it did.
 */
final class LeftBehind {
    private LeftBehind() {}

    /**
     * How metadata of that generation may begin where the disks know a later one; empty where they know none.
     *
     * @param generation 0: there is no metadata that can be read, which is for its start to say
     * @throws StartRefused unless the later one is nowhere, and the operator has given it up
     */
    static Optional<AsSurvivor> check(int generation, Roster roster, StandaloneConfig config) throws StartRefused {
        Optional<FolderCopy.Found> later = roster.metadata().stream().findFirst().filter(found -> found.generation() > generation);
        int seen = Math.max(roster.generation(), later.map(FolderCopy.Found::generation).orElse(0));
        if (generation == 0 || seen <= generation) {
            return Optional.empty();
        }
        String what = "the metadata that would start is of generation " + generation
                + ", and was left behind by a start with --bootstrap-single:"
                + " it lacks all that was written since. Nothing was changed. ";
        // A member has a store file once it has caught up.
        if (later.filter(found -> Files.exists(StoreFile.in(found.folder()))).isPresent()) {
            throw new StartRefused(ExitCode.REFUSED, what + later.get().folder() + " has generation " + later.get().generation() + ": put "
                    + StoreFile.in(later.get().folder()) + " in the place of " + StoreFile.in(config.data()) + ".");
        }
        // Not REFUSED: disks that are mounted late may be there at the next try.
        return Optional.of(config.survivor().filter(AsSurvivor::acceptLoss).map(_ -> new AsSurvivor(true, _ -> seen))
                .orElseThrow(() -> new StartRefused(ExitCode.FAILED, what + "Bring back the disks that have generation " + seen
                        + ". If they are lost: " + LostMetadata.HOW
                        + " goes on without them, and 'objectio-cli meta reconcile' takes in what the other disks know.")));
    }
}
