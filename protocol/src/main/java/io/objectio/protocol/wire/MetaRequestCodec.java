package io.objectio.protocol.wire;

import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BucketId;
import io.objectio.common.id.DiskId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.OsdId;
import io.objectio.common.id.SessionId;
import io.objectio.common.id.ShardId;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaRequest.ByteRange;
import io.objectio.protocol.meta.MetaRequest.CannotAskVotes;
import io.objectio.protocol.meta.MetaRequest.CannotCall;
import io.objectio.protocol.meta.MetaRequest.CertificateEnds;
import io.objectio.protocol.meta.MetaRequest.CopiesBehind;
import io.objectio.protocol.meta.MetaRequest.CutFromLeader;
import io.objectio.protocol.meta.MetaRequest.DescriptorsRunOut;
import io.objectio.protocol.meta.MetaRequest.GetAccounts;
import io.objectio.protocol.meta.MetaRequest.GetBucket;
import io.objectio.protocol.meta.MetaRequest.GetCondemned;
import io.objectio.protocol.meta.MetaRequest.GetExtents;
import io.objectio.protocol.meta.MetaRequest.GetMap;
import io.objectio.protocol.meta.MetaRequest.GetParts;
import io.objectio.protocol.meta.MetaRequest.GetUpload;
import io.objectio.protocol.meta.MetaRequest.Heartbeat;
import io.objectio.protocol.meta.MetaRequest.HttpsEnds;
import io.objectio.protocol.meta.MetaRequest.ListBuckets;
import io.objectio.protocol.meta.MetaRequest.ListObjects;
import io.objectio.protocol.meta.MetaRequest.ListParts;
import io.objectio.protocol.meta.MetaRequest.ListUploads;
import io.objectio.protocol.meta.MetaRequest.Lookup;
import io.objectio.protocol.meta.MetaRequest.MembersClosed;
import io.objectio.protocol.meta.MetaRequest.NotScrubbed;
import io.objectio.protocol.meta.MetaRequest.RenewSession;
import io.objectio.protocol.meta.MetaRequest.SpaceRunsOut;
import io.objectio.protocol.meta.MetaRequest.Submit;
import io.objectio.protocol.meta.MetaRequest.ThreadsStuck;
import io.objectio.protocol.meta.MetaRequest.WrongBlobRead;
import io.objectio.protocol.rpc.Message;
import java.util.List;
import java.util.Optional;

/** Requests to the metadata service. Stateless. */
final class MetaRequestCodec {
    private MetaRequestCodec() {}

    static int type(MetaRequest request) {
        return switch (request) {
            case Submit _ -> MessageTypes.SUBMIT;
            case RenewSession _ -> MessageTypes.RENEW_SESSION;
            case CertificateEnds _ -> MessageTypes.CERTIFICATE_ENDS;
            case HttpsEnds _ -> MessageTypes.HTTPS_ENDS;
            case WrongBlobRead _ -> MessageTypes.WRONG_BLOB_READ;
            case CannotCall _ -> MessageTypes.CANNOT_CALL;
            case CutFromLeader _ -> MessageTypes.CUT_FROM_LEADER;
            case MembersClosed _ -> MessageTypes.MEMBERS_CLOSED;
            case CannotAskVotes _ -> MessageTypes.CANNOT_ASK_VOTES;
            case CopiesBehind _ -> MessageTypes.COPIES_BEHIND;
            case DescriptorsRunOut _ -> MessageTypes.DESCRIPTORS_RUN_OUT;
            case ThreadsStuck _ -> MessageTypes.THREADS_STUCK;
            case NotScrubbed _ -> MessageTypes.NOT_SCRUBBED;
            case SpaceRunsOut _ -> MessageTypes.SPACE_RUNS_OUT;
            case GetBucket _ -> MessageTypes.GET_BUCKET;
            case ListBuckets _ -> MessageTypes.LIST_BUCKETS;
            case Lookup _ -> MessageTypes.LOOKUP;
            case GetExtents _ -> MessageTypes.GET_EXTENTS;
            case GetParts _ -> MessageTypes.GET_PARTS;
            case ListObjects _ -> MessageTypes.LIST_OBJECTS;
            case GetUpload _ -> MessageTypes.GET_UPLOAD;
            case ListParts _ -> MessageTypes.LIST_PARTS;
            case ListUploads _ -> MessageTypes.LIST_UPLOADS;
            case GetMap _ -> MessageTypes.GET_MAP;
            case GetAccounts _ -> MessageTypes.GET_ACCOUNTS;
            case Heartbeat _ -> MessageTypes.HEARTBEAT;
            case GetCondemned _ -> MessageTypes.GET_CONDEMNED;
            case MetaRequest.CompareInventory _ -> MessageTypes.COMPARE_INVENTORY;
            case MetaRequest.ListSparse _ -> MessageTypes.LIST_SPARSE;
            case MetaRequest.OfRepair repair -> RepairCodecs.type(repair);
            case MetaRequest.OfGroup group -> GroupCodecs.type(group);
        };
    }

