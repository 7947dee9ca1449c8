package io.objectio.meta.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/** A checkpoint as Ratis sees it. It asks for one with every append, and for its files only when it sends them: not before is the disk touched. Any thread. */
final class OutgoingSnapshot implements SnapshotInfo {
    private final Checkpoints.Checkpoint checkpoint;
    private List<FileInfo> files = List.of();

    OutgoingSnapshot(Checkpoints.Checkpoint checkpoint) { this.checkpoint = checkpoint; }

    @Override
    public TermIndex getTermIndex() { return TermIndex.valueOf(checkpoint.position().term(), checkpoint.position().index()); }

    /** An exception ends this transfer, and the leader begins another. */
    @Override
    public synchronized List<FileInfo> getFiles() {
        if (files.isEmpty()) {
            try {
                // Ratis would take a relative path for the name that the file is to have at the follower.
                files = StableFiles.list(checkpoint.directory().toAbsolutePath()).stream().map(file -> new FileInfo(file, null)).toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    @Override
    public String toString() { return checkpoint.directory().toString(); }
}
