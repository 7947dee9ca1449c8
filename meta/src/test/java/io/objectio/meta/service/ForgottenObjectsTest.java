package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.Extent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the manifests of single blobs make up together. */
class ForgottenObjectsTest {
    private static final BucketId BUCKET = BucketId.of(1, 1);

    private final ForgottenObjects objects = new ForgottenObjects();

    private static Manifest.Owner owner(String key, int instance, int part, long partOffset, long blobOffset, long length, long time,
            long size) {
        return new Manifest.Owner(Optional.of(BUCKET), Optional.of(new ObjectKey(key)), new InstanceId(1, instance), part, partOffset,
                blobOffset,
                length, time, size < 0 ? Optional.empty() : Optional.of(size));
    }

    private void blob(int number, Manifest.Owner... owners) {
        List.of(owners).forEach(owner -> objects.add(onDisks(number, 6), owner, Optional.empty()));
    }

    private static Inventories.Blob onDisks(int number, int shards) {
        return new Inventories.Blob(new PgId(0, 1, 1), new BlobId(SessionId.of(1, 1), number),
                IntStream.range(0, shards).mapToObj(index -> new Inventories.Copy(index, new DiskId(1, index), 10, 0)).toList());
    }

    private List<List<String>> whole(boolean withUploads) {
        return objects.whole(withUploads).stream()
                .map(together -> together.stream().map(
                        found -> (found instanceof ForgottenObjects.Found object ? object.key().text() : "rewritten") + " " + found.size())
                        .sorted().toList())
                .toList();
    }

    private List<String> incomplete() { return objects.incomplete().stream().map(name -> name.key().text()).toList(); }

    @Test
    void blobsInAnyOrderMakeOneObjectAndWhatSharesABlobComesTogether() {
        blob(2, owner("large", 1, 0, 100, 0, 50, 1, 150));
        blob(3, owner("a", 2, 0, 0, 0, 10, 1, 10), owner("b", 3, 0, 0, 10, 20, 1, 20));
        blob(1, owner("large", 1, 0, 0, 0, 100, 1, -1));
        assertThat(whole(false)).containsExactlyInAnyOrder(List.of("large 150"), List.of("a 10", "b 20"));
        assertThat(incomplete()).isEmpty();
    }

    @Test
    void ofBytesThatAreThereTwiceTheBlobWithMoreShardsCounts() {
        Manifest.Owner twice = owner("a", 1, 0, 0, 0, 10, 1, 10);
        blob(1, twice);
        objects.add(onDisks(2, 3), twice, Optional.empty());
        assertThat(objects.whole(false).getFirst().getFirst().runs()).extracting(ForgottenObjects.Run::blob).containsExactly(onDisks(1, 6));
    }

    @Test
    void bytesThatTheRowsKnowComeWithWhatSharesTheirNewBlob() {
        Inventories.Blob old = onDisks(1, 0);
        objects.add(onDisks(2, 6), owner("known", 1, 0, 0, 0, 10, 1, 10), Optional.of(new Extent(0, old.pg(), old.blob(), 70, 10)));
        blob(2, owner("new", 2, 0, 0, 10, 20, 1, 20));
        assertThat(whole(false)).containsExactly(List.of("new 20", "rewritten 10"));
    }

    @Test
    void ofAKeyTheNewestCountsAndWhatLacksBytesIsNone() {
        blob(1, owner("a", 1, 0, 0, 0, 10, 5, 10));
        blob(2, owner("a", 2, 0, 0, 0, 11, 4, 11));
        blob(3, owner("cut", 3, 0, 0, 0, 100, 1, -1));
        blob(4, owner("hole", 4, 0, 100, 0, 50, 1, 150));
        assertThat(whole(true)).containsExactly(List.of("a 10"));
        assertThat(incomplete()).containsExactlyInAnyOrder("cut", "hole");
    }