    static void write(FieldWriter out, MetaRequest request) {
        switch (request) {
            case Submit(var session, var number, var confirmed, var mutation) -> {
                Fields.putSession(out, session);
                out.i64(number).i64(confirmed);
                MutationCodec.write(out, mutation);
            }
            case RenewSession(var session) -> Fields.putSession(out, session);
            case CertificateEnds(var at) -> Fields.putInstant(out, at);
            case NotScrubbed(var disks, var since) -> Fields.putInstant(out.i32(disks), since);
            case HttpsEnds(var at, var ended) -> {
                Fields.putInstant(out, at);
                out.bool(ended);
            }
            case WrongBlobRead(var at) -> Fields.putInstant(out, at);
            case SpaceRunsOut(var freeBytes) -> out.i64(freeBytes);
            case CannotCall(var osds) -> out.list(osds, Fields::putOsd);
            case CutFromLeader(var callers) -> out.list(callers, GroupCodecs::putCaller);
            case MembersClosed(var nodes) -> out.list(nodes, FieldWriter::text);
            case CannotAskVotes(var nodes) -> out.list(nodes, FieldWriter::text);
            case CopiesBehind(var upToDate, var wanted) -> out.u8(upToDate).u8(wanted);
            case DescriptorsRunOut(var open, var limit) -> out.i64(open).i64(limit);
            case ThreadsStuck(var threads) -> out.list(threads, FieldWriter::text);
            case GetBucket(var name) -> out.text(name);
            case ListBuckets(var account, var after, var limit) -> out.optional(account, Fields::putAccount)
                    .optional(after, FieldWriter::text).i32(limit);
            case Lookup(var bucket, var key, var range) -> {
                putPlace(out, bucket, key);
                out.optional(range, MetaRequestCodec::putRange);
            }
            case GetExtents(var instance, var first, var last) -> {
                Fields.putInstance(out, instance);
                out.i64(first).i64(last);
            }
            case GetParts(var instance, var afterPart, var limit) -> {
                Fields.putInstance(out, instance);
                out.i32(afterPart).i32(limit);
            }
            case ListObjects(var bucket, var prefix, var startAfter, var delimiter, var limit) -> {
                Fields.putBucket(out, bucket);
                out.text(prefix).text(startAfter).text(delimiter).i32(limit);
            }
            case GetUpload(var bucket, var key, var uploadId) -> {
                putPlace(out, bucket, key);
                out.text(uploadId);
            }
            case ListParts(var bucket, var key, var uploadId, var afterPart, var limit) -> {
                putPlace(out, bucket, key);
                out.text(uploadId).i32(afterPart).i32(limit);
            }
            case ListUploads(var bucket, var prefix, var keyMarker, var uploadIdMarker, var delimiter, var limit) -> {
                Fields.putBucket(out, bucket);
                out.text(prefix).text(keyMarker).text(uploadIdMarker).text(delimiter).i32(limit);
            }
            case GetMap(var known, var waitMillis) -> out.optional(known, Fields::putEpoch).i32(waitMillis);
            case GetAccounts(var knownVersion, var waitMillis) -> out.i64(knownVersion).i32(waitMillis);
            case Heartbeat(var osd, var disks) -> {
                Fields.putOsd(out, osd);
                out.list(disks, ClusterCodec::putReport);
            }
            case GetCondemned(var disk, var limit) -> {
                Fields.putDisk(out, disk);
                out.i32(limit);
            }
            case MetaRequest.CompareInventory(var disk, var after, var upTo, var present, var crcs) -> {
                Fields.putDisk(out, disk);
                out.optional(after, FieldWriter::shard).optional(upTo, FieldWriter::shard).list(present, FieldWriter::shard).crcs(crcs);
            }
            case MetaRequest.ListSparse(var skip, var limit) -> out.i32(skip).i32(limit);
            case MetaRequest.OfRepair repair -> RepairCodecs.write(out, repair);
            case MetaRequest.OfGroup group -> GroupCodecs.write(out, group);
        }
    }

