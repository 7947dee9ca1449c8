package io.objectio.meta.service;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.RepairSettings;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.DamagedBlob;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.Volume;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminRequest.RepairScope;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.RepairReport;
import io.objectio.protocol.meta.RepairTask.CheckedBlob;
import io.objectio.protocol.rpc.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repair as operators see it: its figures, its list, and what they tell it to do. Blocking: for virtual threads. */
final class RepairAdmin {
    private static final Logger log = LoggerFactory.getLogger(RepairAdmin.class);
    /** Less than a follower waits for the leader. */
    private static final Duration OBJECT_WITHIN = Duration.ofSeconds(110);
    private static final int TRIES = 5;

    private final FreshReads reads;
    private final StateCache cache;
    private final MetaLog metaLog;
    private final RepairDesk desk;
    private final MovePlanning moves;
    private final RepairList list;
    private final BooleanSupplier noManager;

    RepairAdmin(FreshReads reads, StateCache cache, MetaLog metaLog, RepairDesk desk, MovePlanning moves, ObjectNames names,
            BooleanSupplier noManager) {
        this.noManager = noManager;
        this.list = new RepairList(reads, cache, desk, names);
        this.reads = reads;
        this.cache = cache;
        this.metaLog = metaLog;
        this.desk = desk;
        this.moves = moves;
    }

    Message answer(AdminRequest.OfRepair request) {
        return switch (request) {
            case AdminRequest.GetRepairStatus _ -> reads.view(this::status).join();
            case AdminRequest.ListRepairs(var state, var after, var limit) -> list.page(state, after, limit);
            case AdminRequest.ListLostObjects(var after) ->
                reads.view(reader -> LostObjects.page(reader, cache.map(reader), desk.openFindings(reader), after)).join();
            case AdminRequest.RepairControl(var action, var bytesPerSecond) -> control(action, bytesPerSecond);
            case AdminRequest.StartRepair(var scope) -> start(scope);
            case AdminRequest.CancelRepair(var pass) -> cancel(pass);
            case AdminRequest.RepairObject(var bucket, var key, var from) -> object(bucket, key, from);
        };
    }

    // ---- status

    AdminResponse.RepairStatus status(MetaReader reader) {
        ClusterMap map = cache.map(reader);
        List<DamagedBlob> damaged = reader.damagedBlobs(map, desk.openFindings(reader));
        Counts counts = reader.countsBy(map).with(damaged);
        RepairSettings settings = reader.repairSettings();
        RepairDesk.View view = desk.view(reader);
        int moving = (int) map.pgs().stream().flatMap(pg -> pg.slots().stream()).filter(Slot::moving).count();
        long waiting = map.pgs().stream().flatMap(pg -> pg.slots().stream())
                .filter(slot -> !slot.moving() && !map.there(slot.current())).count();
        long queue = RepairDesk.queue(counts);
        Optional<Long> eta = queue == 0 || settings.paused()
                ? Optional.empty()
                : desk.etaSeconds(damaged.stream().map(DamagedBlob::toMend).reduce(reader.toRepair(map), Volume::plus));
        return new AdminResponse.RepairStatus(settings.paused(), settings.bytesPerSecond(), queue, Math.min(queue, view.inFlight()),
                view.completed(),
                eta, RepairReason.of(reader, map, counts, view, waiting, moves.resting(map)), counts.missing(), counts.lost(),
                moving, (int) waiting, reader.spread(map).misplacedShards(),
                view.findings(), view.workers(), view.speed().bytes(), view.speed().shards(), rates(map, view),
                view.passes().stream().map(RepairAdmin::told).toList());
    }

    private static AdminResponse.RepairPass told(PassesUnderWay.Seen seen) {
        RepairSettings.Pass pass = seen.pass();
        return new AdminResponse.RepairPass(pass.number(), pass.scope(), pass.blobs(), pass.repaired(), seen.unread(), seen.done());
    }

