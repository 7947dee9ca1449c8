package io.objectio.common.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder in which native libraries stay unpacked between starts. RocksDB by itself unpacks its 17 MB at each start into the temporary directory,
 * and they stay there when the process is killed.
 */
public final class NativeFolder {
    /** Named by the launchers, which name another one when the jars change. */
    private static final String PROPERTY = "objectio.nativeFolder";
    private static final Logger log = LoggerFactory.getLogger(NativeFolder.class);

    private NativeFolder() {}

    /**
     * The folder, after the library was unpacked into it if it was not there, or not whole: it is not synced, and a power cut may leave holes.
     *
     * @param library name of the library's file at the root of its jar
     * @param loaded  the name under which it is going to be loaded
     * @return empty where no folder is named or it cannot be used, which is logged: the library's own way to load it is left
     */
    public static Optional<Path> with(String library, String loaded) {
        String named = System.getProperty(PROPERTY, "");
        return named.isEmpty() ? Optional.empty() : with(library, loaded, Path.of(named));
    }

    static Optional<Path> with(String library, String loaded, Path folder) {
        URL packed = ClassLoader.getSystemResource(library);
        if (packed == null) {
            return Optional.empty();
        }
        try {
            Path file = folder.resolve(loaded);
            if (!Files.exists(file) || crc(file.toUri().toURL()) != crc(packed)) {
                unpack(packed, folder, file);
            }
            return Optional.of(folder);
        } catch (IOException e) {
            log.warn("a native library cannot be kept and is unpacked at each start library={} folder={}", library, folder, e);
            return Optional.empty();
        }
    }

    /** A jar knows it of each entry. */
    private static long crc(URL content) throws IOException {
        URLConnection connection = content.openConnection();
        if (connection instanceof JarURLConnection jar) {
            return jar.getJarEntry().getCrc();
        }
        try (CheckedInputStream bytes = new CheckedInputStream(connection.getInputStream(), new CRC32())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            return bytes.getChecksum().getValue();
        }
    }

    /** Others may do the same at this moment: each makes a file of its own, and the last to rename wins. */
    private static void unpack(URL packed, Path folder, Path file) throws IOException {
        Files.createDirectories(folder);
        Path beside = Files.createTempFile(folder, "unpacking", ".tmp");
        try (InputStream bytes = packed.openStream()) {
            Files.copy(bytes, beside, StandardCopyOption.REPLACE_EXISTING);
            Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(beside);
        }
    }
}
