package io.objectio.it.fault;

import java.util.Arrays;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A multipart upload of a little more than the least first part, step by step. One thread. */
final class TwoParts {
    static final int FIRST_BYTES = 5 << 20;

    private final S3Client client;
    private final String bucket;
    private final String key;
    private final byte[] bytes;
    private final String upload;
    private final CompletedPart[] parts = new CompletedPart[2];

    /** Begins it, and sends the first part. */
    TwoParts(S3Client client, String bucket, String key, byte[] bytes) {
        this.client = client;
        this.bucket = bucket;
        this.key = key;
        this.bytes = bytes;
        this.upload = client.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
        send(1, 0, FIRST_BYTES);
    }

    TwoParts sendSecond() {
        send(2, FIRST_BYTES, bytes.length);
        return this;
    }

    /** The object's ETag. */
    String complete() {
        return client.completeMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts))).eTag();
    }

    private void send(int number, int from, int to) {
        String tag = client.uploadPart(request -> request.bucket(bucket).key(key).uploadId(upload).partNumber(number),
                RequestBody.fromBytes(Arrays.copyOfRange(bytes, from, to))).eTag();
        parts[number - 1] = CompletedPart.builder().partNumber(number).eTag(tag).build();
    }
}
