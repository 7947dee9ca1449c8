package io.objectio.gateway.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.codec.CodecException;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ShardId;
import io.objectio.gateway.write.WriteUnavailableException;
import io.objectio.protocol.manifest.Manifest;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Small objects that are written at the same time. No disk answers until all are there, so that the first is on its way as the others come. */
class SharedBlobsTest {
    private static final MutationAnswer COMMITTED = new MutationAnswer.Committed("null", "e", Instant.EPOCH);

    private DataPath path;
    private volatile Map<String, String> headers = Map.of();

    /** One PUT on a thread of its own. */
    private final class Put {
        private final byte[] bytes;
        private final Thread thread;
        private volatile @Nullable InstanceId instance;
        private volatile @Nullable MutationAnswer answer;
        private volatile @Nullable Exception failure;

        Put(int number, int size) {
            this.bytes = DataPath.bytes(size, number);
            this.thread = Thread.ofPlatform().start(() -> {
                try {
                    answer = path.writer.write(DataPath.body(bytes), size, written -> {
                        instance = written.instance();
                        return DataPath.commit(written, DataPath.head(size, headers));
                    });
                } catch (Exception e) {
                    failure = e;
                }
            });
        }

        /** As it was committed. */
        WrittenBody body() {
            return path.meta.submitted().stream().filter(Mutation.CommitObject.class::isInstance).map(Mutation.CommitObject.class::cast)
                    .map(Mutation.CommitObject::body).filter(body -> body.instance().equals(instance)).findFirst().orElseThrow();
        }

        BlobId blob() { return body().extents().getFirst().blob(); }

        byte[] read() throws Exception { return path.get(path.found(body(), bytes.length), 0, bytes.length - 1); }
    }

    @BeforeEach
    void open() throws CodecException { path = new DataPath(6, 1, DataPath.SMALL_CELLS); }

    /** The thread of a shared blob settles it after its objects were answered. */
    @AfterEach
    void nothingIsLeftBehind() {
        await().untilAsserted(() -> {
            assertThat(path.memory.inUse()).as("stripes in use").isZero();
            assertThat(path.meta.openBlobs()).as("blobs not settled").isZero();
        });
        path.close();
    }

    private List<Put> putAtOnce(int... sizes) throws InterruptedException {
        path.osds.forEach((disk, osd) -> osd.hold(disk));
        List<Put> puts = new ArrayList<>();
        for (int size : sizes) {
            puts.add(new Put(puts.size(), size));
            await().until(() -> !path.osd(1).seen().isEmpty());
        }
        await().until(() -> puts.stream().allMatch(put -> put.thread.getState() == Thread.State.WAITING));
        path.osds.forEach((disk, osd) -> osd.letGo(disk));
        for (Put put : puts) {
            put.thread.join();
        }
        return puts;
    }

    @Test
    void shareOneBlobAndAreReadByThemselves() throws Exception {
        List<Put> puts = putAtOnce(4096, 4096, 4096, 4096, 1, 65_536, 4096, 4096, 3000, 4096);
        Set<BlobId> shared = new HashSet<>();
        for (Put put : puts) {
            assertThat(put.failure).isNull();
            assertThat(put.answer).isEqualTo(COMMITTED);
            assertThat(put.read()).isEqualTo(put.bytes);
            shared.add(put.blob());
        }
        assertThat(shared).as("one that went alone, and one for all others").hasSize(2);
    }

    @Test
    @DisplayName("Clients that were answered together share the next blob: the first one back does not go alone")
    void thoseWhoWereAnsweredTogetherWaitForEachOther() throws Exception {
        putAtOnce(10, 10, 10, 10);
        List<Put> next = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int before = i;
            await().until(() -> next.stream().filter(put -> put.thread.getState() == Thread.State.WAITING).count() == before);
            next.add(new Put(i, 4096));
        }
        for (Put put : next) {
            put.thread.join();
            assertThat(put.read()).isEqualTo(put.bytes);
        }
        assertThat(next.stream().map(Put::blob).distinct()).hasSize(1);
    }

    @Test
    void thoseWithLongHeadersDoNotAllFitIntoOneCommit() throws Exception {
        headers = Map.of("content-type", "x".repeat(60 << 10));
        List<Put> puts = putAtOnce(10, 10, 10, 10);
        assertThat(puts.stream().map(Put::blob).distinct()).as("one that went alone, two together, and the last").hasSize(3);
    }

    @Test
    void theManifestNamesThemAll() throws Exception {
        List<Put> puts = putAtOnce(10, 4096, 100, 65_536);
        WrittenBlob blob = puts.getLast().body().blobs().getFirst();
        Manifest manifest = Manifest.decode(path.disk(1).stored().get(new ShardId(blob.pg(), blob.blob(), 0)).manifest());
        List<InstanceId> instances = puts.stream().skip(1).map(put -> put.body().instance()).toList();
        assertThat(manifest.owners()).extracting(Manifest.Owner::instance).containsExactlyInAnyOrderElementsOf(instances);
        for (Put put : puts.subList(1, 4)) {
            WrittenBody body = put.body();
            assertThat(manifest.owners()).filteredOn(owner -> owner.instance().equals(body.instance())).singleElement()
                    .satisfies(owner -> {
                        assertThat(owner.blobOffset()).isEqualTo(body.extents().getFirst().blobOffset());
                        assertThat(owner.length()).isEqualTo(put.bytes.length);
                        assertThat(owner.size()).contains((long) put.bytes.length);
                    });
        }
    }

    @Test
    void oneThatIsRefusedOrMissesShardsDoesNotConcernTheOthers() throws Exception {
        AtomicBoolean missed = new AtomicBoolean();
        path.meta.answers(mutation -> Optional.of(switch (mutation) {
            case Mutation.CommitObject commit when commit.head().size() == 11 ->
                new MutationAnswer.Refused(MetaError.PRECONDITION_FAILED, "as the test says");
            case Mutation.CommitObject commit when commit.head().size() == 12 && missed.compareAndSet(false, true) ->
                new MutationAnswer.ShardsMissing(
                        List.of(new ShardId(commit.body().blobs().getFirst().pg(), commit.body().blobs().getFirst().blob(), 3)));
            case Mutation.CommitObject _ -> COMMITTED;
            default -> new MutationAnswer.Done();
        }));
        List<Put> puts = putAtOnce(10, 11, 12, 13, 14);
        assertThat(puts).extracting(put -> put.answer instanceof MutationAnswer.Committed).containsExactly(true, false, true, true, true);
        assertThat(missed).isTrue();
        assertThat(path.meta.submitted()).as("the blob has owners").noneMatch(mutation -> mutation instanceof Mutation.GiveUpBlobs);
    }

    @Test
    void allAreToldWhenTheirBlobCannotBeWritten() throws Exception {
        path.disk(3).refuseWrites(OsdResponse.Reason.DISK_FAILED);
        path.disk(4).refuseWrites(OsdResponse.Reason.DISK_FAILED);
        List<Put> puts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            puts.add(new Put(i, 4096));
        }
        for (Put put : puts) {
            put.thread.join();
            assertThat(put.answer).isNull();
            assertThat(put.failure).isInstanceOf(WriteUnavailableException.class);
        }
    }
}
