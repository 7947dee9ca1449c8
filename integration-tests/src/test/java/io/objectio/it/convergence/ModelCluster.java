package io.objectio.it.convergence;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.placement.DomainCount;
import io.objectio.common.time.ManualTime;
import io.objectio.common.time.RandomSource;
import io.objectio.meta.command.Command;
import io.objectio.meta.command.LogCommand;
import io.objectio.meta.command.LogEntry;
import io.objectio.meta.service.LeaderPlans;
import io.objectio.meta.state.MetaReader;
import io.objectio.meta.state.MetaState;
import io.objectio.meta.store.MemoryRowStore;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The metadata, and six to fifteen disks on one to seven hosts with an OSD each. */
final class ModelCluster {
    private static final List<List<Integer>> DISKS_OF_HOSTS = List.of(List.of(6), List.of(7), List.of(8), List.of(4, 4), List.of(2, 2, 2),
            List.of(3, 3, 3), List.of(2, 2, 2, 2), List.of(5, 2, 1, 1), List.of(3, 3, 3, 3, 3), List.of(1, 1, 1, 1, 1, 1, 1),
            List.of(2, 2, 2, 2, 2, 2));

    final ManualTime time = new ManualTime();
    final RandomSource random;
    final List<ModelDisk> disks = new ArrayList<>();
    /** All that was applied. */
    final List<Command> log = new ArrayList<>();
    final LeaderPlans leader = new LeaderPlans(this::lead, time);
    final Set<OsdId> down = new HashSet<>();
    /** The most failure domains in which each group was seen at rest. */
    final Map<PgId, DomainCount> widest = new HashMap<>();
    /** The ends of a link that is cut, between two OSDs or one and {@link ModelRpc#CALLER}; the map never knows. */
    List<String> cut = List.of();
    private final int racks;
    private final MetaState state = new MetaState(new MemoryRowStore());
    private Optional<ClusterMap> map = Optional.empty();

    ModelCluster(long seed) {
        this.random = RandomSource.seeded(seed * 0x9e3779b97f4a7c15L + 1);
        this.racks = any(List.of(1, 1, 3));
        lead(new Command.InitCluster(new ClusterId(1, 2), 1));
        List<Integer> hosts = any(DISKS_OF_HOSTS);
        for (int host = 0; host < hosts.size(); host++) {
            for (int i = 0; i < hosts.get(host); i++) {
                addDisk(host + 1);
            }
        }
    }

    void addDisk(int host) {
        disks.add(new ModelDisk(disks.size() + 1, host));
        register(disks.getLast().osd);
    }

    /** It is UP from now on. */
    void register(OsdId osd) {
        down.remove(osd);
        submit(new Mutation.RegisterOsd(osd, osd.name(), new FailureDomain("dc", "rack" + osd.name().hashCode() % racks, osd.name()),
                disks.stream().filter(disk -> disk.osd.equals(osd)).map(ModelDisk::report).toList()));
    }

    MutationAnswer submit(Mutation mutation) { return lead(new Command.Outside(mutation)); }

    MutationAnswer lead(Command command) { return apply(LogCommand.of(time.now(), command)); }

    MutationAnswer apply(LogCommand command) {
        log.add(command.command());
        return state.apply(LogEntry.of(command), 1, log.size()).getFirst();
    }

    <T> T read(Function<MetaReader, T> question) {
        try (MetaReader reader = state.read()) {
            return question.apply(reader);
        }
    }

    MetaResponse ask(MetaRequest request) { return read(reader -> leader.answer(reader, request)); }

    /** In truth; the map may not know yet. */
    boolean answers(ModelDisk disk) { return disk.state.readable() && !down.contains(disk.osd); }

    boolean works(ModelDisk disk) { return answers(disk) && disk.state != DiskState.FAILED; }

    /** Its cursors may be old. */
    ClusterMap map() {
        map = map.filter(known -> known.epoch().equals(read(MetaReader::mapEpoch))).or(() -> Optional.of(read(MetaReader::map)));
        return map.orElseThrow();
    }

    DomainCount domains(PgRow pg) {
        return DomainCount.of(pg.slots().stream().map(slot -> map().disk(slot.current()).orElseThrow()).toList(), pg.slots().size());
    }

    ModelDisk disk(DiskId id) { return disks.get((int) id.low() - 1); }

    List<NamedShards> blobs() {
        ClusterMap now = read(MetaReader::map);
        return read(reader -> reader.blobs(Optional.empty(), Integer.MAX_VALUE)).stream().map(row -> NamedShards.of(now, row)).toList();
    }

    <T> T any(List<T> list) { return list.get(random.nextInt(list.size())); }
}
