package io.objectio.osd.disk;

import io.objectio.osd.disk.FaultyDisk.Loss;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Files and directories in memory that know what of them is only in a cache, and what a power cut leaves of that. The caller's lock guards them. */
abstract sealed class CachedNode {
    private static final int SECTOR = 512;

    final long inode;

    private CachedNode(long inode) { this.inode = inode; }

    /** Unsynced bytes of a write (null: none), or a new end. */
    record Change(long offset, byte @Nullable [] bytes, long truncatedTo) {
        private byte[] applied(byte[] content) {
            if (bytes == null) {
                return Arrays.copyOf(content, (int) Math.min(content.length, truncatedTo));
            }
            byte[] result = content.length >= offset + bytes.length ? content : Arrays.copyOf(content, (int) offset + bytes.length);
            System.arraycopy(bytes, 0, result, (int) offset, bytes.length);
            return result;
        }

        /** Some of its sectors: the first ones, or any. */
        private byte[] partOf(byte[] content, Random random, boolean prefix) {
            if (bytes == null) {
                return random.nextBoolean() ? applied(content) : content;
            }
            int sectorCount = (bytes.length + SECTOR - 1) / SECTOR;
            int until = random.nextInt(sectorCount + 1);
            byte[] result = content;
            for (int i = 0; i < sectorCount; i++) {
                if (prefix ? i < until : random.nextBoolean()) {
                    int from = i * SECTOR;
                    byte[] part = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + SECTOR));
                    result = new Change(offset + from, part, 0).applied(result);
                }
            }
            return result;
        }
    }

    static final class File extends CachedNode {
        private byte[] cache = new byte[0];
        private byte[] durable = new byte[0];
        private final List<Change> unsynced = new ArrayList<>();
        boolean locked;

        File(long inode) { super(inode); }

        /** As a reader sees it; not to be changed. */
        byte[] content() { return cache; }

        void change(Change change) {
            cache = change.applied(cache);
            unsynced.add(change);
        }

        void sync() {
            unsynced.forEach(change -> durable = change.applied(durable));
            unsynced.clear();
        }

        /** What is not synced stays in the cache and never gets to the disk. */
        void dropUnsynced() { unsynced.clear(); }

        /** What is synced; not to be changed. */
        byte[] onDisk() { return durable; }

        void rot(int offset) { durable[offset] ^= 1; }

        void plant(byte[] content) {
            cache = content.clone();
            durable = content.clone();
            unsynced.clear();
        }

        private void settle(Loss loss, Random random) {
            int torn = loss == Loss.TORN ? random.nextInt(unsynced.size() + 1) : 0;
            int number = 0;
            for (Change change : unsynced) {
                durable = switch (loss) {
                    case KEPT -> change.applied(durable);
                    case LOST -> durable;
                    // in order up to one, and a part of that one
                    case TORN -> number < torn ? change.applied(durable) : number == torn ? change.partOf(durable, random, true) : durable;
                    case REORDERED -> change.partOf(durable, random, false);
                };
                number++;
            }
            cache = durable.clone();
            unsynced.clear();
            locked = false;
        }
    }

    /** Names of a directory; an unsynced rename keeps or loses both its halves. */
    static final class Directory extends CachedNode {
        private final Map<String, CachedNode> cache = new TreeMap<>();
        private final Map<String, CachedNode> durable = new TreeMap<>();
        private final List<Map<String, Optional<CachedNode>>> unsynced = new ArrayList<>();

        Directory(long inode) { super(inode); }

        /** What it names now. */
        Map<String, CachedNode> names() { return cache; }

        void change(Map<String, Optional<CachedNode>> names) {
            apply(cache, names);
            unsynced.add(names);
        }

        private static void apply(Map<String, CachedNode> names, Map<String, Optional<CachedNode>> change) {
            change.forEach((name, node) -> node.ifPresentOrElse(one -> names.put(name, one), () -> names.remove(name)));
        }

        void sync() {
            unsynced.clear();
            durable.clear();
            durable.putAll(cache);
        }

        /** A power cut, here and below. */
        void settle(Loss loss, Random random) { settle(loss, random, new IdentityHashMap<>()); }

        private void settle(Loss loss, Random random, IdentityHashMap<CachedNode, Boolean> seen) {
            for (Map<String, Optional<CachedNode>> change : unsynced) {
                boolean kept = switch (loss) {
                    case KEPT -> true;
                    case LOST -> false;
                    case TORN, REORDERED -> random.nextBoolean();
                };
                if (kept) {
                    apply(durable, change);
                }
            }
            unsynced.clear();
            cache.clear();
            cache.putAll(durable);
            for (CachedNode node : durable.values()) {
                if (seen.put(node, true) == null) {
                    switch (node) {
                        case Directory below -> below.settle(loss, random, seen);
                        case File file -> file.settle(loss, random);
                    }
                }
            }
        }

        /** Another one with the durable content of all below, and nothing else. */
        Directory copy() {
            return copy(new IdentityHashMap<>());
        }

        private Directory copy(IdentityHashMap<CachedNode, CachedNode> done) {
            Directory copy = new Directory(inode);
            durable.forEach((name, node) -> {
                CachedNode twin = done.get(node);
                if (twin == null) {
                    twin = switch (node) {
                        case Directory below -> below.copy(done);
                        case File file -> {
                            File other = new File(file.inode);
                            other.plant(file.durable);
                            yield other;
                        }
                    };
                    done.put(node, twin);
                }
                copy.durable.put(name, twin);
            });
            copy.cache.putAll(copy.durable);
            return copy;
        }
    }
}
