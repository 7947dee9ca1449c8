package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.LIFE;
import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.disk;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group whose blobs have two shards each on stand-ins, in 800 different pairs. */
class ManyStandInsTest extends SlotFixture {
    private BlobId putOn(int one, int other) {
        BlobId id = driver.nextBlob();
        WrittenBlob home = StateDriver.blob(id, 10);
        List<WrittenBlob.Place> places = new ArrayList<>(home.durable());
        places.set(4, new WrittenBlob.Place(4, disk(one), LIFE));
        places.set(5, new WrittenBlob.Place(5, disk(other), LIFE));
        driver.put(bucket, one + "-" + other, "e", driver.body(new WrittenBlob(PG, id, 10, home.plainCrc(), home.shardCrcs(), places)));
        return id;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("S25: no limit of a command keeps a move from going on, ending or turning back")
    void moveComesToRest(boolean ends) {
        driver.register(5, IntStream.range(100, 160).mapToObj(number -> StateDriver.report(number, LIFE, DiskState.HEALTHY))
                .toArray(DiskReport[]::new));
        List<BlobId> all = new ArrayList<>(List.of(first, second));
        IntStream.range(0, 800).forEach(number -> all.add(putOn(100 + number % 25, 125 + number / 25)));
        begin(B);

        BlobId half = all.get(499);
        assertThat(advance(Optional.empty(), half, all.subList(0, 500).toArray(BlobId[]::new))).isEqualTo(new MutationAnswer.Done());
        advance(Optional.of(half), all.getLast(), all.subList(500, all.size()).toArray(BlobId[]::new));
        if (ends) {
            end();
        } else {
            cancel();
        }

        assertThat(slot()).isEqualTo(Slot.of(ends ? B : A));
        assertThat(missing()).containsExactly(802L, 0L, 0L);
    }
}
