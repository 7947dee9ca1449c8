package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFile;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Zeros of the next segment are written as the one in use fills: never all at once, and never too late. */
class SegmentMakerTest {
    private static final int GROUP_BYTES = 4096;
    private static final long MIN_BYTES = 16 << 20;
    private static final LogConfig CONFIG = new LogConfig(MIN_BYTES, 64 << 20, 4 << 20, 1024, 4096, 64 << 20, Duration.ofMillis(50), 128);

    private final FaultyDisk disk = new FaultyDisk();
    private final DiskLayout layout = new DiskLayout(Path.of("/d"));
    private final SegmentSet segments = new SegmentSet(disk, layout, new DiskId(3, 4), new ClusterId(1, 2), new ManualTime(),
            RandomSource.seeded(1), 4, SyncMethod.FDATASYNC);
    private final Deque<Runnable> background = new ArrayDeque<>();

    @BeforeEach
    void makeDirectory() throws DiskIoException {
        disk.createDirectories(layout.log());
        disk.syncDirectory(Path.of("/d"));
        disk.syncDirectory(Path.of("/"));
    }

    @AfterEach
    void nothingIsLeftOpen() throws DiskIoException {
        segments.close();
        disk.assertNothingOpen();
    }

    private SegmentMaker maker() {
        SegmentMaker maker = new SegmentMaker(segments, background::add, CONFIG, 1);
        work();
        return maker;
    }

    private void work() {
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }

    /** What is written of the segment in the making. */
    private long written(long sequence) throws DiskIoException {
        Path file = layout.segmentInTheMaking(sequence);
        if (!disk.list(layout.log()).contains(file.getFileName().toString())) {
            return 0;
        }
        try (DiskFile open = disk.open(file, DiskIo.Mode.READ)) {
            return open.length();
        }
    }

    @Test
    void theNextSegmentFillsTwiceAsFastAsTheOneInUse() throws DiskIoException {
        SegmentMaker maker = maker();
        Segment first = maker.take(GROUP_BYTES);
        assertThat(background).as("nothing to do before the first group").isEmpty();
        maker.inUse(MIN_BYTES / 4, MIN_BYTES, GROUP_BYTES);
        work();
        assertThat(written(2)).isEqualTo(MIN_BYTES);
        maker.inUse(MIN_BYTES / 4 + GROUP_BYTES, MIN_BYTES, GROUP_BYTES);
        maker.inUse(MIN_BYTES / 4 + 2 * GROUP_BYTES, MIN_BYTES, GROUP_BYTES);
        assertThat(background).as("steps, not groups").hasSize(1);
        maker.inUse(MIN_BYTES / 2, MIN_BYTES, GROUP_BYTES);
        work();
        assertThat(segments.known()).containsEntry(2L, 2 * MIN_BYTES);
        first.letGo();
        maker.finish();
    }

    @Test
    void whoNeedsTheNextSegmentAtOnceGetsAllOfIt() throws DiskIoException {
        SegmentMaker maker = new SegmentMaker(segments, Runnable::run, CONFIG, 1);
        maker.take(GROUP_BYTES).letGo();
        Segment second = maker.take(GROUP_BYTES);
        assertThat(second.fileBytes()).isEqualTo(2 * MIN_BYTES);
        assertThat(second.file().length()).isEqualTo(2 * MIN_BYTES);
        second.letGo();
        maker.finish();
    }

    /** The second segment is made after such groups, on a disk that fails any write to it but its header's. */
    private boolean writesZerosAfter(int... groupBytes) throws DiskIoException {
        SegmentMaker maker = new SegmentMaker(segments, Runnable::run, CONFIG, 1);
        maker.take(GROUP_BYTES).letGo();
        disk.failOn(FaultyDisk.Call.WRITE, layout.segmentInTheMaking(2)::equals, 1, DiskIoException.Kind.FAILED, true);
        for (int bytes : groupBytes) {
            for (int i = 0; i < 100; i++) {
                maker.inUse(0, MIN_BYTES, bytes);
            }
        }
        maker.inUse(MIN_BYTES, MIN_BYTES, GROUP_BYTES);
        maker.finish();
        return !segments.known().containsKey(2L);
    }

    @Test
    void largeGroupsGetASegmentWithoutWrittenZerosWhoseLengthOutlivesThePower() throws DiskIoException {
        assertThat(writesZerosAfter(1 << 20)).isFalse();
        segments.close();
        disk.powerOn(FaultyDisk.Loss.LOST, 1);
        assertThat(disk.content(layout.segment(2)).length).isEqualTo(2 * MIN_BYTES);
    }

    @Test
    void zerosAreWrittenAgainOnceGroupsAreSmall() throws DiskIoException { assertThat(writesZerosAfter(1 << 20, GROUP_BYTES)).isTrue(); }

    @Test
    void zerosAreWrittenWhereNothingCanBeReserved() throws DiskIoException {
        disk.reserveNothing();
        assertThat(writesZerosAfter(1 << 20)).isTrue();
    }

    /** The log took that for a broken disk. */
    @Test
    void whoNeedsASegmentRightAfterAHalfMadeOneWasGivenUpGetsOne() throws DiskIoException {
        SegmentMaker maker = new SegmentMaker(segments, Runnable::run, CONFIG, 1);
        maker.take(GROUP_BYTES).letGo();
        maker.inUse(GROUP_BYTES, MIN_BYTES, GROUP_BYTES);
        assertThat(maker.startSmall()).isFalse();
        Segment next = maker.take(GROUP_BYTES);
        assertThat(next.fileBytes()).isEqualTo(MIN_BYTES);
        next.letGo();
        maker.finish();
    }

    @Test
    void aHalfMadeSegmentIsRemovedWhenTheLogEndsOrBeginsAnewWithASmallOne() throws DiskIoException {
        SegmentMaker maker = new SegmentMaker(segments, Runnable::run, CONFIG, 1);
        Segment first = maker.take(GROUP_BYTES);
        maker.inUse(GROUP_BYTES, MIN_BYTES, GROUP_BYTES);
        assertThat(written(2)).isPositive();
        assertThat(maker.startSmall()).as("a small one is made first").isFalse();
        assertThat(maker.startSmall()).isTrue();
        assertThat(written(2)).isZero();
        assertThat(segments.known()).containsEntry(3L, MIN_BYTES).doesNotContainKey(2L);
        first.letGo();
        maker.take(GROUP_BYTES).letGo();
        maker.inUse(GROUP_BYTES, MIN_BYTES, GROUP_BYTES);
        maker.finish();
        assertThat(written(4)).isZero();
    }
}
