package io.objectio.common.placement;

/** When a placement group has so much that new blobs go elsewhere (decision 0044). Stateless. */
public final class GroupSize {
    public static final long FULL_BYTES = 256L << 30;
    public static final long FULL_BLOBS = 4_000_000;
    /** From here on groups grow in size and not in number: the map has to fit in a frame, with room for slots that move and for new disks. */
    public static final int MANY_GROUPS = 32_768;
    /** From here on a group is made only where none takes writes. */
    public static final int MOST_GROUPS = MANY_GROUPS / 4 * 5;

    private GroupSize() {}

    /** One that was full stays so until a quarter of it is free, as each change is a new map for everybody. groups: of the whole cluster. */
    public static boolean full(boolean wasFull, long blobs, long bytes, int groups) {
        return wasFull
                ? blobs >= FULL_BLOBS / 4 * 3 || bytes >= FULL_BYTES / 4 * 3
                : groups < MANY_GROUPS && (blobs >= FULL_BLOBS || bytes >= FULL_BYTES);
    }
}
