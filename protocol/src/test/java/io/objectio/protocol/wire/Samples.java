package io.objectio.protocol.wire;

import io.objectio.common.buffer.Bytes;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.cluster.DiskRow;
import io.objectio.common.cluster.DiskState;
import io.objectio.common.cluster.FailureDomain;
import io.objectio.common.cluster.OsdRow;
import io.objectio.common.cluster.OsdState;
import io.objectio.common.cluster.PgRow;
import io.objectio.common.cluster.Slot;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.CodingScheme;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.PgId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.ObjectCursor;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.Checksum;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.DiskMount;
import io.objectio.protocol.meta.DiskPace;
import io.objectio.protocol.meta.DiskReport;
import io.objectio.protocol.meta.Extent;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.SyncMethod;
import io.objectio.protocol.meta.VersionHead;
import io.objectio.protocol.meta.WrittenBlob;
import io.objectio.protocol.meta.WrittenBody;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import io.objectio.protocol.rpc.RpcPeer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** One sample of every message, mutation and answer, the same at every run. What the golden files hold. */
final class Samples {
    private static final DiskId DISK = new DiskId(0x0102030405060708L, 0x090a0b0c0d0e0f10L);
    private static final Incarnation LIFE = Incarnation.of(1, 3);
    private static final PgId PG = new PgId(0, 1, 42);
    private static final BlobId BLOB = new BlobId(SessionId.of(1, 7), 99);
    private static final ShardId SHARD = new ShardId(PG, BLOB, 5);
    private static final BucketId BUCKET = BucketId.of(1, 11);
    private static final ObjectKey KEY = new ObjectKey("photos/2026/grüße \u0000 end");
    private static final AccountId ACCOUNT_ID = new AccountId("0123456789abcdef".repeat(4));
    private static final InstanceId INSTANCE = new InstanceId(0x0001000000000007L, 100);
    private static final Instant TIME = Instant.parse("2026-11-21T12:00:00.123456789Z");
    private static final CrcList CRCS = CrcList.of(1, -1, 0x12345678, 4, 5, 6);
    private static final Checksum CHECKSUM = new Checksum(Checksum.Algorithm.CRC64NVME, Checksum.Type.FULL_OBJECT, "AAAAAAAAAAE=");
    private static final ObjectHead HEAD = new ObjectHead(1 << 20, "d41d8cd98f00b204e9800998ecf8427e",
            Map.of("content-type", "text/plain", "cache-control", "no-cache"), Map.of("b", "2", "a", "1"), Optional.of(CHECKSUM),
            "STANDARD", 0);
    private static final ObjectHead BARE_HEAD = new ObjectHead(0, "", Map.of(), Map.of(), Optional.empty(), "STANDARD", 3);
    private static final Extent EXTENT = new Extent(0, PG, BLOB, 4096, 1 << 20);
    private static final WrittenBody BODY = new WrittenBody(INSTANCE, List.of(EXTENT),
            List.of(new WrittenBlob(PG, BLOB, 1 << 20, 0xcafebabe, CRCS, List.of(new WrittenBlob.Place(0, DISK, LIFE)))));
    private static final Condition CONDITION = new Condition(List.of("abc"), List.of("*", "def"));
    private static final Account ACCOUNT = new Account(ACCOUNT_ID, "anna", "Anna", "anna@example.org", Account.Policy.READ_WRITE,
            "AKIAEXAMPLE", "not-a-secret");
    private static final DiskReport REPORT = new DiskReport(DISK, "/srv/disk1", LIFE, DiskState.SUSPECT, 1000, 600, 400, 17, 2,
            "I/O error",
            Optional.of(new DiskMount(List.of(99L, 7L))), new DiskPace(1200, 8000));
    private static final MetaResponse.BlobRow BLOB_ROW = new MetaResponse.BlobRow(PG, Epoch.of(1, 5), BLOB, 1 << 20, 0xcafebabe, CRCS,
            List.of(new MetaResponse.ShardException(2, Optional.of(new MetaResponse.Elsewhere(DISK, LIFE))),
                    new MetaResponse.ShardException(5, Optional.empty())));
    private static final MetaResponse.Bucket BUCKET_ROW = new MetaResponse.Bucket(BUCKET, "photos", ACCOUNT_ID, TIME, "us-east-1");
    private static final MetaResponse.Upload UPLOAD = new MetaResponse.Upload("film.mkv", "upload-1", ACCOUNT_ID, TIME, BARE_HEAD);
    private static final AdminResponse.Osd OSD = new AdminResponse.Osd(new OsdId("osd1"), "127.0.0.1:9200", OsdState.UP, 2,
            Optional.of(12L), Optional.empty());
    private static final AdminResponse.Disk ADMIN_DISK = new AdminResponse.Disk(DISK, new OsdId("osd1"), "/srv/disk1", DiskState.AWAY,
            Optional.of(600L), Optional.empty(), Optional.of(17L), 2, "I/O error",
            new DiskPace(150, 90, SyncMethod.FDATASYNC));
    private static final AdminResponse.MetaStatus META = new AdminResponse.MetaStatus(Optional.of("meta1"), 3, 1234,
            List.of(new AdminResponse.Member("meta1", true, true, 1234, Optional.empty(), Optional.empty()),
                    new AdminResponse.Member("meta2", false, false, 1200, Optional.of(34L), Optional.of(5000L),
                            Optional.of("000007.sst cannot be read"), Optional.of("differs from meta1"))),
            List.of("meta3"));

