package io.objectio.it.simulation;

import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.DiskId;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.state.Counts;
import io.objectio.meta.state.MetaReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A leader that begins, turns, ends and cancels moves at any time, and says what it said before once more, as one that restarted would. */
final class SimLeader {
    private final SimWorld world;
    private final SimMover mover;
    private final RandomSource random;
    private final List<Command> led = new ArrayList<>();
    private int movesEnded;

    SimLeader(SimWorld world, SimMover mover) {
        this.world = world;
        this.mover = mover;
        this.random = world.random;
    }

    int movesEnded() { return movesEnded; }

    /** dice: 0 to 27. */
    void act(int dice) {
        PgRow pg = world.any(world.meta.map().pgs());
        int slot = random.nextInt(pg.slots().size());
        if (dice < 4 && random.nextInt(4) == 0) {
            Optional<DiskRow> drains = world.meta.map().disks().stream().filter(disk -> disk.state() == DiskState.DRAINING).findFirst();
            DiskRow disk = drains.orElseGet(() -> world.any(world.meta.map().disks()));
            lead(new Command.DrainDisk(disk.id(), disk.incarnation(), drains.isEmpty(), 0));
        } else if (dice < 4) {
            lead(new Command.BeginMove(pg.id(), slot, pg.slots().get(slot).current(), world.any(world.osds).id(), pg.epoch()));
        } else if (dice < 13) {
            eachMove((row, index, _) -> mover.advance(row.id(), index));
        } else if (dice < 18) {
            eachMove((row, index, moving) -> finish(row, index, moving, random.nextInt(3)));
        } else if (dice < 20 && !led.isEmpty()) {
            world.meta.lead(world.any(led));
        } else if (dice < 24) {
            mover.place(pg.id());
            mover.replace(pg);
        } else if (dice < 26) {
            world.meta.goOnWithTasks(random);
        } else {
            world.osds.forEach(osd -> osd.disk().epoch(pg.id(), pg.epoch()));
        }
    }

    /** When nothing disturbs it every move ends, every task, and every shard that was lost is somewhere again. deletions: of condemned shards. */
    void comeToRest(Runnable deletions) {
        world.meta.map().pgs().forEach(mover::scrub);
        for (int round = 0; round < 400; round++) {
            eachMove((pg, index, _) -> mover.advance(pg.id(), index));
            world.meta.map().pgs().forEach(pg -> mover.placeAll(pg.id()));
            world.moveOn(400);
            eachMove((pg, index, moving) -> finish(pg, index, moving, 1));
            world.meta.goOnWithTasks(random);
            deletions.run();
            if (!world.meta.tasksLeft() && world.meta.map().pgs().stream().noneMatch(PgRow::moving) && whole()) {
                return;
            }
        }
        try (MetaReader reader = world.meta.read()) {
            StringBuilder sick = new StringBuilder();
            reader.blobs(java.util.Optional.empty(), Integer.MAX_VALUE).stream().filter(row -> !row.exceptions().isEmpty())
                    .forEach(row -> sick.append(' ').append(row.pg()).append(' ').append(row.blob()).append(row.exceptions()));
            throw new Violation(
                    "it never heals: " + reader.counts() + sick + " tasks " + world.meta.tasksLeft() + " " + reader.map().pgs());
        }
    }

    private boolean whole() {
        try (MetaReader reader = world.meta.read()) {
            Counts counts = reader.counts();
            return counts.lost() == 0 && counts.missing().stream().skip(1).allMatch(count -> count == 0);
        }
    }

    private void finish(PgRow pg, int index, Slot moving, int how) {
        DiskId previous = moving.previous().orElseThrow();
        lead(switch (how) {
            case 0 -> new Command.RetargetMove(pg.id(), index, moving.current(), world.any(world.osds).id(), pg.epoch());
            case 1 -> new Command.EndMove(pg.id(), index, moving.current(), previous, pg.epoch());
            default -> new Command.CancelMove(pg.id(), index, moving.current(), previous, pg.epoch());
        });
        movesEnded += world.meta.map().pg(pg.id()).orElseThrow().slots().get(index).equals(Slot.of(moving.current())) ? 1 : 0;
    }

    private void lead(Command command) {
        led.add(command);
        world.meta.lead(command);
    }

    private interface OnMove {
        void at(PgRow pg, int index, Slot slot);
    }

    private void eachMove(OnMove then) {
        for (PgRow pg : world.meta.map().pgs()) {
            for (int index = 0; index < pg.slots().size(); index++) {
                Slot slot = pg.slots().get(index);
                if (slot.moving()) {
                    then.at(pg, index, slot);
                }
            }
        }
    }
}
