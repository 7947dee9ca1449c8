package io.objectio.gateway.read;

import io.objectio.codec.CodecException;
import io.objectio.codec.ErasureCodec;
import io.objectio.codec.layout.ShardRange;
import io.objectio.codec.layout.StripeLayout;
import io.objectio.common.buffer.CountedPayload;
import io.objectio.common.buffer.Payload;
import io.objectio.common.buffer.ReadBuffers;
import io.objectio.common.checksum.Crc;
import io.objectio.common.checksum.CrcList;
import io.objectio.common.id.ShardId;
import io.objectio.common.time.Scheduler;
import io.objectio.gateway.stripe.Mailbox;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.osd.OsdRequest;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.RpcException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One stripe being read: drives a {@link StripeReadMachine}. Answers come on any thread, where their granules are checked; decoding is done on
 * the thread that takes the bytes. Every answer's memory is released here, whatever happens.
 */
final class StripeRead {
    /** What is read, and where its shards may be. */
    record Job(MetaResponse.BlobRow blob, StripeLayout layout, int stripe, Map<Integer, CellRange> wanted, boolean wholeBlob) {
        /** Plain bytes that it gives. */
        int bytes() { return wanted.values().stream().mapToInt(CellRange::length).sum(); }

        /** Memory that OSDs and this process may hold for it between them: whole granules of k cells, as any of the wanted ones may have to be computed. */
        long memory() {
            int end = wanted.values().stream().mapToInt(CellRange::to).max().orElse(0);
            return (long) layout.k()
                    * ReadBuffers.held((int) layout.widenToGranules(new ShardRange(layout.cellOffset(stripe), end)).length());
        }

        /** The same, where that row of its blob has the shards. */
        Job by(MetaResponse.BlobRow row) {
            return new Job(row, layout, stripe, wanted, wholeBlob);
        }

        /** What is left of it from this cell on, once its bytes have been counted in the plain CRC. */
        Job from(int index) {
            return new Job(blob, layout, stripe, new TreeMap<>(wanted).tailMap(index), false);
        }

        /** What of it lies in that part of each cell. */
        Job within(CellRange part) {
            Map<Integer, CellRange> there = new TreeMap<>();
            wanted.forEach((index, range) -> range.overlap(part).ifPresent(both -> there.put(index, both)));
            return new Job(blob, layout, stripe, there, false);
        }

        /** Where in its shard the wanted bytes of a cell begin. */
        long offset(int index) {
            return layout.cellOffset(stripe) + java.util.Objects.requireNonNull(wanted.get(index)).from();
        }
    }

    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    private final ShardedObjectReader.Parts parts;
    private final Job job;
    private final StripeReadMachine machine;
    private final Mailbox mailbox = new Mailbox(this::setWake);
    private final CompletableFuture<ReadAction.Finish> result = new CompletableFuture<>();
    private final @Nullable Payload[] data;
    private final CellRange[] ranges;
    private final CrcList[] crcs;
    /** Only of the thread that starts and takes. */
    private boolean takenAtOnce;
    private boolean closed;
    private volatile boolean metDamage;
    private Scheduler.@Nullable Cancellable wake;
    private long wakeAt = Long.MAX_VALUE;

    StripeRead(ShardedObjectReader.Parts parts, Job job, List<List<StripeReadMachine.Source>> sources) {
        this.parts = parts;
        this.job = job;
        this.machine = new StripeReadMachine(job.layout(), job.stripe(), job.wanted(), sources, parts.osds(), parts.hedges());
        this.data = new Payload[sources.size()];
        this.ranges = new CellRange[sources.size()];
        this.crcs = new CrcList[sources.size()];
    }

    Job job() { return job; }

    /** waitedFor: the bytes are taken at once, not after those of stripes before. */
    void start(boolean waitedFor) {
        takenAtOnce = waitedFor;
        mailbox.post(() -> {
            if (waitedFor) {
                machine.awaited();
            }
            perform(machine.start(now()));
        });
    }

    /** Whether a shard has answered with damage. */
    boolean metDamage() { return metDamage; }

    /** Whether {@link #take} need not wait. */
    boolean isDone() { return result.isDone(); }

