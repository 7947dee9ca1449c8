package io.objectio.cli.bench;

import java.math.BigInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Which object is read next: all over the bucket, and each once before any is read twice, so that a short run over many finds none in a cache. Any thread. */
final class ReadOrder {
    /** Steps of this share of the bucket never come near those just before: the golden section. */
    private static final double STEP_SHARE = 0.6180339887;

    private final int objects;
    private final long step;
    private final AtomicLong turn;

    /** firstTurn: 0 to objects - 1. */
    ReadOrder(int objects, int firstTurn) {
        this.objects = objects;
        // Without a common divisor its multiples come by each object.
        this.step = LongStream.iterate((long) (objects * STEP_SHARE), next -> next + 1)
                .filter(next -> BigInteger.valueOf(next).gcd(BigInteger.valueOf(objects)).equals(BigInteger.ONE)).findFirst().orElseThrow();
        this.turn = new AtomicLong(firstTurn);
    }

    long next() { return turn.getAndIncrement() % objects * step % objects; }
}
