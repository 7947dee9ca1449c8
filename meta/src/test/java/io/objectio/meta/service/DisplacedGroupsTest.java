package io.objectio.meta.service;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static io.objectio.meta.state.StateDriver.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.OsdId;
import io.objectio.common.placement.PgPlanner;
import io.objectio.common.placement.SlotMove;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.admin.AdminResponse.Crowding;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The leader's plans on a real state. Hosts 1 to 4 have two disks each; a group with one object was made on the first three, before the fourth came. */
class DisplacedGroupsTest {
    private static final Duration STEADY = Duration.ofMinutes(2);

    private final StateDriver driver = new StateDriver();
    private final MovePlanning planning = new MovePlanning(Duration.ZERO, Duration.ZERO, Duration.ZERO, STEADY, _ -> true);
    private final BlobId blob = driver.nextBlob();
    private Duration now = Duration.ZERO;
    private long slotBytes = 1;

    @BeforeEach
    void fourHosts() {
        IntStream.rangeClosed(1, 4).forEach(this::up);
        driver.put(driver.createBucket("photos"), "cat", "etag", driver.body(StateDriver.blob(blob, 1_000)));
    }

    private void up(int host) {
        driver.submitWithout(new Mutation.RegisterOsd(new OsdId("osd" + host), "local", FailureDomain.ofHost("host" + host),
                List.of(report(2 * host - 1, LIFE, DiskState.HEALTHY), report(2 * host, LIFE, DiskState.HEALTHY))));
    }

    private void down(int host) { driver.lead(new Command.SetOsdState(new OsdId("osd" + host), OsdState.UP, OsdState.DOWN)); }

    private void order(SlotMove... moves) {
        driver.lead(new Command.SetRebalance(driver.reading(MetaReader::rebalance).next(List.of(moves))));
    }

    private ClusterMap map() { return driver.reading(MetaReader::map); }

    private PgRow group() { return map().pg(PG).orElseThrow(); }

    private long hosts() { return group().slots().stream().map(slot -> map().disk(slot.current()).orElseThrow().osd()).distinct().count(); }

    private Crowding told() { return driver.reading(reader -> AdminService.crowding(reader, reader.map())); }

    /** One round of the leader, so much later; returns what it has done. */
    private List<Command> lead(Duration later) {
        now = now.plus(later);
        List<Command> commands = driver.reading(reader -> planning.plan(reader.map(), pg -> reader.losses(reader.map(), pg),
                reader::moveComplete, GoodMoves.Wishes.of(reader), new MoveTargets.Sizes(DiskRow::capacityBytes, _ -> slotBytes), true,
                now.toNanos()));
        commands.forEach(driver::lead);
        return commands;
    }

    /** Repair does the work of the one move that is under way, and the leader ends it. */
    private void finish() {
        int slot = IntStream.range(0, 6).filter(index -> group().slots().get(index).moving()).findFirst().orElseThrow();
        driver.submitWithout(new Mutation.SlotAdvanced(PG, slot, group().epoch(), group().slots().get(slot).current(), LIFE,
                Optional.empty(), blob, List.of(blob), driver.reading(MetaReader::lossesSeen)));
        assertThat(lead(Duration.ZERO)).singleElement().isInstanceOf(Command.EndMove.class);
    }

    /** By an order the group gets a shard on host 4. That host is then away until the shard is rebuilt, and has just come back. */
    private void outage() {
        order(new SlotMove(PG, 0, disk(1), disk(7)));
        lead(Duration.ZERO);
        finish();
        order();
        down(4);
        lead(Duration.ZERO);
        finish();
        assertThat(hosts()).isEqualTo(3);
        assertThat(told()).as("while there is nowhere to go").isEqualTo(Crowding.NONE);
        up(4);
        assertThat(lead(Duration.ZERO)).isEmpty();
    }

    @Test
    @DisplayName("D4: a host that is back gets a shard of the groups that had one there, once it has been well for a while")
    void aGroupIsSpreadAgainAfterAnOutage() {
        outage();
        assertThat(lead(STEADY.minusSeconds(1))).isEmpty();
        assertThat(told()).isEqualTo(new Crowding(0, 1));

        assertThat(lead(Duration.ofSeconds(1))).singleElement().isInstanceOf(Command.BeginMove.class);
        assertThat(lead(Duration.ZERO)).as("it is not called off for a disk that is well").isEmpty();
        assertThat(told()).isEqualTo(new Crowding(0, 1));
        finish();

        assertThat(hosts()).isEqualTo(4);
        assertThat(told()).isEqualTo(Crowding.NONE);
    }

    @Test
    @DisplayName("S16: good shards go to a new host by order only, also after that host was restarted, and after an outage that is mended")
    void growthMovesNothing() {
        lead(Duration.ZERO);
        down(4);
        lead(Duration.ZERO);
        up(4);
        lead(Duration.ZERO);
        assertThat(lead(STEADY)).isEmpty();
        assertThat(told()).isEqualTo(new Crowding(1, 0));

        outage();
        lead(STEADY);
        finish();
        up(5);
        lead(Duration.ZERO);
        assertThat(lead(STEADY)).isEmpty();
        assertThat(told()).isEqualTo(new Crowding(1, 0));
    }

