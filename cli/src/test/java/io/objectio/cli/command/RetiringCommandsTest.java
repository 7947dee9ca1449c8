package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.LayoutCheck;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.DiskChangePlan;
import io.objectio.protocol.admin.AdminResponse.Drain;
import io.objectio.protocol.admin.AdminResponse.DrainPlan;
import io.objectio.protocol.admin.AdminResponse.DrainsAre;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("osd drain, drain-status, undrain, remove: plan, question, deed, progress")
class RetiringCommandsTest {
    private static final OsdId OSD = new OsdId("osd4");
    private static final AdminResponse.Disk DISK = new AdminResponse.Disk(new DiskId(0, 7), OSD, "/srv/d7", DiskState.DRAINING,
            Optional.of(45_200_000_000L), Optional.of(1L << 40), Optional.of(12_345L), 0, "", DiskPace.UNKNOWN);

    private final Console console = new Console();

    static AdminResponse.Survival survival() {
        return new AdminResponse.Survival(new LayoutCheck.Spares(2, 1), List.of(
                new LayoutCheck.LevelLoss(DomainLevel.DATACENTER, 1, List.of("dc1"), new LayoutCheck.Outcome(6, 64, 9000, 0, 0, 5)),
                new LayoutCheck.LevelLoss(DomainLevel.RACK, 2, List.of("dc1", "b"), new LayoutCheck.Outcome(3, 12, 1234, 3, 3, 5)),
                new LayoutCheck.LevelLoss(DomainLevel.HOST, 3, List.of("dc1", "b", "h3"), new LayoutCheck.Outcome(2, 0, 0, 4, 4, 5))),
                Optional.empty());
    }

    private static DrainPlan plan(String refusal, boolean done) {
        return new DrainPlan(OSD, List.of(DISK), 12_345, 45_200_000_000L, 24, 64, survival(), refusal, done);
    }

    private static DrainsAre drains(long left) {
        return new DrainsAre(List.of(new Drain(DISK, left, 12_345, left == 0 ? Optional.empty() : Optional.of(125L))),
                "at its limit of 16 calls at a time");
    }

    @Test
    @DisplayName("D6: what it means in numbers, and what the rest could still lose")
    void planOfADrain() {
        console.store.answer(new AdminRequest.DrainDisks(OSD, Optional.empty(), true), plan("", false));
        assertThat(console.ask("osd", "drain", "osd4", "--dry-run")).isZero();
        assertThat(console.out).isEqualTo("""
                OSD DRAIN: plan
                Disks:      /srv/d7 of osd4
                To copy:    12,345 shards, 45.2GB; each is read once and written once
                Groups:     24 of 64 change; every object can be read and written all the time

                Without them:
                LOSS_OF       READS   WRITES
                any disk      go on   go on
                any 2 disks   go on   stop
                a rack        stop    stop     of 2; without b: 1,234 objects of 12 groups cannot be read, 3 disks left, writes need 5
                a host        go on   stop     of 3; without h3: 4 disks left, writes need 5
                There is only one datacenter: nothing goes on without it.
                """);
    }

    @Test
    @DisplayName("with --wait it returns when nothing is left, and not before; over a restart of the store, too")
    void waitsUntilTheDisksAreEmpty() {
        console.store.answer(new AdminRequest.DrainDisks(OSD, Optional.of("d7"), true), plan("", false))
                .answer(new AdminRequest.DrainDisks(OSD, Optional.of("d7"), false), plan("", true))
                .answer(new AdminRequest.GetDrains(), drains(12_000),
                        new MetaResponse.Failed(MetaError.INDETERMINATE, "it stops"), drains(3_000), drains(0));
        console.rounds = 10;
        assertThat(console.ask("osd", "drain", "osd4", "d7", "--yes", "--wait")).isZero();
        assertThat(console.pauses).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(1));
        assertThat(console.err).contains("75% (9,345 of 12,345 shards)").contains("100% (12,345 of 12,345 shards)");
        assertThat(console.out).startsWith("OSD DRAIN: begun\n");
    }

    @Test
    @DisplayName("exit 4 where there is no place for the shards, whatever the flags; nothing is begun")
    void refusesWithoutAPlace() {
        console.store.answer(new AdminRequest.DrainDisks(OSD, Optional.empty(), true),
                plan("24 placement groups would find no other disk", false));
        for (String flag : List.of("--yes", "--dry-run")) {
            assertThat(console.ask("osd", "drain", "osd4", flag)).isEqualTo(4);
            assertThat(console.err).contains("24 placement groups would find no other disk  [OIO-2005]");
        }
    }

    @Test
    void showsHowFarItIs() {
        console.store.answer(new AdminRequest.GetDrains(), drains(3_000), drains(0), new DrainsAre(List.of(), ""));
        assertThat(console.ask("osd", "drain-status")).isZero();
        assertThat(console.out).isEqualTo("""
                DISK       STATUS    LEFT      OF        DONE  ETA      OSD
                /srv/d7    DRAINING  3,000     12,345    75%   2m 5s    osd4

                Speed: at its limit of 16 calls at a time
                """);
        assertThat(console.ask("osd", "drain-status")).isZero();
        assertThat(console.out).contains("100%").endsWith("Empty: objectio-cli osd remove osd4 /srv/d7\n");
        assertThat(console.ask("osd", "drain-status")).isZero();
        assertThat(console.out).isEqualTo("No disk is being drained.\n");
    }

    @Test
    void callsItOff() {
        console.store.answer(new AdminRequest.UndrainDisks(OSD, Optional.empty()), new DrainsAre(List.of(), ""));
        assertThat(console.ask("osd", "undrain", "osd4")).isZero();
    }

    @Test
    @DisplayName("remove asks for the name, and names how many shards are left where it is refused")
    void removes() {
        DiskChangePlan needed = new DiskChangePlan(OSD, "", List.of(), "3,000 shards are on /srv/d7 and not on another disk yet", false);
        DiskChangePlan can = new DiskChangePlan(OSD, "", List.of("takes osd4 out of the list"), "", false);
        console.store.answer(new AdminRequest.RemoveDisks(OSD, Optional.empty(), true), needed, can)
                .answer(new AdminRequest.RemoveDisks(OSD, Optional.empty(), false),
                        new DiskChangePlan(OSD, "", List.of("osd4 is out of the list"), "", true));
        assertThat(console.ask("osd", "remove", "osd4", "--yes")).isEqualTo(4);
        assertThat(console.err).contains("3,000 shards are on /srv/d7").contains("[OIO-2005]");
        assertThat(console.ask("osd", "remove", "osd4")).isEqualTo(4);
        assertThat(console.err).contains("REMOVE: plan for osd4\n").contains("OIO-1012");
        assertThat(console.ask("osd", "remove", "osd4", "--yes")).isZero();
        assertThat(console.out).isEqualTo("REMOVE: done for osd4\n- osd4 is out of the list\nNext: objectio-cli cluster status\n");
    }
}
