package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.ops.Warnings;
import io.objectio.meta.raft.GroupStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("R47: what a member does about members that differ")
class DivergenceWatchTest {
    /** Other tests log in this process at the same time. */
    private static final String SILENT = "no answer to this test";

    private final List<String> done = new ArrayList<>();
    private String states = "";
    private boolean leading = true;
    private long term = 1;
    private long nanos;
    private final DivergenceWatch watch = new DivergenceWatch("meta1", this::status, _ -> CompletableFuture.completedFuture(tally()), _ -> {
        done.add("stop");
        return CompletableFuture.completedFuture(null);
    }, to -> {
        done.add("to " + to);
        return CompletableFuture.failedFuture(new IllegalStateException("it has lost its election"));
    }, () -> nanos);

    /** As meta1 sees it; a later one has more of the log. */
    private GroupStatus status() {
        return new GroupStatus(Optional.of(leading ? "meta1" : "meta2"), leading, leading, term, 9,
                IntStream.rangeClosed(1, states.length())
                        .mapToObj(i -> new GroupStatus.Member("meta" + i, "", i == 1, i, 0)).toList(),
                List.of());
    }

    private DigestTally tally() {
        Map<String, Bytes> digests = new HashMap<>();
        Map<String, String> silent = new HashMap<>();
        for (int i = 0; i < states.length(); i++) {
            if (states.charAt(i) == '-') {
                silent.put("meta" + (i + 1), SILENT);
            } else {
                digests.put("meta" + (i + 1), Bytes.of(new byte[]{(byte) states.charAt(i)}));
            }
        }
        return new DigestTally(9, digests, silent);
    }

    /** A letter for the state of each member, a dash for one that does not tell; returns the numbers of those that are named. */
    private List<Integer> look(String now) {
        states = now;
        done.clear();
        watch.tick();
        return IntStream.rangeClosed(1, 5).filter(i -> watch.finding("meta" + i).isPresent()).boxed().toList();
    }

    @Test
    void doesNothingWithoutADifference() {
        for (String alike : List.of("aaa", "aa-", "a--", "a")) {
            assertThat(look(alike)).isEmpty();
            assertThat(done).isEmpty();
        }
    }

    @Test
    void warnsOnceOfAFollowerThatCouldNotBeComparedTwentyTimesInARow() {
        assertThat(warningsAfter("aa-", 19)).isEmpty();
        look("aaa");
        assertThat(warningsAfter("aa-", 19)).isEmpty();
        assertThat(warningsAfter("aa-", 1)).singleElement().asString().contains("cannot be compared", "node=meta3");
        assertThat(warningsAfter("aa-", 40)).isEmpty();

        leading = false;
        assertThat(warningsAfter("a-a", 20)).as("only a leader knows who is away").isEmpty();
    }

    private List<String> warningsAfter(String now, int looks) {
        return Warnings.of(DivergenceWatch.class, () -> IntStream.range(0, looks).forEach(_ -> look(now))).stream()
                .filter(line -> line.contains(SILENT)).toList();
    }

    @Test
    void namesAnOddFollowerUntilItAgreesOrIsNoMember() {
        assertThat(look("aab")).containsExactly(3);
        assertThat(watch.finding("meta3")).contains("differs at log index 9 from meta1 and meta2, which agree");
        assertThat(done).containsExactly("stop");

        assertThat(look("aa-")).containsExactly(3);
        assertThat(look("aaa")).isEmpty();
        assertThat(look("aab")).containsExactly(3);
        assertThat(look("aa")).isEmpty();
    }

    @Test
    void anOutvotedLeaderStopsRemovalThenHandsOverToTheMajorityAndTriesAgainAfterAWhile() {
        assertThat(look("abbbc")).containsExactly(1, 5);
        assertThat(done).containsExactly("stop", "to meta4");

        look("abbbc");
        assertThat(done).containsExactly("stop");
        nanos += DivergenceWatch.BETWEEN_HAND_OVERS.toNanos();
        look("abbbc");
        assertThat(done).containsExactly("stop", "to meta4");
    }

    @Test
    void withoutAMajorityOfTheWholeGroupAllAreInDoubtAndTheLeaderStays() {
        assertThat(look("abb--")).containsExactly(1, 2, 3);
        assertThat(done).containsExactly("stop");
        assertThat(look("abc")).containsExactly(1, 2, 3);
        assertThat(watch.fenced()).isFalse();
        assertThat(done).containsExactly("stop");
        assertThat(watch.finding("meta2")).contains("differs at log index 9 from meta1 and meta3, and no majority tells which is right");

        assertThat(look("aba")).containsExactly(2);
    }

    @Test
    void oneThatWasOutvotedAsAFollowerHandsOverEachTimeItIsElectedThoughNoMajorityIsLeft() {
        leading = false;
        assertThat(look("baa")).containsExactly(1);
        assertThat(done).isEmpty();

        leading = true;
        for (term = 2; term <= 3; term++) {
            assertThat(look("ba-")).containsExactly(1);
            assertThat(done).containsExactly("stop", "to meta2");
            assertThat(watch.fenced()).isTrue();
        }
    }

    @Test
    void oneThatIsLeftAsTheWholeGroupIsFencedNoMore() {
        look("baa");
        assertThat(look("b")).isEmpty();
        assertThat(watch.fenced()).isFalse();
    }

    @Test
    void oneThatWasOutvotedCastsNoDoubtOnTheLastGoodOne() {
        look("aab");
        assertThat(look("a-b")).containsExactly(3);
        assertThat(done).containsExactly("stop");
    }
}