    private static final OsdResponse.ScrubStatus SCRUB = new OsdResponse.ScrubStatus(true, false, Optional.of(TIME), Optional.empty(), 5, 6,
            7,
            8, 1, 3, 4, 2, 1 << 20, Optional.of(TIME), "the disk is AWAY");

    private Samples() {}

    static List<Message> messages() {
        List<Message> all = new ArrayList<>();
        all.addAll(control());
        all.addAll(osd());
        all.addAll(metaRequests());
        all.addAll(metaResponses());
        all.addAll(admin());
        all.addAll(RepairSamples.messages());
        all.addAll(LayoutSamples.messages());
        all.addAll(group());
        return all;
    }

    /** Fresh payload of four bytes with one owner. */
    static Payload payload() {
        return CountedPayload.unpooled(ByteBuffer.allocateDirect(4).putInt(0xdeadbeef).flip());
    }

    private static List<Message> control() {
        Bytes nonce = Bytes.of(new byte[ControlMessage.NONCE_BYTES]);
        return List.of(new ControlMessage.Hello(Optional.of(new ClusterId(1, 2)), RpcPeer.Role.GATEWAY, "gw1", 1, 2, nonce),
                new ControlMessage.Proof(Bytes.of(new byte[]{1, 2, 3, 4})), new ControlMessage.Refusal("another cluster"),
                new ControlMessage.Failure(RpcException.Code.BUSY, "queue of 64 is full"));
    }

