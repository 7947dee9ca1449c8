package io.objectio.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadOrderTest {
    @Test
    void readsEachObjectOnceBeforeAnyTwice() {
        for (int objects : new int[]{1, 2, 192, 7919, 10_000}) {
            ReadOrder order = new ReadOrder(objects, objects / 2);
            assertThat(LongStream.generate(order::next).limit(objects).sorted().toArray())
                    .isEqualTo(LongStream.range(0, objects).toArray());
        }
    }
}
