package io.objectio.meta.state;

import static io.objectio.meta.state.StateDriver.PG;
import static io.objectio.meta.state.StateDriver.blob;
import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.CommandLimits;
import io.objectio.meta.command.LogCommand;
import io.objectio.meta.command.LogEntryCodec;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.Mutation.CommitObject;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Objects whose commits were lost with the end of the log are taken in again from what the disks know; nothing else is. */
class ForgottenTest {
    private final StateDriver driver = new StateDriver();
    private final BucketId bucket = driver.createBucket("photos");

    private boolean mayBeForgotten(BlobId blob) {
        boolean may = driver.reading(reader -> reader.mayBeForgotten(PG, blob));
        return may;
    }

    private void loseTheEndOfTheLog() { driver.lead(new Command.BeginGeneration(1)); }

    private CommitObject object(String key, WrittenBlob blob, long offset, long length, Condition condition) {
        return new CommitObject(bucket, new io.objectio.common.id.ObjectKey(key), StateDriver.head(length, key),
                new WrittenBody(driver.nextInstance(), List.of(new Extent(0, PG, blob.blob(), offset, length)), List.of(blob)), condition);
    }

    @Test
    void onlyBlobsOfSessionsThatWereOpenOrCameAfterwardsMayBeForgotten() {
        BlobId ofAnEndedSession = driver.nextBlob();
        driver.renewSession();
        BlobId uncommitted = driver.nextBlob();
        assertThat(mayBeForgotten(uncommitted)).as("nothing was lost").isFalse();
        driver.lead(new Command.BeginGeneration(1));
        assertThat(mayBeForgotten(uncommitted)).as("at once, though its gateway runs on").isTrue();
        assertThat(mayBeForgotten(ofAnEndedSession)).isFalse();
        assertThat(mayBeForgotten(new BlobId(driver.session().next(), 7))).as("a session that nothing is known of").isTrue();
        assertThat(mayBeForgotten(new BlobId(SessionId.of(2, 9), 7))).as("written since").isFalse();
    }

    @Test
    void objectsThatShareABlobComeTogetherAndOneThatWasReplacedDoesNot() {
        driver.put(bucket, "b", 10);
        WrittenBlob shared = blob(driver.nextBlob(), 40);
        List<CommitObject> objects = List.of(object("a", shared, 0, 10, Condition.NONE),
                object("b", shared, 10, 10, new Condition(List.of(), List.of("*"))), object("c", shared, 20, 20, Condition.NONE));
        loseTheEndOfTheLog();

        MutationAnswer answer = driver.lead(new Command.AdoptObjects(List.of(), List.copyOf(objects)));

        assertThat(answer).isInstanceOfSatisfying(MutationAnswer.Each.class, each -> {
            assertThat(each.answers().get(0)).isInstanceOf(MutationAnswer.Committed.class);
            assertThat(each.answers().get(1)).isInstanceOfSatisfying(MutationAnswer.Refused.class,
                    refused -> assertThat(refused.error()).isEqualTo(MetaError.PRECONDITION_FAILED));
            assertThat(each.answers().get(2)).isInstanceOf(MutationAnswer.Committed.class);
        });
        assertThat(driver.lookup(bucket, "c")).isInstanceOf(MetaResponse.ObjectFound.class);
        assertThat(mayBeForgotten(shared.blob())).isFalse();
    }

    @Test
    void whatCanBeReadIsTakenInAndLeftToRepair() {
        List<Mutation.OfBody> objects = List.of(object("four", blob(driver.nextBlob(), 10, 0, 1, 2, 3), 0, 10, Condition.NONE),
                object("three", blob(driver.nextBlob(), 10, 0, 1, 2), 0, 10, Condition.NONE));
        loseTheEndOfTheLog();

        driver.lead(new Command.AdoptObjects(List.of(), objects));

        assertThat(driver.lookup(bucket, "four")).isInstanceOf(MetaResponse.ObjectFound.class);
        assertThat(driver.reading(MetaReader::counts).missing()).containsExactly(0L, 0L, 1L);
    }

    @Test
    void aVersionHasTheTimeWhenItWasWritten() {
        CommitObject object = object("a", blob(driver.nextBlob(), 10), 0, 10, Condition.NONE);
        loseTheEndOfTheLog();

        driver.lead(new Command.AdoptObjects(List.of(), List.of(object), List.of(StateDriver.START.minusSeconds(60))));

        assertThat(((MetaResponse.ObjectFound) driver.lookup(bucket, "a")).version().modified())
                .isEqualTo(StateDriver.START.minusSeconds(60));
    }

    @Test
    void anUploadOfThousandsOfPartsIsTakenIn() {
        WrittenBody body = driver.body(Stream.generate(() -> blob(driver.nextBlob(), 8)).limit(2_500).toArray(WrittenBlob[]::new));
        CommitObject object = new CommitObject(bucket, new io.objectio.common.id.ObjectKey("a"), StateDriver.head(20_000, "a"), body,
                Condition.NONE);
        loseTheEndOfTheLog();
        Command adopt = new Command.AdoptObjects(List.of(), List.of(object));

        driver.lead(adopt);

        assertThat(driver.lookup(bucket, "a")).isInstanceOf(MetaResponse.ObjectFound.class);
        assertThat(LogEntryCodec.size(LogCommand.of(StateDriver.START, adopt))).isLessThan(CommandLimits.MAX_BYTES);
    }

    @Test
    void onceRemovalGoesOnNothingIsTakenIn() {
        CommitObject object = object("a", blob(driver.nextBlob(), 40), 0, 40, Condition.NONE);
        loseTheEndOfTheLog();
        driver.lead(new Command.ResumeRemoval(2));
        assertThat(driver.lead(new Command.AdoptObjects(List.of(), List.of(object)))).isInstanceOf(MutationAnswer.Refused.class);
        assertThat(driver.lookup(bucket, "a")).isNotInstanceOf(MetaResponse.ObjectFound.class);
    }

    @Test
    void anySessionOfAGenerationThatWasNeverSeenHereMayBeForgotten() {
        driver.renewSession();
        IntStream.rangeClosed(1, 3).forEach(ended -> driver.lead(new Command.BeginGeneration(ended)));
        assertThat(mayBeForgotten(new BlobId(SessionId.of(2, 1), 7))).isTrue();
        assertThat(mayBeForgotten(new BlobId(SessionId.of(3, 1), 7))).isTrue();
    }
}
