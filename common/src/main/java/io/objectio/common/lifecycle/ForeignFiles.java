package io.objectio.common.lifecycle;

import io.objectio.common.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a start by hand as root leaves in a daemon's folder. The next start meets such files one by one, and they look like damage. They are looked for
 * only after a start has failed, as it may not need them.
 */
public final class ForeignFiles {
    private static final Logger log = LoggerFactory.getLogger(ForeignFiles.class);
    /** From the top down: below there may be millions of shards. */
    private static final int MAX_LOOKS = 10_000;

    private ForeignFiles() {}

    /** Starts; a refusal also says if the folder has something of another user that this process may not write. */
    public static DaemonProcess.Service explaining(Path folder, DaemonProcess.Starter starter) throws StartRefused, InterruptedException {
        try {
            return starter.start();
        } catch (StartRefused e) {
            throw explained(e, folder, System.getProperty("user.name"), Files::isWritable);
        }
    }

    static StartRefused explained(StartRefused refused, Path folder, String user, Predicate<Path> writable) {
        if (!Files.isRegularFile(folder.resolve("lock"))) {
            // No daemon's folder, as far as can be seen: nobody is to be told to chown a mistyped /var/lib.
            return refused;
        }
        Queue<Path> left = new ArrayDeque<>(List.of(folder));
        for (int i = 0; i < MAX_LOOKS && !left.isEmpty(); i++) {
            Path file = left.remove();
            try {
                Optional<String> owner = writable.test(file) ? Optional.empty() : Optional.of(Files.getOwner(file).getName());
                if (owner.filter(name -> !name.equals(user)).isPresent()) {
                    return new StartRefused(refused.exitCode(), refused.getMessage() + "\nBefore anything else: " + file + " belongs to "
                            + owner.get() + ", and " + user + " may not write it. If this was once started as " + owner.get()
                            + ": chown -R " + user + ": " + folder, refused);
                }
                if (file.equals(folder) || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    FileLookup.list(file).stream().filter(inner -> !inner.endsWith(FileLookup.LOST_AND_FOUND)).forEach(left::add);
                }
            } catch (IOException e) {
                log.debug("its owner is not known file={}", file, e);
            }
        }
        return refused;
    }
}
