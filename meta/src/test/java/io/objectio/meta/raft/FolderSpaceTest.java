package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderSpaceTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 20, 100, 170, 20_000})
    void isToldBeforeAStartWouldBeRefusedAndNotWhereShardsHaveFilledTheDisk(long gibibytes) {
        long total = gibibytes << 30;
        long enoughToStart = new FolderSpace(0, total).neededAtStart() * 3 / 2;

        assertThat(new FolderSpace(enoughToStart, total).runningOut()).hasValue(enoughToStart);
        assertThat(new FolderSpace(Math.min(total / 20, 8L << 30), total).runningOut()).isEmpty();
    }

    @Test
    void aDiskThatDoesNotAnswerIsNotFull() { assertThat(FolderSpace.UNKNOWN.runningOut()).isEmpty(); }
}
