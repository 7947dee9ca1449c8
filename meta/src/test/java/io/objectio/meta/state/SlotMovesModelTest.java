package io.objectio.meta.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.ShardId;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.LogEntryCodec;
import io.objectio.meta.store.MemoryRowStore;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.MetaResponse.BlobRow;
import io.objectio.protocol.meta.MetaResponse.Elsewhere;
import io.objectio.protocol.meta.MetaResponse.ShardException;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.WrittenBlob;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random commits, moves, losses and returns of disks against a model that knows which bytes are on which disk. After each few steps: what the state
 * says is on a disk is there, no two shards of a blob are on one disk, nothing that it names is condemned, and the kept counts equal a full recount.
 */
class SlotMovesModelTest {
    private static final int STEPS = 500;
    private static final PgId OTHER = new PgId(0, 1, 2);

    /** Bytes of a shard on a life of a disk. */
    private record Held(DiskId disk, Incarnation life, ShardId shard) {}

    private final StateDriver driver = new StateDriver();
    private final Set<Held> held = new HashSet<>();
    private final List<ClusterMap> oldMaps = new ArrayList<>();
    private Random random = new Random(0);
    private int ended;
    private int cancelled;
    private int retargeted;
    private int stale;

    /** Seeds under which moves end, are cancelled and are turned. */
    @ParameterizedTest
    @ValueSource(longs = {11, 15, 18, 23})
    void saysOfNoShardThatItIsWhereItIsNot(long seed) {
        random = new Random(seed);
        driver.lead(new Command.CreatePgs(2, List.of(new PgRow(OTHER, CodingScheme.RS_4_2, Epoch.of(1, 1),
                IntStream.rangeClosed(3, 8).mapToObj(disk -> Slot.of(StateDriver.disk(disk))).toList()))));
        BucketId bucket = driver.createBucket("photos");
        for (int step = 0; step < STEPS; step++) {
            if (step % 7 == 0) {
                oldMaps.add(map());
            }
            act(bucket, step);
            if (step % 10 == 0) {
                check();
            }
        }
        driver.finishTasks();
        check();
        assertThat(Math.min(ended + cancelled + retargeted, stale)).as("moves ended " + ended + ", cancelled " + cancelled + ", turned "
                + retargeted + "; stale advances " + stale).isGreaterThan(2);
        assertThat(replayed()).isEqualTo(driver.reading(MetaReader::digest));
    }

    private void act(BucketId bucket, int step) {
        int dice = random.nextInt(100);
        if (dice < 25) {
            commit(bucket, step);
        } else if (dice < 30) {
            driver.delete(bucket, "key" + random.nextInt(60));
        } else if (dice < 38) {
            begin();
        } else if (dice < 58) {
            advance();
        } else if (dice < 70) {
            finishMove();
        } else if (dice < 74) {
            place();
        } else if (dice < 78) {
            lose();
        } else if (dice < 88) {
            changeDisk();
        } else if (dice < 94) {
            restartOsd();
        } else if (dice < 95) {
            driver.renewSession();
        } else if (dice < 98) {
            collect();
        } else {
            driver.finishTasks();
        }
    }

    /** By a map that may be old: shards go to where its slots are, some nowhere, some to another disk. */
    private void commit(BucketId bucket, int step) {
        ClusterMap known = random.nextInt(3) == 0 ? oldMaps.get(Math.max(0, oldMaps.size() - 1 - random.nextInt(6))) : map();
        PgRow pg = known.pg(random.nextBoolean() ? StateDriver.PG : OTHER).orElse(known.pg(StateDriver.PG).orElseThrow());
        BlobId blob = driver.nextBlob();
        List<WrittenBlob.Place> places = new ArrayList<>();
        Set<DiskId> used = new HashSet<>();
        for (int index = 0; index < 6; index++) {
            Slot slot = pg.slots().get(index);
            DiskId disk = random.nextInt(12) == 0
                    ? anyDisk()
                    : random.nextInt(6) == 0 ? slot.previous().orElse(slot.current()) : slot.current();
            if (random.nextInt(15) > 0 && !disk.equals(Slot.NOWHERE) && used.add(disk)) {
                Incarnation life = known.disk(disk).orElseThrow().incarnation();
                if (life.equals(life(disk))) {
                    held.add(new Held(disk, life, new ShardId(pg.id(), blob, index)));
                }
                places.add(new WrittenBlob.Place(index, disk, life));
            }
        }
        WrittenBlob written = new WrittenBlob(pg.id(), blob, 1 + random.nextInt(1000), step, CrcList.of(1, 2, 3, 4, 5, 6), places);
        driver.put(bucket, "key" + random.nextInt(60), "e" + step, driver.body(written));
    }

