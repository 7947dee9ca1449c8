package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.FaultyDisk;
import io.objectio.protocol.meta.SyncMethod;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A segment that is opened on a disk that hangs holds up nobody who asks for something else. */
class SegmentSetTest {
    private static final int BYTES = 64 << 10;

    private final FaultyDisk disk = new FaultyDisk();
    private final SegmentSet segments = set();

    private SegmentSet set() {
        return new SegmentSet(disk, new DiskLayout(Path.of("/d")), new DiskId(3, 4), new ClusterId(1, 2), new ManualTime(),
                RandomSource.seeded(1), 4, SyncMethod.FDATASYNC);
    }

    @BeforeEach
    void makeSegmentAndHang() throws DiskIoException {
        disk.createDirectories(new DiskLayout(Path.of("/d")).log());
        try (SegmentSet earlierStart = set()) {
            SegmentDraft draft = earlierStart.begin(1, BYTES);
            draft.fill(BYTES);
            earlierStart.add(draft).letGo();
        }
        segments.scan();
        disk.hangReads();
    }

    @AfterEach
    void nothingIsLeftOpen() throws DiskIoException {
        disk.resume();
        segments.close();
        disk.assertNothingOpen();
    }

    /** Begins to open segment 1; hangs in the reading of its header. */
    private FutureTask<Optional<Segment>> beginToOpen() {
        FutureTask<Optional<Segment>> opening = new FutureTask<>(() -> segments.hold(1));
        Thread opener = Thread.ofPlatform().daemon().start(opening);
        await().until(() -> opener.getState() == Thread.State.WAITING);
        return opening;
    }

    private static Segment get(FutureTask<Optional<Segment>> opening) throws Exception {
        return opening.get(20, TimeUnit.SECONDS).orElseThrow();
    }

    @Test
    void answersWhileASegmentIsOpenedOnADiskThatHangs() throws Exception {
        FutureTask<Optional<Segment>> opening = beginToOpen();
        assertThat(CompletableFuture.supplyAsync(segments::totalBytes).get(20, TimeUnit.SECONDS)).isEqualTo(BYTES);
        disk.resume();
        get(opening).letGo();
    }

    @Test
    void twoWhoOpenASegmentAtTheSameTimeGetTheSame() throws Exception {
        FutureTask<Optional<Segment>> first = beginToOpen();
        FutureTask<Optional<Segment>> second = beginToOpen();
        disk.resume();
        assertThat(get(first)).isSameAs(get(second));
        get(first).letGo();
        get(second).letGo();
    }

    @Test
    void whatReadsPastTheCacheIsOpenedOnceAndClosedWithIt() throws Exception {
        disk.resume();
        Segment segment = segments.hold(1).orElseThrow();
        assertThat(segment.once()).isSameAs(segment.once()).isNotSameAs(segment.file());
        segment.letGo();
    }

    @Test
    void aSegmentThatIsRemovedWhileItIsOpenedIsGone() throws Exception {
        FutureTask<Optional<Segment>> opening = beginToOpen();
        segments.remove(1);
        disk.resume();
        assertThat(opening.get(20, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void knowsItsBytesAndItsOldestAsSegmentsComeAndGo() throws DiskIoException {
        disk.resume();
        SegmentDraft draft = segments.begin(2, BYTES);
        draft.fill(BYTES);
        Segment second = segments.add(draft);
        segments.truncate(second, BYTES / 2);
        second.letGo();
        assertThat(segments.totalBytes()).isEqualTo(BYTES + BYTES / 2);
        assertThat(segments.oldestBesides(1)).contains(2L);
        assertThat(segments.oldestBesides(2)).contains(1L);

        segments.remove(1);

        assertThat(segments.totalBytes()).isEqualTo(BYTES / 2);
        assertThat(segments.oldestBesides(2)).isEmpty();
    }
}
