package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A scrub also finds what a disk lacks without knowing it. */
class AbsentShardsTest extends ScrubFixture {
    private final DiskStore store = memoryStore();
    private final Scrubs scrubs = scrubs(store, 1 << 20);

    @AfterEach
    void close() { scrubs.close(); }

    private void start() throws Exception {
        order(scrubs, store, ScrubOrder.STATUS);
        order(scrubs, store, ScrubOrder.START);
    }

    @Test
    @DisplayName("R10: shards that are absent before, within, between and behind the pages of the inventory are reported, each once")
    void findsThemWhereverTheyBelong() throws Exception {
        List<Integer> numbers = IntStream.range(0, 600).boxed().sorted(Comparator.comparing(number -> Shards.id(number))).toList();
        List<Integer> absent = Stream.of(0, 10, 11, 12, 13, 261, 599).map(numbers::get).toList();
        expected = numbers.stream().map(number -> Shards.id(number)).toList();
        for (int number : numbers) {
            if (!absent.contains(number)) {
                put(store, number, 100);
            }
        }
        start();

        assertThat(awaitEnd(scrubs, store).damaged()).isEqualTo(absent.size());
        assertThat(found).isEqualTo(absent.stream().map(number -> Shards.id(number)).toList());
    }

    @Test
    void whatIsCommittedBehindTheListingIsNotAbsent() throws Exception {
        expected = List.of(Shards.id(1));
        beforeComparing = () -> store.put(Shards.put(Shards.id(1), Shards.bytes(1, 100))).join();
        start();

        assertThat(awaitEnd(scrubs, store).damaged()).isZero();
        assertThat(found).isEmpty();
    }

    @Test
    void aPassDoesNotEndWithoutTheMetadata() throws Exception {
        expected = List.of(Shards.id(1));
        metaIsAway = true;
        start();
        await().until(() -> order(scrubs, store, ScrubOrder.STATUS).note().contains("no leader"));

        metaIsAway = false;
        assertThat(awaitEnd(scrubs, store).damaged()).isEqualTo(1);
    }

    @Test
    void aStartDoesNotTellWhatAStoppedPassWaitedFor() throws Exception {
        metaIsAway = true;
        start();
        await().until(() -> order(scrubs, store, ScrubOrder.STATUS).note().contains("no leader"));
        time.gateAfter(0);
        time.awaitGate();
        order(scrubs, store, ScrubOrder.STOP);

        assertThat(order(scrubs, store, ScrubOrder.START).note()).isEmpty();
    }
}
