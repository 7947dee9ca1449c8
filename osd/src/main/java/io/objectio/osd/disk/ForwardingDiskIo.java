package io.objectio.osd.disk;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Passes calls on, with a look before each and after each that succeeds. Closing, and what a file knows of itself, pass without. Threads: any. */
abstract class ForwardingDiskIo implements DiskIo {
    /** What is called. */
    enum Call {
        OPEN("open"), MAKE("make"), LIST("list"), IDENTIFY("look at"), RENAME("rename"), UNLINK("remove"), SYNC_DIRECTORY("sync"), SPACE(
                "ask the space of"), READ("read"), WRITE("write"), SYNC("sync"), TRUNCATE(
                        "truncate"), RESERVE("reserve"), LENGTH("ask the length of"), LOCK("lock");

        private final String words;

        Call(String words) { this.words = words; }

        /** As people say it. */
        String words() { return words; }
    }

    private interface Work<T> {
        T run() throws DiskIoException;
    }

    private interface Step {
        void run() throws DiskIoException;
    }

    private final DiskIo io;

    ForwardingDiskIo(DiskIo io) { this.io = io; }

    /** May throw in place of the call. What it returns is given to {@link #after}. */
    abstract long before(Call call, Path path) throws DiskIoException;

    /** The call has succeeded. */
    abstract void after(Call call, long before);

    private <T> T passed(Call call, Path path, Work<T> work) throws DiskIoException {
        long before = before(call, path);
        T result = work.run();
        after(call, before);
        return result;
    }

    private void stepped(Call call, Path path, Step step) throws DiskIoException {
        long before = before(call, path);
        step.run();
        after(call, before);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws DiskIoException {
        return new File(path, passed(Call.OPEN, path, () -> io.open(path, mode)));
    }

    @Override
    public Optional<CachedFile> openCached(Path path) { return io.openCached(path); }

    @Override
    public void createDirectories(Path directory) throws DiskIoException {
        stepped(Call.MAKE, directory, () -> io.createDirectories(directory));
    }

    @Override
    public void createDirectory(Path directory) throws DiskIoException {
        stepped(Call.MAKE, directory, () -> io.createDirectory(directory));
    }

    @Override
    public List<String> list(Path directory) throws DiskIoException { return passed(Call.LIST, directory, () -> io.list(directory)); }

    @Override
    public Optional<FileIdentity> identify(Path path) throws DiskIoException {
        return passed(Call.IDENTIFY, path, () -> io.identify(path));
    }

    @Override
    public void rename(Path from, Path to) throws DiskIoException { stepped(Call.RENAME, from, () -> io.rename(from, to)); }

    @Override
    public void unlink(Path path) throws DiskIoException { stepped(Call.UNLINK, path, () -> io.unlink(path)); }

    @Override
    public void syncDirectory(Path directory) throws DiskIoException {
        stepped(Call.SYNC_DIRECTORY, directory, () -> io.syncDirectory(directory));
    }

    @Override
    public DiskSpace space(Path path) throws DiskIoException { return passed(Call.SPACE, path, () -> io.space(path)); }

    private final class File implements DiskFile {
        private final Path path;
        private final DiskFile file;

        File(Path path, DiskFile file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public int read(ByteBuffer target, long offset) throws DiskIoException {
            long before = before(Call.READ, path);
            int count = file.read(target, offset);
            after(Call.READ, before);
            return count;
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) throws DiskIoException {
            stepped(Call.WRITE, path, () -> file.write(sources, offset));
        }

        @Override
        public void sync() throws DiskIoException { stepped(Call.SYNC, path, file::sync); }

        @Override
        public void writeDurably(ByteBuffer[] sources, long offset) throws DiskIoException {
            stepped(Call.WRITE, path, () -> stepped(Call.SYNC, path, () -> file.writeDurably(sources, offset)));
        }

        @Override
        public void truncate(long length) throws DiskIoException { stepped(Call.TRUNCATE, path, () -> file.truncate(length)); }

        @Override
        public boolean reserve(long length) throws DiskIoException { return passed(Call.RESERVE, path, () -> file.reserve(length)); }

        @Override
        public long length() throws DiskIoException { return passed(Call.LENGTH, path, file::length); }

        @Override
        public FileIdentity identity() { return file.identity(); }

        @Override
        public boolean tryLock() throws DiskIoException { return passed(Call.LOCK, path, file::tryLock); }

        @Override
        public void close() throws DiskIoException { file.close(); }
    }
}
