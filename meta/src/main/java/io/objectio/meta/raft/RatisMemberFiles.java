package io.objectio.meta.raft;

import io.objectio.common.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis' own two notes of who the members are. It does not start where one is damaged, or where the first names other members than it is given. Both
 * only repeat what the state and the log say ({@link GroupPeers}), so neither may keep a member down.
 */
final class RatisMemberFiles {
    private static final Logger log = LoggerFactory.getLogger(RatisMemberFiles.class);

    private RatisMemberFiles() {}

    /** Before Ratis opens that folder of a group, and after it was judged. Nothing is synced: what a power cut brings back goes at the next start. */
    static void dropUnusable(Path group) throws IOException {
        Files.deleteIfExists(group.resolve("current/raft-meta.bootstrap"));
        Path latest = group.resolve("current/raft-meta.conf");
        if (!FileLookup.exists(latest)) {
            return;
        }
        try {
            if (!LogEntryProto.parseFrom(Files.readAllBytes(latest)).hasConfigurationEntry()) {
                throw new IOException("it names no members");
            }
        } catch (IOException e) {
            log.warn("damaged note of the members dropped, the state and the log stand for it file={} reason={}", latest, e.getMessage());
            Files.delete(latest);
        }
    }
}
