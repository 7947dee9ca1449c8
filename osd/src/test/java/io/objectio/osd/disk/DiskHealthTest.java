package io.objectio.osd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.DiskId;
import io.objectio.common.ops.Warnings;
import io.objectio.common.time.ManualTime;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskHealthTest {
    @ParameterizedTest
    @CsvSource({"FAILED_BY_ORDER, FAILED_IN_META", "FAILED_IN_META, FAILED_BY_ORDER"})
    @DisplayName("S13: an operator's order and the new map both reach the disk, and its failure is one line of the log")
    void logsAFailureOnce(DiskEvent first, DiskEvent second) {
        DiskId disk = new DiskId(0, 1);
        Path path = Path.of("/first-told-by", first.name());
        DiskHealth health = new DiskHealth(disk, path, new ManualTime(), (_, _, _) -> {}, () -> true, FailureLimits.DEFAULT);

        List<String> lines = Warnings.of(DiskLog.class, () -> {
            health.report(first, first.name());
            health.report(second, second.name());
        });

        assertThat(lines).filteredOn(line -> line.contains(path.toString()))
                .containsExactly("disk state disk=%s path=%s before=HEALTHY after=FAILED cause=\"%s\"".formatted(disk, path, first));
        assertThat(health.condition().cause()).isEqualTo("FAILED_BY_ORDER");
    }
}
