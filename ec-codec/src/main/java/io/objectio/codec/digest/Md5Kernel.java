package io.objectio.codec.digest;

import java.nio.IntBuffer;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * The 64 steps of RFC 1321, each for one block of as many messages as a vector has lanes. The words of the blocks are laid out first so that a load brings the
 * same word of all messages.
 *
 * <p>One step waits for the one before, so a vector of sixteen messages takes hardly longer than a single one, and the newest word comes into each step as late as
 * it can. The repetitions are deliberate, as in the kernel of the codec: a helper around vector operations can make C2 stop inlining, which shows nowhere but in a
 * measurement. One thread.
 */
final class Md5Kernel {
    private static final VectorSpecies<Integer> SPECIES = IntVector.SPECIES_PREFERRED;
    static final int LANES = SPECIES.length();
    /** Blocks of each message that are laid out at a time: they stay in the first-level cache. */
    static final int MAX_BLOCKS = 16;
    private static final int WORDS = 16;
    private static final int STRIDE = WORDS * LANES;
    /** Each of the 64 constants as often as there are lanes. */
    private static final int[] SINES = sines();

    private final int[] message = new int[MAX_BLOCKS * WORDS];
    private final int[] words = new int[MAX_BLOCKS * STRIDE];
    /** The four words of state, each of all messages. */
    final int[] state = new int[4 * LANES];

    private static int[] sines() {
        int[] all = new int[64 * LANES];
        for (int i = 0; i < all.length; i++) {
            all[i] = (int) (long) (Math.abs(Math.sin(i / LANES + 1)) * (1L << 32));
        }
        return all;
    }

    /**
     * Lays out the next blocks of one message. In one copy first: in a process that has buffers of several kinds, their checks word by word took nearly as
     * long as the 64 steps.
     */
    void load(int lane, IntBuffer in, int blocks) {
        int[] w = words;
        int[] from = message;
        in.get(from, 0, blocks * WORDS);
        for (int i = 0; i < blocks * WORDS; i++) {
            w[i * LANES + lane] = from[i];
        }
    }