    /**
     * Waits for the stripe and gives its wanted cells in order; the caller owns the payloads. Once.
     *
     * @throws ReadUnavailableException fewer than k shards could be read
     */
    List<ReadCell> take() throws ReadUnavailableException, InterruptedException {
        try {
            if (!takenAtOnce && !result.isDone()) {
                mailbox.post(machine::awaited);
            }
            parts.waiting().until(result);
            return assemble(result.get());
        } catch (ExecutionException e) {
            throw new ReadUnavailableException(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        } finally {
            close();
        }
    }

    /** Nobody takes the bytes: what came and what comes is released. */
    void close() {
        mailbox.post(() -> {
            closed = true;
            for (int i = 0; i < data.length; i++) {
                drop(i);
            }
        });
    }

    private void perform(List<ReadAction> actions) {
        for (ReadAction action : actions) {
            switch (action) {
                case ReadAction.Fetch fetch -> fetch(fetch);
                case ReadAction.Report(var index, var disk, var what) -> {
                    if (what == CellAnswer.CORRUPT) {
                        metDamage = true;
                        parts.findings().corrupt(shard(index), disk);
                    } else {
                        parts.findings().missing(shard(index), disk);
                    }
                }
                case ReadAction.Overdue(var disk) -> parts.osds().overdue(disk);
                case ReadAction.Finish finish -> result.complete(finish);
                case ReadAction.GiveUp(var why) ->
                    result.completeExceptionally(new ReadUnavailableException(why + " (blob " + job.blob().blob() + ")"));
            }
        }
    }

    private ShardId shard(int index) { return new ShardId(job.blob().pg(), job.blob().blob(), index); }

    private void fetch(ReadAction.Fetch fetch) {
        parts.hedges().earn();
        ask(fetch, parts.limits().busyPause(), now() + parts.limits().cellDeadline().toNanos());
    }

    /** A disk that is busy has the bytes all the same: it is asked again after a pause, as long as the cell's time lasts. */
    private void ask(ReadAction.Fetch fetch, Duration pause, long until) {
        CompletableFuture<?> _ = parts.osds()
                .call(new OsdRequest.ReadCell(fetch.disk(), shard(fetch.index()), fetch.offset(), fetch.length()),
                        parts.limits().cellDeadline())
                .whenComplete((answer, failure) -> {
                    if (busy(answer, failure) && now() + pause.toNanos() < until) {
                        Duration longer = pause.multipliedBy(2).compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : MAX_PAUSE;
                        Scheduler.Cancellable _ = parts.scheduler().schedule(pause,
                                () -> mailbox.post(() -> askAgain(fetch, longer, until)));
                        return;
                    }
                    CellAnswer checked = check(fetch, answer, failure);
                    mailbox.post(() -> answered(fetch, checked, answer));
                });
    }

    private void askAgain(ReadAction.Fetch fetch, Duration pause, long until) {
        if (!closed && machine.expects(fetch.index(), fetch.sending())) {
            ask(fetch, pause, until);
        }
    }

    private static boolean busy(@Nullable Message answer, @Nullable Throwable failure) {
        Throwable cause = RpcException.causeOf(failure);
        boolean refused = answer instanceof OsdResponse.Refused(var reason, _) && reason == OsdResponse.Reason.BUSY;
        boolean notSent = cause instanceof RpcException rpc && rpc.code() == RpcException.Code.BUSY;
        return refused || notSent;
    }

    private CellAnswer check(ReadAction.Fetch fetch, @Nullable Message answer, @Nullable Throwable failure) {
        return switch (answer) {
            case OsdResponse.CellData(var shardCrc, var crcs, var bytes, var checkedHere) -> bytes.length() == fetch.length()
                    && shardCrc == job.blob().shardCrcs().get(fetch.index())
                    && (checkedHere || crcs.equals(CrcList.of(Crc.granules(shard(fetch.index()), fetch.offset(), bytes.bytes()))))
                            ? CellAnswer.INTACT
                            : CellAnswer.CORRUPT;
            case OsdResponse.Refused(var reason, var message) -> switch (reason) {
                case ABSENT -> CellAnswer.ABSENT;
                case CORRUPT -> CellAnswer.CORRUPT;
                case BUSY -> CellAnswer.UNAVAILABLE;
                case UNKNOWN_DISK, DISK_FAILED, DISK_AWAY, DISK_FULL, STALE_EPOCH, WRONG_CRC, DIFFERENT_BYTES, BAD_SEQUENCE, FENCED,
                        BAD_REQUEST, TOO_FEW_SOURCES -> {
                    parts.osds().suspect(fetch.disk(), "read refused: " + reason + " " + message);
                    yield CellAnswer.UNAVAILABLE;
                }
            };
            case null -> {
                Throwable cause = RpcException.causeOf(failure);
                parts.osds().suspect(fetch.disk(), "read without answer: " + cause);
                yield CellAnswer.UNAVAILABLE;
            }
            default -> CellAnswer.UNAVAILABLE;
        };
    }

    private void answered(ReadAction.Fetch fetch, CellAnswer checked, @Nullable Message answer) {
        int index = fetch.index();
        boolean keep = !closed && checked == CellAnswer.INTACT && answer != null && machine.expects(index, fetch.sending());
        List<ReadAction> actions = machine.answered(index, fetch.sending(), checked, now());
        if (keep && answer instanceof OsdResponse.CellData(_, var granules, var bytes, var _)) {
            drop(index);
            data[index] = bytes;
            crcs[index] = granules;
            ranges[index] = machine.have(index);
        } else if (answer != null) {
            answer.payload().release();
        }
        perform(actions);
    }

    private void drop(int index) {
        Payload old = data[index];
        if (old != null) {
            data[index] = null;
            old.release();
        }
    }

    /** After the result is complete nothing is added to data any more, so the taking thread may read it. */
    private List<ReadCell> assemble(ReadAction.Finish finish) {
        Map<Integer, Payload> cells = new TreeMap<>();
        boolean done = false;
        try {
            if (!finish.decode().isEmpty()) {
                decode(finish, cells);
            }
            job.wanted().forEach((index, range) -> {
                if (!cells.containsKey(index)) {
                    cells.put(index, part(index, range));
                }
            });
            List<ReadCell> read = new ArrayList<>(cells.size());
            cells.forEach((index, bytes) -> read.add(read(finish, index, bytes)));
            done = true;
            return read;
        } finally {
            if (!done) {
                cells.values().forEach(Payload::release);
            }
        }
    }

    private ReadCell read(ReadAction.Finish finish, int index, Payload bytes) {
        CellRange range = java.util.Objects.requireNonNull(job.wanted().get(index));
        boolean asItCame = !finish.decode().contains(index) && range.equals(ranges[index]);
        return new ReadCell(index, job.offset(index), bytes, asItCame ? crcs[index] : CrcList.empty());
    }

    private Payload part(int index, CellRange range) {
        Payload whole = java.util.Objects.requireNonNull(data[index]).retain();
        return new CountedPayload(whole.bytes().slice(range.from() - ranges[index].from(), range.length()), whole::release);
    }

    private void decode(ReadAction.Finish finish, Map<Integer, Payload> cells) {
        CellRange window = machine.window();
        ErasureCodec codec = parts.codecs().codec(job.layout().k(), job.layout().m());
        ByteBuffer[] survivors = finish.from().stream()
                .map(index -> java.util.Objects.requireNonNull(data[index]).bytes().slice(window.from() - ranges[index].from(),
                        window.length()))
                .toArray(ByteBuffer[]::new);
        ByteBuffer[] made = new ByteBuffer[finish.decode().size()];
        for (int i = 0; i < made.length; i++) {
            int index = finish.decode().get(i);
            CellRange range = java.util.Objects.requireNonNull(job.wanted().get(index));
            ByteBuffer memory = parts.decodeMemory().take(window.length());
            made[i] = memory.slice(0, window.length());
            cells.put(index, new CountedPayload(memory.slice(range.from() - window.from(), range.length()),
                    () -> parts.decodeMemory().give(memory)));
        }
        try {
            codec.reconstruct(toInts(finish.from()), survivors, toInts(finish.decode()), made, window.length());
        } catch (CodecException e) {
            throw new IllegalStateException("decoding " + finish + " failed", e);
        }
    }

    private static int[] toInts(List<Integer> values) { return values.stream().mapToInt(Integer::intValue).toArray(); }

    private void setWake() {
        long next = closed ? Long.MAX_VALUE : machine.nextWake();
        if (next == wakeAt) {
            return;
        }
        if (wake != null) {
            wake.cancel();
            wake = null;
        }
        wakeAt = next;
        if (next != Long.MAX_VALUE) {
            wake = parts.scheduler().schedule(Duration.ofNanos(Math.max(0, next - now())), () -> mailbox.post(() -> {
                wakeAt = Long.MAX_VALUE;
                perform(machine.tick(now()));
            }));
        }
    }

    private long now() { return parts.ticker().nanos(); }
}
