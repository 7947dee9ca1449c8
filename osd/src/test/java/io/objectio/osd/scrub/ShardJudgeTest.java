package io.objectio.osd.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.osd.store.DiskStore;
import io.objectio.osd.store.ShardEntry;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShardJudgeTest extends ScrubFixture {
    @Test
    @DisplayName("S7: a shard whose file is gone is damaged, and no longer when it was mended since its page was listed")
    void judgesWhatIsThereNow() throws Exception {
        try (DiskStore store = formatted()) {
            putLarge(store, 2, 1_300_000);
            Path folder = ROOT.resolve("large").resolve("02");
            Path file = folder.resolve(disk.list(folder).getFirst());
            Path aside = ROOT.resolve("aside");
            disk.rename(file, aside);
            ShardEntry listed = store.list(Optional.empty(), 1, true).get().getFirst();
            assertThat(listed.lost()).isTrue();
            assertThat(new ShardJudge(store).of(listed)).isEqualTo(ShardJudge.Verdict.DAMAGED);

            disk.rename(aside, file);
            assertThat(new ShardJudge(store).of(listed)).isEqualTo(ShardJudge.Verdict.GOOD);
        }
    }
}
