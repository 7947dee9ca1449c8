package io.objectio.it.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a running store says of itself: the operator's tables and the metrics. */
public final class StoreNumbers {
    /** Making one costs more than what is measured with it. */
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final StandaloneProcess store;

    public StoreNumbers(StandaloneProcess store) { this.store = store; }

    /** Shards on all disks together. */
    public long shards() throws IOException, InterruptedException { return sum("objects"); }

    /** Bytes on all disks together. */
    public long usedBytes() throws IOException, InterruptedException { return sum("used_bytes"); }

    private long sum(String field) throws IOException, InterruptedException {
        OperatorCli.Result result = OperatorCli.run(store, "osd", "disk-status", "-o", "json");
        if (result.exitCode() != 0) {
            throw new IOException("osd disk-status ended with " + result.exitCode() + ": " + result.err());
        }
        Matcher matcher = Pattern.compile("\"" + field + "\"\\s*:\\s*(\\d+)").matcher(result.out());
        long sum = 0;
        while (matcher.find()) {
            sum += Long.parseLong(matcher.group(1));
        }
        return sum;
    }

    /** The value of one line of /metrics, named with its labels. */
    public double metric(String name) throws IOException, InterruptedException {
        String text = metrics();
        return text.lines().filter(line -> line.startsWith(name + " ")).findFirst()
                .map(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .orElseThrow(() -> new IOException("no metric " + name + " in:\n" + text));
    }

    /** The value of a counter in the text of /metrics. */
    public static long value(String metrics, String name) throws IOException {
        return metrics.lines().filter(line -> line.startsWith(name + " ")).findFirst()
                .map(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
                .orElseThrow(() -> new IOException("no metric " + name));
    }

    /** The text of those with these names; none: of all. */
    public String metrics(String... names) throws IOException, InterruptedException {
        String meta = store.credential("meta");
        return metricsAt(Integer.parseInt(meta.substring(meta.lastIndexOf(':') + 1)) + 1, names);
    }

    static String metricsAt(int opsPort, String... names) throws IOException, InterruptedException {
        String query = Stream.of(names).map(name -> "name%5B%5D=" + name).collect(Collectors.joining("&"));
        URI uri = URI.create("http://127.0.0.1:" + opsPort + "/metrics?" + query);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
    }
}
