package io.objectio.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.it.cluster.Deterministic;
import io.objectio.it.cluster.SideBySide;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Delete;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Writes, overwrites, copies, deletes and uploads in parts from many threads, and knows at any time what each key may hold: what was acknowledged
 * last, or, where the answer of the last request never came, the state before or after it. Each key belongs to one thread.
 */
final class RememberingLoad {
    static final String BUCKET = "kept";
    private static final int WRITERS = 6;
    private static final int[] SIZES = {0, 1, 1000, 4096, 70_000, 300_000, 1_100_000, 2_500_000, 5_000_000};
    private static final int CRUMBS = 300;
    private static final int FILLERS = 48;
    private static final int FILLER_BYTES = 3_000_000;

    /** The content of a key, or nothing. */
    record Content(String seed, int length) {
        byte[] bytes() { return Deterministic.bytes(seed, length); }
    }

    private final Map<String, Set<Optional<Content>>> possible = new ConcurrentHashMap<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger versions = new AtomicInteger();
    private final int keysOfAWriter;

    RememberingLoad() { this(Integer.MAX_VALUE); }

    /** A writer that has used so many keys only overwrites them, so the store stops growing. */
    RememberingLoad(int keysOfAWriter) {
        this.keysOfAWriter = keysOfAWriter;
    }

    /** One that was ever written, or that is not there. */
    String anyKey(Random random) {
        return possible.keySet().stream().skip(random.nextInt(keys() + 1)).findFirst().orElse("none");
    }

    int acknowledged() { return acknowledged.get(); }

    int keys() { return possible.size(); }

    /** Runs until so many requests more are acknowledged, then the cut, then waits for the threads, which fail by then. */
    void runUntil(S3Client client, int requests, long seed, Supplier<String> log, ThrowingRunnable cut) throws Exception {
        CountDownLatch enough = new CountDownLatch(requests);
        AtomicBoolean over = new AtomicBoolean();
        List<String> problems = Collections.synchronizedList(new ArrayList<>());
        try (ExecutorService _ = start(client, seed, enough, over, problem -> {
            if (!over.get()) {
                problems.add(problem);
            }
        })) {
            boolean reached = enough.await(180, TimeUnit.SECONDS);
            over.set(true);
            cut.run();
            assertThat(reached).as("%d requests acknowledged in 180 s; %s", requests, problems).isTrue();
        }
        assertThat(problems).as("requests that failed before the cut, %s", log.get()).isEmpty();
    }

    /** Runs until that is over; no request may fail. */
    void runDuring(S3Client client, CompletableFuture<Void> what, Supplier<String> log) {
        AtomicBoolean over = new AtomicBoolean();
        List<String> problems = Collections.synchronizedList(new ArrayList<>());
        try (ExecutorService _ = start(client, 1, new CountDownLatch(0), over, problems::add)) {
            what.whenComplete((_, _) -> over.set(true)).join();
        }
        assertThat(problems).as("requests that failed, %s", log.get()).isEmpty();
    }

    private ExecutorService start(S3Client client, long seed, CountDownLatch enough, AtomicBoolean over, Consumer<String> problems) {
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        for (int w = 0; w < WRITERS; w++) {
            Writer writer = new Writer(client, new Random(seed * 31 + w), "writer" + w, enough);
            writers.execute(() -> {
                while (!over.get()) {
                    try {
                        writer.step();
                    } catch (SdkException e) {
                        problems.accept(e.toString());
                    }
                }
            });
        }
        return writers;
    }

    interface ThrowingRunnable {
        void run() throws Exception;
    }

    /** Small objects that share blobs, of which one in ten stays: the store is to write those anew. */
    void leaveCrumbs(S3Client client) throws Exception {
        Map<String, Content> crumbs = IntStream.range(0, CRUMBS).mapToObj(i -> "crumbs" + versions.incrementAndGet())
                .collect(Collectors.toMap(key -> key, key -> new Content(key, 4096)));
        SideBySide.each(crumbs.entrySet(), crumb -> client.putObject(request -> request.bucket(BUCKET).key(crumb.getKey()),
                RequestBody.fromBytes(crumb.getValue().bytes())));
        List<String> kept = crumbs.keySet().stream().filter(key -> key.endsWith("7")).toList();
        kept.forEach(key -> possible.put(key, Set.of(Optional.ofNullable(crumbs.remove(key)))));
        client.deleteObjects(request -> request.bucket(BUCKET).delete(
                delete -> delete.objects(crumbs.keySet().stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList())));
    }

    /** Objects whose shards are large groups of the logs, more than their first segments hold: what follows goes into reserved ones. */
    void fillFirstSegments(S3Client client) throws Exception {
        put(client, Collections.nCopies(FILLERS, FILLER_BYTES));
    }

    /** So many objects, of all sizes. */
    void fill(S3Client client, int count) throws Exception {
        put(client, IntStream.range(0, count).mapToObj(i -> SIZES[i % SIZES.length]).toList());
    }

