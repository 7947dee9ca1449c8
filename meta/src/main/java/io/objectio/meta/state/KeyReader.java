package io.objectio.meta.state;

import io.objectio.protocol.wire.FieldReader;

/** Reads the fields of a row's key from a place on; the group takes the first two bytes. */
final class KeyReader {
    static final int GROUP_BYTES = 2;

    private KeyReader() {}

    static FieldReader at(byte[] key, int offset) { return new FieldReader(key, offset); }
}
