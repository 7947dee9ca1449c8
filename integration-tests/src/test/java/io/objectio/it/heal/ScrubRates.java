package io.objectio.it.heal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.objectio.it.cluster.OperatorCli;
import io.objectio.it.cluster.StandaloneProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Runs one pass of the scrub, and takes its rates from {@code scrub status -o json}. */
final class ScrubRates {
    private static final Pattern DISK = Pattern.compile("\"disk_id\".*?\"bytes_checked\" : (\\d+).*?\"limit_bytes_per_second\" : (\\d+)"
            + ".*?\"started\" : \"(.*?)\".*?\"last_pass_ended\" : \"(.*?)\"", Pattern.DOTALL);

    private ScrubRates() {}

    /** Bytes of shards a second as a share of the limit, for each disk that holds at least so many bytes. */
    static DoubleSummaryStatistics ofAPass(StandaloneProcess store, long leastBytes, Duration within) {
        assertThat(OperatorCli.run(store, "scrub", "start").exitCode()).isZero();
        String json = await().atMost(within).pollInterval(Duration.ofSeconds(5))
                .until(() -> OperatorCli.run(store, "scrub", "status", "-o", "json").out(), status -> status.contains("\"running\" : 0,"));
        DoubleSummaryStatistics shares = DISK.matcher(json).results().filter(disk -> Long.parseLong(disk.group(1)) >= leastBytes)
                .mapToDouble(ScrubRates::share).summaryStatistics();
        assertThat(shares.getCount()).as(json).isPositive();
        return shares;
    }

    private static double share(MatchResult disk) {
        double seconds = Duration.between(Instant.parse(disk.group(3)), Instant.parse(disk.group(4))).toMillis() / 1000.0;
        return Long.parseLong(disk.group(1)) / seconds / Long.parseLong(disk.group(2));
    }
}
