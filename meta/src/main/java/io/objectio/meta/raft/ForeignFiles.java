package io.objectio.meta.raft;

import io.objectio.common.lifecycle.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;

/** What a start by hand as root leaves in a member's folder. Met one by one, such files would look like damage. */
final class ForeignFiles {
    private ForeignFiles() {}

    /** Refuses a folder with anything of another user that this process may not write. */
    static void refuse(Path folder) throws IOException, StartRefused {
        refuse(folder, System.getProperty("user.name"), Files::isWritable);
    }

    static void refuse(Path folder, String user, Predicate<Path> writable) throws IOException, StartRefused {
        for (Path entry : StableFiles.list(folder)) {
            if (!entry.endsWith(MemberFolder.LOST_AND_FOUND)) {
                look(folder, entry, user, writable);
            }
        }
    }

    private static void look(Path folder, Path entry, String user, Predicate<Path> writable) throws IOException, StartRefused {
        if (Files.isSymbolicLink(entry)) {
            return;
        }
        if (!writable.test(entry)) {
            String owner = Files.getOwner(entry).getName();
            if (!owner.equals(user)) {
                throw new StartRefused(ExitCode.REFUSED,
                        entry + " belongs to " + owner + ", and " + user + " may not write it. Was this node"
                                + " once started as " + owner + "? Give it its files back: chown -R " + user + ": " + folder);
            }
        }
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            for (Path inner : StableFiles.list(entry)) {
                look(folder, inner, user, writable);
            }
        }
    }
}