    @Test
    void partsAreAnObjectOnlyWhereSomebodySaysSoAndNoneIsMissing() {
        blob(1, owner("up", 1, 2, 0, 0, 20, 3, 20));
        blob(2, owner("up", 2, 1, 0, 0, 10, 2, 10), owner("beside", 3, 0, 0, 10, 5, 1, 5));
        blob(3, owner("up", 4, 1, 0, 0, 12, 4, 12));
        blob(4, owner("gap", 5, 2, 0, 0, 10, 1, 10));
        assertThat(whole(false)).containsExactly(List.of("beside 5"));
        assertThat(objects.uploads()).hasSize(1);
        assertThat(whole(true)).containsExactlyInAnyOrder(List.of("beside 5"), List.of("up 32"));
        assertThat(incomplete()).containsExactly("gap");
        assertThat(objects.whole(true).stream().flatMap(List::stream).filter(found -> found.size() == 32).toList()).singleElement()
                .satisfies(found -> assertThat(found.runs()).extracting(ForgottenObjects.Run::offset).containsExactly(0L, 12L));
    }

    @Test
    void aWriteThatWasCutOffHidesNoOlderOne() {
        blob(1, owner("a", 1, 0, 0, 0, 10, 1, 10));
        objects.add(onDisks(2, 3), owner("a", 2, 0, 0, 0, 11, 2, 11), Optional.empty());
        assertThat(whole(false)).containsExactly(List.of("a 10"));
        assertThat(incomplete()).as("it may be acknowledged, and its disks away").containsExactly("a");
    }

    @Test
    void anUploadIsNotCutShortWhereItsLastPartHasARow() {
        blob(1, owner("up", 1, 1, 0, 0, 100, 60_000, 100));
        objects.addKnown(onDisks(2, 6), owner("up", 2, 2, 0, 0, 10, 59_990, 10));
        objects.addKnown(onDisks(4, 6), owner("aborted", 4, 1, 0, 0, 5, 60_000, 5));
        assertThat(whole(true)).containsExactly(List.of("up 110"));
        assertThat(incomplete()).isEmpty();
    }

    @Test
    void anEarlierUploadToTheKeyIsNoPartOfIt() {
        objects.addKnown(onDisks(1, 6), owner("up", 1, 1, 0, 0, 100, 1_000, 100));
        objects.addKnown(onDisks(2, 6), owner("up", 2, 2, 0, 0, 1, 1_000, 1));
        blob(3, owner("up", 3, 1, 0, 0, 50, 60_000, 50));
        assertThat(whole(true)).containsExactly(List.of("up 50"));
    }

    @ParameterizedTest
    @CsvSource({"70000, 70000", "1000, 59990"})
    void partsOfTwoUploadsAreNotJoined(long first, long last) {
        blob(1, owner("up", 1, 1, 0, 0, 100, 60_000, 100));
        objects.addKnown(onDisks(2, 6), owner("up", 2, 1, 0, 0, 100, first, 100));
        objects.addKnown(onDisks(3, 6), owner("up", 3, 2, 0, 0, 10, last, 10));
        assertThat(whole(true)).isEmpty();
        assertThat(incomplete()).containsExactly("up");
    }

    @Test
    void aShorterUploadGetsNoPartOfTheOneBeforeIt() {
        for (int part = 1; part <= 3; part++) {
            blob(part, owner("up", part, part, 0, 0, 100, 60_000 + part, 100));
        }
        blob(4, owner("up", 4, 1, 0, 0, 10, 70_000, 10));
        blob(5, owner("up", 5, 2, 0, 0, 10, 75_000, 10));
        assertThat(whole(true)).isEmpty();
        assertThat(incomplete()).containsExactly("up");
        blob(6, owner("up", 6, 3, 0, 0, 10, 80_000, 10));
        assertThat(whole(true)).containsExactly(List.of("up 30"));
    }

    @Test
    void aFirstPartThatWasSentAgainIsNotTheObject() {
        objects.addKnown(onDisks(1, 6), owner("up", 1, 2, 0, 0, 100, 60_000, 100));
        blob(2, owner("up", 2, 1, 0, 0, 100, 70_000, 100));
        assertThat(whole(true)).isEmpty();
        assertThat(incomplete()).containsExactly("up");
    }
}
