package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ResourcesTest {
    @Test
    void closesSeveralSideBySideAndWaitsForThem() {
        CyclicBarrier both = new CyclicBarrier(2);
        List<Integer> arrivals = new CopyOnWriteArrayList<>();
        List<Resources> all = List.of(new Resources(), new Resources());
        all.forEach(one -> one.add("waits for the other", () -> arrivals.add(both.await(10, TimeUnit.SECONDS))));

        Resources.closeSideBySide(all);

        assertThat(arrivals).hasSize(2);
    }
}
