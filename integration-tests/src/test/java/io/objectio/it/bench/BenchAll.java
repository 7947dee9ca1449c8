package io.objectio.it.bench;

import static io.objectio.it.bench.Requests.inMemory;
import static io.objectio.it.bench.Requests.plan;
import static io.objectio.it.bench.Requests.run;
import static io.objectio.it.bench.Requests.say;
import static io.objectio.it.bench.Requests.unchecked;

import io.objectio.cli.bench.BenchPlan;
import io.objectio.cli.bench.BenchPlan.Operation;
import io.objectio.cli.bench.ObjectSizes;
import io.objectio.common.files.Trees;
import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.Stretch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;

/** Measures the parts that are named, or all, and writes their rows into the page. */
public final class BenchAll {
    /** Of two stores that are asked in turn. */
    private static final Duration TURN = Duration.ofSeconds(4);
    /** Where a few hundredths matter: the machine changes by a tenth within four seconds. */
    private static final Duration SHORT_TURN = Duration.ofSeconds(1);
    private static final Duration SHORT_SETTLE = Duration.ofMillis(200);
    private static final int SHORT_TURNS = 45;
    private static final Duration SETTLE = Duration.ofSeconds(1);
    private static final int UNCOUNTED_TURNS = 2;
    private static final int COUNTED_TURNS = 9;
    /** Time and commit. */
    private static final String WHERE = System.getProperty("objectio.bench.where", "");
    private static final int SMALL = 4096;
    private static final int TINY = 100;
    private static final int LARGE = 64 << 20;
    /** Take a quarter of an hour and half of one: only by name. */
    private static final List<String> LONG_PARTS = List.of("many", "idle");