    /** Takes the blocks that were laid out into the state. */
    void compress(int blocks) {
        int[] w = words;
        int[] k = SINES;
        IntVector a = IntVector.fromArray(SPECIES, state, 0);
        IntVector b = IntVector.fromArray(SPECIES, state, LANES);
        IntVector c = IntVector.fromArray(SPECIES, state, 2 * LANES);
        IntVector d = IntVector.fromArray(SPECIES, state, 3 * LANES);
        for (int x = 0; x < blocks * STRIDE; x += STRIDE) {
            IntVector a0 = a;
            IntVector b0 = b;
            IntVector c0 = c;
            IntVector d0 = d;
            for (int i = 0; i < 16; i += 4) {
                a = a.add(IntVector.fromArray(SPECIES, w, x + i * LANES)).add(IntVector.fromArray(SPECIES, k, i * LANES))
                        .add(b.and(c.lanewise(VectorOperators.XOR, d)).lanewise(VectorOperators.XOR, d))
                        .lanewise(VectorOperators.ROL, 7).add(b);
                d = d.add(IntVector.fromArray(SPECIES, w, x + (i + 1) * LANES)).add(IntVector.fromArray(SPECIES, k, (i + 1) * LANES))
                        .add(a.and(b.lanewise(VectorOperators.XOR, c)).lanewise(VectorOperators.XOR, c))
                        .lanewise(VectorOperators.ROL, 12).add(a);
                c = c.add(IntVector.fromArray(SPECIES, w, x + (i + 2) * LANES)).add(IntVector.fromArray(SPECIES, k, (i + 2) * LANES))
                        .add(d.and(a.lanewise(VectorOperators.XOR, b)).lanewise(VectorOperators.XOR, b))
                        .lanewise(VectorOperators.ROL, 17).add(d);
                b = b.add(IntVector.fromArray(SPECIES, w, x + (i + 3) * LANES)).add(IntVector.fromArray(SPECIES, k, (i + 3) * LANES))
                        .add(c.and(d.lanewise(VectorOperators.XOR, a)).lanewise(VectorOperators.XOR, a))
                        .lanewise(VectorOperators.ROL, 22).add(c);
            }
            for (int i = 16; i < 32; i += 4) {
                a = a.add(IntVector.fromArray(SPECIES, w, x + (5 * i + 1 & 15) * LANES)).add(IntVector.fromArray(SPECIES, k, i * LANES))
                        .add(c.and(d.not())).add(b.and(d))
                        .lanewise(VectorOperators.ROL, 5).add(b);
                d = d.add(IntVector.fromArray(SPECIES, w, x + (5 * i + 6 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 1) * LANES))
                        .add(b.and(c.not())).add(a.and(c))
                        .lanewise(VectorOperators.ROL, 9).add(a);
                c = c.add(IntVector.fromArray(SPECIES, w, x + (5 * i + 11 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 2) * LANES))
                        .add(a.and(b.not())).add(d.and(b))
                        .lanewise(VectorOperators.ROL, 14).add(d);
                b = b.add(IntVector.fromArray(SPECIES, w, x + (5 * i + 16 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 3) * LANES))
                        .add(d.and(a.not())).add(c.and(a))
                        .lanewise(VectorOperators.ROL, 20).add(c);
            }
            for (int i = 32; i < 48; i += 4) {
                a = a.add(IntVector.fromArray(SPECIES, w, x + (3 * i + 5 & 15) * LANES)).add(IntVector.fromArray(SPECIES, k, i * LANES))
                        .add(c.lanewise(VectorOperators.XOR, d).lanewise(VectorOperators.XOR, b))
                        .lanewise(VectorOperators.ROL, 4).add(b);
                d = d.add(IntVector.fromArray(SPECIES, w, x + (3 * i + 8 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 1) * LANES))
                        .add(b.lanewise(VectorOperators.XOR, c).lanewise(VectorOperators.XOR, a))
                        .lanewise(VectorOperators.ROL, 11).add(a);
                c = c.add(IntVector.fromArray(SPECIES, w, x + (3 * i + 11 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 2) * LANES))
                        .add(a.lanewise(VectorOperators.XOR, b).lanewise(VectorOperators.XOR, d))
                        .lanewise(VectorOperators.ROL, 16).add(d);
                b = b.add(IntVector.fromArray(SPECIES, w, x + (3 * i + 14 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 3) * LANES))
                        .add(d.lanewise(VectorOperators.XOR, a).lanewise(VectorOperators.XOR, c))
                        .lanewise(VectorOperators.ROL, 23).add(c);
            }
            for (int i = 48; i < 64; i += 4) {
                a = a.add(IntVector.fromArray(SPECIES, w, x + (7 * i & 15) * LANES)).add(IntVector.fromArray(SPECIES, k, i * LANES))
                        .add(d.not().or(b).lanewise(VectorOperators.XOR, c)).lanewise(VectorOperators.ROL, 6).add(b);
                d = d.add(IntVector.fromArray(SPECIES, w, x + (7 * i + 7 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 1) * LANES))
                        .add(c.not().or(a).lanewise(VectorOperators.XOR, b)).lanewise(VectorOperators.ROL, 10).add(a);
                c = c.add(IntVector.fromArray(SPECIES, w, x + (7 * i + 14 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 2) * LANES))
                        .add(b.not().or(d).lanewise(VectorOperators.XOR, a)).lanewise(VectorOperators.ROL, 15).add(d);
                b = b.add(IntVector.fromArray(SPECIES, w, x + (7 * i + 21 & 15) * LANES))
                        .add(IntVector.fromArray(SPECIES, k, (i + 3) * LANES))
                        .add(a.not().or(c).lanewise(VectorOperators.XOR, d)).lanewise(VectorOperators.ROL, 21).add(c);
            }
            a = a.add(a0);
            b = b.add(b0);
            c = c.add(c0);
            d = d.add(d0);
        }
        a.intoArray(state, 0);
        b.intoArray(state, LANES);
        c.intoArray(state, 2 * LANES);
        d.intoArray(state, 3 * LANES);
    }
}