    private void begin() {
        PgRow pg = anyPg();
        int slot = random.nextInt(6);
        Epoch epoch = random.nextInt(10) == 0 ? Epoch.of(1, 1) : pg.epoch();
        driver.lead(new Command.BeginMove(pg.id(), slot, pg.slots().get(slot).current(), anyDisk(), epoch));
    }

    /** Some blobs behind the cursor come to the target; now and then the command is of an older epoch, or for another target or place. */
    private void advance() {
        for (PgRow pg : map().pgs()) {
            for (int index = 0; index < 6; index++) {
                Slot slot = pg.slots().get(index);
                if (slot.moving() && random.nextBoolean()) {
                    advance(pg, index, slot);
                }
            }
        }
    }

    private void advance(PgRow pg, int index, Slot slot) {
        List<BlobId> next = driver.reading(reader -> reader.blobs(Optional.empty(), Integer.MAX_VALUE)).stream()
                .filter(row -> row.pg().equals(pg.id())).map(BlobRow::blob).filter(blob -> !slot.settled(blob)).toList();
        if (next.isEmpty()) {
            return;
        }
        int count = 1 + random.nextInt(next.size());
        List<BlobId> placed = next.subList(0, count).stream().filter(_ -> random.nextInt(10) > 0).toList();
        Incarnation life = life(slot.current());
        placed.forEach(blob -> held.add(new Held(slot.current(), life, new ShardId(pg.id(), blob, index))));
        Epoch epoch = random.nextInt(15) == 0 ? Epoch.of(1, 1) : pg.epoch();
        Optional<BlobId> from = random.nextInt(15) == 0 ? Optional.empty() : slot.settled();
        MutationAnswer answer = driver.submitWithout(
                new Mutation.SlotAdvanced(pg.id(), index, epoch, slot.current(), life, from, next.get(count - 1), placed, losses()));
        boolean right = epoch.equals(pg.epoch()) && from.equals(slot.settled())
                && map().disk(slot.current()).orElseThrow().state() != DiskState.FAILED;
        assertThat(answer instanceof MutationAnswer.Done).isEqualTo(right);
        stale += right ? 0 : 1;
    }

    private void finishMove() {
        PgRow pg = anyPg();
        for (int index = random.nextInt(6); index < 6; index++) {
            Slot slot = pg.slots().get(index);
            if (!slot.moving()) {
                continue;
            }
            DiskId previous = slot.previous().orElseThrow();
            int kind = random.nextInt(3);
            driver.lead(switch (kind) {
                case 0 -> new Command.RetargetMove(pg.id(), index, slot.current(), anyDisk(), pg.epoch());
                case 1 -> new Command.EndMove(pg.id(), index, slot.current(), previous, pg.epoch());
                default -> new Command.CancelMove(pg.id(), index, slot.current(), previous, pg.epoch());
            });
            Slot now = map().pg(pg.id()).orElseThrow().slots().get(index);
            ended += kind == 1 && !now.moving() ? 1 : 0;
            cancelled += kind == 2 && !now.moving() ? 1 : 0;
            retargeted += kind == 0 && !now.current().equals(slot.current()) ? 1 : 0;
            return;
        }
    }

    /** A shard that has an exception row comes to some disk. */
    private void place() {
        for (BlobRow row : driver.reading(reader -> reader.blobs(Optional.empty(), Integer.MAX_VALUE))) {
            for (ShardException exception : row.exceptions()) {
                if (random.nextInt(20) == 0) {
                    Slot slot = map().pg(row.pg()).orElseThrow().slots().get(exception.index());
                    DiskId disk = random.nextBoolean() ? slot.current() : anyDisk();
                    ShardId shard = new ShardId(row.pg(), row.blob(), exception.index());
                    held.add(new Held(disk, life(disk), shard));
                    driver.submitWithout(new Mutation.ShardPlaced(shard, disk, life(disk), losses()));
                }
            }
        }
    }

    private void lose() {
        DiskId disk = anyDisk();
        List<ShardId> shards = held.stream().filter(one -> one.disk().equals(disk)).map(Held::shard)
                .sorted(java.util.Comparator.comparing(ShardId::blob).thenComparingInt(ShardId::index)).filter(_ -> random.nextInt(20) == 0)
                .toList();
        shards.forEach(shard -> held.removeIf(one -> one.disk().equals(disk) && one.shard().equals(shard)));
        driver.submitWithout(new Mutation.ShardsLost(disk, life(disk), shards));
    }

