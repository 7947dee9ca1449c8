package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FaultyDisk.Loss;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.index.IndexException;
import io.objectio.osd.segment.SegmentCompactor.Result;
import io.objectio.osd.store.Shards;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Damage in a segment keeps its space only while a shard is damaged by it, and compaction loses no shard that could be read. */
class DamagedSegmentTest {
    private static final long SEGMENT = 2;
    private static final Path FILE = new DiskLayout(LogHarness.ROOT).segment(SEGMENT);
    private static final int PAGE = 4096;
    private static final int LENGTH = 300;
    private static final long IN_OLDER_SEGMENT = 1;
    private static final List<Long> LIVE = List.of(3L, 5L, 6L);

    private LogHarness written;
    private long end;

    /** Groups of a page each: dead and live; only dead; live, live and dead; tombstones, one for the segment before. */
    @BeforeEach
    void write() throws DiskIoException, IndexException {
        written = LogHarness.fresh();
        written.open();
        written.group(put(IN_OLDER_SEGMENT));
        written = reopened(written);
        written.group(put(2), put(3));
        written.group(put(4));
        written.group(put(5), put(6), put(7));
        written.group(delete(IN_OLDER_SEGMENT), delete(2), delete(4), delete(7));
        assertThat(written.log().currentSegment()).isEqualTo(SEGMENT);
        end = written.log().currentBytes();
        written.log().checkpoint();
    }

    private static LogEntry put(long number) { return LogHarness.put(number, LENGTH); }

    private static LogEntry delete(long number) { return new LogEntry.Delete(Shards.id(number)); }

    private static LogHarness reopened(LogHarness harness) throws DiskIoException, IndexException {
        LogHarness again = harness.copy(2);
        again.open();
        return again;
    }

    private static Result compact(LogHarness harness) throws Exception {
        List<Result> result = new ArrayList<>();
        harness.whileWriting(() -> result.add(harness.log().compact(SEGMENT, CopyPace.UNBOUNDED)));
        return result.getFirst();
    }

    private static void flip(LogHarness harness, long offset) throws DiskIoException {
        byte[] content = harness.disk.content(FILE);
        content[(int) offset] ^= 0x10;
        harness.disk.plant(FILE, content);
    }

    private static Set<Long> readable(LogHarness harness) throws DiskIoException, IndexException {
        Set<Long> good = new TreeSet<>();
        for (long number = 1; number <= 7; number++) {
            if (harness.read(number).filter(Shards.bytes(number, LENGTH)::equals).isPresent()) {
                good.add(number);
            }
        }
        return good;
    }

    /** As repair does it. */
    private static void replace(LogHarness harness, long number) throws IndexException {
        IndexEntry damaged = harness.log().table().find(Shards.id(number)).orElseThrow();
        harness.group(new LogEntry.Replace(damaged.sequence(), LogHarness.put(number, LENGTH)));
    }

    private static void assertCompacted(LogHarness harness, String when) throws Exception {
        assertThat(compact(harness)).as(when).isInstanceOf(Result.Done.class);
        assertThat(harness.log().hasSegment(SEGMENT)).as(when).isFalse();
        harness.disk.powerOn(Loss.LOST, 1);
        harness.indexes.crash(1);
        harness.open();
        assertThat(readable(harness)).as(when).containsExactlyElementsOf(LIVE);
    }

    @Test
    @DisplayName("D7, D20: a flipped bit in any header, shard or padding")
    void goesOnceNoShardOfItIsDamaged() throws Exception {
        int waited = 0;
        for (long group = SegmentHeader.GROUPS_AT; group < end; group += PAGE) {
            for (long at = group; at < group + 1400; at += 13) {
                LogHarness harness = reopened(written);
                flip(harness, at);
                Set<Long> good = readable(harness);
                for (long number : LIVE.stream().filter(one -> !good.contains(one)).toList()) {
                    assertThat(compact(harness)).as("at %d", at).isEqualTo(new Result.Damaged(Shards.id(number)));
                    assertThat(readable(harness)).as("at %d", at).isEqualTo(good);
                    replace(harness, number);
                    waited++;
                }
                assertCompacted(harness, "at " + at);
            }
        }
        assertThat(waited).as("flips that damaged a shard").isPositive();
    }

    @Test
    void goesWithoutAHeaderOnceItsShardsAreReplaced() throws Exception {
        LogHarness harness = reopened(written);
        harness.group(put(8));
        harness.log().checkpoint();
        flip(harness, 20);
        flip(harness, SegmentHeader.BYTES + 20);
        harness = reopened(harness);
        for (long number : LIVE) {
            assertThat(compact(harness)).isInstanceOf(Result.Damaged.class);
            replace(harness, number);
        }
        assertCompacted(harness, "no row points into it");
    }

    @Test
    void goesAtTheSecondTryWithABadSectorUnderWhatIsDead() throws Exception {
        LogHarness harness = reopened(written);
        harness.disk.spoil(FILE, SegmentHeader.GROUPS_AT + PAGE);
        assertThat(compact(harness)).isInstanceOfSatisfying(Result.Unreadable.class, first -> assertThat(first.again()).isTrue());
        assertCompacted(harness, "the second try");
    }

