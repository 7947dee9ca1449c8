package io.objectio.it.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.CodingScheme;
import io.objectio.repair.execute.TaskRunner;
import java.time.Duration;
import java.util.List;

/**
 * One run: a few storms, in which faults, writes and {@link Chores} fall between any two calls of repair. After each the faults stay, and healing has to
 * come to rest. Then all is cured, and it has to once more. {@link Promises} says in which state.
 */
final class Convergence {
    private static final int STORMS = 5;
    private static final int MAX_FAULTS = 8;
    private static final int FIRST_OBJECTS = 30;
    private static final int MAX_ROUNDS = 200;
    private static final int MAX_TASKS_IN_A_ROUND = 1_000;
    /** Longer than any wait of the leader or of a worker. */
    private static final Duration LONG = Duration.ofHours(2);

    private final ModelCluster cluster;
    private final ModelFaults faults;
    private final ModelWriter writer;
    private final Chores chores;
    private final ModelOperator operator;
    private final ModelRpc rpc;
    private TaskRunner worker;
    private int faultsLeft;
    private int callsPerFault;
    private boolean overtaking;

    Convergence(long seed) {
        this.cluster = new ModelCluster(seed);
        this.faults = new ModelFaults(cluster);
        this.writer = new ModelWriter(cluster);
        this.chores = new Chores(cluster);
        this.operator = new ModelOperator(cluster);
        this.rpc = new ModelRpc(cluster, this::meanwhile);
        this.worker = new TaskRunner(rpc, cluster.time, 0);
    }

    /** Returns how many shards repair has made. */
    int run() {
        chores.lead();
        for (int i = 0; i < FIRST_OBJECTS; i++) {
            writer.put();
        }
        for (int storm = 0; storm < STORMS; storm++) {
            faultsLeft = 1 + cluster.random.nextInt(MAX_FAULTS);
            callsPerFault = cluster.any(List.of(4, 16, 48));
            if (cluster.random.nextInt(2) == 0) {
                rpc.becomeUnreliable();
            }
            while (faultsLeft > 0) {
                worker.step();
            }
            rpc.calm();
            operator.resume();
            faults.tell();
            new Promises(cluster).always();
            heal().atRest();
            long writable = cluster.disks.stream().filter(disk -> cluster.map().writable(disk.id)).count();
            assertThat(writer.put()).as("is an object taken: %d disks take shards", writable)
                    .isEqualTo(writable >= CodingScheme.RS_4_2.ackShards());
        }
        cluster.disks.forEach(faults::cure);
        cluster.cut = List.of();
        writer.restart();
        heal().whenAllIsWell();
        return rpc.shardsMade();
    }

    /** Outside storms the time stands still within a round. */
    private void meanwhile() {
        if (faultsLeft == 0) {
            return;
        }
        cluster.time.advance(Duration.ofMillis(cluster.random.nextInt(1000)));
        int dice = cluster.random.nextInt(100);
        if (cluster.random.nextInt(callsPerFault) == 0) {
            faultsLeft--;
            faults.one();
        } else if (dice < 20) {
            faults.tell();
            writer.put();
        } else if (dice < 34) {
            chores.lead();
        } else if (dice < 40) {
            chores.remove();
        } else if (dice < 44) {
            cluster.any(List.<Runnable>of(chores::scrub, chores::sweep, writer::restart, cluster.leader::restart,
                    () -> worker = new TaskRunner(rpc, cluster.time, cluster.time.nanos()))).run();
        } else if (dice < 48 && !overtaking) {
            overtake();
        } else if (dice < 54) {
            rpc.deliverOne();
        } else if (dice < 58) {
            operator.order();
        }
    }

    /** The worker stands still in a call, and another one gets its leases. */
    private void overtake() {
        overtaking = true;
        TaskRunner other = new TaskRunner(rpc, cluster.time, cluster.time.nanos());
        for (int steps = cluster.random.nextInt(4); steps >= 0; steps--) {
            other.step();
        }
        overtaking = false;
    }

    /** With one scrub, or passes in its place, and one sweep, which are days apart in a store. */
    private Promises heal() {
        comeToRest();
        if (cluster.cut.contains(ModelRpc.CALLER) || cluster.random.nextInt(2) == 0) {
            chores.scrub();
        } else {
            operator.passOverAllOsds();
        }
        comeToRest();
        assertThat(operator.settings().passes()).as("passes that do not end").isEmpty();
        chores.sweep();
        comeToRest();
        return new Promises(cluster);
    }

    /** Until two rounds in a row, far apart, write nothing to the log or to a disk. */
    private void comeToRest() {
        for (int round = 0, quiet = 0; quiet < 2; round++) {
            int logged = cluster.log.size();
            int made = rpc.shardsMade();
            faults.tell();
            chores.lead();
            chores.remove();
            int tasks = 0;
            while (tasks < MAX_TASKS_IN_A_ROUND && worker.step()) {
                tasks++;
            }
            quiet = cluster.log.size() == logged && rpc.shardsMade() == made ? quiet + 1 : 0;
            if (tasks == MAX_TASKS_IN_A_ROUND || round == MAX_ROUNDS) {
                throw new AssertionError(
                        "it never rests: " + tasks + " tasks in round " + round + ", " + cluster.log.subList(logged, cluster.log.size()));
            }
            cluster.time.advance(quiet > 0 ? LONG : Duration.ofSeconds(5));
        }
    }
}
