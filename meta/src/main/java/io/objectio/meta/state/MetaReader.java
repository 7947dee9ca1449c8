package io.objectio.meta.state;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.common.placement.SpreadBounds;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RebalancePlan;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.ClusterCatalog.Counter;
import io.objectio.meta.store.Applied;
import io.objectio.meta.store.Family;
import io.objectio.meta.store.RowCursor;
import io.objectio.meta.store.RowView;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Finding;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.RpcPeer;
import io.objectio.protocol.wire.FieldReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Answers out of one view of the state: everything that is asked is seen at the same applied index. Whether that index is fresh enough is the
 * caller's to know. One thread; close it.
 */
public final class MetaReader implements AutoCloseable {
    /** A page of condemned shards has at most so many, so that it fits in a frame. */
    private static final int MAX_CONDEMNED = 10_000;

    private final RowView view;

    MetaReader(RowView view) { this.view = view; }

    /**
     * The answer to a request that only reads: GetBucket, ListBuckets, Lookup, GetExtents, GetParts, ListObjects, GetUpload, ListParts, ListUploads,
     * GetMap, GetAccounts (both without waiting), GetCondemned, CompareInventory, ListRepairBlobs, GetRepairBlobs.
     *
     * @throws IllegalArgumentException for ListSparse, RenewSession, Heartbeat, notices, Submit, LeaseRepair and ReportFindings, which are the service's
     */
    public MetaResponse answer(MetaRequest request) {
        return switch (request) {
            case MetaRequest.GetBucket(var name) -> BucketCatalog.find(view, name).<MetaResponse>map(MetaResponse.BucketFound::new)
                    .orElseGet(() -> new MetaResponse.Failed(MetaError.NO_SUCH_BUCKET, "no bucket " + name));
            case MetaRequest.ListBuckets(var account, var after, var limit) -> BucketCatalog.list(view, account, after, limit);
            case MetaRequest.Lookup lookup -> new ObjectReader(view).lookup(lookup);
            case MetaRequest.GetExtents(var instance, var first, var last) -> new ObjectReader(view).extents(instance, first, last);
            case MetaRequest.GetParts(var instance, var afterPart, var limit) -> new ObjectReader(view).parts(instance, afterPart, limit);
            case MetaRequest.ListObjects list -> new ObjectLister(view).list(list);
            case MetaRequest.GetUpload(var bucket, var key, var uploadId) -> new UploadReader(view).get(bucket, key, uploadId);
            case MetaRequest.ListParts list -> new UploadReader(view).parts(list);
            case MetaRequest.ListUploads list -> new UploadReader(view).list(list);
            case MetaRequest.GetMap _ -> new MetaResponse.MapIs(map());
            case MetaRequest.GetAccounts _ -> AccountCatalog.all(view);
            case MetaRequest.GetCondemned(var disk, var limit) ->
                new MetaResponse.CondemnedAre(generation(), CondemnedCatalog.find(view, disk, Math.clamp(limit, 0, MAX_CONDEMNED)));
            case MetaRequest.CompareInventory compare -> InventoryReader.compare(view, compare);
            case MetaRequest.ListRepairBlobs(var pg, var after, var gone, var limit) ->
                repairBlobs(pg, new RepairCatalog(view).page(pg, after, gone, limit));
            case MetaRequest.GetRepairBlobs(var pg, var blobs) -> repairBlobs(pg, new RepairCatalog(view).named(pg, blobs));
            case MetaRequest.ListSparse _,MetaRequest.Submit _,MetaRequest.RenewSession _,MetaRequest.Heartbeat _,MetaRequest.Notice _,MetaRequest.LeaseRepair _,MetaRequest.ReportFindings _,MetaRequest.OfGroup _ ->
                throw new IllegalArgumentException(request.getClass().getSimpleName() + " is not answered from the state alone");
        };
    }

    private static MetaResponse repairBlobs(PgId pg, Optional<MetaResponse.RepairBlobs> found) {
        return found.<MetaResponse>map(page -> page)
                .orElseGet(() -> new MetaResponse.Failed(MetaError.BAD_REQUEST, "no placement group " + pg));
    }