    static Optional<Message> read(int type, FieldReader in) {
        return switch (type) {
            case MessageTypes.SUBMIT -> {
                SessionId session = Fields.getSession(in);
                long number = in.i64();
                long confirmed = in.i64();
                yield Optional.of(new Submit(session, number, confirmed, MutationCodec.read(in)));
            }
            case MessageTypes.RENEW_SESSION -> Optional.of(new RenewSession(Fields.getSession(in)));
            case MessageTypes.CERTIFICATE_ENDS -> Optional.of(new CertificateEnds(Fields.getInstant(in)));
            case MessageTypes.NOT_SCRUBBED -> Optional.of(new NotScrubbed(in.i32(), Fields.getInstant(in)));
            case MessageTypes.HTTPS_ENDS -> Optional.of(new HttpsEnds(Fields.getInstant(in), in.bool()));
            case MessageTypes.WRONG_BLOB_READ -> Optional.of(new WrongBlobRead(Fields.getInstant(in)));
            case MessageTypes.SPACE_RUNS_OUT -> Optional.of(new SpaceRunsOut(in.i64()));
            case MessageTypes.CANNOT_CALL -> Optional.of(new CannotCall(in.list(Fields::getOsd)));
            case MessageTypes.CUT_FROM_LEADER -> Optional.of(new CutFromLeader(in.list(GroupCodecs::getCaller)));
            case MessageTypes.MEMBERS_CLOSED -> Optional.of(new MembersClosed(in.list(FieldReader::text)));
            case MessageTypes.CANNOT_ASK_VOTES -> Optional.of(new CannotAskVotes(in.list(FieldReader::text)));
            case MessageTypes.COPIES_BEHIND -> Optional.of(new CopiesBehind(in.u8(), in.u8()));
            case MessageTypes.DESCRIPTORS_RUN_OUT -> Optional.of(new DescriptorsRunOut(in.i64(), in.i64()));
            case MessageTypes.THREADS_STUCK -> Optional.of(new ThreadsStuck(in.list(FieldReader::text)));
            case MessageTypes.GET_BUCKET -> Optional.of(new GetBucket(in.text()));
            case MessageTypes.LIST_BUCKETS -> {
                Optional<AccountId> account = in.optional(Fields::getAccount);
                Optional<String> after = in.optional(FieldReader::text);
                yield Optional.of(new ListBuckets(account, after, in.i32()));
            }
            case MessageTypes.LOOKUP -> {
                BucketId bucket = Fields.getBucket(in);
                ObjectKey key = Fields.getKey(in);
                yield Optional.of(new Lookup(bucket, key, in.optional(MetaRequestCodec::getRange)));
            }
            case MessageTypes.GET_EXTENTS -> {
                InstanceId instance = Fields.getInstance(in);
                long first = in.i64();
                yield Optional.of(new GetExtents(instance, first, in.i64()));
            }
            case MessageTypes.GET_PARTS -> {
                InstanceId instance = Fields.getInstance(in);
                int afterPart = in.i32();
                yield Optional.of(new GetParts(instance, afterPart, in.i32()));
            }
            case MessageTypes.LIST_OBJECTS -> {
                BucketId bucket = Fields.getBucket(in);
                String prefix = in.text();
                String startAfter = in.text();
                String delimiter = in.text();
                yield Optional.of(new ListObjects(bucket, prefix, startAfter, delimiter, in.i32()));
            }
            case MessageTypes.GET_UPLOAD -> {
                BucketId bucket = Fields.getBucket(in);
                ObjectKey key = Fields.getKey(in);
                yield Optional.of(new GetUpload(bucket, key, in.text()));
            }
            case MessageTypes.LIST_PARTS -> {
                BucketId bucket = Fields.getBucket(in);
                ObjectKey key = Fields.getKey(in);
                String uploadId = in.text();
                int afterPart = in.i32();
                yield Optional.of(new ListParts(bucket, key, uploadId, afterPart, in.i32()));
            }
            case MessageTypes.LIST_UPLOADS -> {
                BucketId bucket = Fields.getBucket(in);
                String prefix = in.text();
                String keyMarker = in.text();
                String uploadIdMarker = in.text();
                String delimiter = in.text();
                yield Optional.of(new ListUploads(bucket, prefix, keyMarker, uploadIdMarker, delimiter, in.i32()));
            }
            case MessageTypes.GET_MAP -> {
                Optional<Epoch> known = in.optional(Fields::getEpoch);
                yield Optional.of(new GetMap(known, in.i32()));
            }
            case MessageTypes.GET_ACCOUNTS -> {
                long knownVersion = in.i64();
                yield Optional.of(new GetAccounts(knownVersion, in.i32()));
            }
            case MessageTypes.HEARTBEAT -> {
                OsdId osd = Fields.getOsd(in);
                yield Optional.of(new Heartbeat(osd, in.list(ClusterCodec::getReport)));
            }
            case MessageTypes.COMPARE_INVENTORY -> {
                DiskId disk = Fields.getDisk(in);
                Optional<ShardId> after = in.optional(FieldReader::shard);
                Optional<ShardId> upTo = in.optional(FieldReader::shard);
                List<ShardId> present = in.list(FieldReader::shard);
                CrcList crcs = in.crcs();
                yield Optional.of(Fields.checked(() -> new MetaRequest.CompareInventory(disk, after, upTo, present, crcs)));
            }
            case MessageTypes.LIST_SPARSE -> {
                int skip = in.i32();
                yield Optional.of(new MetaRequest.ListSparse(skip, in.i32()));
            }
            case MessageTypes.GET_CONDEMNED -> {
                DiskId disk = Fields.getDisk(in);
                yield Optional.of(new GetCondemned(disk, in.i32()));
            }
            default -> RepairCodecs.readRequest(type, in).or(() -> GroupCodecs.readRequest(type, in));
        };
    }

    private static void putPlace(FieldWriter out, BucketId bucket, ObjectKey key) {
        Fields.putBucket(out, bucket);
        Fields.putKey(out, key);
    }

    private static void putRange(FieldWriter out, ByteRange range) { out.i64(range.first()).i64(range.last()); }

    private static ByteRange getRange(FieldReader in) {
        long first = in.i64();
        return new ByteRange(first, in.i64());
    }
}