    private static List<Message> osd() {
        Optional<OsdRequest.Seal> seal = Optional.of(new OsdRequest.Seal(0xcafebabe, Bytes.of(new byte[]{9, 8, 7})));
        return List.of(new OsdRequest.WriteCell(DISK, SHARD, Epoch.of(1, 5), 1 << 20, 256 << 10, CrcList.of(7), seal, payload()),
                new OsdRequest.AbandonShard(DISK, SHARD), new OsdRequest.ReadCell(DISK, SHARD, 65536, 1000),
                new OsdRequest.VerifyShards(DISK, List.of(SHARD)),
                new OsdRequest.ListShards(DISK, Optional.of(SHARD), 1000, true), new OsdRequest.DescribeShard(DISK, SHARD),
                new OsdRequest.SumBlob(DISK, SHARD.pg(), SHARD.blob(), CodingScheme.RS_4_2, 4096,
                        List.of(new RebuildBlob.Place(3, DISK, "osd1:9200")), List.of(new OsdRequest.SumBlob.Run(1, 2))),
                new OsdRequest.RebuildShards(DISK,
                        List.of(new RebuildBlob(PG, BLOB, 1 << 20, Epoch.of(1, 5), CRCS, CodingScheme.RS_4_2,
                                List.of(new RebuildBlob.Place(1, DISK, "osd1:9200")),
                                List.of(new RebuildBlob.Place(5, DISK, "osd2:9200"))))),
                new OsdResponse.CellReceived(), new OsdResponse.ShardDurable(),
                new OsdResponse.Abandoned(), new OsdResponse.CellData(9, CrcList.of(7, 8), payload()),
                new OsdResponse.Verified(
                        List.of(new OsdResponse.ShardCheck.Intact(SHARD, 100, 1), new OsdResponse.ShardCheck.Corrupt(SHARD, 1, 2),
                                new OsdResponse.ShardCheck.Missing(SHARD), new OsdResponse.ShardCheck.Unreadable(SHARD, "I/O error"))),
                new OsdResponse.ShardPage(List.of(new OsdResponse.ShardEntry(SHARD, 4096, -2)), true),
                new OsdResponse.Refused(OsdResponse.Reason.STALE_EPOCH, "epoch 1.4 is older than 1.5"),
                new OsdRequest.ControlScrub(DISK, OsdRequest.ScrubOrder.STOP),
                new OsdResponse.ScrubIs(SCRUB),
                new OsdRequest.GetGeneration(),
                new OsdResponse.GenerationIs(3),
                new OsdRequest.Glance(),
                new OsdResponse.Glanced(new OsdId("osd1"), List.of(new OsdResponse.WrongBlobs(DISK, 2))),
                new OsdResponse.Described(4096, -2, Bytes.of(new byte[]{9, 8, 7})),
                new OsdResponse.BlobSummed(-3, CrcList.of(1, 2, 3, 4, 5, 6), List.of(Bytes.of(new byte[]{1, 2}))),
                new OsdResponse.Rebuilt(List.of(new RebuildResult(PG, BLOB,
                        List.of(new RebuildResult.TargetResult.Placed(5, DISK), new RebuildResult.TargetResult.AlreadyThere(4, DISK),
                                new RebuildResult.TargetResult.Failed(3, DISK, OsdResponse.Reason.TOO_FEW_SOURCES, "3 of 4")),
                        List.of(new RebuildResult.SourceFault(1, DISK, RebuildResult.Kind.ABSENT, "not there")), 1 << 20, 1 << 18)),
                        new OsdResponse.Foreground(3, 1000, 120, 900, true)),
                new OsdRequest.ControlDisk(OsdRequest.NO_DISK, "/srv/disk1", OsdRequest.DiskAction.INIT, LIFE, true, false),
                new OsdRequest.ArmFault(DISK, OsdRequest.DiskFault.HANG, 300_000), new OsdResponse.DiskControlled(DISK, true, "made"),
                new OsdRequest.ReadShards(DISK, List.of(SHARD, SHARD)),
                new OsdResponse.ShardsData(
                        List.of(new OsdResponse.ShardPart.Found(1, 3, -2, CrcList.of(7), Bytes.of(new byte[]{9, 8, 7})),
                                new OsdResponse.ShardPart.NotRead()),
                        payload()));
    }

    private static List<Message> metaRequests() {
        return List.of(new MetaRequest.Submit(SessionId.of(1, 7), 12, 10, new Mutation.DeleteBucket(BUCKET, "photos")),
                new MetaRequest.RenewSession(SessionId.of(1, 7)), new MetaRequest.GetBucket("photos"),
                new MetaRequest.ListBuckets(Optional.of(ACCOUNT_ID), Optional.of("p"), 100),
                new MetaRequest.Lookup(BUCKET, KEY, Optional.of(MetaRequest.ByteRange.ALL)), new MetaRequest.GetExtents(INSTANCE, 0, 99),
                new MetaRequest.ListObjects(BUCKET, "photos/", "photos/1", "/", 1000), new MetaRequest.GetUpload(BUCKET, KEY, "upload-1"),
                new MetaRequest.GetParts(INSTANCE, 7, 1000), new MetaRequest.ListParts(BUCKET, KEY, "upload-1", 7, 1000),
                new MetaRequest.ListUploads(BUCKET, "p", "key", "upload", "/", 1000),
                new MetaRequest.GetMap(Optional.of(Epoch.of(1, 5)), 10_000), new MetaRequest.GetAccounts(4, 10_000),
                new MetaRequest.Heartbeat(new OsdId("osd1"), List.of(REPORT)), new MetaRequest.GetCondemned(DISK, 256),
                new MetaRequest.CompareInventory(DISK, Optional.of(SHARD), Optional.empty(), List.of(SHARD), CrcList.of(9)),
                new MetaRequest.ListSparse(7, 100));
    }

