package io.objectio.meta.service;

import io.objectio.meta.raft.GroupStatus;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** What {@code meta status} shows: the leader's word or, without one, what each member says of itself. Threads: any. */
final class GroupReport {
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(1);

    private final Supplier<GroupStatus> group;
    private final Function<String, Optional<String>> damage;
    private final Function<String, Optional<String>> diverged;
    private final Rpc rpc;

    GroupReport(Supplier<GroupStatus> group, Function<String, Optional<String>> damage, Function<String, Optional<String>> diverged,
            Rpc rpc) {
        this.damage = damage;
        this.diverged = diverged;
        this.group = group;
        this.rpc = rpc;
    }

    /** As this member knows it: of the others only a leader does. */
    AdminResponse.MetaStatus own() {
        GroupStatus status = group.get();
        List<AdminResponse.Member> members = status.members().stream().map(member -> {
            boolean healthy = member.healthy();
            Optional<Long> behind = member.leader() ? Optional.empty() : Optional.of(Math.max(0, status.committed() - member.logIndex()));
            return new AdminResponse.Member(member.node(), member.leader(), healthy, member.logIndex(), behind,
                    healthy || status.syncing().contains(member.node()) ? Optional.empty() : Optional.of(member.silentMillis()),
                    damage.apply(member.node()), diverged.apply(member.node()));
        }).toList();
        return new AdminResponse.MetaStatus(status.leader(), status.term(), status.committed(), members, status.syncing());
    }

    /** For a member that does not lead: the leader's answer, if it gives one soon, or else all that answer by themselves. */
    CompletableFuture<Message> asked() {
        GroupStatus status = group.get();
        return status.members().stream().filter(GroupStatus.Member::leader).map(GroupStatus.Member::rpcAddress)
                .filter(address -> !address.isEmpty()).findFirst()
                .map(leader -> rpc.call(leader, new AdminRequest.GetMetaStatus(), ANSWERS_WITHIN)
                        .exceptionallyCompose(_ -> eachOf(status)))
                .orElseGet(() -> eachOf(status));
    }

    private CompletableFuture<Message> eachOf(GroupStatus status) {
        List<CompletableFuture<Optional<AdminResponse.MetaStatus>>> answers = status.members().stream()
                .map(member -> rpc.call(member.rpcAddress(), new AdminRequest.GetMetaStatus(), ANSWERS_WITHIN)
                        .handle((answer, _) -> answer instanceof AdminResponse.MetaStatus said
                                ? Optional.of(said)
                                : Optional.<AdminResponse.MetaStatus>empty()))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> together(status, answers.stream().map(CompletableFuture::join).toList()));
    }

    private AdminResponse.MetaStatus together(GroupStatus status, List<Optional<AdminResponse.MetaStatus>> answers) {
        long committed = answers.stream().flatMap(Optional::stream).mapToLong(AdminResponse.MetaStatus::committed).max()
                .orElse(status.committed());
        List<AdminResponse.Member> members = new ArrayList<>();
        for (int i = 0; i < answers.size(); i++) {
            String node = status.members().get(i).node();
            if (answers.get(i).isPresent() && answers.get(i).get().leader().filter(node::equals).isPresent()) {
                return answers.get(i).get();
            }
            Optional<Long> index = answers.get(i).flatMap(
                    said -> said.members().stream().filter(member -> member.name().equals(node)).map(AdminResponse.Member::logIndex)
                            .findFirst());
            long known = index.orElse(status.members().get(i).logIndex());
            members.add(new AdminResponse.Member(node, false, index.isPresent(), known, Optional.of(Math.max(0, committed - known)),
                    Optional.empty(), damage.apply(node), diverged.apply(node)));
        }
        return new AdminResponse.MetaStatus(Optional.empty(),
                answers.stream().flatMap(Optional::stream).mapToLong(AdminResponse.MetaStatus::term).max().orElse(status.term()), committed,
                members);
    }
}
