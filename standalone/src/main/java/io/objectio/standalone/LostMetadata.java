package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.files.FileErrors;
import io.objectio.common.files.FileLookup;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.raft.RaftMemberConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a start does where DIR/meta, which has the names of all objects, is gone or older than the copies of it on the disks: it refuses and says what
 * there is, and puts the latest copy in its place when it is told to go on without what may be missing.
 */
final class LostMetadata {
    static final String HOW = "'objectio standalone --bootstrap-single --force' with the same options";
    private static final Logger log = LoggerFactory.getLogger(LostMetadata.class);

    private final StandaloneConfig config;

    LostMetadata(StandaloneConfig config) { this.config = config; }

    /** Metadata that has served is never made anew: that would be a store without its names. */
    void check(StoreFile store, Collection<Path> disks) throws StartRefused {
        if (!store.members().isEmpty()) {
            return; // On disks of their own, and no copies: MetadataMembers looks whether enough of them are there.
        }
        try {
            List<FolderCopy.Found> copies = MetadataCopies.of(store.cluster(), disks);
            List<Path> folders = copies.stream().map(FolderCopy.Found::folder).toList();
            Optional<FolderCopy.Found> copy = copies.stream().findFirst();
            if (!isGone()) {
                FolderCopy.mendLog(config.meta(), folders);
                refuseOlderThan(copy);
            } else if (copy.isPresent() && accepted()) {
                restore(FolderCopy.bestFirst(copies));
                FolderCopy.mendLog(config.meta(), folders);
            } else {
                throw new StartRefused(ExitCode.REFUSED, config.meta()
                        + " is missing or empty, and it held the names of all objects: without it"
                        + " nobody knows what is on the disks. Bring it back from where it went"
                        + copy.map(found -> "; nothing was changed." + goOnWith(found)).orElse(" or from a backup; nothing was changed."));
            }
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, "the metadata and its copies cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** One that cannot be read gives way to one that has as much. */
    private void restore(List<FolderCopy.Found> copies) throws IOException, StartRefused {
        FolderCopy.Found copy = copies.getFirst();
        try {
            FolderCopy.restore(copy.folder(), config.meta());
            log.warn("the metadata is gone, and a copy takes its place: what was written after it has no names copy={}", copy);
        } catch (IOException e) {
            if (copies.size() == 1 || copies.get(1).compareTo(copy) < 0) {
                throw e;
            }
            log.warn("copy of the metadata passed over folder={} cause=\"{}\"", copy.folder(), e.toString());
            restore(copies.subList(1, copies.size()));
        }
    }

    private boolean isGone() throws IOException { return !FileLookup.isDirectory(config.meta()) || RaftMember.isEmpty(config.meta()); }

    private boolean accepted() { return config.survivor().filter(RaftMemberConfig.Begin.AsSurvivor::acceptLoss).isPresent(); }

    static String goOnWith(FolderCopy.Found copy) {
        return " If it is lost: " + copy.folder() + " has a copy of it up to index " + copy.last().index()
                + ", which lacks at most what was written in the last seconds. " + HOW + " goes on with that copy.";
    }

    /** Somebody has put an old backup in place: what was written since would be forgotten, and its copies overwritten. */
    private void refuseOlderThan(Optional<FolderCopy.Found> copy) throws IOException, StartRefused {
        Optional<FolderCopy.Found> own = FolderCopy.find(config.meta());
        if (own.isEmpty() || copy.isEmpty() || own.get().compareTo(copy.get()) >= 0) {
            return;
        }
        // After a crash the link in the folder may say less than the log has.
        FolderCopy.Found exact = new FolderCopy.Found(config.meta(), own.get().cluster(), own.get().generation(),
                FolderCopy.lastOf(config.meta()));
        if (exact.compareTo(copy.get()) < 0) {
            throw new StartRefused(ExitCode.REFUSED,
                    config.meta() + " ends at index " + exact.last().index() + ", but " + copy.get().folder()
                            + " has a copy of it up to index " + copy.get().last().index()
                            + ": it is an older state, say from a backup, and nothing was"
                            + " changed. Put the newer one in its place; or move it away, then " + HOW + " goes on with the copy.");
        }
    }

    /** Where all of DIR is lost: what the copy on one of these disks remembers of the store. */
    Optional<StoreFile> store(Collection<Path> disks) throws StartRefused {
        try {
            Optional<FolderCopy.Found> copy = accepted() ? MetadataCopies.latest(disks) : Optional.empty();
            return copy.isEmpty() ? Optional.empty() : StoreFile.read(copy.get().folder(), config.data());
        } catch (IOException e) {
            throw new StartRefused(ExitCode.FAILED, "the copy of the metadata cannot be read: " + FileErrors.reason(e), e);
        }
    }
}
