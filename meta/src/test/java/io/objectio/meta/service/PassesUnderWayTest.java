package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.SessionId;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.RepairReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassesUnderWayTest {
    @ParameterizedTest
    @CsvSource({"'', true", "its disk is away, false"})
    @DisplayName("S31: the next leader is not told to go on behind a blob that was not read")
    void keepsNoPlaceBehindWhatWasNotRead(String problem, boolean kept) {
        RepairSettings.Pass pass = new RepairSettings.Pass(1, "bucket photos", "", 0, 0);
        RepairReport.Shard shard = new RepairReport.Shard(StateDriver.PG, new BlobId(SessionId.of(1, 1), 1), 0, List.of(), Optional.empty(),
                problem, false);
        PassesUnderWay passes = new PassesUnderWay();
        passes.looked(pass, new RepairPasses.Slice(List.of(), "further", false), new RepairReport.Ended(1, true, "", List.of(shard)), 0);

        assertThat(passes.toKeep(new RepairSettings(1, false, 0, 1, List.of(pass)), Duration.ofMinutes(1).toNanos()).isPresent())
                .isEqualTo(kept);
    }
}
