package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminResponse.ShardHealth;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.ShardCheck;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Has shards read whole where the metadata has them, on all disks at once, and judges them by their commits. Blocking: for virtual threads. */
final class ShardChecks {
    static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int MAX_SHARDS_PER_CALL = 256;
    private static final String ON_FAILED_DISK = "on a FAILED disk, so it counts as missing";

    /** A shard, where the metadata has it (nowhere: MISSING row), and the CRC that its commit gave it. */
    record Expected(int blob, ShardId shard, Optional<DiskId> disk, int crc) {}

    /** detail: if it is OK, why it is no redundancy all the same; as a rule empty. */
    record Found(ShardHealth health, int crc, String detail) {}

    /** Of one view of the metadata. */
    record Rows(ClusterMap map, List<BlobRow> blobs) {}

    /** rows: what the findings hold for. */
    record Checked(Rows rows, List<Expected> shards, Map<ShardId, Found> found) {
        Found of(Expected shard) { return found.getOrDefault(shard.shard(), new Found(ShardHealth.UNREACHABLE, 0, "no answer")); }
    }

    private final DiskCalls calls;
    private final Function<List<BlobRow>, Rows> current;

    /** current: gives such blobs as the metadata has them now. */
    ShardChecks(Rpc rpc, Function<List<BlobRow>, Rows> current) {
        this.calls = new DiskCalls(rpc, DEADLINE);
        this.current = current;
    }

    /**
     * A shard is bad only if the rows name its disk both before and after that was asked: one that has moved meanwhile is read at its new place, and a blob whose
     * garbage window has ended is left out.
     */
    Checked check(Rows first) {
        Checked checked = new Checked(first, expected(first.map(), first.blobs()), new HashMap<>());
        List<Expected> unread = checked.shards();
        while (!unread.isEmpty()) {
            checked.found().putAll(read(checked.rows().map(), unread));
            if (unread.stream().map(checked::of).allMatch(found -> found.health() == ShardHealth.OK)) {
                break;
            }
            Map<ShardId, Optional<DiskId>> asked = checked.shards().stream().collect(Collectors.toMap(Expected::shard, Expected::disk));
            Rows now = current.apply(checked.rows().blobs());
            checked = new Checked(now, expected(now.map(), now.blobs()), checked.found());
            unread = checked.shards().stream().filter(shard -> !shard.disk().equals(asked.get(shard.shard()))).toList();
        }
        return checked;
    }

    private static List<Expected> expected(ClusterMap map, List<BlobRow> blobs) {
        List<Expected> expected = new ArrayList<>();
        for (int number = 0; number < blobs.size(); number++) {
            BlobRow blob = blobs.get(number);
            PgRow pg = map.pg(blob.pg()).orElseThrow(() -> new IllegalStateException("no row of group " + blob.pg()));
            for (int index = 0; index < pg.slots().size(); index++) {
                expected.add(new Expected(number, new ShardId(blob.pg(), blob.blob(), index), diskOf(pg, blob, index),
                        blob.shardCrcs().get(index)));
            }
        }
        return expected;
    }

    private static Optional<DiskId> diskOf(PgRow pg, BlobRow blob, int index) {
        Optional<ShardException> exception = blob.exceptions().stream().filter(row -> row.index() == index).findFirst();
        return exception.isPresent()
                ? exception.get().elsewhere().map(MetaResponse.Elsewhere::disk)
                : Optional.of(pg.slots().get(index).home(blob.blob())).filter(disk -> !disk.equals(Slot.NOWHERE));
    }

    private Map<ShardId, Found> read(ClusterMap map, List<Expected> expected) {
        Map<ShardId, Found> found = new HashMap<>();
        Map<DiskId, List<Expected>> byDisk = new LinkedHashMap<>();
        for (Expected shard : expected) {
            if (shard.disk().isEmpty()) {
                found.put(shard.shard(), new Found(ShardHealth.MISSING, 0, "recorded as missing"));
            } else {
                byDisk.computeIfAbsent(shard.disk().get(), _ -> new ArrayList<>()).add(shard);
            }
        }
        List<CompletableFuture<Map<ShardId, Found>>> answers = new ArrayList<>();
        byDisk.forEach((disk, shards) -> {
            for (int from = 0; from < shards.size(); from += MAX_SHARDS_PER_CALL) {
                answers.add(ask(map, disk, shards.subList(from, Math.min(shards.size(), from + MAX_SHARDS_PER_CALL))));
            }
        });
        answers.forEach(answer -> found.putAll(answer.join()));
        return found;
    }

    private CompletableFuture<Map<ShardId, Found>> ask(ClusterMap map, DiskId disk, List<Expected> shards) {
        boolean failed = isFailed(map, disk);
        return calls.ask(map, new OsdRequest.VerifyShards(disk, shards.stream().map(Expected::shard).toList()))
                .thenApply(answer -> {
                    if (!(answer instanceof OsdResponse.Verified(var checks))) {
                        return all(shards, DiskCalls.why(answer));
                    }
                    Map<ShardId, Integer> crcs = new HashMap<>();
                    shards.forEach(shard -> crcs.put(shard.shard(), shard.crc()));
                    Map<ShardId, Found> found = new HashMap<>();
                    checks.forEach(check -> found.put(check.shard(), found(check, crcs.getOrDefault(check.shard(), 0), failed)));
                    return found;
                });
    }

    static boolean isFailed(ClusterMap map, DiskId disk) {
        return map.disk(disk).filter(row -> row.state() == DiskState.FAILED).isPresent();
    }

    private static Map<ShardId, Found> all(List<Expected> shards, String why) {
        Map<ShardId, Found> found = new HashMap<>();
        shards.forEach(shard -> found.put(shard.shard(), new Found(ShardHealth.UNREACHABLE, 0, why)));
        return found;
    }

    /** Intact by the OSD's own word is not enough: the bytes must be those that the commit named. */
    private static Found found(ShardCheck check, int expectedCrc, boolean diskFailed) {
        return switch (check) {
            case ShardCheck.Intact(var _, var _, var crc) -> crc == expectedCrc
                    ? new Found(ShardHealth.OK, crc, diskFailed ? ON_FAILED_DISK : "")
                    : new Found(ShardHealth.CORRUPT, crc, "the disk holds other bytes than were committed");
            case ShardCheck.Corrupt(var _, var _, var crc) -> new Found(ShardHealth.CORRUPT, crc, "");
            case ShardCheck.Missing(var _) -> new Found(ShardHealth.MISSING, 0, "");
            case ShardCheck.Unreadable(var _, var why) -> new Found(ShardHealth.UNREACHABLE, 0, why);
        };
    }
}
