package io.objectio.repair.budget;

import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import io.objectio.common.config.Durations;
import java.time.Duration;

/**
 * What a repair manager may use: the keys of {@code [repair]}.
 *
 * @param tasks                 groups worked on at a time: enough that one can wait for meta while others rebuild
 * @param calls                 rebuilds in flight in all; each holds a batch in the memory of its OSD
 * @param callsPerDisk          of them for one target disk: some read while others decode or sync; an OSD has five threads for them
 * @param batchBlobs            blobs of one call: one sync for many small shards; of objects of 64 KiB, two answers of each source
 * @param batchBytes            of shards to write in one call: what a slow disk writes in about a tenth of a second
 * @param bytesPerSecond        of shards written in all; 0: no limit but the disks'
 * @param bytesPerSecondPerDisk of shards written to one disk; 0: no limit. What can lose no more shards goes without this limit
 * @param deadline              of a call: a batch on a disk that clients keep busy
 * @param poll                  between two reports to meta
 */
public record RepairConfig(int tasks, int calls, int callsPerDisk, int batchBlobs, ByteSize batchBytes, ByteRate bytesPerSecond,
        ByteRate bytesPerSecondPerDisk, Duration deadline, Duration poll) {
    /** A third of a task's lease, which only reports renew. */
    private static final long LONGEST_POLL_MILLIS = 5000;
    public static final RepairConfig DEFAULT = new RepairConfig(8, 12, 5, 120, new ByteSize(16L << 20), new ByteRate(0), new ByteRate(0),
            Duration.ofSeconds(60), Duration.ofSeconds(1));

    public RepairConfig {
        if (tasks < 1 || calls < 1 || callsPerDisk < 1 || batchBlobs < 1 || batchBlobs > 256 || batchBytes.bytes() < 1
                || batchBytes.bytes() > 64L << 20 || deadline.isZero() || deadline.isNegative() || poll.isZero() || poll.isNegative()) {
            throw new IllegalArgumentException("[repair] out of range: tasks=" + tasks + " calls=" + calls + " calls_per_disk="
                    + callsPerDisk
                    + " batch_blobs=" + batchBlobs + " (1..256) batch_bytes=" + batchBytes + " (to 64MiB) deadline=" + deadline + " poll="
                    + poll);
        }
        if (poll.toMillis() > LONGEST_POLL_MILLIS) {
            throw new IllegalArgumentException("[repair] poll=" + Durations.text(poll)
                    + " is too long, at most 5s: the metadata service takes its tasks from a manager that has not reported for 15 s");
        }
    }
}
