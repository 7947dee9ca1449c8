package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.StateDriver;
import io.objectio.protocol.meta.Mutation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedShardsTest {
    @ParameterizedTest
    @CsvSource({"2, 6", "3, 0"})
    @DisplayName("D20: a listed blob is read again after a while, unless it has too few good shards")
    void aTryThatCameToNothingIsRepeated(int damagedShards, int readAgain) {
        StateDriver driver = new StateDriver();
        BlobId blob = driver.nextBlob();
        driver.put(driver.createBucket("photos"), "cat", "etag", driver.body(StateDriver.blob(blob, 100)));
        driver.lead(new Command.KeepDamaged(IntStream.range(0, damagedShards).mapToObj(index -> new Command.DamagedShard(
                new ShardId(StateDriver.PG, blob, index), Optional.of(StateDriver.disk(index + 1)), "rot")).toList(), List.of()));
        DamagedShards damaged = new DamagedShards();
        assertThat(IntStream.of(0, 1, 11).map(minutes -> driver
                .reading(reader -> damaged.toTryAgain(reader, reader.map(), Duration.ofMinutes(minutes).toNanos())).size()))
                .containsExactly(6, 0, readAgain);
    }

    @Test
    @DisplayName("D20: a listed shard is forgotten when its slot has come to rest on another disk, so that damage there can be listed")
    void aMoveOutdatesTheRow() {
        StateDriver driver = new StateDriver();
        BlobId blob = driver.nextBlob();
        ShardId shard = new ShardId(StateDriver.PG, blob, 0);
        driver.put(driver.createBucket("photos"), "cat", "etag", driver.body(StateDriver.blob(blob, 100)));
        driver.lead(new Command.KeepDamaged(List.of(new Command.DamagedShard(shard, Optional.of(StateDriver.disk(1)), "rot")), List.of()));
        Supplier<Epoch> epoch = () -> driver.reading(MetaReader::map).pg(StateDriver.PG).orElseThrow().epoch();
        Supplier<Optional<Command.KeepDamaged>> outdated = () -> driver.reading(reader -> DamagedShards.outdated(reader, reader.map()));
        assertThat(outdated.get()).isEmpty();

        driver.lead(new Command.BeginMove(StateDriver.PG, 0, StateDriver.disk(1), StateDriver.disk(7), epoch.get()));
        driver.submitWithout(new Mutation.SlotAdvanced(StateDriver.PG, 0, epoch.get(), StateDriver.disk(7), StateDriver.LIFE,
                Optional.empty(), blob, List.of(blob), 0));
        assertThat(outdated.get()).isEmpty();

        driver.lead(new Command.EndMove(StateDriver.PG, 0, StateDriver.disk(7), StateDriver.disk(1), epoch.get()));
        assertThat(outdated.get()).contains(new Command.KeepDamaged(List.of(), List.of(shard)));
    }
}
