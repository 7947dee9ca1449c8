package io.objectio.osd.disk;

import io.objectio.common.files.FileLookup;
import io.objectio.common.files.Shortage;
import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskIoException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The real disk, on NIO file channels. A directory is synced by opening it for reading and forcing it, which Linux allows. */
public final class FileDiskIo implements DiskIo {
    private static final Logger log = LoggerFactory.getLogger(FileDiskIo.class);
    private static final Set<OpenOption> NEW = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    private static final Optional<OpenOption> DIRECT = direct();
    /** What our writes are aligned to. Past the page cache the JDK takes only whole blocks of the file system. */
    private static final int BLOCK_BYTES = 4096;

    private final Ticker ticker;
    /** By device, as disks of one process differ. */
    private final Map<Long, DirectChoice> choices = new ConcurrentHashMap<>();
    private final Map<Path, FileStore> stores = new ConcurrentHashMap<>();

    public FileDiskIo() { this(Ticker.system()); }

    FileDiskIo(Ticker ticker) { this.ticker = ticker; }

    @Override
    public DiskFile open(Path path, Mode mode) throws DiskIoException {
        try {
            return switch (mode) {
                case READ -> openChannel(path, Set.of(StandardOpenOption.READ));
                case READ_WRITE -> openChannel(path, Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE));
                case READ_WRITE_DIRECT -> openDirect(path, 0);
                case READ_WRITE_LARGE_DIRECT -> openDirect(path, DirectLogFile.LARGE_BYTES);
                case CREATE_NEW -> openChannel(path, NEW);
                case CREATE_LARGE -> openLarge(path);
                case READ_ONCE -> openOnce(path, DirectChoice::readsDirect);
                case READ_DIRECT -> openOnce(path, DirectChoice::possible);
            };
        } catch (IOException e) {
            throw failure("open", path, e);
        }
    }

    @Override
    public Optional<CachedFile> openCached(Path path) { return PageCacheFile.open(path); }

    private static DiskFile openChannel(Path path, Set<? extends OpenOption> options) throws IOException {
        FileChannel channel = FileChannel.open(path, options);
        try {
            return new ChannelDiskFile(path, channel, identityOf(path));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private DiskFile openDirect(Path path, int fromBytes) throws IOException {
        if (DIRECT.isPresent() && choice(path, identityOf(path)).possible()) {
            FileChannel cached = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                return new DirectLogFile(path, cached, identityOf(path),
                        FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, DIRECT.get()), fromBytes);
            } catch (UnsupportedOperationException | FileSystemException e) {
                log.debug("not opened past the page cache path={}", path, e);
                cached.close();
            } catch (IOException | RuntimeException e) {
                cached.close();
                throw e;
            }
        }
        return openChannel(path, Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    private DiskFile openOnce(Path path, Predicate<DirectChoice> direct) throws IOException {
        FileIdentity identity = identityOf(path);
        if (DIRECT.isPresent() && direct.test(choice(path, identity))) {
            try {
                FileChannel channel = FileChannel.open(path, Set.of(StandardOpenOption.READ, DIRECT.get()));
                return new OnceReadFile(path, new OnceReadFile.Direct() {
                    @Override
                    public int read(ByteBuffer target, long offset) throws IOException { return channel.read(target, offset); }

                    @Override
                    public void close() throws IOException { channel.close(); }
                }, identity, () -> open(path, Mode.READ));
            } catch (UnsupportedOperationException | FileSystemException e) {
                log.debug("not opened past the page cache path={}", path, e);
            }
        }
        return openChannel(path, Set.of(StandardOpenOption.READ));
    }

    private DirectChoice choice(Path path, FileIdentity identity) throws IOException {
        DirectChoice known = choices.get(identity.device());
        if (known != null) {
            return known;
        }
        DirectChoice first = new DirectChoice("device " + identity.device());
        long block = Files.getFileStore(path).getBlockSize();
        if (block > BLOCK_BYTES) {
            first.cannot("its file system has blocks of " + block + " bytes");
        }
        return choices.computeIfAbsent(identity.device(), _ -> first);
    }

    /** The JDK's own option past the page cache, found by name: to name it in the code is a warning that nothing turns off. */
    public static Optional<OpenOption> direct() {
        try {
            Object[] options = Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
            return Arrays.stream(options == null ? new Object[0] : options).filter(option -> option.toString().equals("DIRECT"))
                    .filter(OpenOption.class::isInstance).map(OpenOption.class::cast).findFirst();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    private DiskFile openLarge(Path path) throws IOException {
        Path folder = Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
        DirectChoice choice = choice(folder, identityOf(folder));
        if (DIRECT.isEmpty()) {
            choice.cannot("this Java has no option for it");
        } else if (choice.tryDirect()) {
            try {
                Set<OpenOption> options = new HashSet<>(NEW);
                options.add(DIRECT.get());
                return LargeDiskFile.direct(path, openChannel(path, options), choice, ticker);
            } catch (UnsupportedOperationException e) {
                choice.cannot(String.valueOf(e.getMessage()));
            } catch (FileSystemException e) {
                if (!String.valueOf(e.getReason()).contains("Invalid argument")) {
                    throw e;
                }
                choice.cannot(String.valueOf(e.getMessage()));
                // open(2) may have made the file before it looked at what the file system can do
                Files.deleteIfExists(path);
            }
        }
        return LargeDiskFile.cached(path, openChannel(path, NEW), choice, ticker);
    }

    @Override
    public void createDirectories(Path directory) throws DiskIoException {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw failure("make directory", directory, e);
        }
    }

    @Override
    public void createDirectory(Path directory) throws DiskIoException {
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw failure("make directory", directory, e);
            }
        } catch (IOException e) {
            throw failure("make directory", directory, e);
        }
    }

    @Override
    public List<String> list(Path directory) throws DiskIoException {
        try {
            return FileLookup.list(directory).stream().map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw failure("list", directory, e);
        }
    }

    @Override
    public Optional<FileIdentity> identify(Path path) throws DiskIoException {
        try {
            return Optional.of(identityOf(path));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FileSystemException e) {
            // A file where a directory was also means that the path leads nowhere.
            if (String.valueOf(e.getReason()).contains("Not a directory")) {
                return Optional.empty();
            }
            throw failure("stat", path, e);
        } catch (IOException e) {
            throw failure("stat", path, e);
        }
    }

    @Override
    public void rename(Path from, Path to) throws DiskIoException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw failure("rename", from, e);
        }
    }

    @Override
    public void unlink(Path path) throws DiskIoException {
        try {
            Files.delete(path);
        } catch (IOException e) {
            throw failure("unlink", path, e);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws DiskIoException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException e) {
            throw failure("sync directory", directory, e);
        }
    }

    @Override
    public DiskSpace space(Path path) throws DiskIoException {
        try {
            // Making one reads the table of mounts; what it answers is asked of the path each time.
            FileStore store = stores.get(path);
            if (store == null) {
                store = Files.getFileStore(path);
                stores.put(path, store);
            }
            return new DiskSpace(store.getTotalSpace(), store.getUsableSpace(),
                    LinuxFiles.CALLS.flatMap(calls -> calls.inodes(path)).orElse(DiskSpace.Inodes.UNLIMITED));
        } catch (IOException e) {
            throw failure("ask the space of", path, e);
        }
    }

    static FileIdentity identityOf(Path path) throws IOException {
        Map<String, Object> attributes = Files.readAttributes(path, "unix:dev,ino");
        if (attributes.get("dev") instanceof Long device && attributes.get("ino") instanceof Long inode) {
            return new FileIdentity(device, inode);
        }
        throw new IOException("the file system gives no device and inode: " + attributes);
    }

    /** Sorts a failure by what it means; Java names a few cases by type and leaves the rest to the text of errno. */
    static DiskIoException failure(String operation, Path path, IOException cause) {
        // The messages of these two are the path once more.
        String text = switch (cause) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(cause.getMessage());
        };
        Kind kind = switch (cause) {
            case NoSuchFileException _ -> Kind.NOT_FOUND;
            case NotDirectoryException _ -> Kind.NOT_FOUND;
            case FileAlreadyExistsException _ -> Kind.EXISTS;
            case AccessDeniedException _ -> Kind.DENIED;
            default -> {
                if (Shortage.SPACE.caused(cause)) {
                    yield Kind.NO_SPACE;
                }
                if (Shortage.DESCRIPTORS.caused(cause)) {
                    yield Kind.NO_DESCRIPTOR;
                }
                yield text.contains("Read-only file system") || cause.getCause() instanceof ReadOnlyFileSystemException
                        ? Kind.DENIED
                        : Kind.FAILED;
            }
        };
        return new DiskIoException(kind, operation, path, text, cause);
    }
}
