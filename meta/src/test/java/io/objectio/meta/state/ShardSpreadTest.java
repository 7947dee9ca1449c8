package io.objectio.meta.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.placement.LayoutCheck;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** S4: what is said to survive a host does. Disks are dealt to three hosts in turn: B shares one with A, and C does not. */
class ShardSpreadTest extends SlotFixture {
    private ClusterMap map() {
        return driver.reading(MetaReader::map).withDisks(disk -> new DiskRow(disk.id(), disk.osd(), disk.path(), disk.incarnation(),
                disk.state(), disk.capacityBytes(), FailureDomain.ofHost("host" + disk.id().low() % 3)));
    }

    private <T> T spread(Function<ShardSpread, T> question) { return driver.reading(reader -> question.apply(reader.spread(map()))); }

    private LayoutCheck check() { return spread(spread -> new LayoutCheck(map(), CodingScheme.RS_4_2, spread.holdings(List.of()))); }

    private long unreadableWithout(String host) { return check().without(disk -> disk.domain().host().equals(host)).objects(); }

    @Test
    void thirdShardOnAHostExposesItsObjectUntilItIsHome() {
        put("harmless", B);
        BlobId blob = put("exposed", C);

        assertThat(spread(ShardSpread::exposedObjects)).isEqualTo(1);
        assertThat(spread(ShardSpread::misplacedShards)).isEqualTo(2);
        assertThat(unreadableWithout("host2")).isEqualTo(1);
        assertThat(unreadableWithout("host1")).isZero();
        assertThat(List.of(B, C)).allMatch(standIn -> check().without(disk -> disk.id().equals(standIn)).shardsLeft() == 5);

        driver.submitWithout(placed(blob, A));

        assertThat(spread(ShardSpread::exposedObjects)).isZero();
        assertThat(unreadableWithout("host2")).isZero();
    }

    @Test
    void shardOnAFailedStandInIsMissingAndNotMisplaced() {
        put("harmless", B);
        fail(7);

        assertThat(spread(ShardSpread::misplacedShards)).isZero();
    }

    @Test
    void objectThatLacksAShardSurvivesNeitherTwoDisksNorAnotherHost() {
        lost(first, A);

        assertThat(check().spares().reads()).isEqualTo(1);
        assertThat(unreadableWithout("host0")).isEqualTo(1);
        assertThat(unreadableWithout("host1")).isZero();
    }

    @Test
    void whatIsOverwrittenIsNoObject() {
        put("key", C);
        put("key", A);

        assertThat(spread(ShardSpread::exposedObjects)).isZero();
        assertThat(spread(ShardSpread::misplacedShards)).isZero();
        assertThat(check().without(_ -> true).objects()).isEqualTo(3);
    }
}
