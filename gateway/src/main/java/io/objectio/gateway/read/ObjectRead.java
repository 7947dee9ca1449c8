package io.objectio.gateway.read;

import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.gateway.cluster.MetaUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * One GET in flight on its caller's thread: stripes are read ahead of the client, the more the longer they have to be waited for. What is there at once is not
 * read ahead: the processor's cache would have lost it by the time it is sent. For a client that does not keep up stripes are read one by one, each when there is room
 * for it. For one that has paused nothing is held but what is on its way to it.
 */
final class ObjectRead {
    /** A client that has no room for more in this time does not keep up; at full speed it takes a few milliseconds. */
    private static final Duration KEEPS_UP = Duration.ofMillis(200);
    /** And one that has none in this time, too, has paused. What it has not taken is read again when it goes on. */
    private static final Duration PAUSED = Duration.ofSeconds(2);
    /** So little goes to the client at once, more or less, however slow it is. */
    private static final int SMALL_BYTES = 256 << 10;

    private record Ahead(StripeRead read, ReadMemory memory, int units) {
        void close() {
            read.close();
            memory.give(units);
        }
    }

    private final ShardedObjectReader.Parts parts;
    private final StripeJobs jobs;
    private final ObjectReader.Sink sink;
    private final PlainCheck plain;
    private final Deque<Ahead> ahead = new ArrayDeque<>();
    private int aheadStripes;

    ObjectRead(ShardedObjectReader.Parts parts, StripeJobs jobs, ObjectReader.Sink sink) {
        this.parts = parts;
        this.jobs = jobs;
        this.sink = sink;
        this.plain = new PlainCheck(parts.findings());
        this.aheadStripes = parts.limits().aheadStripes();
    }

    void run() throws IOException, ReadUnavailableException, MetaUnavailableException, InterruptedException {
        try {
            while (!ahead.isEmpty() || jobs.peek().isPresent()) {
                while (ahead.isEmpty() && !keepsUp()) {
                    // nothing is held for it meanwhile
                }
                while (begin()) {
                    // as long as there is room
                }
                deliver();
            }
        } finally {
            ahead.forEach(Ahead::close);
        }
    }

    private boolean keepsUp() throws IOException, InterruptedException {
        if (sink.awaitRoom(KEEPS_UP)) {
            return true;
        }
        aheadStripes = 1;
        return false;
    }

    /** Starts the next stripe if there is one and room for it; the first one waits for room. */
    private boolean begin() throws ReadUnavailableException, MetaUnavailableException, InterruptedException {
        Optional<StripeRead.Job> next = jobs.peek();
        if (next.isEmpty()) {
            return false;
        }
        StripeRead.Job job = next.get();
        ReadMemory memory = parts.memory();
        int units = memory.units(job.memory());
        if (!ahead.isEmpty()) {
            long waiting = ahead.stream().mapToLong(other -> other.read().job().bytes()).sum();
            if (ahead.size() >= aheadStripes || waiting + job.bytes() > parts.limits().aheadBytes() || !memory.takeNow(units)) {
                return false;
            }
        } else if (!memory.takeNow(units)) {
            memory = job.bytes() <= SMALL_BYTES ? parts.smallMemory() : memory;
            units = memory.units(job.memory());
            if (!memory.take(units, parts.limits().memoryWait().toMillis())) {
                throw new ReadUnavailableException(
                        "clients leave " + parts.limits().totalBytes() + " bytes untaken that were read for them");
            }
        }
        boolean started = false;
        try {
            StripeRead read = new StripeRead(parts, job, ShardSources.of(parts.meta().map(), job.blob()));
            read.start(ahead.isEmpty());
            if (read.isDone()) {
                aheadStripes = 1;
            }
            ahead.add(new Ahead(read, memory, units));
            started = true;
        } finally {
            if (!started) {
                memory.give(units);
            }
        }
        jobs.remove();
        return true;
    }

    private void deliver() throws IOException, ReadUnavailableException, InterruptedException {
        Ahead head = ahead.element();
        boolean waits = !head.read().isDone();
        List<ReadCell> cells = takeOrTryAgain(head.read());
        ahead.remove();
        // each cell gives its part of the memory back when it is released, wherever that happens; none is needed for the others any more
        int each = head.units() / head.read().job().layout().k();
        head.memory().give(head.units() - each * cells.size());
        Deque<Payload> left = new ArrayDeque<>(cells.size());
        for (ReadCell cell : cells) {
            left.add(new CountedPayload(cell.bytes().bytes(), () -> {
                cell.bytes().release();
                head.memory().give(each);
            }));
        }
        try {
            plain.check(head.read().job(), cells);
            boolean keptUp = true;
            while (!left.isEmpty()) {
                if (!keepsUp()) {
                    keptUp = false;
                    putBackAhead();
                    if (!sink.awaitRoom(PAUSED)) {
                        jobs.putBack(head.read().job().from(cells.get(cells.size() - left.size()).index()));
                        return;
                    }
                }
                sink.writeSome(left);
            }
            if (keptUp && waits) {
                aheadStripes = Math.min(aheadStripes + 1, parts.limits().aheadStripes());
            }
        } finally {
            left.forEach(Payload::release);
        }
    }

    private void putBackAhead() {
        while (!ahead.isEmpty()) {
            Ahead last = ahead.removeLast();
            last.close();
            jobs.putBack(last.read().job());
        }
    }

    /** A stripe that could not be read is tried once more by a fresh map and row: its shards may have moved. */
    private List<ReadCell> takeOrTryAgain(StripeRead read) throws ReadUnavailableException, InterruptedException {
        try {
            return takeOrSalvage(read);
        } catch (ReadUnavailableException e) {
            StripeRead.Job job = jobs.locateAnew(read.job());
            StripeRead again = new StripeRead(parts, job, ShardSources.of(parts.meta().map(), job.blob()));
            again.start(true);
            return takeOrSalvage(again);
        }
    }

    /** Where too few shards are good, damaged ones give their good parts. */
    private List<ReadCell> takeOrSalvage(StripeRead read) throws ReadUnavailableException, InterruptedException {
        try {
            return read.take();
        } catch (ReadUnavailableException e) {
            if (!read.metDamage()) {
                throw e;
            }
            return StripeSalvage.read(parts, read.job(), ShardSources.of(parts.meta().map(), read.job().blob()));
        }
    }
}
