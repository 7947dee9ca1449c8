package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Rot;
import io.objectio.common.files.Trees;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.SessionId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each file of a metadata node in turn, of its log, its state in RocksDB and its checkpoints, is damaged in each way: the node refuses to start with
 * a sentence that says what to do, or it ends itself, or it has every acknowledged object and no other. For bin/long-tests.
 */
@Tag("long")
class DamagedFilesTest {
    private static final int BEFORE = 40;
    private static final int ALL = 60;

    @TempDir
    Path directory;

    private enum Damage {
        FLIPPED_IN_THE_MIDDLE {
            @Override
            void on(Path file) throws IOException { flip(file, 0.5); }
        },
        FLIPPED_AT_THE_END {
            @Override
            void on(Path file) throws IOException { flip(file, 0.9); }
        },
        CUT_IN_HALF {
            @Override
            void on(Path file) throws IOException {
                byte[] bytes = Files.readAllBytes(file);
                Files.write(file, java.util.Arrays.copyOf(bytes, bytes.length / 2));
            }
        },
        REMOVED {
            @Override
            void on(Path file) throws IOException { Files.delete(file); }
        };

        abstract void on(Path file) throws IOException;

        static void flip(Path file, double where) throws IOException { Rot.at(file, (long) (Files.size(file) * where)); }
    }

    private record Store(BucketId bucket, SessionId session) {}

    /** What a start came to. */
    private enum Outcome {
        REFUSED, WHOLE, ENDED_ITSELF
    }

    @Test
    @DisplayName("R6, R69: no damage to a single file of a metadata node loses or invents an object unseen")
    void refusesOrHasEverything() throws Exception {
        Path whole = directory.resolve("whole");
        Store store = fill(whole);
        List<Path> files = Trees.files(whole).stream().filter(file -> file.toFile().length() > 0).map(whole::relativize).toList();
        Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        for (Path file : files) {
            for (Damage damage : Damage.values()) {
                Path folder = Trees.copy(whole, directory.resolve("damaged"));
                damage.on(folder.resolve(file));
                Outcome outcome = start(folder, store, file + " " + damage);
                if (outcome == Outcome.ENDED_ITSELF) {
                    // What it found it remembers: it does not end at the same place for ever.
                    outcome = start(folder, store, file + " " + damage + ", again");
                    assertThat(outcome).as(file + " " + damage).isNotEqualTo(Outcome.ENDED_ITSELF);
                }
                outcomes.merge(outcome, 1, Integer::sum);
                Trees.remove(folder);
            }
        }
        System.out.println(files.size() + " files, each damaged in " + Damage.values().length + " ways: " + outcomes);
        assertThat(outcomes).containsKeys(Outcome.REFUSED, Outcome.WHOLE);
    }

    private Store fill(Path folder) throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            SessionId session;
            BucketId bucket;
            try (NodeFixture.Node node = fixture.startAlone(folder)) {
                session = fixture.openSession(node.address());
                bucket = fixture.createBucket(node.address(), session, 1, "photos");
                put(fixture, node, bucket, session, 0, BEFORE);
            }
            // the second start takes a checkpoint of what the first one left
            try (NodeFixture.Node node = fixture.startAlone(folder)) {
                put(fixture, node, bucket, session, BEFORE, ALL);
            }
            return new Store(bucket, session);
        }
    }

    private static void put(NodeFixture fixture, NodeFixture.Node node, BucketId bucket, SessionId session, int from, int to)
            throws Exception {
        for (int i = from; i < to; i++) {
            fixture.submit(node.address(), session, i + 2, NodeFixture.emptyObject(bucket, key(i), session, i + 1));
        }
    }

    private static String key(int number) { return "key-%03d".formatted(number); }

    private static Outcome start(Path folder, Store store, String damage) throws Exception {
        try (NodeFixture fixture = new NodeFixture(); NodeFixture.Node node = fixture.startAlone(folder)) {
            Message listed = fixture.ask(node.address(), new MetaRequest.ListObjects(store.bucket(), "", "", "", 1000));
            if (!fixture.faults.isEmpty()) {
                return Outcome.ENDED_ITSELF;
            }
            assertThat(listed).as(damage).isInstanceOfSatisfying(MetaResponse.ObjectPage.class,
                    page -> assertThat(page.objects()).as(damage).extracting(MetaResponse.ListedObject::key)
                            .containsExactlyElementsOf(IntStream.range(0, ALL).mapToObj(DamagedFilesTest::key).toList()));
            return Outcome.WHOLE;
        } catch (StartRefused refused) {
            assertThat(refused.getMessage()).as(damage).containsAnyOf("--join", "Put ", "put ");
            return Outcome.REFUSED;
        }
    }
}
