package io.objectio.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StableFilesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2 << 20, (3 << 20) + 7})
    void copiesAFileAndGoesOnWithACopyThatEndsInSomethingElse(int length) throws IOException {
        Path source = Files.write(directory.resolve("source"), RandomSource.seeded(1).bytes(length));
        Path copy = directory.resolve("copy");

        StableFiles.copy(source, copy, 0, length / 2);
        Files.write(copy, new byte[100], StandardOpenOption.APPEND);
        StableFiles.copy(source, copy, length / 2, length);

        assertThat(Files.mismatch(source, copy)).isEqualTo(-1);
        assertThatThrownBy(() -> StableFiles.copy(source, copy, length, length + 1L)).hasMessageContaining("became shorter");
    }
}