    private void changeDisk() {
        DiskId disk = anyDisk();
        if (random.nextInt(15) == 0 || (map().disk(disk).orElseThrow().state() == DiskState.FAILED && random.nextBoolean())) {
            held.removeIf(one -> one.disk().equals(disk));
            register(disk, life(disk).next());
        } else {
            DiskState[] states = DiskState.values();
            DiskState state = random.nextInt(3) > 0 ? DiskState.HEALTHY : states[random.nextInt(states.length)];
            driver.submitWithout(new Mutation.DiskChanged(disk, life(disk), state, "chance"));
        }
    }

    /** One that is down comes back with its disks as they were; one that is up goes now and then. */
    private void restartOsd() {
        DiskId disk = anyDisk();
        OsdId osd = map().disk(disk).orElseThrow().osd();
        if (map().osd(osd).orElseThrow().state() == OsdState.DOWN) {
            register(disk, life(disk));
        } else if (random.nextInt(3) == 0) {
            driver.lead(new Command.SetOsdState(osd, OsdState.UP, OsdState.DOWN));
        }
    }

    private void register(DiskId changed, Incarnation life) {
        int number = (int) changed.low();
        int osd = (number + 1) / 2;
        int neighbour = number % 2 == 0 ? number - 1 : number + 1;
        driver.register(osd, StateDriver.report(number, life, DiskState.HEALTHY),
                StateDriver.report(neighbour, life(StateDriver.disk(neighbour)), DiskState.HEALTHY));
    }

    private void collect() {
        DiskId disk = anyDisk();
        List<ShardId> shards = condemned(disk);
        held.removeIf(one -> one.disk().equals(disk) && shards.contains(one.shard()));
        driver.submitWithout(new Mutation.ShardsDeleted(disk, life(disk), shards));
    }

    private List<ShardId> condemned(DiskId disk) {
        return ((MetaResponse.CondemnedAre) driver.ask(new MetaRequest.GetCondemned(disk, 10_000))).shards();
    }

    private void check() {
        assertThat(driver.reading(MetaReader::counts)).isEqualTo(driver.reading(MetaReader::recount));
        assertThat(driver.reading(MetaReader::lossesHold)).isTrue();
        ClusterMap map = map();
        Set<Held> named = new HashSet<>();
        for (BlobRow row : driver.reading(reader -> reader.blobs(Optional.empty(), Integer.MAX_VALUE))) {
            check(map, row, named);
        }
        for (DiskRow disk : map.disks()) {
            for (ShardId shard : condemned(disk.id())) {
                assertThat(named).as("named and condemned").doesNotContain(new Held(disk.id(), disk.incarnation(), shard));
            }
        }
    }

    private void check(ClusterMap map, BlobRow row, Set<Held> named) {
        PgRow pg = map.pg(row.pg()).orElseThrow();
        Set<DiskId> disks = new HashSet<>();
        for (int i = 0; i < 6; i++) {
            int index = i;
            ShardId shard = new ShardId(row.pg(), row.blob(), index);
            Slot slot = pg.slots().get(index);
            Optional<ShardException> exception = row.exceptions().stream().filter(one -> one.index() == index).findFirst();
            List<Held> claims = new ArrayList<>();
            if (exception.isPresent()) {
                Optional<Elsewhere> at = exception.get().elsewhere().filter(place -> place.incarnation().equals(life(place.disk())));
                at.ifPresent(place -> claims.add(new Held(place.disk(), place.incarnation(), shard)));
                at.ifPresent(place -> assertThat(disks.add(place.disk())).as("two shards of " + row + " on " + place.disk()).isTrue());
            } else {
                slot.homes(row.blob()).stream().limit(slot.settled(row.blob()) ? 2 : 1).filter(disk -> !disk.equals(Slot.NOWHERE))
                        .forEach(disk -> claims.add(new Held(disk, life(disk), shard)));
                DiskId home = slot.home(row.blob());
                assertThat(home.equals(Slot.NOWHERE) || disks.add(home)).as("two shards of " + row + " on " + slot + " " + pg).isTrue();
            }
            assertThat(held).as(exception + " of " + slot).containsAll(claims);
            named.addAll(claims);
        }
    }

    private io.objectio.common.buffer.Bytes replayed() {
        MetaState state = new MetaState(new MemoryRowStore());
        long index = 0;
        for (byte[] entry : driver.log()) {
            state.apply(LogEntryCodec.decode(entry), 1, ++index);
        }
        try (MetaReader reader = state.read()) {
            return reader.digest();
        }
    }

    private ClusterMap map() { return driver.reading(MetaReader::map); }

    private PgRow anyPg() { return map().pgs().get(random.nextInt(2)); }

    private DiskId anyDisk() { return StateDriver.disk(1 + random.nextInt(8)); }

    private Incarnation life(DiskId disk) { return map().disk(disk).orElseThrow().incarnation(); }

    private long losses() { return driver.reading(MetaReader::lossesSeen); }
}
