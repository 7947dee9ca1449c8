package io.objectio.meta.raft;

import io.objectio.common.files.FileLookup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Syncs of files and directories, and removal of whole directories. */
final class StableFiles {
    /** Clients' reads of the device wait for a sync: 24 ms when it was of a whole log segment. */
    private static final int COPY_STEP_BYTES = 1 << 20;
    /** A large file goes in larger steps, or a disk that turns would do little but sync. */
    private static final int MAX_COPY_STEPS = 8;

    private StableFiles() {}

    /** Makes the target end with the source's bytes from begin to end, at the same place and on stable storage; its name is not synced. */
    static void copy(Path from, Path to, long begin, long end) throws IOException {
        try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(to, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            out.truncate(begin).position(begin);
            long step = Math.max(COPY_STEP_BYTES, Math.ceilDiv(end - begin, MAX_COPY_STEPS));
            long at = begin;
            do {
                long moved = in.transferTo(at, Math.min(end - at, step), out);
                if (moved == 0 && at < end) {
                    throw new IOException(from + " became shorter while it was copied");
                }
                at += moved;
                out.force(true);
            } while (at < end);
        }
    }

    /** In one step, and on stable storage. It is another file afterwards: links to the old one keep that, and its bad sectors are left behind. */
    static void replace(Path file, byte[] bytes) throws IOException {
        Path next = Files.write(beside(file), bytes);
        syncFile(next);
        rename(next, file);
    }

    /** The same with the bytes of another file. */
    static void replace(Path file, Path source) throws IOException {
        copy(source, beside(file), 0, Files.size(source));
        rename(beside(file), file);
    }

    /** What a crash may leave. Ratis takes each name that begins like that of an open segment for one. */
    static Path beside(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncNameOf(to);
    }

    static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Makes the name of what lies there durable. */
    static void syncNameOf(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) {
            syncDirectory(parent);
        }
    }

    static void syncFile(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Makes the directory and those above it, each synced into its parent. */
    static void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            createDirectories(parent);
        }
        Files.createDirectory(directory);
        if (parent != null) {
            syncDirectory(parent);
        }
    }

    /** The same where the one above has to be there: a disk that has just gone must not come back as an empty directory. */
    static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory);
            syncNameOf(directory);
        }
    }

    /** What is in the directory, in order of name; empty if it is not there. */
    static List<Path> list(Path directory) throws IOException {
        return FileLookup.isDirectory(directory) ? FileLookup.list(directory) : List.of();
    }

    static void deleteTree(Path root) throws IOException {
        if (!FileLookup.exists(root)) {
            return;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(directory);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
