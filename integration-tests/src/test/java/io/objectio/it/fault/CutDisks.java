package io.objectio.it.fault;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * File systems in image files, whose power can be cut: what the kernel holds in memory and nobody has synced is gone afterwards, data and
 * journal. Needs root, loop devices and the file system's mkfs.
 *
 * <p>The kernel's shutdown ioctl stops a file system without writing anything more, as its own crash tests do. The journal is committed
 * rarely ({@code commit=}), so that a name that was never synced is really lost.
 */
final class CutDisks implements AutoCloseable {
    /** _IOR('X', 125, __u32): EXT4_IOC_SHUTDOWN, which xfs calls XFS_IOC_GOINGDOWN. */
    private static final long SHUTDOWN = 0x8004587DL;
    /** Neither the data nor the journal is flushed. */
    private static final int NO_LOG_FLUSH = 2;
    private static final int O_RDONLY = 0;
    private static final int UNMOUNT_TRIES = 100;

    /** How one is made and mounted. */
    enum FileSystem {
        EXT4("mkfs.ext4", "4096", "loop,commit=300"), EXT4_LARGE_BLOCKS("mkfs.ext4", "65536", "loop,commit=300"), XFS("mkfs.xfs",
                "size=4096", "loop");

        private final String mkfs;
        private final String blocks;
        private final String options;

        FileSystem(String mkfs, String blocks, String options) {
            this.mkfs = mkfs;
            this.blocks = blocks;
            this.options = options;
        }
    }

    private final FileSystem kind;
    private final Path folder;
    private final int count;
    private final List<Path> mounted = new ArrayList<>();

    private CutDisks(FileSystem kind, Path folder, int count) {
        this.kind = kind;
        this.folder = folder;
        this.count = count;
    }

    /** Why it cannot be done here, if so. */
    static Optional<String> obstacle(FileSystem kind, Path scratch) throws IOException, InterruptedException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("only root may mount");
        }
        for (String tool : List.of(kind.mkfs, "mount", "umount", "fsfreeze")) {
            if (Arrays.stream(System.getenv("PATH").split(":")).noneMatch(place -> Files.isExecutable(Path.of(place, tool)))) {
                return Optional.of(tool + " is not installed");
            }
        }
        try (CutDisks trial = make(kind, Files.createDirectories(scratch), 1, 512L << 20)) {
            trial.cutPower();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("loop devices or the shutdown ioctl do not work here: " + e.getMessage());
        }
    }

    /** Makes so many file systems of so many bytes (sparse) and mounts them. */
    static CutDisks make(FileSystem kind, Path folder, int count, long bytes, String... mkfsOptions)
            throws IOException, InterruptedException {
        CutDisks disks = new CutDisks(kind, folder, count);
        boolean made = false;
        try {
            for (int i = 0; i < count; i++) {
                try (RandomAccessFile image = new RandomAccessFile(disks.image(i).toFile(), "rw")) {
                    image.setLength(bytes);
                }
                List<String> mkfs = new ArrayList<>(List.of(kind.mkfs, "-q", kind == FileSystem.XFS ? "-f" : "-F", "-b", kind.blocks));
                mkfs.addAll(List.of(mkfsOptions));
                mkfs.add(disks.image(i).toString());
                run(mkfs.toArray(String[]::new));
            }
            disks.mountAll();
            made = true;
            return disks;
        } finally {
            if (!made) {
                disks.close();
            }
        }
    }

    private Path image(int number) { return folder.resolve("image" + number); }

    /** Where file system 0..count-1 is mounted. */
    Path root(int number) { return folder.resolve("mount" + number); }

    private void mountAll() throws IOException, InterruptedException { mountAllBut(Set.of()); }

    private void mountAllBut(Set<Integer> away) throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            if (away.contains(i)) {
                continue;
            }
            Files.createDirectories(root(i));
            run("mount", "-o", kind.options, image(i).toString(), root(i).toString());
            mounted.add(root(i));
        }
    }

    /** Stops all of them at once, as far as the process that writes is concerned: the caller has stopped it. */
    void cutPower() throws IOException {
        for (int i = 0; i < count; i++) {
            shutDown(root(i));
        }
    }

    /** Only this one fails: every later call on it ends with EIO, as on a disk that was pulled. */
    void fail(int number) throws IOException {
        shutDown(root(number));
    }

    /** Only this one hangs: whoever writes to it waits in the kernel until the answer is closed. */
    AutoCloseable hang(int number) throws IOException, InterruptedException {
        run("fsfreeze", "--freeze", root(number).toString());
        return () -> run("fsfreeze", "--unfreeze", root(number).toString());
    }

    /** Takes them away and brings them back, which replays their journals. Nothing may have files open in them. */
    void powerOn() throws IOException, InterruptedException {
        unmountAll();
        mountAll();
    }

    /** The same without these: where they were is an empty directory. */
    void powerOnWithout(Set<Integer> away) throws IOException, InterruptedException {
        unmountAll();
        mountAllBut(away);
    }

    private void unmountAll() throws IOException, InterruptedException {
        while (!mounted.isEmpty()) {
            Path last = mounted.getLast();
            IOException failure = null;
            for (int i = 0; i < UNMOUNT_TRIES; i++) {
                try {
                    run("umount", last.toString());
                    failure = null;
                    break;
                } catch (IOException e) {
                    // A process that was just killed may still be letting go of its files.
                    failure = e;
                    Thread.onSpinWait();
                }
            }
            if (failure != null) {
                throw failure;
            }
            mounted.removeLast();
        }
    }

    @Override
    public void close() {
        try {
            unmountAll();
            for (int i = 0; i < count; i++) {
                Files.deleteIfExists(image(i));
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while unmounting " + mounted, e);
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + " hangs");
        }
        if (process.exitValue() != 0) {
            throw new IOException(String.join(" ", command) + ": " + text);
        }
    }

    private static void shutDown(Path root) throws IOException {
        Linker linker = Linker.nativeLinker();
        MethodHandle open = linker.downcallHandle(linker.defaultLookup().findOrThrow("open"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT), Linker.Option.firstVariadicArg(2));
        MethodHandle ioctl = linker.downcallHandle(linker.defaultLookup().findOrThrow("ioctl"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
                Linker.Option.firstVariadicArg(2));
        MethodHandle close = linker.downcallHandle(linker.defaultLookup().findOrThrow("close"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) open.invokeExact(arena.allocateFrom(root.toString()), O_RDONLY);
            if (file < 0) {
                throw new IOException("open of " + root + " failed");
            }
            MemorySegment flags = arena.allocateFrom(ValueLayout.JAVA_INT, NO_LOG_FLUSH);
            int result = (int) ioctl.invokeExact(file, SHUTDOWN, flags);
            int closed = (int) close.invokeExact(file);
            if (result < 0 || closed < 0) {
                throw new IOException("the file system in " + root + " does not let itself be shut down");
            }
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("native call failed", e);
        }
    }
}
