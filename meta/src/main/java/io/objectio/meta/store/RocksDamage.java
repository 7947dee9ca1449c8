package io.objectio.meta.store;

import io.objectio.common.files.PinnedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** Finds damage in RocksDB's files, and remembers it in the store's folder: RocksDB opens with a bad block, and fails only when that is read. Any thread. */
public final class RocksDamage {
    /** Wrong bytes were read: the store is never opened again. */
    private static final String DAMAGED = "damaged";
    /** The disk has failed a call, perhaps only once: all is read at the next opening. */
    private static final String DOUBTED = "doubted";

    private RocksDamage() {}

    /**
     * Why a table file is not whole, for people; reads all of it.
     *
     * @throws IOException where that could not be found out
     */
    public static Optional<String> in(Path table) throws IOException {
        try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
            return Optional.empty();
        } catch (RocksDBException e) {
            if (mark(e).isEmpty()) {
                throw new IOException(table + " cannot be checked: " + e.getMessage(), e);
            }
            return Optional.of(table.getFileName() + ": " + e.getMessage());
        }
    }

    static void remember(PinnedFolder folder, String what, RocksDBException cause) {
        mark(cause).ifPresent(name -> {
            try {
                Files.writeString(folder.path().resolve(name), what + ": " + folder.forPeople(cause.getMessage()));
            } catch (IOException e) {
                // It is found again at the same place.
                cause.addSuppressed(e);
            }
        });
    }

    static void refuseDamaged(Path folder) throws IOException {
        if (Files.exists(folder.resolve(DAMAGED))) {
            throw new IOException("damage was found in the metadata store in " + folder + " when it was last in use: "
                    + Files.readString(folder.resolve(DAMAGED)));
        }
    }

    static void settleDoubt(Path folder, RocksDB database) throws RocksDBException, IOException {
        if (Files.exists(folder.resolve(DOUBTED))) {
            database.verifyChecksum();
            Files.delete(folder.resolve(DOUBTED));
        }
    }

    private static Optional<String> mark(RocksDBException failure) {
        if (failure.getStatus() != null && failure.getStatus().getCode() == Status.Code.Corruption) {
            return Optional.of(DAMAGED);
        }
        return Optional.of(DOUBTED).filter(_ -> String.valueOf(failure.getMessage()).contains("Input/output error"));
    }
}
