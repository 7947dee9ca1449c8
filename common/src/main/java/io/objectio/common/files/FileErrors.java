package io.objectio.common.files;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** Failures of files in words for people. */
public final class FileErrors {
    private FileErrors() {}

    /** Some of Java's exceptions have only a path for a message, and say the rest by their type. */
    public static String reason(IOException e) {
        boolean saysIt = e instanceof FileSystemException ofFile ? ofFile.getReason() != null : e.getClass() == IOException.class;
        return (saysIt ? "" : e.getClass().getSimpleName().replace("Exception", "") + " ") + e.getMessage();
    }
}
