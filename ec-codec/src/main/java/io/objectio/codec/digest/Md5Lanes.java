package io.objectio.codec.digest;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.List;
import java.util.Optional;

/** MD5 of up to {@link #count()} messages side by side. Correct in every JVM, and fast only where C2 has compiled it: measure. One thread. */
public final class Md5Lanes {
    public static final int BLOCK_BYTES = 64;

    /** How far one message is. */
    public static final class Message {
        private final int[] state = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476};

        /** Once {@link #end} was given to update, too. */
        public byte[] value() {
            ByteBuffer value = ByteBuffer.allocate(state.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (int word : state) {
                value.putInt(word);
            }
            return value.array();
        }
    }

    private final Md5Kernel kernel = new Md5Kernel();

    private Md5Lanes() {}

    /** Empty in a JVM without jdk.incubator.vector. */
    public static Optional<Md5Lanes> find() {
        try {
            return Optional.of(new Md5Lanes());
        } catch (NoClassDefFoundError e) {
            return Optional.empty();
        }
    }

    public int count() { return Md5Kernel.LANES; }

    /** What ends a message behind so many bytes of whole blocks: the rest of its bytes, and the padding. One block or two. */
    public static ByteBuffer end(long before, ByteBuffer rest) {
        int bytes = rest.remaining();
        int blocks = bytes + 1 + Long.BYTES <= BLOCK_BYTES ? 1 : 2;
        ByteBuffer end = ByteBuffer.allocate(blocks * BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return end.put(rest).put((byte) 0x80).putLong(end.capacity() - Long.BYTES, (before + bytes) * Byte.SIZE).clear();
    }

    /** Takes so many blocks of each message from where its buffer, a little-endian one, stands; the positions move behind them. */
    public void update(List<Message> messages, List<ByteBuffer> inputs, int blocks) {
        int lanes = Md5Kernel.LANES;
        for (int i = 0; i < messages.size(); i++) {
            for (int word = 0; word < 4; word++) {
                kernel.state[word * lanes + i] = messages.get(i).state[word];
            }
        }
        IntBuffer[] words = inputs.stream().map(ByteBuffer::asIntBuffer).toArray(IntBuffer[]::new);
        inputs.forEach(in -> in.position(in.position() + blocks * BLOCK_BYTES));
        for (int done = 0; done < blocks; done += Md5Kernel.MAX_BLOCKS) {
            int now = Math.min(Md5Kernel.MAX_BLOCKS, blocks - done);
            for (int i = 0; i < words.length; i++) {
                kernel.load(i, words[i], now);
            }
            kernel.compress(now);
        }
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            for (int word = 0; word < 4; word++) {
                message.state[word] = kernel.state[word * lanes + i];
            }
        }
    }
}
