package io.objectio.osd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.ShardId;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.disk.FailureLimits;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A disk that seeks removes some dozen files in a second, and a bucket may have millions. */
class ShardDeletesTest extends FaultyStoreFixture {
    private static final List<ShardId> DOOMED = List.of(Shards.id(1), Shards.id(2), Shards.id(3));

    private final DiskLayout layout = new DiskLayout(root);
    private final CompletableFuture<Void> unlinksEnd = new CompletableFuture<>();
    private final AtomicInteger unlinksBegun = new AtomicInteger();
    private DiskStore store;
    private CompletableFuture<List<DeleteResult>> deletion;

    private Object withSlowUnlinks(Object unused, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("unlink") && ((Path) arguments[0]).startsWith(layout.large())) {
            unlinksBegun.incrementAndGet();
            unlinksEnd.join();
        }
        try {
            return method.invoke(disk, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @BeforeEach
    void beginToDelete() throws Exception {
        store = open((DiskIo) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{DiskIo.class}, this::withSlowUnlinks),
                indexes);
        for (int number = 1; number <= DOOMED.size(); number++) {
            assertThat(get(putLarge(store, number))).isInstanceOf(WriteResult.Stored.class);
        }
        deletion = store.delete(DOOMED);
        await().until(() -> unlinksBegun.get() > 0);
    }

    @AfterEach
    void close() {
        unlinksEnd.complete(null);
        store.close();
    }

    @Test
    @DisplayName("D7: uploads do not wait for the files of deleted shards to go; who deletes does")
    void uploadsPassThem() throws Exception {
        assertThat(get(putLarge(store, 9))).isInstanceOf(WriteResult.Stored.class);
        assertThat(unlinksBegun).hasValue(1);
        assertThat(deletion).isNotDone();

        unlinksEnd.complete(null);

        assertThat(get(deletion)).hasOnlyElementsOfType(DeleteResult.Deleted.class);
        assertThat(DOOMED).allSatisfy(shard -> assertThat(disk.list(layout.largeDirectory(shard))).isEmpty());
    }

    @Test
    void shardThatIsStoredAgainMeanwhileKeepsItsFile() throws Exception {
        assertThat(get(putLarge(store, 3))).isInstanceOf(WriteResult.Stored.class);

        unlinksEnd.complete(null);

        assertThat(get(deletion)).hasSize(3);
        assertThat(verify(store, 3)).isInstanceOf(ShardVerification.Intact.class);
    }

    @Test
    void unlinkThatHangsFailsTheDiskAndTheDeletionIsAnswered() throws Exception {
        nanos.addAndGet(FailureLimits.DEFAULT.ioDeadline().toNanos());
        store.tick();

        assertThat(get(deletion)).hasOnlyElementsOfType(DeleteResult.Deleted.class);
        assertThat(store.stats().state()).isEqualTo(DiskState.FAILED);
    }
}
