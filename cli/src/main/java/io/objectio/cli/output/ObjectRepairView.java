package io.objectio.cli.output;

import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.RepairedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code object repair} (S67): what was rebuilt out of what and where it is now, shards numbered from 1, with a heading per blob where there are
 * several; then whether the object is healthy.
 */
public record ObjectRepairView(AdminResponse.ObjectRepaired repaired) implements View {
    @Override
    public String schema() { return "object.repair/v1"; }

    private Map<Integer, List<RepairedShard>> blobs() {
        return repaired.shards().stream().collect(Collectors.groupingBy(RepairedShard::blob, TreeMap::new, Collectors.toList()));
    }

    private static boolean touched(RepairedShard shard) { return !shard.sources().isEmpty() || !shard.problem().isEmpty(); }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>();
        Map<Integer, List<RepairedShard>> blobs = blobs();
        blobs.forEach((blob, shards) -> {
            List<RepairedShard> told = shards.stream().filter(ObjectRepairView::touched).toList();
            if (blobs.size() > 1 && !told.isEmpty()) {
                lines.add("Blob " + (blob + 1) + " of " + blobs.size() + ":");
            }
            told.forEach(shard -> lines.addAll(lines(shard, wide)));
        });
        lines.add(repaired.healthy()
                ? "Object now healthy"
                : "Object not healthy: " + weakest() + " of " + (repaired.k() + repaired.m())
                        + " shards are good, " + repaired.k() + " needed to read it");
        return lines;
    }

    private static List<String> lines(RepairedShard shard, boolean wide) {
        int number = shard.index() + 1;
        if (!shard.problem().isEmpty()) {
            return List.of("Shard " + number + " could not be repaired: " + shard.problem());
        }
        boolean copied = shard.sources().equals(List.of(shard.index()));
        String sources = shard.sources().stream().map(source -> Integer.toString(source + 1)).collect(Collectors.joining(","));
        return List.of(copied ? "Copied shard " + number : "Reconstructed shard " + number + " from shards [" + sources + "]",
                "Placed on OSD " + shard.osd() + (wide ? " " + shard.disk() : ""));
    }

    private long weakest() {
        return blobs().values().stream().mapToLong(shards -> shards.stream().filter(shard -> shard.problem().isEmpty()).count()).min()
                .orElse(repaired.k() + repaired.m());
    }

    @Override
    public Fields json() {
        return new Fields().put("bucket", repaired.bucket()).put("key", repaired.key()).put("k", repaired.k()).put("m", repaired.m())
                .put("healthy", repaired.healthy()).put("repaired",
                        repaired.shards().stream().filter(ObjectRepairView::touched)
                                .map(shard -> new Fields().put("blob", shard.blob() + 1).put("shard", shard.index() + 1)
                                        .putNumbers("sources", shard.sources().stream().map(source -> source + 1L).toList())
                                        .put("osd", shard.osd()).put("disk", shard.disk()).put("problem", shard.problem()))
                                .toList());
    }

    @Override
    public ExitCode exitCode() {
        return repaired.healthy() ? ExitCode.OK : weakest() < repaired.k() ? ExitCode.DATA_AT_RISK : ExitCode.NOT_HEALTHY;
    }
}