    private static List<Message> metaResponses() {
        MetaResponse.ListedObject listed = new MetaResponse.ListedObject("a/b", 5, "etag", TIME, "STANDARD",
                Optional.of(Checksum.Algorithm.SHA1), Optional.of(Checksum.Type.COMPOSITE));
        MetaResponse.Part part = new MetaResponse.Part(7, INSTANCE, 5 << 20, "etag", Optional.of(CHECKSUM), TIME);
        return List.of(new MetaResponse.Submitted(new MutationAnswer.BucketCreated(BUCKET)),
                new MetaResponse.Failed(MetaError.NOT_LEADER, "meta2:9101 leads"), new MetaResponse.LeaderIs("meta2:9101"),
                new MetaResponse.SessionAlive(30_000),
                new MetaResponse.BucketFound(BUCKET_ROW), new MetaResponse.BucketPage(List.of(BUCKET_ROW), false),
                new MetaResponse.ObjectFound(new VersionHead(HEAD, TIME, "null", INSTANCE), List.of(EXTENT), List.of(BLOB_ROW), false),
                new MetaResponse.Extents(List.of(EXTENT), List.of(BLOB_ROW), true),
                new MetaResponse.ObjectPage(List.of(listed), List.of("a/c/"), Optional.of("a/c/")), new MetaResponse.UploadFound(UPLOAD),
                new MetaResponse.PartPage(UPLOAD, List.of(part), true),
                new MetaResponse.ObjectParts(List.of(new MetaResponse.ObjectPart(7, 1 << 20, 5 << 20, Optional.of(CHECKSUM))), true),
                new MetaResponse.UploadPage(List.of(UPLOAD), List.of("x/"), false),
                new MetaResponse.MapIs(map()), new MetaResponse.MapChanged(map(), 0xcafebabe), new MetaResponse.MapUnchanged(),
                new MetaResponse.AccountsAre(4, List.of(ACCOUNT)),
                new MetaResponse.HeartbeatSeen(true, Epoch.of(1, 5), List.of(DISK), new DiskPace(900, 4000)),
                new MetaResponse.CondemnedAre(2, List.of(SHARD)),
                new MetaResponse.InventoryCompared(List.of(SHARD), Optional.of(SHARD)),
                new MetaResponse.SparseBlobs(
                        List.of(new MetaResponse.SparseBlob(BLOB_ROW, List.of(new MetaResponse.OwnedExtent(INSTANCE, EXTENT))))));
    }

    private static ClusterMap map() {
        List<DiskId> ids = IntStream.range(0, 6).mapToObj(i -> new DiskId(i, i)).toList();
        OsdId osd = new OsdId("osd1");
        return new ClusterMap(new ClusterId(1, 2), Epoch.of(1, 5), List.of(new OsdRow(osd, "local:osd1", OsdState.UP)),
                ids.stream().map(id -> new DiskRow(id, osd, "/srv/" + id.low(), LIFE, DiskState.HEALTHY, 1000, FailureDomain.ofHost("h1")))
                        .toList(),
                List.of(new PgRow(PG, CodingScheme.RS_4_2, Epoch.of(1, 4),
                        ids.stream().map(id -> id.low() == 3 ? new Slot(id, Optional.of(DISK), Optional.of(BLOB)) : Slot.of(id))
                                .toList())),
                Set.of(PG));
    }

