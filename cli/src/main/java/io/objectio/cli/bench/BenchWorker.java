package io.objectio.cli.bench;

import io.objectio.cli.bench.BenchPlan.Operation;
import io.objectio.common.time.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** One worker: its connection, its choices, its counts. One thread. */
final class BenchWorker {
    private static final int PAGE_KEYS = 1000;
    private static final String NEXT_PAGE = "<NextContinuationToken>";

    private final BenchPlan plan;
    private final S3Connection connection;
    private final Pattern pattern;
    private final RandomSource choices;
    private final ReadOrder reads;
    private final AtomicLong nextObject;
    private final AtomicLong nextDeleted;
    private final Map<Operation, Tally> tallies = new EnumMap<>(Operation.class);
    /** Where this worker's walk over the listing goes on; empty: at its beginning. */
    private String nextPage = "";
    private long listed;

    /** nextObject: the first that is not there; nextDeleted: the first that nobody deletes yet. */
    BenchWorker(BenchPlan plan, S3Connection connection, Pattern pattern, long seed, AtomicLong nextObject, AtomicLong nextDeleted,
            ReadOrder reads) {
        this.reads = reads;
        this.plan = plan;
        this.connection = connection;
        this.pattern = pattern;
        this.choices = RandomSource.seeded(seed);
        this.nextObject = nextObject;
        this.nextDeleted = nextDeleted;
    }

    Map<Operation, Tally> tallies() { return tallies; }

    static String path(BenchPlan plan, long object) { return "/" + plan.bucket() + "/" + plan.key(object); }

    /** What to do next; empty when there is nothing left to do. */
    Optional<Operation> choose() {
        return switch (plan.operation()) {
            case mixed -> Optional.of(choices.nextInt(2) == 0 ? Operation.put : Operation.get);
            case delete -> nextDeleted.get() < plan.objects() ? Optional.of(Operation.delete) : Optional.empty();
            case put, get, list, stat -> Optional.of(plan.operation());
        };
    }

    /** What became of a request: how many bytes of objects it moved, and what went wrong (empty: nothing). */
    record Outcome(long bytes, String failure) {
        private static Outcome of(String what, S3Connection.Response response, long bytes) {
            return new Outcome(bytes, response.ok() ? "" : what + ": " + response.status() + " " + response.error());
        }
    }

    /** One request. */
    Outcome run(Operation operation) throws BenchFailure {
        try {
            return switch (operation) {
                case put -> put();
                case get -> get();
                case list -> list();
                case stat -> stat();
                case delete -> Outcome.of("DELETE", connection.request("DELETE", path(plan, nextDeleted.getAndIncrement()), Map.of()), 0);
                case mixed -> throw new IllegalArgumentException("mixed is a choice, no request");
            };
        } catch (IOException e) {
            return new Outcome(0, operation + ": " + e);
        }
    }

    /** Counts what run did. */
    void count(Operation operation, long nanos, Outcome outcome) {
        Tally tally = tallies.computeIfAbsent(operation, _ -> new Tally());
        if (outcome.failure.isEmpty()) {
            tally.done(nanos, outcome.bytes);
        } else {
            tally.failed(outcome.failure);
        }
    }

    static S3Connection.Response put(S3Connection connection, BenchPlan plan, Pattern pattern, long object) throws IOException {
        return connection.request("PUT", path(plan, object), Map.of(), plan.sizes().ofObject(object),
                (offset, length) -> pattern.piece(object, offset, length), (_, _) -> {});
    }

    private Outcome put() throws IOException {
        long object = nextObject.getAndIncrement();
        return Outcome.of("PUT", put(connection, plan, pattern, object), plan.sizes().ofObject(object));
    }

    private Outcome get() throws BenchFailure, IOException {
        long object = reads.next();
        long size = plan.sizes().ofObject(object);
        boolean[] wrong = new boolean[1];
        S3Connection.Response response = connection.request("GET", path(plan, object), Map.of(), 0, (_, _) -> ByteBuffer.allocate(0),
                (offset, piece) -> wrong[0] |= !pattern.matches(object, offset, piece));
        if (response.ok() && wrong[0]) {
            throw new BenchFailure("GET " + path(plan, object) + " returned other bytes than were put there", true);
        }
        checkLength("GET " + path(plan, object) + " returned ", response, size);
        return Outcome.of("GET", response, size);
    }

    /** What this run has not written may have been written with another size: no reason to suspect the store. */
    private void checkLength(String what, S3Connection.Response response, long size) throws BenchFailure {
        if (response.ok() && response.length() != size) {
            throw new BenchFailure(what + response.length() + " bytes instead of " + size
                    + (plan.existing() ? ": give the --size that the objects were kept with" : ""), !plan.existing());
        }
    }

    private Outcome stat() throws BenchFailure, IOException {
        long object = reads.next();
        long size = plan.sizes().ofObject(object);
        S3Connection.Response response = connection.request("HEAD", path(plan, object), Map.of());
        checkLength("HEAD " + path(plan, object) + " tells ", response, size);
        return Outcome.of("HEAD", response, 0);
    }

    /** The next page of this worker's own walk; at the end of a walk every key or common prefix must have come. */
    private Outcome list() throws BenchFailure, IOException {
        StringBuilder page = new StringBuilder();
        Map<String, String> query = new TreeMap<>(Map.of("list-type", "2", "max-keys", Integer.toString(PAGE_KEYS)));
        if (!plan.delimiter().isEmpty()) {
            query.put("delimiter", plan.delimiter());
        }
        if (!nextPage.isEmpty()) {
            query.put("continuation-token", nextPage);
        }
        S3Connection.Response response = connection.request("GET", "/" + plan.bucket(), query, 0, (_, _) -> ByteBuffer.allocate(0),
                (_, piece) -> page.append(StandardCharsets.ISO_8859_1.decode(piece)));
        if (!response.ok()) {
            return Outcome.of("LIST", response, 0);
        }
        listed += count(page, "<Key>") + count(page, "<CommonPrefixes>");
        int token = page.indexOf(NEXT_PAGE);
        nextPage = token < 0 ? "" : page.substring(token + NEXT_PAGE.length(), page.indexOf("<", token + NEXT_PAGE.length()));
        if (nextPage.isEmpty()) {
            if (listed != plan.entries()) {
                throw new BenchFailure("the listing of " + plan.bucket() + " has " + listed + " entries instead of " + plan.entries(),
                        true);
            }
            listed = 0;
        }
        return Outcome.of("LIST", response, 0);
    }

    private static int count(StringBuilder page, String element) {
        int count = 0;
        for (int at = page.indexOf(element); at >= 0; at = page.indexOf(element, at + 1)) {
            count++;
        }
        return count;
    }
}