    @Test
    void staysWhileAShardLiesOnABadSector() throws Exception {
        LogHarness harness = reopened(written);
        harness.disk.spoil(FILE, harness.log().table().find(Shards.id(3)).orElseThrow().offset());
        assertThat(compact(harness)).isInstanceOf(Result.Unreadable.class);
        assertThat(compact(harness)).isEqualTo(new Result.Damaged(Shards.id(3)));
        harness.disk.mend();
        assertCompacted(harness, "once the cable is mended");
    }

    @Test
    void compactedSegmentIsNoDamageForAnIndexThatIsHalfMade() throws Exception {
        LogHarness early = written.copyWithoutIndex();
        early.disk.unlink(FILE);
        early.open();
        early.log().checkpoint();
        LogHarness late = reopened(written);
        late.group(put(8));
        LogHarness lacking = early.withDiskOf(late);
        lacking.disk.unlink(FILE);
        assertThat(lacking.open().damage()).as("removed by somebody else").hasSize(1);

        assertThat(compact(late)).isInstanceOf(Result.Done.class);
        assertThat(early.withDiskOf(late).open().damage()).isEmpty();
    }

    @Test
    void keepsTheTombstonesBehindTheDamage() throws Exception {
        LogHarness harness = reopened(written);
        flip(harness, SegmentHeader.GROUPS_AT + PAGE);
        assertCompacted(harness, "with its index");
        LogHarness withoutIndex = harness.copyWithoutIndex();
        withoutIndex.open();
        assertThat(readable(withoutIndex)).containsExactlyElementsOf(LIVE);
    }

    @Test
    @DisplayName("D20: a segment whose end reads as zeros is not taken for one that ends there")
    void staysWhileItsEndReadsAsZeros() throws Exception {
        for (boolean counted : List.of(false, true)) {
            LogHarness harness = reopened(written);
            while (counted && !harness.log().use().counted()) {
                harness.log().countPage();
            }
            byte[] right = harness.disk.content(FILE);
            zero(harness, FILE, SegmentHeader.GROUPS_AT + 2 * PAGE);
            assertThat(compact(harness)).as("counted: %s", counted).isInstanceOf(Result.Damaged.class);

            harness.disk.plant(FILE, right);
            assertCompacted(harness, "when it reads again");
        }
    }

    @Test
    @DisplayName("R70: a misdirected header of another disk's segment does not hide the good copy")
    void aHeaderOfAnotherDiskIsPassedOver() throws Exception {
        LogHarness harness = written.copy(2);
        byte[] content = harness.disk.content(FILE);
        new SegmentHeader(SEGMENT, 5, 6, new DiskId(9, 9), new ClusterId(1, 2), 0).encode().get(content, 0, SegmentHeader.BYTES);
        harness.disk.plant(FILE, content);
        harness.open();

        assertThat(readable(harness)).containsExactlyElementsOf(LIVE);
    }

    @Test
    @DisplayName("D20: a start finds that the log has lost its end behind the index's back, wherever the zeros begin")
    void anEndThatReadsAsZerosIsDamageAtTheStart() throws Exception {
        assertThat(written.copy(2).open().damage()).isEmpty();
        for (long group = SegmentHeader.GROUPS_AT; group < end; group += PAGE) {
            for (long zerosFrom : List.of(group, group + GroupHeader.BYTES + 8)) {
                LogHarness harness = written.copy(2);
                zero(harness, FILE, zerosFrom);

                assertThat(harness.open().damage()).as("from %d", zerosFrom).filteredOn(damage -> damage.segment() == SEGMENT)
                        .extracting(LogDamage::offset, LogDamage::length)
                        .containsExactly(tuple(group, end - group));
            }
        }
    }

    @Test
    void aBadSectorInWhatTheIndexHasDoesNotFailTheStart() throws Exception {
        LogHarness harness = written.copy(2);
        harness.disk.spoil(FILE, end - PAGE);
        assertThat(harness.open().damage()).anyMatch(damage -> damage.segment() == SEGMENT && damage.covers(end - PAGE));
    }

    @Test
    @DisplayName("D20: older copies of the last segments: the one that was being written then has lost its end too")
    void theSegmentBeforeOneWithoutGroupsIsInDoubtBehindItsLastGroup() throws Exception {
        LogHarness harness = reopened(written);
        harness.group(put(8));
        harness.log().checkpoint();
        Path last = new DiskLayout(LogHarness.ROOT).segment(harness.log().currentSegment());
        LogHarness older = harness.copy(3);
        zero(older, FILE, end - 2 * PAGE);
        zero(older, last, SegmentHeader.GROUPS_AT);

        assertThat(older.open().damage()).extracting(LogDamage::segment, LogDamage::offset)
                .containsExactly(tuple(SEGMENT + 1, (long) SegmentHeader.GROUPS_AT), tuple(SEGMENT, end - 2 * PAGE));
    }

    private static void zero(LogHarness harness, Path file, long from) throws DiskIoException {
        byte[] content = harness.disk.content(file);
        Arrays.fill(content, (int) from, content.length, (byte) 0);
        harness.disk.plant(file, content);
    }
}