    /** Blobs that are mostly dead since before that time, the oldest first, without the first so many. */
    public List<MetaResponse.SparseBlob> sparse(Instant before, int skip, int limit) {
        return SparseCatalog.oldest(view, before, skip, limit);
    }

    /** What operators said of repair, and their passes. */
    public RepairSettings repairSettings() { return RepairCatalog.settings(view); }

    /** Damaged shards that nobody can make again, as far as limit. */
    public List<Command.DamagedShard> damagedShards(int limit) {
        return DamagedCatalog.all(view, limit);
    }

    /** Their blobs, judged by the disks as this map has them. Three look-ups for each. */
    public List<DamagedBlob> damagedBlobs(ClusterMap map) {
        return damagedBlobs(map, List.of());
    }

    /** Those, and the blobs of the findings. */
    public List<DamagedBlob> damagedBlobs(ClusterMap map, List<Finding> findings) {
        return DamagedCatalog.blobs(view, map, findings);
    }

    /** Does the finding name a shard that counts as good, on the disk where it lies? */
    public boolean concerns(ClusterMap map, Finding finding) {
        return DamagedCatalog.concerns(view, map, finding);
    }

    /** Is the shard one of them? */
    public boolean isDamaged(ShardId shard) { return DamagedCatalog.has(view, shard); }

    /** As the leader has last put them into the log. */
    public List<Finding> openFindings() { return FindingCatalog.all(view); }

    /** These blobs as they are now, without those that are condemned or gone. */
    public List<MetaResponse.BlobRow> current(List<MetaResponse.BlobRow> blobs) {
        ObjectReader reader = new ObjectReader(view);
        return blobs.stream().flatMap(old -> BlobCatalog.findKept(view, old.pg(), old.blob())
                .map(record -> reader.blobRow(old.pg(), old.blob(), record)).stream()).toList();
    }

    /** Bytes, without parity; 0 if it has no row. */
    public long blobLength(PgId pg, BlobId blob) {
        return BlobCatalog.find(view, pg, blob).map(BlobRecord::length).orElse(0L);
    }

    /** Has the blob no row, and may it have been committed in the part of the log that was lost? */
    public boolean mayBeForgotten(PgId pg, BlobId blob) {
        return !blobKnown(pg, blob) && ForgottenCatalog.may(view, pg, blob);
    }

    /** Has the blob a row, though it was written about when the end of the log was lost? */
    public boolean isOfTheLostTime(PgId pg, BlobId blob) {
        return blobKnown(pg, blob) && ForgottenCatalog.may(view, pg, blob);
    }

    /** Losses that this view has seen, for ShardPlaced and SlotAdvanced. */
    public long lossesSeen() { return LostCatalog.last(view); }

    /** Lost shards that are remembered, counted as far as limit. */
    int lossesKnown(int limit) { return LostCatalog.known(view, limit); }

    /** Has every blob of the group its shard on the disk that the slot moves to, or an exception row? False where that is much to look at. */
    public boolean moveComplete(PgRow pg, int slot) {
        return SlotMoves.complete(view, pg, slot);
    }

    /** What the blobs of a group lack, judged by the disks as this map has them. */
    public List<GroupLoss> losses(ClusterMap map, PgRow pg) {
        return losses(new SpreadBounds(map), pg);
    }

    /** The same, for who asks about many groups of a map. */
    public List<GroupLoss> losses(SpreadBounds bounds, PgRow pg) {
        return CountCatalog.losses(view, pg.id()).stream().map(loss -> loss.judged(bounds.map(), bounds, pg)).toList();
    }

    /** The same of all groups that have blobs. */
    public Map<PgId, List<GroupLoss>> losses(ClusterMap map) {
        SpreadBounds bounds = new SpreadBounds(map);
        return CountCatalog.losses(view, map).stream().collect(Collectors.groupingBy(Loss::pg,
                Collectors.mapping(loss -> loss.judged(map, bounds, map.pg(loss.pg()).orElseThrow()), Collectors.toList())));
    }

