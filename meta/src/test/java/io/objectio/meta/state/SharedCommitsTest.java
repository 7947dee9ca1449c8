package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.blob;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.meta.command.Command;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.MutationAnswer.Committed;
import io.objectio.protocol.meta.MutationAnswer.Each;
import io.objectio.protocol.meta.MutationAnswer.Refused;
import io.objectio.protocol.meta.MutationAnswer.ShardsMissing;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Objects that share a blob come into being by one command, and are judged one by one. */
class SharedCommitsTest {
    private static final Condition ABSENT = new Condition(List.of(), List.of("*"));

    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");

    /** Objects of ten bytes under these keys, one after another in the blob. */
    private Mutation.CommitShared shared(WrittenBlob blob, Condition condition, String... keys) {
        List<Mutation.OfBody> owners = new ArrayList<>();
        for (String key : keys) {
            Extent extent = new Extent(0, blob.pg(), blob.blob(), 10L * owners.size(), 10);
            owners.add(StateDriver.commit(bucket, key, "e" + key, new WrittenBody(driver.nextInstance(), List.of(extent), List.of()),
                    condition));
        }
        return new Mutation.CommitShared(blob, owners);
    }

    private List<MutationAnswer> each(Mutation mutation) { return ((Each) driver.submit(mutation)).answers(); }

    private boolean known(WrittenBlob blob) { return driver.reading(reader -> reader.blobKnown(blob.pg(), blob.blob())); }

    private List<Command.GarbageBlob> garbage() { return driver.reading(reader -> reader.garbage(Instant.EPOCH, 1_000)); }

    @Test
    void allOfThemAreThereAndOwnTheBlob() {
        WrittenBlob blob = blob(driver.nextBlob(), 30);
        assertThat(each(shared(blob, ABSENT, "a", "b", "c"))).hasOnlyElementsOfType(Committed.class).hasSize(3);
        for (String key : List.of("a", "b", "c")) {
            MetaResponse.ObjectFound found = (MetaResponse.ObjectFound) driver.lookup(bucket, key);
            assertThat(found.extents()).singleElement().satisfies(extent -> assertThat(extent.blob()).isEqualTo(blob.blob()));
            assertThat(found.blobs()).extracting(MetaResponse.BlobRow::blob).containsExactly(blob.blob());
        }
        assertThat(driver.reading(MetaReader::counts).missing()).containsExactly(3L, 0L, 0L);
        driver.delete(bucket, "a", "b");
        assertThat(garbage()).as("c needs it").isEmpty();
        driver.delete(bucket, "c");
        assertThat(garbage()).hasSize(1);
    }

    @Test
    void oneThatIsRefusedDoesNotConcernTheOthers() {
        driver.put(bucket, "b", 10);
        WrittenBlob blob = blob(driver.nextBlob(), 30);
        List<MutationAnswer> answers = each(shared(blob, ABSENT, "a", "b", "c"));
        assertThat(answers.get(0)).isInstanceOf(Committed.class);
        assertThat(answers.get(1)).isInstanceOfSatisfying(Refused.class,
                refused -> assertThat(refused.error()).isEqualTo(MetaError.PRECONDITION_FAILED));
        assertThat(answers.get(2)).isInstanceOf(Committed.class);
    }

    @Test
    void aBlobThatNobodyGetsHasNoRow() {
        driver.put(bucket, "a", 10);
        Counts before = driver.reading(MetaReader::counts);
        WrittenBlob blob = blob(driver.nextBlob(), 20);
        assertThat(each(shared(blob, ABSENT, "a", "a"))).hasOnlyElementsOfType(Refused.class);
        assertThat(known(blob)).isFalse();
        assertThat(driver.reading(MetaReader::counts)).isEqualTo(before);
    }

    @Test
    void theLastOneOfAKeyStays() {
        WrittenBlob blob = blob(driver.nextBlob(), 20);
        assertThat(each(shared(blob, Condition.NONE, "a", "a"))).hasOnlyElementsOfType(Committed.class);
        MetaResponse.ObjectFound found = (MetaResponse.ObjectFound) driver.lookup(bucket, "a");
        assertThat(found.extents().getFirst().blobOffset()).isEqualTo(10);
    }

    @Test
    void withTooFewShardsNothingChangesForAny() {
        BlobId id = driver.nextBlob();
        WrittenBlob blob = blob(id, 20, 0, 1, 2, 4);
        assertThat(driver.submit(shared(blob, Condition.NONE, "a", "b"))).isInstanceOf(ShardsMissing.class);
        assertThat(known(blob)).isFalse();
        assertThat(driver.lookup(bucket, "a")).isInstanceOf(MetaResponse.Failed.class);
    }

    @Test
    void aRepeatGetsTheSameAnswers() {
        Mutation mutation = shared(blob(driver.nextBlob(), 20), ABSENT, "a", "b");
        MutationAnswer first = driver.submit(driver.session(), 1_000, 0, mutation);
        assertThat(driver.submit(driver.session(), 1_000, 0, mutation)).isEqualTo(first);
        assertThat(((Each) first).answers()).hasOnlyElementsOfType(Committed.class);
    }

    @Test
    void asManyAsMayBeReplaceObjectsWithinTheBoundsOfOneCommand() {
        String[] keys = new String[Mutation.CommitShared.MAX_OWNERS];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = "k" + i;
            driver.put(bucket, keys[i], 10);
        }
        WrittenBlob[] many = new WrittenBlob[60];
        for (int i = 0; i < many.length; i++) {
            many[i] = blob(driver.nextBlob(), 10);
        }
        driver.put(bucket, keys[0], "large", driver.body(many));
        assertThat(each(shared(blob(driver.nextBlob(), 10L * keys.length), Condition.NONE, keys))).hasOnlyElementsOfType(Committed.class);
        driver.finishTasks();
        assertThat(garbage()).hasSize(keys.length + many.length);
    }

    @Test
    void aBlobOfWhichMostAreRefusedIsRewritten() {
        each(shared(blob(driver.nextBlob(), 20), ABSENT, "a", "a"));
        WrittenBlob blob = blob(driver.nextBlob(), 30);
        each(shared(blob, ABSENT, "a", "b", "a"));
        assertThat(driver.<List<MetaResponse.SparseBlob>>reading(reader -> reader.sparse(driver.now().plusSeconds(1), 0, 10)))
                .extracting(sparse -> sparse.row().blob()).containsExactly(blob.blob());
    }
}
