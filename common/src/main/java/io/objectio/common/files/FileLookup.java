package io.objectio.common.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What lies at a path. {@link Files#exists} also says no where the disk gives no answer, and whoever believes that replaces or gives up what is
 * still there. Here that is an IOException. Links are followed. Any thread.
 */
public final class FileLookup {
    /** What mkfs leaves at the top of an ext4, for root alone: a folder with nothing else is empty. */
    public static final String LOST_AND_FOUND = "lost+found";

    private FileLookup() {}

    public static boolean exists(Path path) throws IOException { return attributes(path).isPresent(); }

    public static boolean isDirectory(Path path) throws IOException {
        return attributes(path).filter(BasicFileAttributes::isDirectory).isPresent();
    }

    /** Which file it is, by device and inode, to be compared by equals; empty if there is none. */
    public static Optional<Object> key(Path path) throws IOException {
        return attributes(path).map(BasicFileAttributes::fileKey);
    }

    /** What is in a directory, which has to be there, in order of name. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<BasicFileAttributes> attributes(Path path) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
