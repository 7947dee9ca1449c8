package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.time.Ticker;
import io.objectio.it.cluster.StoreNumbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** What repair has made since this began, five times a second, out of the store's metrics. Only three are asked for: all of them so often took 3 % of a core. */
final class RepairSamples implements AutoCloseable {
    private static final long EVERY_NANOS = 200_000_000;
    private static final String SHARDS = "objectio_repair_shards_total";
    private static final String READ = "objectio_repair_read_bytes_total";
    private static final String WRITTEN = "objectio_repair_written_bytes_total";

    /** nanos: since the beginning. */
    record Sample(long nanos, long shards, long read, long written) {
        double seconds() { return nanos / 1e9; }

        /** What happened in between. */
        Sample since(Sample earlier) {
            return new Sample(nanos - earlier.nanos, shards - earlier.shards, read - earlier.read, written - earlier.written);
        }
    }

    private final StoreNumbers numbers;
    private final long began = Ticker.system().nanos();
    private final Sample before;
    private final List<Sample> samples = new ArrayList<>();
    private final AtomicReference<String> failure = new AtomicReference<>("");
    private final Thread thread;
    private volatile boolean stopped;

    RepairSamples(StoreNumbers numbers) throws IOException, InterruptedException {
        this.numbers = numbers;
        this.before = sample();
        samples.add(new Sample(before.nanos(), 0, 0, 0));
        this.thread = Thread.ofPlatform().daemon().name("repair-samples").start(this::run);
    }

    private Sample sample() throws IOException, InterruptedException {
        String text = numbers.metrics(SHARDS, READ, WRITTEN);
        return new Sample(Ticker.system().nanos() - began, StoreNumbers.value(text, SHARDS),
                StoreNumbers.value(text, READ),
                StoreNumbers.value(text, WRITTEN));
    }

    private void run() {
        while (!stopped) {
            LockSupport.parkNanos(EVERY_NANOS);
            try {
                Sample next = sample();
                synchronized (samples) {
                    samples.add(new Sample(next.nanos(), next.shards() - before.shards(), next.read() - before.read(),
                            next.written() - before.written()));
                }
            } catch (IOException e) {
                failure.set(e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** The first sample that has a shard. */
    Sample first() {
        return all().stream().filter(sample -> sample.shards() > 0).findFirst().orElseThrow();
    }

    Sample last() { return all().getLast(); }

    /** Was nothing made for a second? */
    boolean rests() { return last().since(end()).seconds() >= 1; }

    /** The first sample that has all that was made. */
    Sample end() {
        Sample last = last();
        return all().stream().filter(sample -> sample.written() == last.written()).findFirst().orElse(last);
    }

    /** The last sample at which no more than that share of all shards was made. */
    Sample at(double share) {
        List<Sample> known = all();
        double shards = share * known.getLast().shards();
        return known.stream().filter(sample -> sample.shards() <= shards).toList().getLast();
    }

    private List<Sample> all() {
        assertThat(failure.get()).as("why a sample is missing").isEmpty();
        synchronized (samples) {
            return List.copyOf(samples);
        }
    }

    @Override
    public void close() {
        stopped = true;
        thread.interrupt();
    }
}