    private static List<Message> admin() {
        return List.of(new AdminRequest.ListOsds(), new AdminRequest.ListDisks(Optional.of(new OsdId("osd1"))),
                new AdminRequest.GetMetaStatus(), new AdminRequest.GetClusterStatus(),
                new AdminRequest.VerifyObject("photos", "a", Optional.of(new ObjectCursor(new InstanceId(1, 2), 3, 5, 1))),
                new AdminRequest.VerifyFull("cursor"), new AdminRequest.Reconcile("7", true, false),
                new AdminRequest.AddUser("anna", Account.Policy.READ_ONLY),
                new AdminRequest.ListUsers(), new AdminResponse.OsdsAre(List.of(OSD)), new AdminResponse.DisksAre(List.of(ADMIN_DISK)),
                META,
                new AdminResponse.ClusterStatus("cluster", List.of(OSD), List.of(ADMIN_DISK), META, 64, 60, 4, 2, 1000, 1 << 30,
                        List.of(998L, 2L, 0L), 0, true, Optional.of("generation 2"), true, new AdminResponse.Crowding(7, 4), 30,
                        Map.of(ADMIN_DISK.id(), 5_000L),
                        new AdminResponse.Alarms(List.of(OSD.id()), true, 3, Optional.of("too many"),
                                List.of(new AdminResponse.Noticed(RpcPeer.Role.META, "meta2", new MetaRequest.SpaceRunsOut(9))))),
                new AdminResponse.ObjectVerified("photos", "a", 5, 4, 2,
                        List.of(new AdminResponse.VerifiedShard(0, 5, AdminResponse.ShardHealth.CORRUPT, 1, 2, "osd1", "disk", "detail")),
                        Optional.of(new ObjectCursor(new InstanceId(1, 2), 3, 5, 1))),
                new AdminResponse.Reconciled("7", 1, 5, 2, 3, 4, List.of("a/b: why")),
                new AdminResponse.VerifiedPage("next", false, 10, 5, 30, 1, 2, 3, 4, 5, List.of("a problem")),
                new AdminResponse.UserIs(ACCOUNT),
                new AdminResponse.UsersAre(List.of(new AdminResponse.User("anna", ACCOUNT_ID, Account.Policy.ADMIN, "AKIAEXAMPLE"))),
                new AdminRequest.FailDisk(new OsdId("osd1"), "/srv/disk1", true, false),
                new AdminRequest.InitDisk(new OsdId("osd1"), "/srv/disk1", false, true),
                new AdminRequest.AddDisk(new OsdId("osd1"), "/srv/disk1", true),
                new AdminRequest.TestDiskFault(new OsdId("osd1"), "/srv/disk1", OsdRequest.DiskFault.ENOSPC, 300_000),
                new AdminResponse.DiskFailPlan(ADMIN_DISK, List.of(998L, 2L, 0L), 0, List.of(500L, 400L, 99L), 1, 12, 3, 64, "no", false),
                new AdminResponse.DiskChangePlan(new OsdId("osd1"), "/srv/disk1", List.of("a step"), "", true),
                new AdminRequest.GetGcStatus(), new AdminRequest.ResumeGc(),
                new AdminResponse.GcStatus(Optional.of("a new generation"), 3_600_000, true, 17, Optional.of(5_000L),
                        Optional.of("osd1 /disk has 7"), Optional.of(new AdminResponse.UnfinishedUploads(3, true, 9_000, "films"))),
                new AdminRequest.ControlScrubs(OsdRequest.ScrubOrder.START, Optional.of(new OsdId("osd1")), Optional.of("disk2")),
                new AdminResponse.ScrubsAre(List.of(new AdminResponse.DiskScrub(DISK, new OsdId("osd1"), "/srv/disk1", DiskState.HEALTHY,
                        Optional.of(SCRUB), ""))));
    }

    static List<Mutation> mutations() {
        return List.of(new Mutation.CreateBucket("photos", ACCOUNT_ID, "us-east-1"), new Mutation.DeleteBucket(BUCKET, "photos"),
                new Mutation.CommitObject(BUCKET, KEY, HEAD, BODY, CONDITION),
                new Mutation.CopyObject(new Mutation.CopySource(BUCKET, new ObjectKey("b"), INSTANCE), BUCKET, KEY, HEAD, CONDITION),
                new Mutation.MoveExtent(EXTENT, new WrittenBody(INSTANCE, List.of(EXTENT), List.of())),
                new Mutation.CopyPart(new Mutation.CopySource(BUCKET, new ObjectKey("b"), INSTANCE), 5, 99, BUCKET, KEY, "upload-1", 10_000,
                        INSTANCE, "etag", Optional.of(CHECKSUM)),
                new Mutation.DeleteObjects(BUCKET, List.of(KEY, new ObjectKey("b")), Condition.NONE),
                new Mutation.CreateUpload(BUCKET, KEY, "upload-1", ACCOUNT_ID, BARE_HEAD),
                new Mutation.CommitPart(BUCKET, KEY, "upload-1", 10_000, 5 << 20, "etag", Optional.of(CHECKSUM), BODY),
                new Mutation.CompleteUpload(BUCKET, KEY, "upload-1", INSTANCE, List.of(new Mutation.PartRef(1, INSTANCE, 5 << 20)), HEAD,
                        CONDITION),
                new Mutation.AbortUpload(BUCKET, KEY, "upload-1"),
                new Mutation.GiveUpBlobs(List.of(new Mutation.BlobRef(PG, BLOB, List.of(DISK)))),
                new Mutation.ShardPlaced(SHARD, DISK, LIFE, 17),
                new Mutation.ShardReplaced(new Mutation.ShardPlaced(SHARD, DISK, LIFE, 17), new DiskId(5, 6)),
                new Mutation.OpenSession(new NodeId("gw1"), RpcPeer.Role.GATEWAY),
                new Mutation.CloseSession(SessionId.of(1, 7)), new Mutation.PutAccount(ACCOUNT),
                new Mutation.RegisterOsd(new OsdId("osd1"), "127.0.0.1:9200", FailureDomain.ofHost("h1"), List.of(REPORT)),
                new Mutation.DiskChanged(DISK, LIFE, DiskState.FAILED, "sync: I/O error"),
                new Mutation.ShardsDeleted(DISK, LIFE, List.of(SHARD)),
                new Mutation.SlotAdvanced(PG, 3, Epoch.of(1, 5), DISK, LIFE, Optional.of(BLOB), new BlobId(SessionId.of(1, 7), 103),
                        List.of(new BlobId(SessionId.of(1, 7), 101), new BlobId(SessionId.of(1, 7), 103)), 17),
                new Mutation.DiskCompared(DISK, LIFE, new DiskMount(List.of(-5L))), new Mutation.ShardsLost(DISK, LIFE, List.of(SHARD)),
                new Mutation.FailDisk(DISK, LIFE),
                new Mutation.CommitShared(BODY.blobs().getFirst(),
                        List.of(new Mutation.CommitObject(BUCKET, KEY, HEAD, new WrittenBody(INSTANCE, List.of(EXTENT), List.of()),
                                CONDITION),
                                new Mutation.MoveExtent(EXTENT, new WrittenBody(INSTANCE, List.of(EXTENT), List.of())))));
    }

