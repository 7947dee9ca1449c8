package io.objectio.osd;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.DiskId;
import io.objectio.common.id.Incarnation;
import io.objectio.osd.disk.DiskState;
import io.objectio.osd.store.Shards;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdRequest.DiskFault;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.OsdResponse.DiskControlled;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code test fail-disk} as one OSD does it. */
class FaultSwitchesTest extends OsdNodeFixture {
    private OsdNode startWithSwitches() throws InterruptedException {
        return start(new OsdNode.Orders(OsdNode.PathKeeper.CONFIGURATION, Optional.of(files)), List.of(disk("a"), disk("b")));
    }

    private DiskControlled fault(OsdNode node, DiskId disk, long millis) { return fault(node, disk, DiskFault.VANISH, millis); }

    private DiskControlled fault(OsdNode node, DiskId disk, DiskFault fault, long millis) {
        return (DiskControlled) node.handler()
                .handle(new OsdRequest.ArmFault(disk, fault, millis), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                .toCompletableFuture().join();
    }

    @Test
    @DisplayName("S78: a disk behaves as gone for its time and comes back by itself; asked again, the time begins anew")
    void armsAFault() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, 300_000)).matches(DiskControlled::done);
            assertThat(node.disks().getFirst())
                    .matches(disk -> disk.state() == DiskState.AWAY && disk.cause().equals("by order: failed by test"));
            assertThat(meta.told(Mutation.DiskChanged.class)).anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.AWAY && change.cause().equals("by order: failed by test"));
            time.advance(Duration.ofSeconds(200));
            assertThat(fault(node, first, 300_000)).matches(DiskControlled::done);
            time.advance(Duration.ofSeconds(299));
            LockSupport.parkNanos(50_000_000);
            assertThat(state(node, 0)).as("the first time is not the one that counts").isEqualTo(DiskState.AWAY);
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(node.disks().getFirst().identity().orElseThrow().disk()).isEqualTo(first);
        }
    }

    @Test
    @DisplayName("S78: the end of the first time, which came while the second order waited, does not end the second")
    void aLateTimerEndsNoOtherDrill() throws Exception {
        RpcPeer peer = new RpcPeer(RpcPeer.Role.META, "meta1", 1);
        Files.createDirectories(disk("c"));
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, DiskFault.SLOW, 100)).matches(DiskControlled::done);
            files.switchOn(disk("c"), DiskFault.HANG);
            var before = node.handler()
                    .handle(new OsdRequest.ControlDisk(OsdRequest.NO_DISK, disk("c").toString(), OsdRequest.DiskAction.INIT,
                            Incarnation.of(1, 2), false, true), peer)
                    .toCompletableFuture();
            var again = node.handler().handle(new OsdRequest.ArmFault(first, DiskFault.SLOW, 3_600_000), peer).toCompletableFuture();
            time.advance(Duration.ofMillis(100));
            files.switchOff(disk("c"));
            CompletableFuture.allOf(before, again).join();

            assertThat(fault(node, first, DiskFault.EIO, 1).message()).contains("behaves as SLOW already");
        }
    }

    @Test
    @DisplayName("S79: a whole OSD neither answers nor beats for its time, and then does both again by itself")
    void fallsSilent() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, OsdRequest.NO_DISK, 300_000)).matches(DiskControlled::done);
            time.advance(Duration.ofSeconds(1));
            int beats = meta.heartbeats.size();
            var unanswered = node.handler().handle(new OsdRequest.Glance(), new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                    .toCompletableFuture();
            time.advance(Duration.ofSeconds(290));
            assertThat(unanswered).isNotDone();
            assertThat(meta.heartbeats).hasSize(beats);

            passUntil(() -> meta.heartbeats.size() > beats);
            assertThat(unanswered).isCompletedExceptionally();
            assertThat(
                    node.handler().handle(new OsdRequest.Glance(), new RpcPeer(RpcPeer.Role.META, "meta1", 1)).toCompletableFuture().join())
                    .isInstanceOfSatisfying(OsdResponse.Glanced.class, answer -> assertThat(answer.osd()).isEqualTo(OSD));
        }
    }

    @Test
    @DisplayName("S78: a disk is FAILED for its time, comes back by itself, and is compared before it counts")
    void armsAFailure() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            assertThat(fault(node, first, DiskFault.DEAD, 300_000)).matches(DiskControlled::done);
            assertThat(state(node, 0)).isEqualTo(DiskState.FAILED);
            assertThat(meta.told(Mutation.DiskChanged.class)).anyMatch(change -> change.disk().equals(first)
                    && change.state() == io.objectio.common.cluster.DiskState.FAILED && change.cause().equals("by order: failed by test"));
            assertThat(write(node, first, Shards.id(2))).isInstanceOf(OsdResponse.Refused.class);
            time.advance(Duration.ofSeconds(299));
            LockSupport.parkNanos(50_000_000);
            assertThat(state(node, 0)).as("it does not come back before its time").isEqualTo(DiskState.FAILED);

            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(meta.told(Mutation.DiskCompared.class)).anyMatch(one -> one.disk().equals(first));
            assertThat(write(node, first, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("S5, S78: I/O errors fail the disk; when they are over it works again by itself, and is compared before it counts")
    void armsIoErrors() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, DiskFault.EIO, 300_000)).matches(DiskControlled::done);
            passUntil(() -> state(node, 0) == DiskState.FAILED);
            assertThat(node.disks().getFirst().cause()).contains("Input/output error");
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);
            assertThat(fault(node, first, DiskFault.SLOW, 1000))
                    .matches(answer -> !answer.done() && answer.message().contains("EIO already"));

            time.advance(Duration.ofMinutes(5));

            passUntil(() -> meta.told(Mutation.DiskCompared.class).stream().anyMatch(one -> one.disk().equals(first)));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }

    @ParameterizedTest
    @EnumSource(value = DiskFault.class, names = {"ENOSPC", "SLOW", "HANG"})
    @DisplayName("S78: a disk that is full, slow or stuck for its time serves again when it is over")
    void armsWhatPasses(DiskFault fault) throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, fault, 5_000)).matches(DiskControlled::done);
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);

            time.advance(Duration.ofSeconds(5));

            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(fault(node, first, fault, 1)).as("the one before has ended").matches(DiskControlled::done);
        }
    }

    @Test
    @DisplayName("S5, S78: calls that hang past their deadline fail the disk; when they come back it is compared and serves again")
    void armsAHangPastTheDeadline() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, DiskFault.HANG, 3_600_000)).matches(DiskControlled::done);
            passUntil(() -> {
                disksAhead.addAndGet(Duration.ofMillis(500).toNanos());
                return state(node, 0) == DiskState.FAILED;
            });
            assertThat(node.disks().getFirst().cause()).contains("hangs for more than 30 s");
            passUntil(() -> meta.lastReport(first).filter(report -> report.errorText().equals("I/O timeout")).isPresent());
            assertThat(state(node, 1)).isEqualTo(DiskState.HEALTHY);

            assertThat(fault(node, first, DiskFault.HANG, 1)).matches(DiskControlled::done);
            passUntil(() -> meta.told(Mutation.DiskCompared.class).stream().anyMatch(one -> one.disk().equals(first)));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }

    private static DiskControlled order(OsdNode node, DiskId disk, Path path, OsdRequest.DiskAction action) throws Exception {
        return (DiskControlled) node.handler()
                .handle(new OsdRequest.ControlDisk(disk, path.toString(), action, Incarnation.of(1, 2), true, false),
                        new RpcPeer(RpcPeer.Role.META, "meta1", 1))
                .toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    @DisplayName("S78: a disk that hangs for a drill is not made anew, and its removal ends the drill")
    void noOrderHangsWithADrill() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, DiskFault.HANG, 3_600_000)).matches(DiskControlled::done);
            assertThat(order(node, first, disk("a"), OsdRequest.DiskAction.FAIL)).matches(DiskControlled::done);

            assertThat(order(node, first, disk("a"), OsdRequest.DiskAction.INIT).message()).contains("is in a drill");
            assertThat(order(node, first, disk("a"), OsdRequest.DiskAction.REMOVE).message()).contains("may be unmounted");
        }
    }

    @Test
    @DisplayName("S78, R49: a disk without space is FULL for as long as it has none, and not FAILED")
    void showsADiskWithoutSpaceAsFull() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(write(node, first, Shards.id(1))).isEqualTo(new OsdResponse.ShardDurable());
            assertThat(fault(node, first, DiskFault.ENOSPC, 60_000)).matches(DiskControlled::done);
            assertThat(write(node, first, Shards.id(2))).isInstanceOfSatisfying(OsdResponse.Refused.class,
                    refused -> assertThat(refused.reason()).isEqualTo(OsdResponse.Reason.DISK_FULL));
            for (int second = 0; second < 10; second++) {
                assertThat(state(node, 0)).as("after " + second + " s").isEqualTo(DiskState.FULL);
                time.advance(Duration.ofSeconds(1));
                LockSupport.parkNanos(20_000_000);
            }
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
            assertThat(write(node, first, Shards.id(2))).isEqualTo(new OsdResponse.ShardDurable());
        }
    }

    @Test
    @DisplayName("S80: faults are refused where the switches are off, and for disks that are not there")
    void refusesFaults() throws Exception {
        try (OsdNode node = start(disk("a"), disk("b"))) {
            assertThat(fault(node, first, 1000)).matches(answer -> !answer.done() && answer.message().contains("[test] enabled"));
        }
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, new DiskId(9, 9), 1000)).matches(answer -> !answer.done() && answer.message().contains("not open here"));
            assertThat(fault(node, first, 0)).matches(answer -> !answer.done());
            assertThat(state(node, 0)).isEqualTo(DiskState.HEALTHY);
        }
    }

    @Test
    void aDiskThatReallyHangsAfterItsDrillHoldsUpNoOther() throws Exception {
        try (OsdNode node = startWithSwitches()) {
            assertThat(fault(node, first, 5_000)).matches(DiskControlled::done);
            assertThat(fault(node, second, 10_000)).matches(DiskControlled::done);
            files.switchOn(disk("a"), DiskFault.HANG);

            passUntil(() -> state(node, 1) == DiskState.HEALTHY);

            assertThat(state(node, 0)).isNotEqualTo(DiskState.HEALTHY);
            files.switchOff(disk("a"));
            passUntil(() -> state(node, 0) == DiskState.HEALTHY);
        }
    }
}