    public ShardSpread spread(ClusterMap map) { return new ShardSpread(view, map); }

    /** A blob that lacks shards. */
    public record Gone(BlobId blob, int gone, int owners) {}

    /** next: the group goes on behind this blob. */
    public record GonePage(List<Gone> blobs, Optional<BlobId> next) {}

    /** Of the next some hundred blobs of a group, those that lack so many shards or more. */
    public GonePage gone(ClusterMap map, PgRow group, Optional<BlobId> after, int least) {
        return new RepairCatalog(view).gone(map, group, after, least);
    }

    public Applied applied() { return view.applied(); }

    /** Hash chain over all entries applied; equal on all members at the same index. */
    public Bytes digest() { return Digest.read(view); }

    /** Time of the last command; the next one's is at least this. */
    public Instant time() { return ClusterCatalog.time(view); }

    /** Has InitCluster been applied? */
    public boolean initialised() { return ClusterCatalog.find(view).isPresent(); }

    /** Which cluster it is; empty before InitCluster. */
    public Optional<ClusterId> cluster() {
        return ClusterCatalog.find(view).map(ClusterCatalog.Identity::cluster);
    }

    /** The generation of ids that are given out; 0 before InitCluster. */
    public int generation() {
        return ClusterCatalog.find(view).map(ClusterCatalog.Identity::generation).orElse(0);
    }

    /** All OSDs, disks and groups. Cache it by {@link #mapEpoch} and {@link #cursors}. */
    public ClusterMap map() {
        return PlacementCatalog.map(view);
    }

    /** The same as {@link #map}, with what still holds of another view's. Under the same epoch only cursors of moving slots differ, so no other group is read. */
    public ClusterMap mapAfter(ClusterMap earlier) {
        if (!earlier.epoch().equals(mapEpoch())) {
            return PlacementCatalog.map(view, earlier);
        }
        return new ClusterMap(earlier.cluster(), earlier.epoch(), earlier.osds(), earlier.disks(),
                earlier.pgs().stream().map(pg -> pg.moving() ? PlacementCatalog.pg(view, pg.id()).orElseThrow() : pg).toList(),
                earlier.full());
    }

    public Optional<OsdRow> osd(OsdId id) { return PlacementCatalog.osd(view, id); }

    public Optional<DiskRow> disk(DiskId id) { return PlacementCatalog.disk(view, id); }

    public Counts.Load load(PgId pg) { return CountCatalog.loadOf(view, pg); }

    /** Raised by each advance of a moving slot, which leaves the map's epoch as it is. */
    public long cursors() {
        return ClusterCatalog.last(view, Counter.CURSORS);
    }

    public Epoch mapEpoch() { return ClusterCatalog.mapEpoch(view); }

    /** Raised by each change of an account. */
    public long accountsVersion() { return ClusterCatalog.last(view, Counter.ACCOUNTS); }

    public boolean sessionOpen(SessionId session) { return SessionCatalog.find(view, session).filter(SessionRow::open).isPresent(); }

    /** All open sessions, oldest first, with whose they are. */
    public List<OpenSession> openSessions() {
        return SessionCatalog.open(view, Integer.MAX_VALUE).stream()
                .flatMap(id -> SessionCatalog.find(view, id).map(row -> new OpenSession(id, row.owner().name(), row.role(), row.opened()))
                        .stream())
                .toList();
    }

    /** An open session: whose (short name of the node), and since when in command time. */
    public record OpenSession(SessionId session, String owner, RpcPeer.Role role, Instant opened) {}

    /** The next tasks that a leader goes on with by ContinueTask(task, cursor); none only if there is none. limit, and one of each kind that it leaves out. */
    public List<PendingTask> tasks(int limit) {
        return TaskCatalog.pending(view, limit);
    }

    /** A task and where it stands. */
    public record PendingTask(Bytes task, Bytes cursor) {}

    /** The number that CreatePgs has to name. */
    public long nextPgNumber() { return PlacementCatalog.nextPgNumber(view); }

