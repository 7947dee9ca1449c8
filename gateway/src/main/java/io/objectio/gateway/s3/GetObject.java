package io.objectio.gateway.s3;

import io.objectio.common.buffer.Payload;
import io.objectio.gateway.error.S3Error;
import io.objectio.gateway.error.S3Exception;
import io.objectio.gateway.http.Headers;
import io.objectio.gateway.http.S3Response;
import io.objectio.gateway.read.ObjectReader;
import io.objectio.protocol.meta.MetaRequest.ByteRange;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.VersionHead;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;

/** GetObject and HeadObject: one look-up, conditions, range, then the bytes. HEAD reads no byte, so it answers with all disks gone. */
final class GetObject implements Operation {
    /** Looks for a part's bytes again when the object was replaced between two questions. */
    private static final int ATTEMPTS = 5;

    @Override
    public Authorizer.Action action() { return Authorizer.Action.READ; }

    @Override
    public void run(S3Call call) throws IOException, InterruptedException {
        Versions.onlyNull(call.parameters());
        Headers headers = call.request().headers();
        boolean head = call.request().isHead();
        Optional<Integer> partNumber = partNumber(call);
        Optional<ByteRange> range = call.header("range").flatMap(Ranges::parse);
        if (partNumber.isPresent() && range.isPresent()) {
            throw S3Error.INVALID_REQUEST.exception("Cannot specify both Range header and partNumber query parameter");
        }
        // with If-Range the range may turn out not to count
        boolean narrow = range.isPresent() && !headers.has("if-range") && range.get().last() >= range.get().first();
        Optional<ByteRange> wanted = head || partNumber.isPresent()
                ? Optional.empty()
                : Optional.of(narrow ? range.get() : ByteRange.ALL);
        S3Call.Found looked = call.lookup(wanted);
        MetaResponse.ObjectFound found = looked.object();
        VersionHead version = found.version();
        S3Response response = call.response();
        if (!ReadConditions.judge(headers, version)) {
            ObjectHeaders.describeVersion(version, response.headers());
            call.sendEmpty(304);
            return;
        }
        if (partNumber.isPresent()) {
            sendPart(call, looked.bucket(), version, partNumber.get());
            return;
        }
        long size = version.head().size();
        boolean partial = range.isPresent() && ReadConditions.ifRangeHolds(headers, version);
        Ranges.Resolved bytes = partial
                ? Ranges.resolve(range.get(), size, call.header("range").orElse(""))
                : new Ranges.Resolved(0, size - 1);
        ObjectHeaders.describe(version, call.parameters(), response.headers());
        if (bytes.length() == size && withChecksum(headers)) {
            version.head().checksum().ifPresent(checksum -> ObjectHeaders.checksum(checksum, response.headers()));
        }
        if (partial) {
            contentRange(response, bytes, size);
        }
        send(call, found, bytes, partial ? 206 : 200);
    }

    /** One part. Its borders are asked for by the instance; if the key has another one by then, everything is asked again. */
    private static void sendPart(S3Call call, MetaResponse.Bucket bucket, VersionHead first, int number)
            throws IOException, InterruptedException {
        VersionHead version = first;
        for (int left = ATTEMPTS; left > 0; left--) {
            Optional<ObjectParts.Part> part = ObjectParts.find(call, version, number);
            Optional<ByteRange> range = part.filter(one -> one.size() > 0)
                    .map(one -> new ByteRange(one.offset(), one.offset() + one.size() - 1));
            MetaResponse.ObjectFound found = call.lookup(bucket, range);
            if (found.version().instance().equals(version.instance())) {
                ObjectParts.Part one = part.orElseThrow(() -> S3Error.INVALID_PART.exception("The requested partnumber is not satisfiable")
                        .with("PartNumber", Integer.toString(number)));
                describePart(call, found.version(), one);
                send(call, found, new Ranges.Resolved(one.offset(), one.offset() + one.size() - 1),
                        found.version().head().size() > 0 ? 206 : 200);
                return;
            }
            version = found.version();
        }
        throw S3Error.SLOW_DOWN.exception("The object is overwritten faster than its parts are found.");
    }

    private static void describePart(S3Call call, VersionHead version, ObjectParts.Part part) throws S3Exception {
        Headers out = call.response().headers();
        ObjectHead head = version.head();
        ObjectHeaders.describe(version, call.parameters(), out);
        if (head.parts() > 0) {
            out.set("x-amz-mp-parts-count", Integer.toString(head.parts()));
        }
        if (withChecksum(call.request().headers())) {
            // the part's own value, under the type that the object's has
            part.checksum().ifPresent(checksum -> {
                ObjectHeaders.checksum(checksum, out);
                head.checksum().ifPresent(whole -> out.set("x-amz-checksum-type", whole.type().name()));
            });
        }
        if (head.size() > 0) {
            contentRange(call.response(), new Ranges.Resolved(part.offset(), part.offset() + part.size() - 1), head.size());
        }
    }

    private static boolean withChecksum(Headers headers) { return ObjectHeaders.isEnabled(headers, "x-amz-checksum-mode"); }

    private static void contentRange(S3Response response, Ranges.Resolved bytes, long size) {
        response.headers().set("content-range", "bytes " + bytes.first() + "-" + bytes.last() + "/" + size);
    }

    private static void send(S3Call call, MetaResponse.ObjectFound found, Ranges.Resolved bytes, int status)
            throws IOException, InterruptedException {
        S3Response response = call.response();
        long length = bytes.length();
        if (length > 0 && !call.request().isHead()) {
            call.read(found, bytes.first(), bytes.last(), new Sink(response, status, length));
        }
        if (!response.begun()) {
            response.begin(status, length);
        }
        response.end();
    }

    private static Optional<Integer> partNumber(S3Call call) throws S3Exception {
        if (!call.parameters().has("partNumber")) {
            return Optional.empty();
        }
        return Optional.of(PartNumbers.parse(call.parameters().text("partNumber")));
    }

    /** Sends the head with the first bytes: until they are there, the answer can still be an error. */
    private static final class Sink implements ObjectReader.Sink {
        private final S3Response response;
        private final int status;
        private final long length;

        Sink(S3Response response, int status, long length) {
            this.response = response;
            this.status = status;
            this.length = length;
        }

        @Override
        public void write(Payload bytes) throws IOException, InterruptedException {
            if (!response.begun()) {
                try {
                    response.begin(status, length);
                } catch (IOException | RuntimeException e) {
                    bytes.release();
                    throw e;
                }
            }
            response.write(bytes);
        }

        @Override
        public void writeSome(Queue<Payload> pieces) throws IOException, InterruptedException {
            if (response.begun()) {
                response.writeSome(pieces);
            } else {
                write(pieces.remove());
            }
        }

        @Override
        public boolean awaitRoom(Duration atMost) throws IOException, InterruptedException { return response.awaitRoom(atMost); }
    }
}
