package io.objectio.common.files;

import io.objectio.common.checksum.Crc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What tests do with whole folders, also with those of a running store: files that vanish or are renamed meanwhile are left out, as after a crash.
 * {@link Files#walk} fails there now and then. Links are taken as links.
 */
public final class Trees {
    private Trees() {}

    private interface Step {
        void on(Path path) throws IOException;
    }

    /** All regular files below, in order of their paths. */
    public static List<Path> files(Path root) {
        return paths(root).stream().filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).toList();
    }

    /** The folder and all that is in it, in order of their paths. */
    public static List<Path> paths(Path root) {
        List<Path> paths = new ArrayList<>();
        try {
            walk(root, paths::add, paths::add, _ -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        paths.sort(null);
        return paths;
    }

    /** The CRC of each regular file below, by its path from the root: to show that a folder was left alone. */
    public static Map<Path, Integer> checksums(Path root) throws IOException {
        Map<Path, Integer> checksums = new TreeMap<>();
        for (Path file : files(root)) {
            byte[] bytes = Files.readAllBytes(file);
            checksums.put(root.relativize(file), Crc.of(bytes, 0, bytes.length));
        }
        return checksums;
    }

    /** Each is at the other's path afterwards. */
    public static void exchange(Path one, Path other) throws IOException {
        Path between = Files.move(one, one.resolveSibling(one.getFileName() + ".between"));
        Files.move(other, one);
        Files.move(between, other);
    }

    /** Returns the copy, a folder that must not exist yet; those above it are made. */
    public static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.toAbsolutePath().getParent());
        walk(from, folder -> Files.createDirectory(to.resolve(from.relativize(folder).toString())),
                file -> Files.copy(file, to.resolve(from.relativize(file).toString()), LinkOption.NOFOLLOW_LINKS), _ -> {});
        return to;
    }

    /** Removes the folder and all that is in it; nothing happens if it is not there. */
    public static void remove(Path root) throws IOException {
        walk(root, _ -> {}, Files::delete, Files::delete);
    }

    private static void walk(Path root, Step before, Step each, Step after) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                before.on(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    each.on(file);
                } catch (NoSuchFileException gone) {
                    return visitFileFailed(file, gone);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                after.on(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