    private void put(S3Client client, List<Integer> sizes) throws Exception {
        SideBySide.each(sizes, size -> {
            String key = "filler" + versions.incrementAndGet();
            Content content = new Content(key, size);
            client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content.bytes()));
            possible.put(key, Set.of(Optional.of(content)));
        });
    }

    /** One thread's keys and what it does next. */
    private final class Writer {
        private final S3Client client;
        private final Random random;
        private final String name;
        private final CountDownLatch enough;
        private final List<String> own;

        Writer(S3Client client, Random random, String name, CountDownLatch enough) {
            this.client = client;
            this.random = random;
            this.name = name;
            this.enough = enough;
            this.own = new ArrayList<>(possible.keySet().stream().filter(key -> key.startsWith(name + "/")).sorted().toList());
        }

        void step() {
            int dice = random.nextInt(100);
            if (dice < 50 || own.isEmpty()) {
                put(nextKey());
            } else if (dice < 68) {
                put(anyOwn());
            } else if (dice < 82) {
                delete(anyOwn());
            } else if (dice < 86) {
                deleteMany();
            } else if (dice < 95) {
                copy();
            } else {
                uploadInParts(anyOwn());
            }
        }

        private String nextKey() {
            if (own.size() >= keysOfAWriter) {
                return anyOwn();
            }
            own.add(name + "/" + versions.incrementAndGet());
            return own.getLast();
        }

        private String anyOwn() { return own.get(random.nextInt(own.size())); }

        private Content content(String key, int length) { return new Content(key + "#" + versions.incrementAndGet(), length); }

        private void put(String key) {
            Content content = content(key, SIZES[random.nextInt(SIZES.length)]);
            doing(Map.of(key, Optional.of(content)),
                    () -> client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content.bytes())));
        }

        private void delete(String key) {
            doing(Map.of(key, Optional.empty()), () -> client.deleteObject(request -> request.bucket(BUCKET).key(key)));
        }

        private void deleteMany() {
            Set<String> keys = new TreeSet<>(List.of(anyOwn(), anyOwn(), anyOwn()));
            doing(keys.stream().collect(Collectors.toMap(key -> key, _ -> Optional.empty())),
                    () -> assertThat(client.deleteObjects(request -> request.bucket(BUCKET).delete(Delete.builder()
                            .objects(keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList()).build())).errors())
                            .isEmpty());
        }

        /** The bytes get a second name; half of the time the first one goes at once, which must not take them away. */
        private void copy() {
            String from = anyOwn();
            Set<Optional<Content>> may = possible.getOrDefault(from, Set.of());
            Optional<Content> content = may.size() == 1 ? may.iterator().next() : Optional.empty();
            if (content.isEmpty()) {
                return;
            }
            String to = nextKey();
            if (to.equals(from)) {
                return;
            }
            doing(Map.of(to, content), () -> client.copyObject(
                    request -> request.sourceBucket(BUCKET).sourceKey(from).destinationBucket(BUCKET).destinationKey(to)));
            if (random.nextBoolean()) {
                delete(from);
            }
        }

        private void uploadInParts(String key) {
            Content content = content(key, TwoParts.FIRST_BYTES + 100_000);
            TwoParts upload = new TwoParts(client, BUCKET, key, content.bytes()).sendSecond();
            doing(Map.of(key, Optional.of(content)), upload::complete);
        }

        private void doing(Map<String, Optional<Content>> after, Runnable request) {
            after.forEach((key, content) -> possible.merge(key,
                    new HashSet<>(List.of(Optional.<Content>empty(), content)), (before, _) -> {
                        Set<Optional<Content>> both = new HashSet<>(before);
                        both.add(content);
                        return both;
                    }));
            request.run();
            after.forEach((key, content) -> possible.put(key, Set.of(content)));
            acknowledged.incrementAndGet();
            enough.countDown();
        }
    }

    /** Compares every key with the store, bytes and listing; what was in doubt is known afterwards. log: the store's own words, for a read that fails. */
    void verify(S3Client client, String when, Supplier<String> log) throws Exception {
        Map<String, Long> listed = client.listObjectsV2Paginator(request -> request.bucket(BUCKET)).contents().stream()
                .collect(Collectors.toConcurrentMap(S3Object::key, S3Object::size));
        SideBySide.each(Map.copyOf(possible).entrySet(), entry -> {
            String key = entry.getKey();
            Optional<byte[]> read = read(client, key, log);
            Optional<Optional<Content>> match = entry.getValue().stream().filter(one -> same(one, read)).findFirst();
            assertThat(match).as("%s: %s holds %s bytes, it may hold %s", when, key, read.map(bytes -> bytes.length), entry.getValue())
                    .isPresent();
            assertThat(Optional.ofNullable(listed.remove(key))).as("%s: listing of %s", when, key)
                    .isEqualTo(read.map(bytes -> (long) bytes.length));
            possible.put(key, Set.of(match.get()));
        });
        assertThat(listed).as("%s: listed and never written", when).isEmpty();
    }

    private static boolean same(Optional<Content> expected, Optional<byte[]> read) {
        return expected.isPresent() == read.isPresent()
                && (read.isEmpty() || java.util.Arrays.equals(read.get(), expected.get().bytes()));
    }

    private static Optional<byte[]> read(S3Client client, String key, Supplier<String> log) {
        try {
            return Optional.of(client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe());
        } catch (NoSuchKeyException e) {
            return Optional.empty();
        } catch (SdkException e) {
            throw new AssertionError(key + " cannot be read: " + e.getMessage() + "\n" + log.get(), e);
        }
    }
}
