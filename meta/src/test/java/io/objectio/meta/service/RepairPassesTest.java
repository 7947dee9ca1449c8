package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminResponse.RepairsAre;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Passes over a disk, an OSD or a bucket, of a store whose one group is on disks 1 to 6 and has more blobs than a slice reads. */
class RepairPassesTest {
    private static final int BLOBS = 2200;

    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");

    @BeforeEach
    void write() { IntStream.range(0, BLOBS).forEach(number -> driver.put(bucket, "k" + number, 10)); }

    private List<RepairPasses.Slice> passOver(int disk) { return passOver(new RepairScope.OfDisk(StateDriver.disk(disk))); }

    private List<RepairPasses.Slice> passOver(RepairScope scope) {
        List<RepairPasses.Slice> slices = new ArrayList<>();
        while (slices.isEmpty() || !slices.getLast().last()) {
            RepairSettings.Pass pass = new RepairSettings.Pass(1, RepairPasses.text(scope),
                    slices.isEmpty() ? "" : slices.getLast().cursor(), 0, 0);
            slices.add(driver.reading(reader -> RepairPasses.next(reader, reader.map(), pass)));
        }
        return slices;
    }

    @Test
    void leavesOutAGroupThatHasNothingOnTheDiskAndNoOther() {
        driver.put(bucket, "lacks one", "etag", driver.body(StateDriver.blob(driver.nextBlob(), 10, 1, 2, 3, 4, 5)));

        assertThat(passOver(8)).singleElement().satisfies(slice -> assertThat(RepairPasses.place(slice.cursor())).isPresent());
        assertThat(passOver(1)).flatMap(RepairPasses.Slice::blobs).hasSize(BLOBS);
    }

    @Test
    @DisplayName("S31: a pass over a bucket has each of its blobs once, and none of another bucket")
    void keepsToItsBucket() {
        driver.put(driver.createBucket("other"), "k1", 10);

        assertThat(passOver(new RepairScope.OfBucket("photos"))).flatMap(RepairPasses.Slice::blobs).hasSize(BLOBS).doesNotHaveDuplicates();
        assertThat(passOver(new RepairScope.OfBucket("other"))).flatMap(RepairPasses.Slice::blobs).hasSize(1);
    }

    @Test
    @DisplayName("S31: a large object is no larger a task than others, or its report could not be sent")
    void takesALargeObjectInSlices() {
        BucketId large = driver.createBucket("large");
        for (String key : List.of("a:1", "z")) {
            driver.put(large, key, "etag", driver.body(
                    IntStream.range(0, 60).mapToObj(_ -> StateDriver.blob(driver.nextBlob(), 64 << 20)).toArray(WrittenBlob[]::new)));
        }
        driver.put(large, "m", 10);
        driver.put(large, "n", 0);

        assertThat(passOver(new RepairScope.OfBucket("large"))).allSatisfy(slice -> assertThat(slice.blobs()).hasSizeLessThan(20))
                .flatMap(RepairPasses.Slice::blobs).hasSize(121).doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("S31: a pass over an OSD has the shards of both its disks, and no others")
    void keepsToItsOsd() {
        assertThat(passOver(new RepairScope.OfOsd(new OsdId("osd2")))).flatMap(RepairPasses.Slice::blobs).hasSize(BLOBS)
                .allSatisfy(blob -> assertThat(blob.indexes()).containsExactly(2, 3));
        assertThat(passOver(new RepairScope.OfOsd(new OsdId("osd4")))).flatMap(RepairPasses.Slice::blobs).isEmpty();
    }

    @Test
    void findsAShardForWhichTheDiskStandsIn() {
        BlobId id = driver.nextBlob();
        WrittenBlob atHome = StateDriver.blob(id, 10);
        List<WrittenBlob.Place> places = IntStream.range(0, 6)
                .mapToObj(index -> new WrittenBlob.Place(index, StateDriver.disk(index == 0 ? 8 : index + 1), StateDriver.LIFE)).toList();
        driver.put(bucket, "last", "etag",
                driver.body(new WrittenBlob(StateDriver.PG, id, 10, atHome.plainCrc(), atHome.shardCrcs(), places)));

        assertThat(passOver(8)).flatMap(RepairPasses.Slice::blobs).singleElement()
                .satisfies(found -> assertThat(found.blob()).isEqualTo(id));
    }

    @Test
    @DisplayName("The search for a lost blob among many good ones is cut into calls")
    void aLostBlobIsSearchedForInSteps() {
        BlobId lost = driver.nextBlob();
        driver.put(bucket, "lost", "etag", driver.body(StateDriver.blob(lost, 10)));
        for (int index = 0; index < 3; index++) {
            driver.submitWithout(new Mutation.ShardsLost(StateDriver.disk(index + 1), StateDriver.LIFE,
                    List.of(new ShardId(StateDriver.PG, lost, index))));
        }

        RepairsAre first = driver.reading(reader -> RepairList.lost(reader, reader.map(), Optional.empty(), 10, 2));
        RepairsAre rest = driver.reading(reader -> RepairList.lost(reader, reader.map(), RepairPasses.place(first.after()), 10, 2));

        assertThat(first.repairs()).isEmpty();
        assertThat(rest.repairs()).singleElement().satisfies(one -> assertThat(one.blob()).contains(lost));
        assertThat(rest.after()).isEmpty();
    }
}
