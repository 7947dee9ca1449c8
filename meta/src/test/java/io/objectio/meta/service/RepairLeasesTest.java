package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.NodeId;
import io.objectio.common.id.PgId;
import io.objectio.meta.service.RepairLeases.Lease;
import io.objectio.meta.service.RepairLeases.Subject;
import io.objectio.meta.service.RepairOrder.Work;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepairLeasesTest {
    private static final NodeId ONE = new NodeId("repair1");
    private static final NodeId TWO = new NodeId("repair2");
    private static final PgId PG = new PgId(0, 1, 1);
    private static final Subject MOVE = new Subject.Group(new Work.Move(PG));
    private static final Subject EXCEPTIONS = new Subject.Group(new Work.Exceptions(PG, 1));
    private static final Subject OTHER = new Subject.Group(new Work.Move(new PgId(0, 1, 2)));
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final RepairLeases leases = new RepairLeases();

    @BeforeEach
    void lead() { leases.begin(3); }

    @Test
    void groupIsGivenToOneWorkerAtATime() {
        leases.grant(MOVE, ONE, 0);

        assertThat(leases.free(MOVE, 0)).isFalse();
        assertThat(leases.free(EXCEPTIONS, 0)).isFalse();
        assertThat(leases.free(OTHER, 0)).isTrue();
    }

    @Test
    void silentWorkersLoseTheirLeases() {
        Lease lease = leases.grant(MOVE, ONE, 0);
        assertThat(leases.renew(lease.id(), ONE, 10 * SECOND)).isTrue();

        assertThat(leases.expire(20 * SECOND)).isEmpty();
        assertThat(leases.expire(26 * SECOND)).extracting(Lease::subject).containsExactly(MOVE);
        assertThat(leases.free(MOVE, 26 * SECOND)).isTrue();
        assertThat(leases.renew(lease.id(), ONE, 26 * SECOND)).isFalse();
    }

    @Test
    void leaseWhoseAnswerWasLostIsFreeWithTheNextQuestion() {
        Lease heard = leases.grant(MOVE, ONE, 0);
        Lease lost = leases.grant(OTHER, ONE, 0);

        assertThat(leases.forgotten(ONE, java.util.List.of(heard.id()))).containsExactly(lost);
        assertThat(leases.free(OTHER, 0)).isTrue();
        assertThat(leases.free(MOVE, 0)).isFalse();
        assertThat(leases.forgotten(TWO, java.util.List.of())).isEmpty();
    }

    @Test
    void workerCannotRenewAnothersLease() {
        Lease lease = leases.grant(MOVE, ONE, 0);

        assertThat(leases.renew(lease.id(), TWO, SECOND)).isFalse();
    }

    @Test
    void failedWorkWaitsTwiceAsLongEachTimeAndAtMostAboutAMinute() {
        long now = 0;
        long[] expected = {1, 2, 4, 8, 16, 32, 64, 64};
        for (long seconds : expected) {
            Lease lease = leases.grant(MOVE, ONE, now);
            leases.end(lease.id(), false, "disk full", now);
            assertThat(leases.free(MOVE, now + seconds * SECOND - 1)).isFalse();
            assertThat(leases.free(MOVE, now + seconds * SECOND)).isTrue();
            now += seconds * SECOND;
        }
    }

    @Test
    void successAndANewMapEndTheWaiting() {
        leases.end(leases.grant(MOVE, ONE, 0).id(), false, "no", 0);
        assertThat(leases.waiting(MOVE, 0)).hasValueSatisfying(wait -> assertThat(wait.cause()).isEqualTo("no"));
        leases.tryAll();
        assertThat(leases.free(MOVE, 0)).isTrue();

        leases.end(leases.grant(MOVE, ONE, 0).id(), true, "", 0);
        assertThat(leases.free(MOVE, 0)).isTrue();
    }

    @Test
    void endTwiceIsEndOnce() {
        Lease lease = leases.grant(MOVE, ONE, 0);
        leases.end(lease.id(), true, "", 0);
        Lease again = leases.grant(MOVE, TWO, 0);

        assertThat(leases.end(lease.id(), false, "late", 0)).isEmpty();
        assertThat(leases.active()).containsExactly(again);
    }

    @Test
    void laterReignGivesOutOtherNumbers() {
        long before = leases.grant(MOVE, ONE, 0).id();
        leases.begin(4);

        assertThat(leases.grant(MOVE, ONE, 0).id()).isGreaterThan(before);
        assertThat(leases.renew(before, ONE, 0)).isFalse();
    }

    @Test
    void workThatIsGivenBackGoesOnAtOnceAndKeepsItsFailures() {
        leases.end(leases.grant(MOVE, ONE, 0).id(), false, "in vain", 0);

        leases.giveBack(leases.grant(MOVE, ONE, SECOND).id());

        assertThat(leases.free(MOVE, SECOND)).isTrue();
        leases.end(leases.grant(MOVE, ONE, SECOND).id(), false, "in vain", SECOND);
        assertThat(leases.waiting(MOVE, SECOND).orElseThrow().failures()).isEqualTo(2);
    }
}