    @Test
    void noRebalanceIsAdvisedForAGroupThatTheLeaderIsAboutToMove() {
        ClusterMap threeOnAHost = map().withDisks(row -> row.id().equals(disk(3))
                ? new DiskRow(row.id(), row.osd(), row.path(), LIFE, row.state(), row.capacityBytes(), FailureDomain.ofHost("host1"))
                : row);

        assertThat(told()).isEqualTo(new Crowding(1, 0));
        assertThat(driver.<Crowding>reading(reader -> AdminService.crowding(reader, threeOnAHost))).isEqualTo(Crowding.NONE);
    }

    @Test
    void theLogNamesTheDisksOfAMoveByOsdAndPath() {
        String from = "osd1:" + map().disk(disk(1)).orElseThrow().path();
        String to = "osd4:" + map().disk(disk(7)).orElseThrow().path();
        order(new SlotMove(PG, 0, disk(1), disk(7)));
        Command begin = lead(Duration.ZERO).getFirst();
        order();
        Command cancel = lead(Duration.ZERO).getFirst();

        assertThat(MoveLine.of(map(), begin)).isEqualTo("slot move begins pg=" + PG + " slot=1 from=" + from + " to=" + to);
        assertThat(MoveLine.of(map(), cancel)).isEqualTo("slot move is called off pg=" + PG + " slot=1 from=" + from + " to=" + to);
    }

    @Test
    void aRebalanceThatIsStoppedIsNotTakenUpAgain() {
        order(new SlotMove(PG, 0, disk(1), disk(7)));
        lead(Duration.ZERO);
        order();
        assertThat(lead(Duration.ZERO)).singleElement().isInstanceOf(Command.CancelMove.class);
        assertThat(lead(STEADY)).isEmpty();
    }

    @Test
    void aHostThatKeepsFallingOverGetsNothing() {
        outage();
        lead(STEADY.minusSeconds(1));
        down(4);
        lead(Duration.ZERO);
        up(4);
        lead(Duration.ZERO);
        assertThat(lead(STEADY.minusSeconds(1))).isEmpty();

        planning.begin();
        assertThat(lead(Duration.ofSeconds(1))).as("a new leader has not seen it").isEmpty();
        assertThat(lead(STEADY)).hasSize(1);
    }

    @Test
    void theWayBackIsCalledOffWhenTheHostGoesAgainAndTakenLater() {
        outage();
        lead(STEADY);
        down(4);
        assertThat(lead(Duration.ZERO)).singleElement().isInstanceOf(Command.CancelMove.class);
        up(4);
        lead(Duration.ZERO);
        assertThat(lead(STEADY)).singleElement().isInstanceOf(Command.BeginMove.class);
    }

    @Test
    void aNewHostStandsInForOneThatIsGone() {
        outage();
        down(4);
        up(5);
        lead(Duration.ZERO);
        assertThat(lead(STEADY)).singleElement()
                .isInstanceOfSatisfying(Command.BeginMove.class, move -> assertThat(move.to()).isIn(disk(9), disk(10)));
    }

    @Test
    void noDiskIsFilledThatARebalanceWouldRelieve() {
        outage();
        slotBytes = map().disks().getFirst().capacityBytes() / 4 * 3;
        assertThat(lead(STEADY)).isEmpty();
    }

    @Test
    void aSlotThatAnOrderNamesStaysAndAnotherGoes() {
        outage();
        for (int slot = 0; slot < 6; slot++) {
            SlotMove done = new SlotMove(PG, slot, disk(7), group().slots().get(slot).current());
            order(done);
            assertThat(lead(STEADY)).singleElement().isInstanceOfSatisfying(Command.BeginMove.class, move -> {
                assertThat(move.slot()).isNotEqualTo(done.slot());
                driver.lead(new Command.CancelMove(PG, move.slot(), move.to(), move.from(), group().epoch()));
            });
        }
    }

    @Test
    void groupsThatAreMadeDuringAnOutageAreDisplacedAndOthersAreNot() {
        assertThat(created()).isNotEmpty().noneMatch(this::displaced);
        down(4);
        assertThat(created()).isNotEmpty().allMatch(this::displaced);
    }

    private boolean displaced(PgRow pg) { return driver.reading(reader -> reader.displaced(pg.id())); }

    private List<PgRow> created() {
        long first = driver.reading(MetaReader::nextPgNumber);
        List<PgRow> groups = PgPlanner.plan(map(), CodingScheme.RS_4_2, 1, first, DiskRow::capacityBytes);
        driver.lead(new Command.CreatePgs(first, groups));
        return groups;
    }
}
