package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.state.DamagedBlob;
import io.objectio.meta.state.GroupLoss;
import io.objectio.meta.state.MetaReader;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.Repair;
import io.objectio.protocol.admin.AdminResponse.RepairState;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * {@code repair list}, in pages: what the desk has to do, damaged shards that cannot be made again, then the blobs that have too few shards, read from the rows. The
 * place in the list is a number in the first part, a blob in the second.
 */
final class RepairList {
    /** A page's objects are looked up by name, with a call for each of up to three shards. */
    private static final int MAX_PAGE = 100;
    /** Of blobs, looked through for one answer: a group has millions, and clients' look-ups wait for these threads. */
    private static final int MAX_READS = 32;

    private final FreshReads reads;
    private final StateCache cache;
    private final RepairDesk desk;
    private final ObjectNames names;

    RepairList(FreshReads reads, StateCache cache, RepairDesk desk, ObjectNames names) {
        this.reads = reads;
        this.cache = cache;
        this.desk = desk;
        this.names = names;
    }

    Message page(Optional<RepairState> only, String after, int wanted) {
        int limit = Math.clamp(wanted, 1, MAX_PAGE);
        AdminResponse.RepairsAre page = reads.view(reader -> {
            Optional<MetaReader.BlobCursor> blob = RepairPasses.place(after);
            return blob.isPresent() ? lost(reader, cache.map(reader), blob, limit, MAX_READS) : work(reader, only, after, limit);
        }).join();
        return new AdminResponse.RepairsAre(names.named(page.repairs()), page.after());
    }

    /** after: how many have been told. */
    private AdminResponse.RepairsAre work(MetaReader reader, Optional<RepairState> only, String after, int limit) {
        ClusterMap map = cache.map(reader);
        RepairDesk.View view = desk.view(reader);
        List<Repair> all = new ArrayList<>();
        List<DamagedBlob> damaged = reader.damagedBlobs(map);
        if (only.filter(RepairState.UNREPAIRABLE::equals).isEmpty()) {
            view.candidates().forEach(candidate -> all.add(repair(reader, map, with(damaged, candidate), view)));
            all.addAll(withoutADisk(reader, map));
            all.addAll(checks(reader, map, view));
        }
        all.addAll(damaged(damaged, map));
        all.removeIf(one -> only.isPresent() && one.state() != only.get());
        int from = after.isEmpty() ? 0 : Math.clamp(parse(after), 0, all.size());
        int to = Math.min(all.size(), from + limit);
        List<Repair> page = new ArrayList<>(all.subList(from, to));
        if (to < all.size()) {
            return new AdminResponse.RepairsAre(page, Integer.toString(to));
        }
        if (only.isPresent() && only.get() != RepairState.UNREPAIRABLE) {
            return new AdminResponse.RepairsAre(page, "");
        }
        if (page.size() == limit) {
            // Whether a lost blob follows is not known before one is looked for.
            AdminResponse.RepairsAre first = lost(reader, map, Optional.empty(), 1, MAX_READS);
            return new AdminResponse.RepairsAre(page, first.repairs().isEmpty() && first.after().isEmpty() ? "" : Integer.toString(to));
        }
        AdminResponse.RepairsAre lost = lost(reader, map, Optional.empty(), limit - page.size(), MAX_READS);
        page.addAll(lost.repairs());
        return new AdminResponse.RepairsAre(page, lost.after());
    }

