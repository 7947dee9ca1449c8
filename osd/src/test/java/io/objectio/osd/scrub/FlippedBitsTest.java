package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.Crc;
import io.objectio.osd.store.DiskStore;
import io.objectio.protocol.osd.OsdRequest.ScrubOrder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each flip is a test of its own, as one limit of time cannot hold for hundreds of passes on a busy machine. */
@DisplayName("S7: a flipped bit is found without a client's read")
class FlippedBitsTest extends ScrubFixture {
    private static final int FIRST_GROUP = 8192;
    private static final int HEADER_BYTES = 80;
    private static final int WITH_DATA = 1;
    private static final int OF_A_LARGE_FILE = 2;

    private DiskStore store;

    @BeforeEach
    void fill() throws Exception {
        store = formatted();
        put(store, 1, 70_000);
        putLarge(store, 2, 1_300_000);
        put(store, 3, 5);
    }

    @AfterEach
    void close() { store.close(); }

    @TestFactory
    Stream<DynamicTest> inEachFieldOfARecordAndInItsData() throws Exception {
        Path segment = firstFileIn(ROOT.resolve("log"));
        byte[] good = disk.content(segment);
        List<Integer> records = IntStream.iterate(FIRST_GROUP, at -> at + HEADER_BYTES < good.length, at -> at + 8)
                .filter(at -> new String(good, at, 4, StandardCharsets.ISO_8859_1).equals("SHRD") && good[at + 4] <= OF_A_LARGE_FILE)
                .boxed()
                .toList();
        assertThat(records).hasSize(3);
        return flips(segment,
                records.stream().flatMapToInt(at -> placesIn(ByteBuffer.wrap(good, at, HEADER_BYTES).slice()).map(in -> at + in)));
    }

    @TestFactory
    Stream<DynamicTest> anywhereInALargeFile() throws Exception {
        return flips(firstFileIn(ROOT.resolve("large").resolve("02")), IntStream.of(0, 1, 65_535, 65_536, 700_000, 1_299_999));
    }

    private Path firstFileIn(Path folder) throws Exception { return folder.resolve(disk.list(folder).getFirst()); }

    /** Each byte before the record's data, and the first, middle and last of those. */
    private static IntStream placesIn(ByteBuffer header) {
        int data = (int) header.getLong(40);
        int before = HEADER_BYTES + header.getInt(56) + 4 * Crc.granuleCount(data);
        return IntStream.concat(IntStream.range(0, before),
                header.get(4) == WITH_DATA ? IntStream.of(0, data / 2, data - 1).map(in -> before + in) : IntStream.empty());
    }

    private Stream<DynamicTest> flips(Path file, IntStream places) throws Exception {
        byte[] good = disk.content(file);
        return places.mapToObj(place -> DynamicTest.dynamicTest("at " + place, () -> assertFindsFlip(file, good, place)));
    }

    private void assertFindsFlip(Path file, byte[] good, int place) throws Exception {
        found.clear();
        byte[] bad = good.clone();
        bad[place] ^= 0x10;
        disk.plant(file, bad);
        try (Scrubs scrubs = scrubs(store, 1L << 40)) {
            order(scrubs, store, ScrubOrder.START);
            assertThat(awaitEnd(scrubs, store).damaged()).isEqualTo(1);
            assertThat(found).hasSize(1);
        } finally {
            disk.plant(file, good);
        }
    }
}
