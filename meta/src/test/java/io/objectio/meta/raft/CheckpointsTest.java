package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Rot;
import io.objectio.common.time.ManualTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a state whose large files are links, as RocksDB makes them. */
class CheckpointsTest {
    @TempDir
    Path directory;

    private long index;

    /** Links every file of the folder. */
    private final ReplicatedState<Long> linking = new ReplicatedState<>() {
        @Override
        public LogPosition applied() { return new LogPosition(1, index); }

        @Override
        public List<List<Long>> apply(List<LogEntry> entries) { return List.of(); }

        @Override
        public Optional<byte[]> configuration() { return Optional.empty(); }

        @Override
        public List<byte[]> commandsAfterLoss(int generation) { return List.of(); }

        @Override
        public void flush() {}

        @Override
        public void checkpoint(Path target) throws IOException {
            Files.createDirectory(target);
            for (Path file : StableFiles.list(directory.resolve("state"))) {
                Files.createLink(target.resolve(file.getFileName()), file);
            }
        }

        @Override
        public void close() {}
    };

    private Path write(String name, String content) throws IOException {
        Path state = Files.createDirectories(directory.resolve("state"));
        return Files.write(state.resolve(name), content.getBytes(StandardCharsets.UTF_8));
    }

    private Checkpoints checkpoints() { return new Checkpoints(directory.resolve("snapshots"), directory.resolve("scratch")); }

    @Test
    void linkedFileIsNotReadAgainSoThatLaterDamageIsFoundAndNotCertified() throws IOException {
        Path sst = write("000007.sst", "rows of the state");
        write("CURRENT", "MANIFEST-1");
        index = 10;
        assertThat(Checkpoints.problem(checkpoints().take(linking))).isEmpty();

        Files.writeString(sst, "rows of the stata");
        index = 20;
        Checkpoints.Checkpoint later = checkpoints().take(linking);
        assertThat(Checkpoints.problem(later)).hasValueSatisfying(problem -> assertThat(problem).contains("000007.sst"));
    }

    @Test
    void changedAndReplacedFilesAreReadAgain() throws IOException {
        Path sst = write("000007.sst", "rows of the state");
        write("CURRENT", "MANIFEST-1");
        index = 10;
        checkpoints().take(linking);

        Files.delete(sst);
        write("000007.sst", "other rows altogether");
        Files.delete(directory.resolve("state/CURRENT"));
        write("CURRENT", "MANIFEST-2");
        write("000008.sst", "more rows");
        index = 20;
        assertThat(Checkpoints.problem(checkpoints().take(linking))).isEmpty();
    }

    @Test
    void theScrubReadsEachTableOnceADayAndTellsForAsLongAsItIsDamaged() throws IOException {
        Path sst = write("000007.sst", "rows of the state");
        checkpoints().take(linking);
        ManualTime time = new ManualTime();
        StateScrub scrub = new StateScrub(checkpoints(), time);
        scrub.step();
        Rot.at(sst, 0);
        scrub.step();
        assertThat(scrub.damage()).isEmpty();

        time.advance(Duration.ofDays(1));
        for (int step = 0; step < 3; step++) {
            scrub.step();
        }
        assertThat(scrub.damage()).get().asString().contains("000007.sst");

        Rot.at(sst, 0);
        scrub.step();
        assertThat(scrub.damage()).isEmpty();
    }

    @Test
    void checkpointWithoutManifestIsPassedOver() throws IOException {
        write("000007.sst", "rows of the state");
        index = 10;
        Files.delete(checkpoints().take(linking).directory().resolve(CheckpointManifest.NAME));
        index = 20;
        assertThat(Checkpoints.problem(checkpoints().take(linking))).isEmpty();
    }
}
