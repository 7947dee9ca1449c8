package io.objectio.meta.service;

import io.objectio.common.id.BlobId;
import io.objectio.meta.command.RepairSettings;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blobs to look at, and for whom. */
sealed interface RepairChecks {
    List<CheckedBlob> blobs();

    /** For findings. */
    record Hinted(List<CheckedBlob> blobs) implements RepairChecks {}

    /** For an operator, who waits. told: of the blobs that a recalled task has finished. */
    record Asked(List<CheckedBlob> blobs, List<RepairReport.Shard> told,
            CompletableFuture<List<RepairReport.Shard>> answer) implements RepairChecks {
        /** What is left after that report of a recalled task. */
        Asked rest(List<RepairReport.Shard> report) {
            Set<BlobId> left = report.stream().filter(shard -> !shard.good()).map(RepairReport.Shard::blob).collect(Collectors.toSet());
            return new Asked(blobs.stream().filter(blob -> left.contains(blob.blob())).toList(),
                    Stream.concat(told.stream(), report.stream().filter(shard -> !left.contains(shard.blob()))).toList(), answer);
        }

        void complete(List<RepairReport.Shard> report) { answer.complete(Stream.concat(told.stream(), report.stream()).toList()); }
    }

    /** For {@code repair start}. */
    record OfPass(RepairSettings.Pass pass, RepairPasses.Slice slice) implements RepairChecks {
        @Override
        public List<CheckedBlob> blobs() { return slice.blobs(); }
    }
}
