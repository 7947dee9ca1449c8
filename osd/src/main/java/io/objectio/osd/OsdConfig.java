package io.objectio.osd;

import io.objectio.codec.CodecConfig;
import io.objectio.common.config.ByteRate;
import io.objectio.common.config.ByteSize;
import io.objectio.common.config.ClusterConfig;
import io.objectio.common.time.Schedule;
import io.objectio.osd.disk.FailureLimits;
import io.objectio.osd.report.SlowLimits;
import io.objectio.osd.scrub.ScrubSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** {@code osd.toml}; conf/osd.toml explains each key and has the defaults. */
public record OsdConfig(String name, String listen, String advertise, String opsListen, List<Path> disks, int eventLoops,
        ByteSize indexMemory, Duration heartbeat, Duration lease, Duration openPatience, Domain domain,
        ClusterConfig cluster, CodecConfig codec, Scrub scrub, SlowDisk slowDisk, FailureLimits failedDisk, Test test) {
    /** Where the machine stands; an empty host is its own name. */
    public record Domain(String datacenter, String rack, String host) {}

    /** How fast disks are read again, and when: crontab expressions. */
    public record Scrub(ByteRate rate, int wholeBlobs, List<String> schedule) {
        public Scrub { schedule = List.copyOf(schedule); }

        /**
         * The same as the scrub takes it.
         *
         * @throws IllegalArgumentException with what is wrong
         */
        public ScrubSettings settings() {
            return new ScrubSettings(rate.bytesPerSecond(), wholeBlobs,
                    schedule.stream().map(text -> Schedule.cron(text, ZoneId.systemDefault())).toList());
        }
    }

    /** When a disk is SUSPECT because it is slower than the others. */
    public record SlowDisk(int factor, Duration floor) {
        /**
         * The same as the comparison of disks takes it.
         *
         * @throws IllegalArgumentException with what is wrong
         */
        public SlowLimits limits() { return new SlowLimits(factor, floor); }
    }

    /** For drills only: whether {@code objectio-cli test ...} may arm faults in this process. */
    public record Test(boolean enabled) {}

    public static final OsdConfig DEFAULT = new OsdConfig("", "0.0.0.0:9200", "", "127.0.0.1:9202", List.of(), 0,
            new ByteSize(64 << 20), Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofSeconds(20), new Domain("dc1", "rack1", ""),
            ClusterConfig.DEFAULT, CodecConfig.DEFAULT, new Scrub(new ByteRate(32 << 20), 64, List.of("0 2 * * 6")),
            new SlowDisk(SlowLimits.DEFAULT.factor(), SlowLimits.DEFAULT.floor()), FailureLimits.DEFAULT, new Test(false));

    public OsdConfig {
        disks = List.copyOf(disks);
        if (eventLoops < 0 || !heartbeat.isPositive() || lease.compareTo(heartbeat) <= 0) {
            throw new IllegalArgumentException(
                    "event_loops is 0 or more, heartbeat is positive and lease is longer than heartbeat, not " + eventLoops + ", "
                            + heartbeat
                            + ", " + lease);
        }
    }

    /** What others call: advertise, or listen where it names an address. */
    public String address() {
        return advertise.isEmpty() ? listen : advertise;
    }

    /** What has no default and is not said. */
    List<String> missing() {
        List<String> problems = new ArrayList<>();
        ClusterConfig.require(!name.isEmpty(), "name", "the OSD's short name, for example osd1", problems);
        ClusterConfig.require(!disks.isEmpty(), "disks", "at least one directory", problems);
        ClusterConfig.require(!address().startsWith("0.0.0.0:") && !address().startsWith("[::]:"), "advertise",
                "an address that others can call, as listen is " + listen, problems);
        try {
            scrub.settings();
        } catch (IllegalArgumentException e) {
            problems.add("[scrub] " + e.getMessage());
        }
        try {
            slowDisk.limits();
        } catch (IllegalArgumentException e) {
            problems.add("[slow_disk] " + e.getMessage());
        }
        problems.addAll(cluster.missing());
        return problems;
    }
}