    /** Something to measure. */
    private interface Part {
        void run(BenchAll all) throws Exception;
    }

    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("codec", BenchAll::codec);
        PARTS.put("start", BenchAll::start);
        PARTS.put("put4k", BenchAll::put4k);
        PARTS.put("get4k", BenchAll::get4k);
        PARTS.put("put64m", BenchAll::put64m);
        PARTS.put("get64m", BenchAll::get64m);
        PARTS.put("cold64m", BenchAll::cold64m);
        PARTS.put("away", BenchAll::away);
        PARTS.put("slow", BenchAll::slow);
        PARTS.put("list", BenchAll::list);
        PARTS.put("memory", BenchAll::memory);
        PARTS.put("many", BenchAll::many);
        PARTS.put("idle", BenchAll::idle);
    }

    private final Path folder;
    private final List<Figure> figures = new ArrayList<>();

    private BenchAll(Path folder) { this.folder = folder; }

    /** Folder for stores, page, then parts. */
    public static void main(String[] arguments) throws Exception {
        List<String> parts = arguments.length > 2
                ? List.of(arguments).subList(2, arguments.length)
                : PARTS.keySet().stream().filter(part -> !LONG_PARTS.contains(part)).toList();
        for (String part : parts) {
            if (!PARTS.containsKey(part)) {
                System.err.println("no part '" + part + "'; there are " + String.join(" ", PARTS.keySet()));
                System.exit(2);
            }
        }
        BenchAll all = new BenchAll(Path.of(arguments[0]));
        Page.Run circumstances = new Page.Run(WHERE, Machine.describe(all.folder), System.getProperty("objectio.bench.command", ""),
                Limits.memoryCopy(), Limits.Sequential.measure(all.folder).write());
        say(circumstances.row());
        for (String part : parts) {
            say("--- " + part);
            int before = all.figures.size();
            PARTS.getOrDefault(part, _ -> {}).run(all);
            for (Figure figure : all.figures.subList(before, all.figures.size())) {
                say(figure.row(WHERE));
            }
            if (!arguments[1].isEmpty()) {
                Page.update(Path.of(arguments[1]), all.figures, circumstances);
            }
        }
        Trees.remove(all.folder);
    }

    private Path data() { return folder.resolve("store"); }

    private void codec() throws Exception {
        double[] hot = Limits.encodeInCache();
        double[] cold = Limits.encodeAndXorOutOfCache();
        boolean wide = Files.readString(Path.of("/proc/cpuinfo")).contains("avx512vbmi");
        figures.add(Figure.ratio("encode 4+2, 64 KiB cells hot, to the Backblaze loop", hot[0] / 1e9, hot[1] / 1e9, "%.1f GB/s",
                wide ? 50 : 12, wide ? 70 : 19));
        figures.add(Figure.ratio("encode 4+2 out of cache, to plain XOR of the same traffic", cold[0] / 1e9, cold[1] / 1e9,
                "%.1f GB/s", 0.8, 0.9));
    }

    /** The second start of an installation, and a client that has sent requests before: its own start is not the store's. */
    private void start() throws Exception {
        try (Store store = Store.standalone(data())) {
            firstPut(store);
        }
        Trees.remove(data());
        double begin = Store.now();
        try (Store store = Store.standalone(data())) {
            figures.add(Figure.atMost("process start to first successful PUT", firstPut(store) - begin, "s", 4, 1.5));
            Stretch.of(Duration.ofSeconds(10));
            figures.add(Figure.atMost("resident memory, idle", store.memoryMiB("VmRSS"), "MiB", 350, 250));
        }
    }

    /** When it was through. */
    private static double firstPut(Store store) throws Exception {
        double[] put = new double[1];
        BenchPlan one = new BenchPlan(URI.create(store.endpoint()), "first", Operation.get, ObjectSizes.of(SMALL), 1,
                Duration.ofSeconds(1), Duration.ZERO, 1).kept();
        run(store, one, () -> put[0] = Store.now(), () -> {});
        return put[0];
    }

    private void put4k() throws Exception {
        double appends = Limits.appendsPerSecond(folder);
        long before;
        Requests.Run run;
        try (Store store = Store.standalone(data())) {
            before = store.usedBytes();
            run = run(store, plan(store, Operation.put, SMALL, 64, 1));
        }
        figures.add(Figure.ratio("PUT 4 KiB, 64 connections, to 4 KiB appends with fdatasync", run.figures().requestsPerSecond(), appends,
                "%,.0f/s", 0.9, 2));
        figures.add(Figure.atMost("CPU per 4 KiB PUT, 64 connections", run.cpuMicros(), "us", 250, 120));
        figures.add(Figure.atMost("p99 of a 4 KiB PUT, 64 connections", run.figures().p99(), "ms", 50, 50));
        try (Store again = Store.again(data())) {
            figures.add(Figure.atMost("bytes on all disks and in metadata per 4 KiB object, many at once",
                    (again.usedBytes() - before) / 1024.0 / stored(again), "KiB", 14, 8));
        }
    }

    /** How many objects the store holds. */
    private static long stored(Store store) throws Exception {
        String status = OperatorCli.run(store.data(), "cluster", "status", "-o", "json").out();
        return new ObjectMapper().readTree(status).required("objects").longValue();
    }

    private void get4k() throws Exception {
        Requests.Run limit = inMemory(SMALL, 64, 10_000);
        try (Store store = Store.standalone(data())) {
            Requests.Run run = run(store, plan(store, Operation.get, SMALL, 64, 10_000));
            figures.add(Figure.ratio("GET 4 KiB, 64 connections, to an in-memory Netty GET", run.figures().requestsPerSecond(),
                    limit.figures().requestsPerSecond(), "%,.0f/s", 0.15, 0.35));
            figures.add(Figure.atMost("CPU per 4 KiB GET, 64 connections", run.cpuMicros(), "us", 120, 60));
        }
    }

    private void put64m() throws Exception {
        double md5 = Limits.md5();
        try (Store store = Store.standalone(data())) {
            Requests.Run run = largePuts(store);
            figures.add(Figure.ratio("PUT 64 MiB, 4 streams, unsigned payload, to MD5 of one core", run.figures().bytesPerSecond() / 1e6,
                    md5 / 1e6, "%,.0f MB/s", 0.6, 1.0));
            figures.add(Figure.atMost("CPU s per GiB, PUT of 64 MiB", run.cpuPerGiB(), "s", 3.2, 2.7));
        }
    }

    /** Their warm-up ends early when it has filled half of what was free: a full disk would be measured otherwise. */
    private Requests.Run largePuts(Store store) throws Exception {
        long leave = Files.getFileStore(folder).getUsableSpace() / 2;
        double until = Store.now() + Requests.WARM_UP.toSeconds();
        while (Store.now() < until && Files.getFileStore(folder).getUsableSpace() > leave) {
            Requests.Run _ = run(store, plan(store, Operation.put, LARGE, 4, 1).forOnly(Duration.ZERO, Requests.MEASURED),
                    () -> {}, () -> {});
        }
        return run(store, plan(store, Operation.put, LARGE, 4, 1).forOnly(SETTLE, Requests.MEASURED));
    }

    private void get64m() throws Exception {
        try (Store server = Store.memoryServer(); Store store = Store.standalone(data())) {
            BenchPlan limit = plan(server, Operation.get, LARGE, 4, 8);
            BenchPlan plan = plan(store, Operation.get, LARGE, 4, 16);
            Requests.Run _ = run(server, limit, () -> {}, () -> {});
            Requests.Run _ = run(store, plan);
            Pair pair = inTurn(COUNTED_TURNS, () -> run(store, plan.again().forOnly(SETTLE, TURN), () -> {}, () -> {}),
                    () -> run(server, limit.again().forOnly(SETTLE, TURN), () -> {}, () -> {}));
            figures.add(Figure.ratio("GET 64 MiB from the page cache, 4 streams, to an in-memory Netty GET",
                    pair.one().figures().bytesPerSecond() / 1e6, pair.limit().figures().bytesPerSecond() / 1e6, "%,.0f MB/s", 0.6, 0.8));
            figures.add(Figure.atMost("CPU s per GiB, GET of 64 MiB", pair.one().cpuPerGiB(), "s", 0.7, 0.5));
        }
    }

    private void cold64m() throws Exception {
        try (Store store = Store.standalone(data())) {
            // First others, out of the cache and from the disks: what is measured is the store, not its compiler.
            Requests.Run _ = run(store, plan(store, Operation.get, LARGE, 4, 16), () -> {}, () -> {});
            Requests.Run _ = coldGets(store, Duration.ofSeconds(8));
            double before = Limits.Sequential.measure(folder).read();
            Requests.Run run = coldGets(store, Duration.ofSeconds(3));
            double disk = (before + Limits.Sequential.measure(folder).read()) / 2;
            figures.add(
                    Figure.ratio("GET 64 MiB cold, 4 streams, to sequential disk read", run.figures().bytesPerSecond() / 1e6, disk / 1e6,
                            "%,.0f MB/s", 0.85, 0.95));
        }
    }

    /** Of new objects, more than are read in four seconds at 3 GB/s: none is read twice, and the cache stays cold. */
    private static Requests.Run coldGets(Store store, Duration time) throws Exception {
        return run(store, plan(store, Operation.get, LARGE, 4, 192).forOnly(SETTLE, time),
                () -> unchecked(() -> Limits.dropCached(store.data())), () -> {});
    }

    /** Two stores: a disk that comes and goes for each turn would be kept out as flapping. Of six disks nothing can be rebuilt. */
    private void away() throws Exception {
        try (Store healthy = Store.standalone(folder.resolve("healthy")); Store store = Store.standalone(data())) {
            BenchPlan limit = plan(healthy, Operation.get, 1 << 20, 16, 500);
            BenchPlan plan = plan(store, Operation.get, 1 << 20, 16, 500);
            Requests.Run _ = run(healthy, limit);
            Requests.Run _ = run(store, plan,
                    () -> unchecked(() -> Files.move(store.data().resolve("disk3"), store.data().resolve("disk3.away"))), () -> {});
            Pair pair = inTurn(SHORT_TURNS, () -> run(store, plan.again().forOnly(SHORT_SETTLE, SHORT_TURN)),
                    () -> run(healthy, limit.again().forOnly(SHORT_SETTLE, SHORT_TURN)));
            figures.add(Figure.ratio("GET 1 MiB with one disk away, 16 connections, to healthy", pair.one().figures().requestsPerSecond(),
                    pair.limit().figures().requestsPerSecond(), "%,.0f/s", 0.9, 0.97));
        }
    }

    private void slow() throws Exception {
        try (Store store = Store.standalone(data())) {
            Requests.Run healthy = run(store, plan(store, Operation.get, 64 << 10, 16, 2000));
            // From the first moment on: nobody knows yet that the disk is slow.
            BenchPlan plan = new BenchPlan(URI.create(store.endpoint()), "slow", Operation.get, ObjectSizes.of(64 << 10), 16,
                    Requests.MEASURED,
                    Duration.ZERO, 2000).kept();
            Requests.Run slowed = run(store, plan, () -> unchecked(() -> slowDown(store)), () -> {});
            figures.add(new Figure("GET 64 KiB, p99 with one disk slowed by 250 ms, 16 connections, to healthy",
                    String.format(Locale.ROOT, "%.1f ms", slowed.figures().p99()),
                    String.format(Locale.ROOT, "%.1f ms", healthy.figures().p99()), slowed.figures().p99() / healthy.figures().p99(), 3, 2,
                    false,
                    "times"));
        }
    }

    private static void slowDown(Store store) throws IOException {
        OperatorCli.Result done = OperatorCli.run(store.data(), "test", "fail-disk", "osd2", "disk3", "--mode", "slow", "--duration", "5m");
        if (done.exitCode() != 0) {
            throw new IOException("the disk cannot be slowed down: " + done.err());
        }
    }

    /**
     * The same rates at many objects as at few: two stores asked in turn, as the machine is not as fast in one minute as in the next. Both have been
     * started anew and run through their compilers; for PUTs by writing the same keys over and over, so that few objects stay few.
     */
    private void many() throws Exception {
        int most = Integer.getInteger("objectio.bench.many", 1_000_000);
        String rates = String.format(Locale.ROOT, " 4 KiB at %,d objects, to 10,000", most);
        try (Store few = Store.standalone(folder.resolve("few")); Store store = Store.standalone(data())) {
            BenchPlan fewer = plan(few, Operation.get, SMALL, 64, 10_000);
            BenchPlan more = plan(store, Operation.get, SMALL, 64, most);
            Requests.Run _ = run(few, fewer, () -> unchecked(few::restart), () -> {});
            Requests.Run _ = run(store, more, () -> unchecked(store::restart), () -> {});
            figures.add(sameRate("GET" + rates, () -> run(store, more.again().forOnly(SETTLE, TURN)),
                    () -> run(few, fewer.again().forOnly(SETTLE, TURN))));
            for (Store one : List.of(few, store)) {
                BenchPlan same = plan(one, Operation.put, SMALL, 64, 1);
                Requests.Run _ = run(one, same.forOnly(SETTLE, TURN));
                for (Duration spent = TURN; spent.compareTo(Requests.WARM_UP) < 0; spent = spent.plus(TURN)) {
                    Requests.Run _ = run(one, same.again().forOnly(Duration.ZERO, TURN));
                }
            }
            figures.add(sameRate("PUT" + rates, () -> run(store, plan(store, Operation.put, SMALL, 64, 1).forOnly(SETTLE, TURN)),
                    () -> run(few, plan(few, Operation.put, SMALL, 64, 1).forOnly(SETTLE, TURN))));
            sayWhatObjectsTake(store);
        }
    }

    /** Objects so small that ten million fit on any disk: what a store does for nobody can only grow with its rows. */
    private void idle() throws Exception {
        int most = Integer.getInteger("objectio.bench.idle", 10_000_000);
        try (Store store = Store.standalone(data())) {
            Requests.Run _ = run(store, plan(store, Operation.get, TINY, 256, most).forOnly(SETTLE, TURN));
            // It is not idle right after them: RocksDB merges files, and what an idle store does is compiled.
            Stretch.of(Duration.ofSeconds(240));
            double cpu = store.cpuSeconds();
            double since = Store.now();
            Stretch.of(Duration.ofSeconds(300));
            figures.add(Figure.atMost(String.format(Locale.ROOT, "idle CPU with %,d objects", most),
                    100 * (store.cpuSeconds() - cpu) / (Store.now() - since), "% of a core", 1, 0.2));
            sayWhatObjectsTake(store);
        }
    }

    private static void sayWhatObjectsTake(Store store) throws Exception {
        say(String.format(Locale.ROOT, "%,d objects: %.1f KiB of disk each, %.0f MiB of memory", stored(store),
                store.usedBytes() / 1024.0 / stored(store), store.memoryMiB("VmRSS")));
    }

    private interface Measured {
        Requests.Run run() throws Exception;
    }

    /** Two runs next to each other. */
    private record Pair(Requests.Run one, Requests.Run limit) {
        double ratio() { return one.figures().requestsPerSecond() / limit.figures().requestsPerSecond(); }
    }

    /** The pair of turns whose ratio is in the middle; the first ones are not counted, as the compiler has let go of what was not used for minutes. */
    private static Pair inTurn(int counted, Measured one, Measured limit) throws Exception {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < UNCOUNTED_TURNS + counted; i++) {
            Requests.Run under = limit.run();
            pairs.add(new Pair(one.run(), under));
        }
        return pairs.stream().skip(UNCOUNTED_TURNS).sorted(Comparator.comparingDouble(Pair::ratio)).toList().get(counted / 2);
    }

    private static Figure sameRate(String what, Measured one, Measured limit) throws Exception {
        Pair middle = inTurn(COUNTED_TURNS, one, limit);
        return Figure.ratio(what, middle.one().figures().requestsPerSecond(), middle.limit().figures().requestsPerSecond(), "%,.0f/s", 0.8,
                1);
    }

    private void list() throws Exception {
        int objects = Integer.getInteger("objectio.bench.listed", 100_000);
        try (Store store = Store.standalone(data())) {
            Requests.Run run = run(store, plan(store, Operation.list, 0, 4, objects));
            figures.add(Figure.atMost("CPU per listed entry", run.cpuMicros() / 1000, "us", 29, 15));
        }
    }

    private void memory() throws Exception {
        try (Store store = Store.standalone(data())) {
            // Some rounds of them, and no more than the disk holds.
            run(store, plan(store, Operation.put, LARGE, 64, 1).forOnly(Duration.ZERO, Duration.ofSeconds(45)));
            figures.add(Figure.atMost("resident memory at its highest under 64 PUTs of 64 MiB at once", store.memoryMiB("VmHWM"), "MiB",
                    1024, 600));
        }
    }
}
