package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.protocol.admin.AdminRequest.ControlScrubs;
import io.objectio.protocol.admin.AdminResponse.DiskScrub;
import io.objectio.protocol.admin.AdminResponse.ScrubsAre;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import io.objectio.protocol.osd.OsdResponse.ScrubStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ScrubCommandsTest {
    private static final OsdId OSD = new OsdId("osd1");

    private final Console console = new Console();
    private final Instant now = Instant.EPOCH;

    private static DiskScrub disk(int number, ScrubStatus status) {
        return new DiskScrub(new DiskId(0, number), OSD, "/srv/disk" + number, DiskState.HEALTHY, Optional.of(status), "");
    }

    private ScrubsAre some() {
        Optional<Instant> began = Optional.of(now.minus(Duration.ofHours(1)));
        Optional<Instant> before = Optional.of(now.minus(Duration.ofDays(7)));
        Optional<Instant> next = Optional.of(now.plus(Duration.ofHours(30)));
        return new ScrubsAre(List.of(
                disk(1, new ScrubStatus(true, true, began, before, 5_432, 40_000_000_000L, 20_000, 100_000_000_000L, 2, 80, 0, 9,
                        50_000_000,
                        next, "")),
                disk(2, new ScrubStatus(true, true, began, before, 0, 0, 20_000, 10, 0, 0, 0, 9, 50_000_000, next,
                        "the disk is AWAY: its directory is gone")),
                disk(3, new ScrubStatus(false, true, began, Optional.empty(), 10, 1_000, 20_000, 100_000, 0, 0, 0, 0, 50_000_000,
                        Optional.empty(), "")),
                new DiskScrub(new DiskId(0, 4), OSD, "/srv/disk4", DiskState.AWAY, Optional.empty(), "the OSD does not answer")));
    }

    @Test
    @DisplayName("S62: scrub status shows progress, period and findings; a disk that could not be asked is exit code 8")
    void showsHowFarItIs() {
        console.store.answer(new ControlScrubs(ScrubOrder.STATUS, Optional.empty(), Optional.empty()), some());

        assertThat(console.ask("scrub", "status")).isEqualTo(8);
        assertThat(console.out).isEqualTo("""
                SCRUB STATUS
                Running:    2 of 4 disks, 1 of them waiting
                Checked:    5,442 shards, 40.0GB of 100.0GB
                Damaged:    2 shards, given to repair: repair status
                Blobs:      80 read whole, all as committed
                Limit:      50.0MB/s for each disk
                ETA:        20m at that limit

                DISK        SCRUB     DONE  CHECKED   DAMAGED  LAST PASS  NEXT      OSD
                /srv/disk1  running   40%   5,432     2        7d ago     in 1d 6h  osd1
                /srv/disk2  waiting   0%    0         0        7d ago     in 1d 6h  osd1
                /srv/disk3  stopped   1%    10        0        never      -         osd1
                /srv/disk4  unknown   -     -         -        -          -         osd1
                  osd1 /srv/disk2: the disk is AWAY: its directory is gone
                  osd1 /srv/disk4: the OSD does not answer
                """);
    }

    @Test
    void foretellsNoEndOfAScrubThatWaitsForItsDisk() {
        console.store.answer(new ControlScrubs(ScrubOrder.STATUS, Optional.empty(), Optional.empty()),
                new ScrubsAre(List.of(some().disks().get(1))));
        assertThat(console.ask("scrub", "status", "-o", "json")).as("cron hears of it").isEqualTo(8);
        assertThat(console.out).contains("\"waiting\" : 1", "\"eta_seconds\" : null");
    }

    @Test
    @DisplayName("S62: a disk that is gone is not idle, and cron hears of it")
    void aDiskThatCannotBeReadIsExitEight() {
        console.store.answer(new ControlScrubs(ScrubOrder.STATUS, Optional.empty(), Optional.empty()),
                new ScrubsAre(
                        List.of(disk(1, new ScrubStatus(false, false, Optional.of(now), Optional.of(now), 20, 100, 20, 100, 0, 0, 0, 1,
                                50_000_000, Optional.empty(), "the disk is AWAY: its directory is gone")))));
        assertThat(console.ask("scrub", "status")).isEqualTo(8);
        assertThat(console.out).contains("/srv/disk1  unable", "the disk is AWAY");
    }

    @Test
    void aBlobThatIsNotWhatWasCommittedIsExitNine() {
        console.store.answer(new ControlScrubs(ScrubOrder.STATUS, Optional.empty(), Optional.empty()),
                new ScrubsAre(
                        List.of(disk(1, new ScrubStatus(false, false, Optional.of(now), Optional.of(now), 20, 100, 20, 100, 0, 7, 1, 1,
                                50_000_000, Optional.empty(), "")))));
        assertThat(console.ask("scrub", "status")).isEqualTo(9);
        assertThat(console.out).contains("Blobs:      7 read whole, 1 are not what was committed: see the OSDs' logs\n");
    }

    @Test
    void ordersWhatIsMeantAndShowsItAfterwards() {
        ScrubsAre idle = new ScrubsAre(
                List.of(disk(1, new ScrubStatus(false, false, Optional.of(now), Optional.of(now), 20, 100, 20, 100, 0,
                        0, 0, 1, 50_000_000, Optional.empty(), ""))));
        console.store.answer(new ControlScrubs(ScrubOrder.START, Optional.of(OSD), Optional.of("disk1")), idle)
                .answer(new ControlScrubs(ScrubOrder.STOP, Optional.of(OSD), Optional.empty()), idle);

        assertThat(console.ask("scrub", "start", "osd1", "disk1")).isZero();
        assertThat(console.out).contains("Running:    0 of 1 disks\n").contains("/srv/disk1  idle      -     20        0        now");
        assertThat(console.ask("scrub", "stop", "osd1", "-o", "json")).isZero();
        assertThat(console.out).contains("\"schema\" : \"scrub.status/v1\"").contains("\"scrub\" : \"idle\"")
                .contains("\"limit_bytes_per_second\" : 50000000").contains("\"percent\" : null")
                .contains("\"last_pass_ended\" : \"" + now + "\"");
    }
}
