package io.objectio.common.time;

import java.security.SecureRandom;
import java.util.Random;
import java.util.SplittableRandom;

/** Randomness through the door: secure in service, seeded in tests. */
public interface RandomSource {
    long nextLong();

    default byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = (byte) (nextLong() >>> 24);
        }
        return bytes;
    }

    /** From 0 to bound - 1. */
    default int nextInt(int bound) { return (int) Long.remainderUnsigned(nextLong(), bound); }

    static RandomSource secure() {
        SecureRandom random = new SecureRandom();
        return new RandomSource() {
            @Override
            public long nextLong() { return random.nextLong(); }

            @Override
            public byte[] bytes(int count) {
                byte[] bytes = new byte[count];
                random.nextBytes(bytes);
                return bytes;
            }
        };
    }

    static RandomSource seeded(long seed) {
        Random random = new Random(seed);
        return new RandomSource() {
            @Override
            public long nextLong() { return random.nextLong(); }

            // Tests ask for gigabytes, and each number of a Random is an atomic operation.
            @Override
            public byte[] bytes(int count) {
                byte[] bytes = new byte[count];
                new SplittableRandom(nextLong()).nextBytes(bytes);
                return bytes;
            }
        };
    }
}