    /** A row for each group that lacks shards of slots which do not move: there is no task for these yet. */
    private static List<Repair> withoutADisk(MetaReader reader, ClusterMap map) {
        List<Repair> waiting = new ArrayList<>();
        SpreadBounds bounds = new SpreadBounds(map);
        for (PgRow pg : map.pgs()) {
            List<String> slots = IntStream.range(0, pg.slots().size()).filter(index -> !map.there(pg.slots().get(index).current()))
                    .mapToObj(index -> Integer.toString(index + 1)).toList();
            int m = pg.scheme().m();
            List<GroupLoss> losses = slots.isEmpty() || RepairOrder.moving(pg)
                    ? List.of()
                    : reader.losses(bounds, pg).stream()
                            .filter(loss -> loss.gone() > 0 && loss.gone() <= m && loss.pairs() > 0 && !loss.exceptions()).toList();
            losses.stream().mapToInt(GroupLoss::gone).max()
                    .ifPresent(gone -> waiting.add(new Repair(RepairState.WAITING, "move", pg.id(), Optional.empty(),
                            losses.stream().mapToLong(GroupLoss::pairs).sum(), m - gone, Optional.empty(),
                            "slot " + String.join(", ", slots) + " waits for its disk, or for another that can take it")));
        }
        waiting.sort(Comparator.comparingInt(Repair::spares));
        return waiting;
    }

    /** A row for each group with open findings. */
    private List<Repair> checks(MetaReader reader, ClusterMap map, RepairDesk.View view) {
        Optional<String> rest = view.findingsRest();
        RepairState untouched = rest.isPresent() ? RepairState.WAITING : RepairState.QUEUED;
        List<Finding> findings = desk.openFindings(reader).stream().filter(finding -> !reader.isDamaged(finding.shard())).toList();
        Set<BlobId> found = findings.stream().map(finding -> finding.shard().blob()).collect(Collectors.toSet());
        return reader.damagedBlobs(map, findings).stream().filter(blob -> found.contains(blob.blob()) && blob.bad() > blob.gone())
                .collect(Collectors.groupingBy(DamagedBlob::pg, TreeMap::new, Collectors.toList())).values().stream()
                .map(blobs -> new Repair(view.checked().contains(blobs.getFirst().pg()) ? RepairState.ACTIVE : untouched, "check",
                        blobs.getFirst().pg(),
                        blobs.size() == 1 ? Optional.of(blobs.getFirst().blob()) : Optional.empty(),
                        blobs.stream().mapToLong(DamagedBlob::owners).sum(),
                        blobs.stream().mapToInt(DamagedBlob::spares).min().orElseThrow(), Optional.empty(),
                        "shards found damaged or absent" + rest.map(cause -> "; " + cause).orElse("")))
                .toList();
    }

    private static int parse(String after) {
        try {
            return Integer.parseInt(after);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not a place in the list: " + after, e);
        }
    }

    /** The counts that a candidate is made of take a damaged shard for a good one. */
    private static RepairOrder.Candidate with(List<DamagedBlob> damaged, RepairOrder.Candidate candidate) {
        int spares = damaged.stream().filter(blob -> switch (candidate.work()) {
            case RepairOrder.Work.Move(var pg) -> blob.pg().equals(pg);
            case RepairOrder.Work.Exceptions(var pg, var gone) -> blob.pg().equals(pg) && blob.exceptions() && blob.gone() == gone;
        }).mapToInt(DamagedBlob::spares).reduce(candidate.spares(), Math::min);
        return new RepairOrder.Candidate(candidate.work(), spares, candidate.objects(), candidate.lacksDisk());
    }

    private static Repair repair(MetaReader reader, ClusterMap map, RepairOrder.Candidate candidate, RepairDesk.View view) {
        RepairState state = view.active().containsKey(candidate.work())
                ? RepairState.ACTIVE
                : view.waiting().containsKey(candidate.work()) ? RepairState.WAITING : RepairState.QUEUED;
        String detail = switch (state) {
            case ACTIVE -> "at " + view.active().get(candidate.work());
            case WAITING -> String.valueOf(view.waiting().get(candidate.work()));
            case QUEUED, UNREPAIRABLE -> "";
        };
        return switch (candidate.work()) {
            case RepairOrder.Work.Move(var pg) ->
                new Repair(state, "move", pg, single(reader, candidate, -1), candidate.objects(), candidate.spares(),
                        Optional.empty(), moves(map, pg) + (detail.isEmpty() ? "" : "; " + detail));
            case RepairOrder.Work.Exceptions(var pg, var gone) ->
                new Repair(state, "exceptions", pg, single(reader, candidate, gone), candidate.objects(),
                        candidate.spares(), Optional.empty(),
                        (gone == 0 ? "shards on other disks than their slots" : gone == 1 ? "1 shard missing" : gone + " shards missing")
                                + (detail.isEmpty() ? "" : "; " + detail));
        };
    }

