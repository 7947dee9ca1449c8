package io.objectio.standalone;

import io.objectio.common.cluster.DiskState;
import io.objectio.common.id.ClusterId;
import io.objectio.common.metrics.MetricsRegistry;
import io.objectio.common.time.SystemScheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.MetaNode;
import io.objectio.meta.raft.FolderCopy;
import io.objectio.meta.raft.LogPosition;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.protocol.meta.MetaRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies of the one metadata member's folder on disks of shards, in {@code DISK/metadata}: where the folder is lost, the store goes on with a copy
 * ({@link LostMetadata}) and lacks what came after it, which is the last seconds, or nothing after a clean stop.
 *
 * <p>Three disks that stay in service have one, on as many devices as there are: two disks may be lost together with the metadata. Each copy is made on a thread of its
 * own, as a disk may hang.
 */
final class MetadataCopies implements AutoCloseable {
    static final int WANTED = 3;
    private static final Duration FIRST = Duration.ofMillis(500);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration SCRUB_PERIOD = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    /** A minute of notices. Counted, not timed: a process that has stood still has missed no write. */
    private static final int LOOKS = 12;
    private static final Logger log = LoggerFactory.getLogger(MetadataCopies.class);

    /** One disk's copy. making: the last try, which may hang with its disk. */
    private record Copy(FolderCopy maker, Future<LogPosition> making) {
        boolean has(LogPosition last) { return making.state() == Future.State.SUCCESS && making.resultNow().equals(last); }
    }

    private final Supplier<MetaNode> node;
    private final DataDirectory directory;
    private final MetadataDisks disks;
    private final String ownDevice;
    private final SystemScheduler scheduler = new SystemScheduler("metadata-copies");
    private final ExecutorService threads = Executors
            .newThreadPerTaskExecutor(Thread.ofPlatform().name("metadata-copy-", 0).daemon().factory());
    private final Map<Path, Copy> copies = new HashMap<>();
    private List<Path> staying = List.of();
    /** The same disks, as they are chosen. */
    private List<Path> order = List.of();
    /** They get no first copy: what is mounted there may be the disk of another store. */
    private Set<Path> away = Set.of();
    private volatile int kept;
    private final AtomicInteger looksSinceAll = new AtomicInteger();

    MetadataCopies(Supplier<MetaNode> node, DataDirectory directory, Path metadata, MetadataDisks disks) {
        this.node = node;
        this.directory = directory;
        this.disks = disks;
        this.ownDevice = Devices.of(metadata);
    }

    /** Begins when the node runs; the caller waits only for a new store's first copies, which a stop could not make up for. */
    synchronized void begin() throws IOException {
        followDisks();
        if (!node.get().folderCopy().possible()) {
            round();
        }
        scheduler.schedule(FIRST, this::round);
        scheduler.repeat(PERIOD, this::round);
        scheduler.repeat(SCRUB_PERIOD, this::beginScrubs);
    }

    private synchronized void beginScrubs() {
        copies.values().stream().filter(copy -> copy.making().isDone()).forEach(copy -> copy.maker().beginScrub());
    }

    private void followDisks() {
        away = MetadataDisks.inState(node.get(), DiskState.AWAY);
        List<Path> now = disks.staying(node.get());
        if (!now.equals(staying)) {
            staying = now;
            order = Devices.spread(now, List.of(ownDevice), Devices::of);
            now.forEach(disk -> copies.computeIfAbsent(disk,
                    _ -> new Copy(node.get().folderCopy(), CompletableFuture.completedFuture(LogPosition.NONE))));
        }
    }

    void register(MetricsRegistry metrics) {
        metrics.gauge("objectio_metadata_copies", "Disks with a copy of the metadata that was up to date at the last look; "
                + WANTED + " are wanted.", sample -> sample.is(kept));
    }

    /** What {@code cluster status} is to say of them. To be asked every {@link MetaRequest.Notice#EVERY}; does not wait. */
    Optional<MetaRequest.Notice> behind() {
        return looksSinceAll.incrementAndGet() <= LOOKS
                ? Optional.empty()
                // With all of them in the last round that ended, that was a minute ago.
                : Optional.of(new MetaRequest.CopiesBehind(kept < WANTED ? kept : 0, WANTED));
    }

