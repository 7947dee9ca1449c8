package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.codec.CodecException;
import io.objectio.common.checksum.Crc;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Ticker;
import io.objectio.gateway.cluster.TestCluster;
import io.objectio.gateway.write.BodySource;
import io.objectio.gateway.write.WriteUnavailableException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** S3, S5: an upload loses two shards of a blob whose first bytes are gone from the gateway (decision 0039). */
class MendedUploadsTest {
    private static final byte[] BYTES = DataPath.bytes(1_000_003, 1);
    /** Beyond a window of two stripes. */
    private static final int FAULT_AT = 600_000;

    private DataPath path;

    @BeforeEach
    void open() throws CodecException { path = new DataPath(9, 1, DataPath.SMALL_CELLS); }

    @AfterEach
    void nothingIsLeftBehind() {
        await().until(() -> path.memory.inUse() == 0 && path.meta.openBlobs() == 0);
        path.close();
    }

    private void reopen(int disks) throws CodecException {
        nothingIsLeftBehind();
        path = new DataPath(disks, 1, DataPath.SMALL_CELLS);
    }

    private void put(Runnable fault) throws Exception {
        BodySource body = DataPath.body(BYTES);
        AtomicInteger given = new AtomicInteger();
        path.writer.write(target -> {
            int count = body.read(target);
            if (given.getAndAdd(count) < FAULT_AT && given.get() >= FAULT_AT) {
                fault.run();
            }
            return count;
        }, BYTES.length, written -> DataPath.commit(written, BYTES.length));
    }

    private void fail(int... disks) { IntStream.of(disks).forEach(disk -> path.disk(disk).refuseWrites(OsdResponse.Reason.DISK_FAILED)); }

    private void silence(int... disks) { IntStream.of(disks).forEach(disk -> path.osd(disk).hold(TestCluster.disk(disk))); }

    private void whenTheMendBegins(Runnable fault) {
        AtomicBoolean done = new AtomicBoolean();
        path.meta.refresh(map -> {
            if (!done.getAndSet(true)) {
                fault.run();
            }
            return map;
        });
    }

    /** The numbers of the disks that the only commit names, each of which has its shard. */
    private List<Integer> committedOn() {
        assertThat(path.meta.submitted()).filteredOn(Mutation.CommitObject.class::isInstance).hasSize(1);
        WrittenBlob blob = path.lastBody().blobs().getFirst();
        assertThat(blob.durable()).allSatisfy(place -> assertThat(path.disk((int) place.disk().low()).stored())
                .hasEntrySatisfying(new ShardId(blob.pg(), blob.blob(), place.index()), shard -> {
                    assertThat(Crc.of(ByteBuffer.wrap(shard.bytes()))).isEqualTo(blob.shardCrcs().get(place.index()));
                    assertThat(shard.manifest().length() > 0).isEqualTo(place.index() <= 2);
                }));
        return blob.durable().stream().map(place -> (int) place.disk().low()).toList();
    }

    private void refused(String why, Runnable fault) {
        assertThatThrownBy(() -> put(fault)).isInstanceOf(WriteUnavailableException.class).hasMessageContaining(why);
        assertThat(path.meta.submitted()).noneMatch(Mutation.CommitObject.class::isInstance);
        path.osds.forEach((disk, osd) -> assertThat(osd.disk(disk).openShards()).as("shards left open").isZero());
    }

    private long bytesRead() {
        return path.osds.values().stream().flatMap(osd -> osd.seen().stream())
                .mapToLong(request -> request instanceof OsdRequest.ReadCell read ? read.length() : 0).sum();
    }

    static Stream<Arguments> pairs() {
        return IntStream.rangeClosed(1, 6).boxed().flatMap(a -> IntStream.rangeClosed(a + 1, 6).mapToObj(b -> Arguments.of(a, b)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void anyTwoAreMadeElsewhereInOneReading(int a, int b) throws Exception {
        put(() -> fail(a, b));

        assertThat(committedOn()).hasSize(6).doesNotHaveDuplicates().doesNotContain(a, b);
        assertThat(bytesRead()).isEqualTo(4L * Math.ceilDiv(BYTES.length, 4));
    }

    @Test
    void oneSpareDiskIsEnough() throws Exception {
        reopen(7);
        put(() -> fail(2, 5));

        assertThat(committedOn()).containsExactlyInAnyOrder(1, 3, 4, 6, 7);
    }

    @Test
    void hostThatHasRestartedGetsItsOwnShards() throws Exception {
        put(() -> IntStream.of(2, 5).forEach(disk -> path.disk(disk).crash()));

        assertThat(committedOn()).containsExactly(1, 2, 3, 4, 5, 6);
    }

    @Test
    void neitherSilentDisksNorSilentTargetsAreWaitedForUntilTheirDeadline() throws Exception {
        long begun = Ticker.system().nanos();
        put(() -> silence(2, 5, 7, 8));

        assertThat(committedOn()).containsExactlyInAnyOrder(1, 3, 4, 6, 9);
        assertThat(Duration.ofNanos(Ticker.system().nanos() - begun)).isLessThan(DataPath.LIMITS.cellDeadline());
    }

    @Test
    void busySourceIsAskedAgain() throws Exception {
        path.disk(1).busyReads(3);
        put(() -> fail(2, 5));

        assertThat(committedOn()).hasSize(6);
    }

    /** The slots of failed disks begin to move at just this time. */
    @Test
    void groupMayChangeDuringTheMend() throws Exception {
        reopen(8);
        PgRow pg = path.meta.map().pgs().getFirst();
        whenTheMendBegins(() -> {
            path.osds.forEach((disk, osd) -> osd.disk(disk).epoch(pg.id(), pg.epoch().next()));
            path.meta.refresh(map -> TestCluster.withGroup(map, new PgRow(pg.id(), pg.scheme(), pg.epoch().next(), pg.slots())));
        });
        put(() -> fail(2, 5));

        assertThat(committedOn()).hasSizeGreaterThan(4).doesNotContain(2, 5);
    }

    @Test
    void fourShardsAreNeverCommitted() { refused("too few disks take others", () -> fail(2, 5, 7, 8, 9)); }

    @Test
    void thirdLossEndsTheUpload() { refused("only 3 of 6", () -> fail(2, 3, 5)); }

    @Test
    void withoutADiskToSpareItEndsAtOnce() throws Exception {
        reopen(6);
        refused("only 4 of 6", () -> fail(2, 5));

        assertThat(bytesRead()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, damaged on the way", "true, was rebuilt to CRC"})
    void nothingIsSealedThatWasMadeOfWrongBytes(boolean lies, String why) {
        path.disk(1).checkOnRead(false);
        path.disk(1).forgeCrcs(lies);
        whenTheMendBegins(() -> path.disk(1).damage(path.disk(1).stored().firstKey(), 100_000));

        refused(why, () -> fail(2, 5));
        IntStream.of(7, 8, 9).forEach(disk -> assertThat(path.disk(disk).stored()).isEmpty());
    }
}