    /** What bytes MetaState.note kept under the name. */
    public Optional<byte[]> noted(String name) {
        return view.get(Family.STATE, MetaState.noteKey(name));
    }

    /** Disks of the list that have shards to delete now. */
    public List<DiskId> condemnedDisks(List<DiskId> disks) {
        return CondemnedCatalog.isEmpty(view)
                ? List.of()
                : disks.stream().filter(disk -> !CondemnedCatalog.find(view, disk, 1).isEmpty()).toList();
    }

    /** Blobs without owner, those that are so for longest first, as far as they became so at or after from. */
    public List<Command.GarbageBlob> garbage(Instant from, int limit) {
        return GarbageCatalog.oldest(view, from, limit);
    }

    /** As far as so many rows show them; empty if there is none. */
    public Optional<OpenUploads> openUploads(int limit) {
        return OpenUploads.find(view, limit);
    }

    /** Those of the shards on that disk that nothing needs; copies too many of groups under repair are none. */
    public List<ShardId> orphans(DiskId disk, List<ShardId> shards, Predicate<PgId> repairing) {
        return OrphanCatalog.find(view, disk, shards, repairing);
    }

    /** Bytes of the disk that were condemned as orphans in the last 24 hours. */
    public long orphanBytes(DiskId disk) {
        return OrphanCatalog.condemnedBytes(view, disk, time());
    }

    /** Uploads that are DONE, those completed first first. */
    public List<Command.DoneUpload> doneUploads(int limit) {
        return UploadExpiry.oldest(view, limit);
    }

    /** Why nothing is removed now, for people; empty where removal goes on. */
    public Optional<String> removalStopped() {
        return RemovalSwitch.stopped(view, generation());
    }

    /** Is it stopped because the metadata has begun anew? */
    public boolean removalStoppedByRecovery() {
        return RemovalSwitch.recovered(view, generation());
    }

    /** What is counted, judged by the disks and OSDs as the map has them. */
    public Counts counts() {
        return CountCatalog.read(view, map());
    }

    /** Bytes of all shards of one slot of a group, each looked up once. For one thread, while this reader is open. */
    public ToLongFunction<PgId> slotBytes(ClusterMap map) {
        Map<PgId, Long> known = new HashMap<>();
        return id -> known.computeIfAbsent(id,
                _ -> map.pg(id).map(pg -> CountCatalog.loadOf(view, id).bytes() / pg.scheme().k()).orElse(0L));
    }

    /** Whether the group has any behind that one. */
    public boolean hasBlobs(PgId pg, Optional<BlobId> after) {
        byte[] all = Keys.pg(pg);
        return view.any(Family.BLOBS, after.map(blob -> Keys.next(Keys.blob(pg, blob))).orElse(all), Keys.behind(all));
    }

    /** As {@link #counts}, judged by a map of the same groups: one that is known already, or what if. */
    public Counts countsBy(ClusterMap map) {
        return CountCatalog.read(view, map);
    }

    /** What people are told: as {@link #countsBy}, and a shard that could not be made again, or that a finding names where it lies, is a missing one. */
    public Counts health(ClusterMap map, List<Finding> findings) {
        return countsBy(map).with(damagedBlobs(map, findings));
    }

    /** Tells the blobs that {@link #health} counts as lost. */
    public Predicate<MetaResponse.BlobRow> lost(ClusterMap map, List<Finding> findings) {
        Set<BlobId> damaged = damagedBlobs(map, findings).stream().filter(DamagedBlob::lost).map(DamagedBlob::blob)
                .collect(Collectors.toSet());
        return row -> damaged.contains(row.blob()) || map.pg(row.pg())
                .filter(pg -> Integer.bitCount(Slots.of(pg, row.blob(), row.exceptions()).gone(map, pg)) > pg.scheme().m()).isPresent();
    }

    /** Did an operator give the disk up in its present life? */
    public boolean failedByOperator(DiskRow disk) {
        return PlacementCatalog.failedByOperator(view, disk);
    }

