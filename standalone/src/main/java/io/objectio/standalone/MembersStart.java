package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.meta.MetaConfig;
import io.objectio.meta.raft.RaftMember;
import io.objectio.meta.raft.RaftMemberConfig.Begin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the metadata members whose disks are there, if they are enough to know all names; what is missing is made anew later ({@link MembersCare}). */
final class MembersStart {
    private static final Logger log = LoggerFactory.getLogger(MembersStart.class);

    private final MetadataMembers group;
    private final List<MetadataMember> members;
    private final StandaloneConfig config;
    private final Roster roster;
    private final ExecutorService threads;

    MembersStart(MetadataMembers group, StandaloneConfig config, Roster roster, ExecutorService threads) {
        this.group = group;
        this.members = group.all();
        this.config = config;
        this.roster = roster;
        this.threads = threads;
    }

    void run() throws StartRefused, InterruptedException {
        StoreFile store = roster.store();
        boolean formed = store.formed();
        int newest = members.stream().mapToInt(MembersStart::generation).max().orElse(0);
        List<MetadataMember> there = members.stream()
                .filter(member -> !formed || (MovedMembers.holds(member.folder(), member.node()) && generation(member) == newest))
                .toList();
        Optional<Begin.AsSurvivor> leftBehind = LeftBehind.check(newest, roster, config);
        Begin begin = new Begin.Not();
        if (!formed) {
            // The same id in each try of the first start.
            UUID id = new UUID(store.cluster().low(), store.cluster().high());
            begin = new Begin.AsGroup(members.stream().map(group::peer).toList(), Optional.of(id));
        } else if (leftBehind.isPresent() || there.size() * 2 <= members.size()) {
            there = List.of(survivor(there));
            begin = leftBehind.or(config::survivor).orElseThrow();
        }
        Map<MetadataMember, Future<?>> starts = new LinkedHashMap<>();
        for (MetadataMember member : there) {
            MetaConfig its = group.config(member, member.folder(), begin);
            starts.put(member, threads.submit(() -> member.start(its)));
        }
        Map<Path, Throwable> failures = new LinkedHashMap<>();
        for (Map.Entry<MetadataMember, Future<?>> start : starts.entrySet()) {
            try {
                start.getValue().get();
            } catch (ExecutionException e) {
                log.error("a metadata member does not start node={} folder={}", start.getKey().node(), start.getKey().folder(),
                        e.getCause());
                failures.put(start.getKey().folder(), Objects.requireNonNullElse(e.getCause(), e));
            }
        }
        if (!failures.isEmpty() && (!formed || (there.size() - failures.size()) * 2 <= members.size())) {
            throw tooFew(failures, formed && failures.size() < there.size());
        }
    }

    /** others: some member did start. */
    private static StartRefused tooFew(Map<Path, Throwable> failures, boolean others) {
        Throwable first = failures.values().iterator().next();
        String next = others
                ? " Too few of the others are left. Should " + failures.keySet()
                        + " be beyond mending, move them away: the next start says how to go on."
                : "";
        return first instanceof StartRefused refused
                ? new StartRefused(refused.exitCode(), refused.getMessage() + next, first)
                : new StartRefused(ExitCode.FAILED, "the metadata cannot start: " + first + "." + next, first);
    }

    /** Of the group in its folder. One that was given up for lost must not come to life beside the one that began anew. */
    static int generation(MetadataMember member) {
        try {
            return member.isThere() ? RaftMember.generation(member.folder()) : 0;
        } catch (IOException | StartRefused e) {
            log.warn("a metadata member's folder cannot be read, and counts as lost node={} folder={}", member.node(), member.folder(), e);
            return 0;
        }
    }

    /** Of a minority, the one with the latest log, if going on without the others is wanted. */
    private MetadataMember survivor(List<MetadataMember> there) throws StartRefused {
        MetadataMember latest = there.stream().max(Comparator.comparing(member -> MovedMembers.last(member.folder())))
                .orElse(members.getFirst());
        if (there.isEmpty() || config.survivor().isEmpty()) {
            // Not REFUSED: disks that are mounted late may be there at the next try.
            throw new StartRefused(ExitCode.FAILED, "the names of all objects are kept on " + members.size() + " disks, and only "
                    + there.size()
                    + " of them are there; more than half are needed. Missing: "
                    + members.stream().filter(member -> !there.contains(member)).map(member -> member.folder().toString()).toList()
                    + ". Bring " + (members.size() / 2 + 1 - there.size()) + " back, and nothing is lost; nothing was changed."
                    + (there.isEmpty()
                            ? ""
                            : " If they are lost: 'objectio standalone --bootstrap-single' with the same options goes on with the latest that is there, "
                                    + latest.folder() + ". So it does where such a start has ended before the others were made anew."));
        }
        return latest;
    }
}