    /** The blob, where the task is about one. gone: shards that it lacks; -1: whatever it lacks. */
    private static Optional<BlobId> single(MetaReader reader, RepairOrder.Candidate candidate, int gone) {
        if (candidate.objects() > 1) {
            return Optional.empty();
        }
        return reader.answer(new MetaRequest.ListRepairBlobs(candidate.work().pg(), Optional.empty(), gone,
                2)) instanceof MetaResponse.RepairBlobs page && page.blobs().size() == 1
                        ? Optional.of(page.blobs().getFirst().row().blob())
                        : Optional.empty();
    }

    private static String moves(ClusterMap map, PgId id) {
        PgRow pg = map.pg(id).orElseThrow(() -> new IllegalStateException("no row of group " + id));
        List<String> moves = new ArrayList<>();
        for (int index = 0; index < pg.slots().size(); index++) {
            Slot slot = pg.slots().get(index);
            if (slot.moving()) {
                moves.add("slot " + (index + 1) + " to " + map.disk(slot.current()).map(DiskRow::path).orElse(slot.current().toString()));
            }
        }
        return String.join(", ", moves);
    }

    /** Damaged and missing shards that cannot be made again, of blobs that are not lost as a whole. */
    static List<Repair> damaged(List<DamagedBlob> blobs, ClusterMap map) {
        return blobs.stream().filter(blob -> blob.gone() <= blob.m()).flatMap(blob -> blob.shards().stream().map(one -> {
            ShardId shard = one.shard();
            String where = one.disk().isEmpty()
                    ? " is missing"
                    : one.disk().flatMap(map::disk).map(row -> " on " + row.osd() + " " + row.path()).orElse("");
            return new Repair(RepairState.UNREPAIRABLE, "shard", shard.pg(), Optional.of(shard.blob()), blob.owners(), blob.spares(),
                    Optional.empty(),
                    "shard " + (shard.index() + 1) + where + ": " + one.problem());
        })).toList();
    }

    /** Blobs of which fewer than k shards are known to be there, from groups whose counts say that they have some. May be none, with a place to go on from. */
    static AdminResponse.RepairsAre lost(MetaReader reader, ClusterMap map, Optional<MetaReader.BlobCursor> after, int limit,
            int maxReads) {
        int reads = 0;
        List<Repair> found = new ArrayList<>();
        for (PgRow pg : map.pgs()) {
            int behind = after.map(place -> pg.id().compareTo(place.pg())).orElse(1);
            int m = pg.scheme().m();
            if (behind < 0 || reader.losses(map, pg).stream().noneMatch(loss -> loss.gone() > m && loss.pairs() + loss.garbage() > 0)) {
                continue;
            }
            Optional<BlobId> from = after.filter(_ -> behind == 0).map(MetaReader.BlobCursor::blob);
            do {
                MetaReader.GonePage page = reader.gone(map, pg, from, m + 1);
                for (MetaReader.Gone blob : page.blobs()) {
                    if (found.size() == limit) {
                        return goesOn(found, found.getLast().pg(), found.getLast().blob());
                    }
                    found.add(new Repair(RepairState.UNREPAIRABLE, "blob", pg.id(), Optional.of(blob.blob()), blob.owners(),
                            m - blob.gone(),
                            Optional.empty(), (pg.slots().size() - blob.gone()) + " good shards, " + pg.scheme().k() + " are needed"));
                }
                from = page.next();
                if (++reads >= maxReads && from.isPresent()) {
                    return goesOn(found, pg.id(), from);
                }
            } while (from.isPresent());
        }
        return new AdminResponse.RepairsAre(found, "");
    }

    private static AdminResponse.RepairsAre goesOn(List<Repair> found, PgId pg, Optional<BlobId> behind) {
        return new AdminResponse.RepairsAre(found, RepairPasses.text(behind.map(blob -> new MetaReader.BlobCursor(pg, blob))));
    }
}