    /** Where a disk has a copy, or a member itself. */
    static Path folder(Path disk) { return disk.resolve(DiskLayout.METADATA); }

    /** Those of a cluster on these disks, the latest first. */
    static List<FolderCopy.Found> of(ClusterId cluster, Collection<Path> disks) {
        return disks.stream().distinct().flatMap(disk -> find(folder(disk)).stream()).filter(found -> found.cluster().equals(cluster))
                .sorted(Comparator.reverseOrder()).toList();
    }

    /** The latest on these disks. */
    static Optional<FolderCopy.Found> latest(Collection<Path> disks) {
        return disks.stream().flatMap(disk -> find(folder(disk)).stream()).max(FolderCopy.Found::compareTo);
    }

    static Optional<FolderCopy.Found> find(Path folder) {
        try {
            return FolderCopy.find(folder);
        } catch (IOException e) {
            log.warn("the metadata in this folder cannot be read folder={}", folder, e);
            return Optional.empty();
        }
    }

    private synchronized void round() {
        try {
            if (!node.get().folderCopy().possible()) {
                node.get().checkpoint().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
            followDisks();
            copyAll(Optional.of(node.get().last()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException | TimeoutException e) {
            kept = 0;
            log.warn("the metadata is not copied now", e);
        }
    }

    /** last: where the log ends, if that is known; a copy that has it is left alone. */
    private void copyAll(Optional<LogPosition> last) throws InterruptedException {
        List<Path> done = new ArrayList<>();
        for (Path disk : order) {
            if (done.size() < WANTED && MetadataDisks.isThere(disk) && bringUpToDate(disk, last)) {
                done.add(disk);
            }
        }
        if (done.size() != kept) {
            log.info("copies of the metadata disks={} wanted={}", done, WANTED);
        }
        if (done.size() == WANTED) {
            looksSinceAll.set(0);
        }
        kept = done.size();
    }

    private boolean bringUpToDate(Path disk, Optional<LogPosition> last) throws InterruptedException {
        Copy copy = Objects.requireNonNull(copies.get(disk));
        Path folder = folder(disk);
        if (!copy.making().isDone() || (away.contains(disk) && !Files.isDirectory(folder))) {
            return false;
        }
        if (last.isPresent() && copy.has(last.get()) && copy.maker().isScrubbed() && copy.maker().stillEndsAt(folder, last.get())) {
            return true;
        }
        Future<LogPosition> making = threads.submit(() -> {
            LogPosition made = copy.maker().refresh(folder);
            directory.copyTo(folder);
            return made;
        });
        copies.put(disk, new Copy(copy.maker(), making));
        try {
            making.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            if (copy.making().state() != Future.State.FAILED) {
                notCopied(disk, e);
            }
            return false;
        }
    }

    /** What disks do is a line. Only a fault of ours gets its stack. */
    private static void notCopied(Path disk, Exception failure) {
        if (failure instanceof TimeoutException || failure.getCause() instanceof IOException) {
            log.warn("the metadata cannot be copied to this disk disk={} cause=\"{}\"", disk,
                    Objects.toString(failure.getCause(), "no end within " + PATIENCE.toSeconds() + " s"));
        } else {
            log.error("copying the metadata failed disk={}", disk, failure);
        }
    }

    /** Before the node is closed; returns when no round runs. */
    void endRounds() {
        scheduler.close();
        synchronized (this) {
            log.debug("the rounds have ended copies={}", kept);
        }
    }

    /** After the node was closed: the copies have all of it then. */
    @Override
    public void close() {
        synchronized (this) {
            try {
                awaitCopies();
                copyAll(Optional.empty());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        threads.shutdownNow();
    }

    /** Those of a round that was ended go on, and a disk gets no second one meanwhile. */
    private void awaitCopies() throws InterruptedException {
        long end = Ticker.system().nanos() + PATIENCE.toNanos();
        for (Map.Entry<Path, Copy> copy : copies.entrySet()) {
            try {
                copy.getValue().making().get(end - Ticker.system().nanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                log.debug("the copy before the last one was not made disk={}", copy.getKey(), e);
            }
        }
    }
}
