package io.objectio.osd.disk;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where things lie on a disk.
 *
 * <pre>
 * log/SSSSSSSSSSSSSSSS.seg                    a segment by its sequence, 16 hex digits; .tmp while it is being made
 * large/XX/PG-SESSION-COUNTER-INDEX-NUMBER    the file of a large shard; XX is the last byte of the counter, NUMBER tells tries apart
 * quarantine/                                 what was found damaged; index-MILLIS/ is an index that could not be opened
 * index/                                      RocksDB's
 * </pre>
 */
public record DiskLayout(Path root) {
    /** How the directories of indexes in quarantine/ begin. */
    public static final String INDEX_ASIDE = "index-";
    /** Where standalone keeps a metadata member, or a copy of it. No OSD touches it, also not to wipe the disk. */
    public static final String METADATA = "metadata";

    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern SEGMENT = Pattern.compile("([0-9a-f]{16})\\.seg");
    private static final Pattern LARGE = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})-([0-9a-f]{16})-([0-9a-f]{2})-([0-9a-f]{16})");
    private static final Pattern LARGE_DIRECTORY = Pattern.compile("[0-9a-f]{2}");

    public Path log() { return root.resolve("log"); }

    public Path large() { return root.resolve("large"); }

    public Path index() { return root.resolve("index"); }

    public Path quarantine() { return root.resolve("quarantine"); }

    public Path segment(long sequence) { return log().resolve(String.format("%016x.seg", sequence)); }

    public Path segmentInTheMaking(long sequence) { return log().resolve(String.format("%016x.tmp", sequence)); }

    public static Optional<Long> segmentSequence(String name) {
        Matcher matcher = SEGMENT.matcher(name);
        return matcher.matches() ? Optional.of(Long.parseUnsignedLong(matcher.group(1), 16)) : Optional.empty();
    }

    /** One of 256, which is made when it is first needed. */
    public Path largeDirectory(ShardId shard) {
        return large().resolve(HEX.toHexDigits((byte) shard.blob().counter()));
    }

    /** Whether what is called so in large/ is one of ours. */
    public static boolean isLargeDirectory(String name) {
        return LARGE_DIRECTORY.matcher(name).matches();
    }

    public Path largeFile(ShardId shard, long number) { return largeDirectory(shard).resolve(name(shard) + "-" + HEX.toHexDigits(number)); }

    /** The shard's id as it stands in file names. */
    public static String name(ShardId shard) {
        return HEX.toHexDigits(shard.pg().value()) + "-" + HEX.toHexDigits(shard.blob().session().value()) + "-"
                + HEX.toHexDigits(shard.blob().counter()) + "-" + HEX.toHexDigits((byte) shard.index());
    }

    /** A large file's shard and number by its name. */
    public record LargeName(ShardId shard, long number) {
        public static Optional<LargeName> parse(String name) {
            Matcher matcher = LARGE.matcher(name);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            long counter = hex(matcher, 3);
            if (counter < 0) {
                return Optional.empty();
            }
            ShardId shard = new ShardId(PgId.of(hex(matcher, 1)), new BlobId(new SessionId(hex(matcher, 2)), counter),
                    (int) hex(matcher, 4));
            return Optional.of(new LargeName(shard, hex(matcher, 5)));
        }

        private static long hex(Matcher matcher, int group) { return Long.parseUnsignedLong(matcher.group(group), 16); }
    }
}