    static List<MutationAnswer> answers() {
        return List.of(new MutationAnswer.Done(), new MutationAnswer.BucketCreated(BUCKET),
                new MutationAnswer.Committed("null", "etag", TIME), new MutationAnswer.SessionOpened(SessionId.of(1, 7)),
                new MutationAnswer.Refused(MetaError.PRECONDITION_FAILED, "If-Match"), new MutationAnswer.ShardsMissing(List.of(SHARD)),
                new MutationAnswer.Each(List.of(new MutationAnswer.Committed("null", "etag", TIME),
                        new MutationAnswer.Refused(MetaError.PRECONDITION_FAILED, "If-Match"))));
    }

    private static List<Message> group() {
        NodeId node = new NodeId("meta2");
        return List.of(new MetaRequest.Invite(node), new MetaRequest.Admit(node, 3, "10.0.0.2:9103", "10.0.0.2:9101"),
                new MetaRequest.GetMember(), new MetaResponse.Invited(new ClusterId(1, 2), new UUID(3, 4), 2, 5),
                new MetaResponse.Admitted(), new MetaRequest.GetDigest(7), new MetaResponse.DigestIs(7, Bytes.of(new byte[]{1, 2})),
                new MetaRequest.CertificateEnds(Instant.ofEpochSecond(9)), new MetaResponse.Noted(),
                new MetaRequest.NotScrubbed(2, Instant.ofEpochSecond(9)), new MetaRequest.SpaceRunsOut(9),
                new MetaRequest.CutFromLeader(List.of(new MetaRequest.Caller(RpcPeer.Role.GATEWAY, "gateway2"))),
                new MetaRequest.CannotCall(List.of(OSD.id())), new MetaRequest.HttpsEnds(Instant.ofEpochSecond(9), true),
                new MetaRequest.MembersClosed(List.of("meta2")), new MetaRequest.CopiesBehind(1, 3),
                new MetaRequest.DescriptorsRunOut(1000, 1024), new MetaRequest.ThreadsStuck(List.of("scheduler")),
                new MetaRequest.CannotAskVotes(List.of("meta3")),
                new MetaRequest.WrongBlobRead(Instant.ofEpochSecond(9)),
                new MetaRequest.GetCallers(), new MetaResponse.CallersAre(List.of(new MetaRequest.Caller(RpcPeer.Role.OSD, "osd2"))),
                new MetaRequest.GetDamage(), new MetaResponse.DamageIs(Optional.of("000007.sst cannot be read"), Instant.ofEpochMilli(7)),
                new MetaResponse.MemberIs(new UUID(3, 4), 2, "meta2@5", true, 42, 41, 1_000, List.of("meta1@1", "meta2@5")),
                new AdminRequest.AddPeer("meta2:9101"),
                new AdminRequest.RemovePeer(node),
                new AdminRequest.TransferLeader(Optional.of(node)), new AdminRequest.TestPartition(List.of(node), 120_000),
                new AdminResponse.GroupChanged(true, "meta2 is a member"));
    }
}
