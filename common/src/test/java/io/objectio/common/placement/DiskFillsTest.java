package io.objectio.common.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DomainLevel;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.id.DiskId;
import io.objectio.common.placement.DiskFills.Fill;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskFillsTest {
    private static DiskRow disk(int number, int rack, int host, long capacity) {
        return PlacerTest.disk(number, "osd1", new FailureDomain("dc1", "rack" + rack, "host" + host), capacity);
    }

    @Test
    void findsWhatALookAtEachDiskWouldAfterAnyMoves() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed * 7_919L);
            List<DiskRow> disks = IntStream.range(0, 2 + random.nextInt(40))
                    .mapToObj(number -> disk(number, random.nextInt(3), random.nextInt(4), 100L << random.nextInt(2))).toList();
            Map<DiskId, Long> bytes = new HashMap<>();
            disks.forEach(disk -> bytes.put(disk.id(), random.nextLong(100)));
            Predicate<DiskRow> takes = disk -> disk.id().low() % 5 != 0;
            DiskFills fills = new DiskFills(disks, disk -> bytes.getOrDefault(disk, 0L), takes);

            for (int moves = 0; moves < 20; moves++) {
                int from = random.nextInt(disks.size());
                DiskId to = disks.get((from + 1 + random.nextInt(disks.size() - 1)) % disks.size()).id();
                long size = random.nextLong(30);
                fills.move(fills.of(disks.get(from).id()).orElseThrow(), fills.of(to).orElseThrow(), size);
                bytes.merge(disks.get(from).id(), -size, Long::sum);
                bytes.merge(to, size, Long::sum);

                List<Fill> inOrder = disks.stream().map(disk -> new Fill(disk, bytes.getOrDefault(disk.id(), 0L)))
                        .sorted(Comparator.comparingDouble(Fill::share).thenComparing(fill -> fill.disk().id())).toList();
                List<String> closed = List.of("rack" + random.nextInt(4), "host" + random.nextInt(5));
                BiPredicate<DomainLevel, DiskRow> open = (level, disk) -> !closed.contains(level.of(disk).getLast());
                double most = random.nextDouble();
                Predicate<Fill> emptyEnough = fill -> fill.share() < most;
                Predicate<Fill> suits = fill -> fill.bytes() % 3 != 0;

                assertThat(fills.fullestFirst()).containsExactlyElementsOf(inOrder.reversed());
                assertThat(fills.emptiestTaker(open, emptyEnough, suits)).as("seed %d", seed)
                        .isEqualTo(inOrder.stream().filter(emptyEnough.and(suits)).filter(fill -> takes.test(fill.disk())
                                && open.test(DomainLevel.RACK, fill.disk()) && open.test(DomainLevel.HOST, fill.disk())).findFirst());
            }
        }
    }

    @Test
    void looksAtNoHostOfAClosedRackAndAtNoneBehindTheFirstThatHasATaker() {
        List<DiskRow> disks = IntStream.range(0, 1_200).mapToObj(number -> disk(number, number / 600, number / 12, 10_000)).toList();
        DiskFills fills = new DiskFills(disks, DiskId::low, _ -> true);
        List<String> asked = new ArrayList<>();

        assertThat(fills.emptiestTaker((level, disk) -> {
            asked.add(level.of(disk).getLast());
            return !List.of("rack0", "host50").contains(asked.getLast());
        }, _ -> true, _ -> true)).map(Fill::disk).contains(disks.get(612));

        assertThat(asked).containsExactlyInAnyOrder("rack0", "rack1", "host50", "host51");
    }
}
