package io.objectio.osd.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.CodingScheme;
import io.objectio.osd.index.IndexEntry;
import io.objectio.osd.store.Shards;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Disks may hold records of a type that is no longer written (docs/decisions/0016). */
class QuarantinedRecordTest {
    @Test
    @DisplayName("D20: a shard that a QUARANTINED record has set aside is absent after a replay, and can be written again")
    void staysAsideUntilItIsWrittenAgain() throws Exception {
        LogHarness harness = LogHarness.fresh();
        harness.open();
        harness.group(LogHarness.put(1, 100));
        IndexEntry damaged = harness.digest().get(Shards.id(1));
        RecordHeader header = new RecordHeader(RecordType.QUARANTINED, Shards.id(1), damaged.sequence() + 1, 100, 0, 0,
                new CodingScheme(1, 1, 1), damaged.shardCrc(), 0);
        ByteBuffer record = ByteBuffer.allocate(header.headLength());
        header.encode(record);
        // Compaction's copy is the one way left to get such a record into a log.
        harness.group(new LogEntry.Copy(header, damaged, record.flip()));
        harness.closeFiles();

        harness.open();
        assertThat(harness.digest().get(Shards.id(1)).kind()).isEqualTo(IndexEntry.Kind.QUARANTINED);
        assertThat(harness.group(LogHarness.put(1, 100))).singleElement().isInstanceOf(LogOutcome.Done.class);
        harness.closeFiles();

        harness.open();
        assertThat(harness.read(1)).contains(Shards.bytes(1, 100));
    }
}
