package io.objectio.meta.state;

import static io.objectio.meta.state.ObjectCommitTest.assertRefused;
import static io.objectio.meta.state.StateDriver.blob;
import static io.objectio.meta.state.StateDriver.head;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BucketId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.protocol.meta.Checksum;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse.ObjectFound;
import io.objectio.protocol.meta.MetaResponse.ObjectPart;
import io.objectio.protocol.meta.MetaResponse.ObjectParts;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.CopySource;
import io.objectio.protocol.meta.Mutation.PartRef;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.MutationAnswer.Committed;
import io.objectio.protocol.meta.MutationAnswer.Done;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Copies share the source's bytes, and no order of deletions takes bytes away that somebody still names. Row D19. */
class CopyTest {
    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("films");
    private final BucketId other = driver.createBucket("archive");

    @Test
    @DisplayName("D19: copy A to B, delete A: B is readable, and only the last deletion makes garbage")
    void aCopyOutlivesItsSource() {
        driver.put(bucket, "a", 100);
        List<Extent> extents = extents(bucket, "a");

        assertThat(copy("a", "b")).isEqualTo(new Committed("null", "copied", StateDriver.START));
        driver.delete(bucket, "a");

        assertThat(garbage()).isZero();
        assertThat(extents(bucket, "b")).isEqualTo(extents).isNotEmpty();
        driver.delete(bucket, "b");
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aSourceOutlivesItsCopiesInAnyOrder() {
        driver.put(bucket, "a", 100);
        List<Extent> extents = extents(bucket, "a");
        copy("a", "b");
        copy("b", "c");
        driver.delete(bucket, "b");
        assertThat(extents(bucket, "c")).isEqualTo(extents);
        driver.delete(bucket, "c");
        assertThat(garbage()).isZero();
        assertThat(extents(bucket, "a")).isEqualTo(extents);
        driver.put(bucket, "a", 5);
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aKeyCopiedOntoItselfKeepsItsBytes() {
        driver.put(bucket, "a", 100);
        List<Extent> extents = extents(bucket, "a");
        for (int i = 0; i < 3; i++) {
            assertThat(copy("a", "a")).isInstanceOf(Committed.class);
        }
        assertThat(garbage()).isZero();
        assertThat(extents(bucket, "a")).isEqualTo(extents);
        assertThat(found(bucket, "a").version().head().etag()).isEqualTo("copied");
        driver.delete(bucket, "a");
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void copyingTwiceToTheSameKeyCountsOnce() {
        driver.put(bucket, "a", 100);
        copy("a", "b");
        copy("a", "b");
        driver.delete(bucket, "b");
        assertThat(garbage()).isZero();
        driver.delete(bucket, "a");
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aCopyReplacesWhatWasThereAndCountsInItsBucket() {
        driver.put(bucket, "a", 100);
        driver.put(other, "b", 7);
        CopySource source = source(bucket, "a");
        assertThat(driver.submit(new Mutation.CopyObject(source, other, new ObjectKey("b"), head(100, "copied"), Condition.NONE)))
                .isInstanceOf(Committed.class);
        Counts counts = driver.reading(MetaReader::counts);
        assertThat(counts.garbage()).isEqualTo(1);
        assertThat(counts.objects()).isEqualTo(2);
        assertThat(counts.bytes()).isEqualTo(200);
        driver.delete(bucket, "a");
        assertThat(driver.submit(new Mutation.DeleteBucket(bucket, "films"))).isEqualTo(new Done());
        driver.finishTasks();
        assertThat(found(other, "b").extents()).hasSize(1);
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aSourceThatWasReplacedOrDeletedSinceTheLookupIsRefused() {
        driver.put(bucket, "a", 100);
        CopySource seen = source(bucket, "a");
        driver.put(bucket, "a", 100);
        assertRefused(driver.submit(new Mutation.CopyObject(seen, bucket, new ObjectKey("b"), head(100, "copied"), Condition.NONE)),
                MetaError.SOURCE_CHANGED);
        CopySource again = source(bucket, "a");
        driver.delete(bucket, "a");
        assertRefused(driver.submit(new Mutation.CopyObject(again, bucket, new ObjectKey("b"), head(100, "copied"), Condition.NONE)),
                MetaError.SOURCE_CHANGED);
        driver.submit(new Mutation.DeleteBucket(bucket, "films"));
        assertRefused(driver.submit(new Mutation.CopyObject(again, other, new ObjectKey("b"), head(100, "copied"), Condition.NONE)),
                MetaError.SOURCE_CHANGED);
        assertThat(garbage()).isEqualTo(2);
    }

    @Test
    void aCopyIsJudgedByItsConditionAndItsSize() {
        driver.put(bucket, "a", 100);
        driver.put(bucket, "b", 100);
        Condition absent = new Condition(List.of(), List.of("*"));
        assertRefused(driver.submit(new Mutation.CopyObject(source(bucket, "a"), bucket, new ObjectKey("b"), head(100, "copied"), absent)),
                MetaError.PRECONDITION_FAILED);
        assertRefused(
                driver.submit(new Mutation.CopyObject(source(bucket, "a"), bucket, new ObjectKey("c"), head(99, "copied"), Condition.NONE)),
                MetaError.BAD_REQUEST);
        driver.delete(bucket, "a");
        // neither has left a reference behind
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aMultipartObjectIsSharedAsAWhole() {
        WrittenBody one = driver.body(100);
        WrittenBody two = driver.body(50);
        upload("movie", one, two);
        copy("movie", "b");
        driver.delete(bucket, "movie");
        driver.finishTasks();
        assertThat(garbage()).isZero();
        assertThat(extents(bucket, "b")).extracting(Extent::offset).containsExactly(0L, 100L);
        driver.delete(bucket, "b");
        driver.finishTasks();
        assertThat(garbage()).isEqualTo(2);
    }

    @Test
    void theBordersAndChecksumsOfPartsAreKept() {
        upload("movie", driver.body(100), driver.body(50), driver.body(7));
        InstanceId instance = found(bucket, "movie").version().instance();
        Optional<Checksum> checksum = Optional.of(CHECKSUM);
        assertThat(driver.ask(new MetaRequest.GetParts(instance, 0, 2))).isEqualTo(
                new ObjectParts(List.of(new ObjectPart(1, 0, 100, checksum), new ObjectPart(2, 100, 50, checksum)), true));
        assertThat(driver.ask(new MetaRequest.GetParts(instance, 2, 2)))
                .isEqualTo(new ObjectParts(List.of(new ObjectPart(3, 150, 7, checksum)), false));
        driver.put(bucket, "a", 100);
        assertThat(driver.ask(new MetaRequest.GetParts(found(bucket, "a").version().instance(), 0, 10)))
                .isEqualTo(new ObjectParts(List.of(), false));
    }

    /** A row that a build without checksums wrote is still read. */
    @Test
    void readsLayoutRowsOfTheFirstVersion() {
        InstanceId instance = new InstanceId(1, 2);
        byte[] first = RowFields.writer(1).list(List.of(instance), (field, id) -> {
            field.u16(7).i64(100);
            io.objectio.protocol.wire.Fields.putInstance(field, id);
        }).toArray();
        assertThat(LayoutRow.of(first)).isEqualTo(new LayoutRow(List.of(new LayoutRow.Part(7, 100, instance, Optional.empty()))));
    }

    @Test
    void aPartCopiedFromARangeOwnsItsPieceOfTheBlob() {
        driver.put(bucket, "a", "e", driver.body(blob(driver.nextBlob(), 100), blob(driver.nextBlob(), 100)));
        List<Extent> source = extents(bucket, "a");
        create("u");
        InstanceId instance = driver.nextInstance();
        Mutation part = copyPart("u", 1, instance, "a", 90, 149);
        assertThat(driver.submit(part)).isInstanceOf(Committed.class);
        driver.delete(bucket, "a");
        assertThat(garbage()).isZero();
        // asked again after a lost answer: the source need not be there any more
        assertThat(driver.submit(part)).isInstanceOf(Committed.class);
        complete("u", new PartRef(1, instance, 60));

        assertThat(extents(bucket, "movie")).containsExactly(
                new Extent(0, source.get(0).pg(), source.get(0).blob(), 90, 10),
                new Extent(10, source.get(1).pg(), source.get(1).blob(), 0, 50));
        driver.delete(bucket, "movie");
        driver.finishTasks();
        assertThat(garbage()).isEqualTo(2);
        assertThat(driver.reading(MetaReader::counts).missing()).containsExactly(0L, 0L, 0L);
    }

    @Test
    void anAbortedCopyOfARangeLeavesTheSourceAlone() {
        driver.put(bucket, "a", 100);
        create("u");
        driver.submit(copyPart("u", 1, driver.nextInstance(), "a", 0, 99));
        driver.submit(copyPart("u", 1, driver.nextInstance(), "a", 10, 19));
        driver.submit(new Mutation.AbortUpload(bucket, new ObjectKey("movie"), "u"));
        driver.finishTasks();
        assertThat(garbage()).isZero();
        assertThat(found(bucket, "a").extents()).hasSize(1);
        driver.delete(bucket, "a");
        assertThat(garbage()).isEqualTo(1);
    }

    @Test
    void aRangeOfASourceThatChangedIsRefused() {
        driver.put(bucket, "a", 100);
        create("u");
        Mutation part = copyPart("u", 1, driver.nextInstance(), "a", 0, 99);
        driver.put(bucket, "a", 100);
        assertRefused(driver.submit(part), MetaError.SOURCE_CHANGED);
        assertRefused(driver.submit(copyPart("u", 1, driver.nextInstance(), "a", 0, 100)), MetaError.BAD_REQUEST);
        assertRefused(driver.submit(copyPart("gone", 1, driver.nextInstance(), "a", 0, 99)), MetaError.NO_SUCH_UPLOAD);
        assertRefused(driver.submit(copyPart("u", 10_001, driver.nextInstance(), "a", 0, 99)), MetaError.BAD_REQUEST);
    }

    /** Otherwise the two extents would share one row of ownership, and letting one go would free bytes that the other names. */
    @Test
    void aRangeThatHoldsTheSameBytesTwiceIsNotShared() {
        driver.put(bucket, "a", 100);
        create("u");
        InstanceId one = driver.nextInstance();
        InstanceId two = driver.nextInstance();
        driver.submit(copyPart("u", 1, one, "a", 0, 99));
        driver.submit(copyPart("u", 2, two, "a", 0, 99));
        complete("u", new PartRef(1, one, 100), new PartRef(2, two, 100));
        create("v");
        assertRefused(driver.submit(copyPart("v", 1, driver.nextInstance(), "movie", 0, 199)), MetaError.NOT_SHAREABLE);
        assertThat(driver.submit(copyPart("v", 1, driver.nextInstance(), "movie", 50, 149))).isInstanceOf(Committed.class);
        Extent extent = extents(bucket, "a").getFirst();
        WrittenBody twice = new WrittenBody(driver.nextInstance(),
                List.of(extent, new Extent(100, extent.pg(), extent.blob(), 0, 100)), List.of());
        assertRefused(driver.put(bucket, "twice", "e", twice), MetaError.BAD_REQUEST);
    }

    @Test
    void theLargestRangeThatIsSharedFitsInACommand() {
        WrittenBlob[] blobs = IntStream.range(0, 80).mapToObj(_ -> blob(driver.nextBlob(), 100)).toArray(WrittenBlob[]::new);
        driver.put(bucket, "a", "e", driver.body(blobs));
        create("u");
        long most = Mutation.CopyPart.MAX_EXTENTS * 100L;
        List<InstanceId> instances = new ArrayList<>();
        // the first spells the owners out, the others find as many as there may be
        for (int i = 0; i < CopyCatalog.MAX_OWNER_ROWS - 1; i++) {
            instances.add(driver.nextInstance());
            assertThat(driver.submit(copyPart("u", i + 1, instances.getLast(), "a", 0, most - 1))).isInstanceOf(Committed.class);
        }
        assertRefused(driver.submit(copyPart("u", 1_000, driver.nextInstance(), "a", 0, 9)), MetaError.NOT_SHAREABLE);
        assertRefused(driver.submit(copyPart("u", 1_000, driver.nextInstance(), "a", 4_000, 4_000 + most)), MetaError.NOT_SHAREABLE);
        assertThat(driver.delete(bucket, "a")).isEqualTo(new Done());
        assertThat(garbage()).isEqualTo(80 - Mutation.CopyPart.MAX_EXTENTS);
        driver.submit(new Mutation.AbortUpload(bucket, new ObjectKey("movie"), "u"));
        driver.finishTasks();
        assertThat(garbage()).isEqualTo(80);
    }

    @Test
    void theLargestUploadReplacesALargeObjectThatWasShared() {
        WrittenBlob[] blobs = IntStream.range(0, 80).mapToObj(_ -> blob(driver.nextBlob(), 100)).toArray(WrittenBlob[]::new);
        driver.put(bucket, "movie", "e", driver.body(blobs));
        create("copy");
        for (int i = 0; i < 4; i++) {
            assertThat(driver.submit(copyPart("copy", i + 1, driver.nextInstance(), "movie", i * 2_000L, i * 2_000L + 1_999)))
                    .isInstanceOf(Committed.class);
        }
        driver.submit(new Mutation.AbortUpload(bucket, new ObjectKey("movie"), "copy"));
        driver.finishTasks();
        create("u");
        PartRef[] parts = new PartRef[10_000];
        for (int number = 1; number <= parts.length; number++) {
            WrittenBody body = driver.body(1);
            driver.submit(new Mutation.CommitPart(bucket, new ObjectKey("movie"), "u", number, 1, "p", Optional.empty(), body));
            parts[number - 1] = new PartRef(number, body.instance(), 1);
        }

        complete("u", parts);

        driver.finishTasks();
        assertThat(garbage()).isEqualTo(80);
    }

    private static final Checksum CHECKSUM = new Checksum(Checksum.Algorithm.CRC32, Checksum.Type.FULL_OBJECT, "AAAAAA==");

    private MutationAnswer copy(String from, String to) {
        long size = found(bucket, from).version().head().size();
        return driver.submit(
                new Mutation.CopyObject(source(bucket, from), bucket, new ObjectKey(to), head(size, "copied"), Condition.NONE));
    }

    private Mutation copyPart(String upload, int part, InstanceId instance, String from, long first, long last) {
        return new Mutation.CopyPart(source(bucket, from), first, last, bucket, new ObjectKey("movie"), upload, part, instance, "p" + part,
                Optional.empty());
    }

    private CopySource source(BucketId of, String key) {
        return new CopySource(of, new ObjectKey(key), found(of, key).version().instance());
    }

    private void upload(String key, WrittenBody... bodies) {
        ObjectKey objectKey = new ObjectKey(key);
        driver.submit(new Mutation.CreateUpload(bucket, objectKey, "u", StateDriver.ACCOUNT, head(0, "")));
        List<PartRef> parts = new ArrayList<>();
        for (WrittenBody body : bodies) {
            driver.submit(new Mutation.CommitPart(bucket, objectKey, "u", parts.size() + 1, StateDriver.size(body), "p",
                    Optional.of(CHECKSUM), body));
            parts.add(new PartRef(parts.size() + 1, body.instance(), StateDriver.size(body)));
        }
        complete("u", parts.toArray(PartRef[]::new));
    }

    private void create(String id) {
        assertThat(driver.submit(new Mutation.CreateUpload(bucket, new ObjectKey("movie"), id, StateDriver.ACCOUNT, head(0, ""))))
                .isEqualTo(new Done());
    }

    private void complete(String id, PartRef... parts) {
        long size = Stream.of(parts).mapToLong(PartRef::size).sum();
        assertThat(driver.submit(new Mutation.CompleteUpload(bucket, new ObjectKey("movie"), id, driver.nextInstance(), List.of(parts),
                head(size, "e"), Condition.NONE))).isInstanceOf(Committed.class);
        driver.finishTasks();
    }

    private ObjectFound found(BucketId of, String key) { return (ObjectFound) driver.lookup(of, key); }

    private List<Extent> extents(BucketId of, String key) { return found(of, key).extents(); }

    private long garbage() { return driver.reading(MetaReader::counts).garbage(); }
}
