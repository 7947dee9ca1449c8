package io.objectio.osd.disk;

/** Bytes of a file system, those that an ordinary process may still take, and the same for files. */
public record DiskSpace(long totalBytes, long freeBytes, Inodes inodes) {
    /** ext4 has as many as mkfs gave it, and each large shard takes one. */
    public record Inodes(long total, long free) {
        /** Of a file system that does not count them. */
        public static final Inodes UNLIMITED = new Inodes(Long.MAX_VALUE, Long.MAX_VALUE);
        /** Several seconds of large shards; index and metadata take some dozens to be opened. */
        private static final long MAX_RESERVE = 4096;

        /** What shards leave to index, log and metadata, without which nothing could be opened or deleted. */
        public long reserve() {
            return Math.min(total / 4, MAX_RESERVE);
        }
    }
}