    /** Shards that would be gone with the disk, by the rows; those that a move has brought elsewhere are not among them. */
    public long shardsOn(ClusterMap map, DiskId disk) {
        return CountCatalog.shardsOn(view, map.pgs(), disk);
    }

    /** How many shards were to be moved when the disk began to drain; empty if it does not. */
    public Optional<Long> drainBegun(DiskRow disk) {
        return LeavingDisks.begun(view, disk.id(), disk.incarnation());
    }

    /** Moves of good shards that an operator wants. */
    public RebalancePlan rebalance() { return PlacementCatalog.rebalance(view); }

    /** Does the group stand in fewer datacenters or racks, or on fewer hosts, than it once did or could have when it was made? */
    public boolean displaced(PgId pg) {
        return DisplacedGroups.contains(view, pg);
    }

    /** Was this life of the disk removed? */
    public boolean removed(DiskReport report) { return LeavingDisks.removed(view, report); }

    public boolean removed(OsdId osd) { return LeavingDisks.removed(view, osd); }

    /** Shards of the group that exception rows have on that disk. */
    public long standIns(PgId pg, DiskId disk) {
        return CountCatalog.standIns(view, pg, disk);
    }

    /** The same, made anew from all the rows that are counted: to be compared with {@link #counts}. Reads everything. */
    public Counts recount() {
        return Recount.of(view, map());
    }

    /**
     * What a step of {@link #checkRows} found.
     *
     * @param dangling parts of objects without a blob: these cannot be read
     * @param next     the place of the next step; empty: it was the last
     */
    public record RowsChecked(List<String> problems, long dangling, String next) {
        public RowsChecked { problems = List.copyOf(problems); }
    }

    /**
     * Looks whether the rows agree with each other, a step of some ten thousand rows at a time; the last one reads the heads of all objects.
     *
     * @param place empty to begin with
     */
    public RowsChecked checkRows(ClusterMap map, String place) { return new RowCheck(view, map).step(place); }

    /** Are the counts of where the blobs' shards are what all rows say? They are for what changed since version 3 of their format. Reads everything. */
    public boolean lossesHold() {
        ClusterMap map = map();
        return Set.copyOf(CountCatalog.losses(view, map)).equals(Recount.losses(view, map));
    }

    /** What there is to repair, judged by the disks as this map has them. */
    public Volume toRepair(ClusterMap map) {
        return CountCatalog.toRepair(view, map);
    }

    /** A page of all blobs that are not condemned, in order of (PG, blob), behind after. */
    public List<MetaResponse.BlobRow> blobs(Optional<BlobCursor> after, int limit) {
        ObjectReader reader = new ObjectReader(view);
        List<MetaResponse.BlobRow> page = new ArrayList<>();
        byte[] all = Keys.all();
        byte[] from = after.map(place -> Keys.next(Keys.blob(place.pg(), place.blob()))).orElse(all);
        try (RowCursor cursor = view.cursor(Family.BLOBS, from, Keys.behind(all))) {
            for (; cursor.valid() && page.size() < limit; cursor.next()) {
                FieldReader key = KeyReader.at(cursor.key(), KeyReader.GROUP_BYTES);
                PgId pg = key.pg();
                BlobId blob = key.blob();
                BlobRecord record = BlobRecord.of(cursor.value());
                if (record.life() != BlobRecord.Life.CONDEMNED) {
                    page.add(reader.blobRow(pg, blob, record));
                }
            }
        }
        return page;
    }

    /** A place in the blobs. */
    public record BlobCursor(PgId pg, BlobId blob) {}

    /** Has an object, or a part of an upload, bytes in the blob? */
    public boolean blobOwned(PgId pg, BlobId blob) {
        return BlobCatalog.find(view, pg, blob).filter(record -> record.life() == BlobRecord.Life.LIVE).isPresent();
    }

    /** Is there a row for the blob? One without a row whose session has ended is an orphan. */
    public boolean blobKnown(PgId pg, BlobId blob) {
        return BlobCatalog.find(view, pg, blob).isPresent();
    }

    @Override
    public void close() { view.close(); }
}
