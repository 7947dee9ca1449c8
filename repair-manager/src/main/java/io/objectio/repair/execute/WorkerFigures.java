package io.objectio.repair.execute;

import io.objectio.common.id.DiskId;
import io.objectio.protocol.meta.RepairReport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Sums since the worker's start. Any thread. */
public final class WorkerFigures {
    private record Work(AtomicLong shards, AtomicLong bytes) {}

    private final AtomicLong shards = new AtomicLong();
    private final AtomicLong objects = new AtomicLong();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong unrepairable = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Map<DiskId, Work> disks = new ConcurrentHashMap<>();

    void began(int owners) { inFlight.addAndGet(owners); }

    void ended(int owners) { inFlight.addAndGet(-owners); }

    void read(long bytes) { bytesRead.addAndGet(bytes); }

    void wrote(DiskId disk, long bytes) {
        shards.incrementAndGet();
        bytesWritten.addAndGet(bytes);
        Work work = disks.computeIfAbsent(disk, _ -> new Work(new AtomicLong(), new AtomicLong()));
        work.shards().incrementAndGet();
        work.bytes().addAndGet(bytes);
    }

    void whole(long owners) { objects.addAndGet(owners); }

    void unrepairable() { unrepairable.incrementAndGet(); }

    public long shards() { return shards.get(); }

    public long bytesRead() { return bytesRead.get(); }

    public long bytesWritten() { return bytesWritten.get(); }

    public long objects() { return objects.get(); }

    public long unrepairableCount() { return unrepairable.get(); }

    RepairReport.Figures report(long run, String pace, RepairReport.Brakes brakes) {
        List<RepairReport.DiskWork> work = disks.entrySet().stream().sorted(Map.Entry.comparingByKey())
                .map(entry -> new RepairReport.DiskWork(entry.getKey(), entry.getValue().shards().get(), entry.getValue().bytes().get()))
                .toList();
        return new RepairReport.Figures(run, shards.get(), objects.get(), bytesRead.get(), bytesWritten.get(), unrepairable.get(),
                inFlight.get(), work, pace, brakes);
    }
}
