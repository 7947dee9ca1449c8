package io.objectio.common.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NamesAheadTest {
    @Test
    void aHostIsLookedUpUntilItWasFoundOnce() {
        Set<String> unknown = new HashSet<>(Set.of("h2"));
        List<String> asked = new ArrayList<>();
        NamesAhead names = new NamesAhead(host -> {
            asked.add(host);
            if (unknown.remove(host)) {
                throw new UnknownHostException(host);
            }
        }, Runnable::run);

        for (int round = 0; round < 3; round++) {
            names.lookUp(Stream.of("h1:9101", "no port", "h2:9101"));
        }

        assertThat(asked).containsExactly("h1", "h2", "h2");
    }
}
