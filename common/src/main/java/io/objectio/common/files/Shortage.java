package io.objectio.common.files;

import java.util.List;
import java.util.Locale;

/** What a call to a file system may lack while nothing is broken. Java and RocksDB tell these only by the text of errno. */
public enum Shortage {
    /** ENOSPC and EDQUOT: bytes or inodes. */
    SPACE("no space left", "quota exceeded"),
    /** EMFILE and ENFILE. */
    DESCRIPTORS("too many open files");

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> texts;

    Shortage(String... texts) { this.texts = List.of(texts); }

    /** By the failure's own message, not by those of its causes. */
    public boolean caused(Throwable failure) {
        return texts.stream().anyMatch(String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT)::contains);
    }
}