    private static List<AdminResponse.DiskRate> rates(ClusterMap map, RepairDesk.View view) {
        List<AdminResponse.DiskRate> rates = new ArrayList<>();
        for (DiskRow disk : map.disks()) {
            RepairReport.DiskWork work = view.speed().disks().get(disk.id());
            if (work != null) {
                rates.add(new AdminResponse.DiskRate(disk.id(), disk.osd(), disk.path(), work.bytes(), work.shards()));
            }
        }
        return rates;
    }

    // ---- orders

    private Message control(AdminRequest.RepairAction action, long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            return new MetaResponse.Failed(MetaError.BAD_REQUEST, "a limit of " + bytesPerSecond + " bytes/s");
        }
        return change(_ -> Optional.empty(), settings -> switch (action) {
            case PAUSE -> settings.withPaused(true);
            case RESUME -> settings.withPaused(false);
            case THROTTLE -> settings.withLimit(bytesPerSecond);
        }, _ -> reads.view(this::status).join());
    }

    private Message start(RepairScope scope) {
        Optional<Message> unknown = reads.view(reader -> unknown(reader, scope)).join();
        if (unknown.isPresent()) {
            return unknown.get();
        }
        String text = RepairPasses.text(scope);
        Message full = new MetaResponse.Failed(MetaError.BUSY,
                RepairSettings.MAX_PASSES + " repair passes are under way; wait for one to end, or: objectio-cli repair cancel PASS");
        return change(settings -> Optional.of(full).filter(_ -> settings.passes().size() >= RepairSettings.MAX_PASSES), settings -> {
            List<RepairSettings.Pass> passes = new ArrayList<>(settings.passes());
            passes.add(new RepairSettings.Pass(settings.lastPass() + 1, text, "", 0, 0));
            return settings.withPasses(settings.lastPass() + 1, passes);
        }, settings -> new AdminResponse.RepairStarted(settings.lastPass(), text));
    }

    private Message cancel(long number) {
        Message none = new MetaResponse.Failed(MetaError.BAD_REQUEST,
                "no repair pass " + number + " is under way; objectio-cli repair status lists those that are");
        return change(settings -> Optional.of(none).filter(_ -> settings.passes().stream().noneMatch(pass -> pass.number() == number)),
                settings -> settings.withPasses(settings.lastPass(),
                        settings.passes().stream().filter(pass -> pass.number() != number).toList()),
                _ -> {
                    log.info("repair pass cancelled pass={}", number);
                    return reads.view(this::status).join();
                });
    }

    private Optional<Message> unknown(MetaReader reader, RepairScope scope) {
        ClusterMap map = cache.map(reader);
        return switch (scope) {
            case RepairScope.OfBucket(var bucket) -> reader.answer(new MetaRequest.GetBucket(bucket)) instanceof MetaResponse.BucketFound
                    ? Optional.empty()
                    : Optional.of(new MetaResponse.Failed(MetaError.NO_SUCH_BUCKET, "no bucket " + bucket));
            case RepairScope.OfOsd(var osd) -> map.osd(osd).isPresent()
                    ? Optional.empty()
                    : Optional.of(new MetaResponse.Failed(MetaError.NO_SUCH_OSD, "no OSD " + osd + " in this cluster"));
            case RepairScope.OfDisk(var disk) -> map.disk(disk).isPresent()
                    ? Optional.empty()
                    : Optional.of(new MetaResponse.Failed(MetaError.NO_SUCH_DISK, "no disk " + disk + " in this cluster"));
        };
    }

    /** Changes the row of the state, once, unless there is a refusal, and answers by what it wrote. Somebody else's change in between is looked at anew. */
    private Message change(Function<RepairSettings, Optional<Message>> refusal, UnaryOperator<RepairSettings> change,
            Function<RepairSettings, Message> done) {
        for (int attempt = 0; attempt < TRIES; attempt++) {
            RepairSettings present = reads.view(MetaReader::repairSettings).join();
            Optional<Message> refused = refusal.apply(present);
            if (refused.isPresent()) {
                return refused.get();
            }
            RepairSettings wanted = change.apply(present);
            if (!(metaLog.submit(new Command.SetRepair(wanted)).join() instanceof MutationAnswer.Refused(var error, var message))) {
                return done.apply(wanted);
            }
            if (error != MetaError.STALE) {
                return new MetaResponse.Failed(error, message);
            }
        }
        return new MetaResponse.Failed(MetaError.BUSY, "the settings of repair are being changed by others; try again");
    }

    // ---- one object

    private Message object(String bucket, String key, Optional<ObjectCursor> from) {
        if (reads.view(MetaReader::repairSettings).join().paused()) {
            return new MetaResponse.Failed(MetaError.REPAIR_PAUSED,
                    "repair is paused, nothing was looked at; `objectio-cli repair resume` first");
        }
        if (noManager.getAsBoolean()) {
            return new MetaResponse.Failed(MetaError.REPAIR_PAUSED,
                    "no repair manager is in touch with the metadata leader, nothing was looked at; start one first");
        }
        return switch (reads.view(reader -> ObjectSlice.of(reader, cache.map(reader), bucket, key, from)).join()) {
            case ObjectSlice.Refused(var answer) -> answer;
            case ObjectSlice.Blobs slice -> repair(bucket, key, slice);
        };
    }

    private Message repair(String bucket, String key, ObjectSlice.Blobs found) {
        List<CheckedBlob> blobs = found.blobs().stream().map(row -> RepairPasses.whole(found.map(), row)).toList();
        List<RepairReport.Shard> shards;
        try {
            shards = desk.check(blobs).get(OBJECT_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | CancellationException | ExecutionException e) {
            return unfinished(
                    e instanceof TimeoutException ? "within " + OBJECT_WITHIN.toSeconds() + " s" : "before the metadata leader changed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new MetaResponse.Failed(MetaError.NO_QUORUM, "this metadata node stops");
        }
        if (shards.stream().anyMatch(shard -> shard.problem().equals(RepairReport.Ended.RECALLED))) {
            return unfinished("when repair was paused");
        }
        return shards.stream().map(RepairReport.Shard::blob).distinct().count() < blobs.stream().map(CheckedBlob::blob).distinct().count()
                ? unfinished("before giving up")
                : repaired(bucket, key, found, shards);
    }

    /** Says nothing of the object: shards that nobody has looked at are not bad ones. */
    private static Message unfinished(String when) {
        return new MetaResponse.Failed(MetaError.INDETERMINATE,
                "no repair manager had looked at all of it " + when + "; try again, `objectio-cli repair status` says what holds it up");
    }

    private Message repaired(String bucket, String key, ObjectSlice.Blobs found, List<RepairReport.Shard> shards) {
        ClusterMap map = reads.view(cache::map).join();
        List<AdminResponse.RepairedShard> entries = new ArrayList<>();
        int k = 0;
        int m = 0;
        for (int number = 0; number < found.blobs().size(); number++) {
            BlobRow row = found.blobs().get(number);
            PgRow pg = map.pg(row.pg()).orElseThrow(() -> new IllegalStateException("no row of group " + row.pg()));
            k = pg.scheme().k();
            m = pg.scheme().m();
            for (int index = 0; index < pg.slots().size(); index++) {
                int shard = index;
                Optional<RepairReport.Shard> told = shards.stream().filter(one -> one.blob().equals(row.blob()) && one.index() == shard)
                        .findFirst();
                Optional<DiskRow> disk = told.flatMap(RepairReport.Shard::disk).flatMap(map::disk);
                entries.add(new AdminResponse.RepairedShard(found.firstNumber() + number, index,
                        told.map(RepairReport.Shard::sources).orElse(List.of()),
                        disk.map(one -> one.osd().name()).orElse(""), disk.map(DiskRow::path).orElse(""),
                        told.map(RepairReport.Shard::problem).orElse("the repair manager said nothing of it; try again")));
            }
        }
        return new AdminResponse.ObjectRepaired(bucket, key, k, m, entries.stream().allMatch(entry -> entry.problem().isEmpty()), entries,
                found.next());
    }
}
