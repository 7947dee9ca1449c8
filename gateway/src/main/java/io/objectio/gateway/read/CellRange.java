package io.objectio.gateway.read;

import java.util.Optional;

/** Bytes from..to-1 of a cell. */
record CellRange(int from, int to) {
    CellRange {
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("no such range: " + from + ".." + to);
        }
    }

    int length() { return to - from; }

    boolean covers(CellRange other) { return from <= other.from && to >= other.to; }

    Optional<CellRange> overlap(CellRange other) {
        return from < other.to && other.from < to
                ? Optional.of(new CellRange(Math.max(from, other.from), Math.min(to, other.to)))
                : Optional.empty();
    }

    CellRange hull(CellRange other) { return new CellRange(Math.min(from, other.from), Math.max(to, other.to)); }
}
