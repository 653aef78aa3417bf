package dev.rumor.trial.soak;

import dev.rumor.client.HistoryQuery;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// The stores that [Churn] fills. Each has reached its limit when the daemon shows that it has dropped something.
@NullMarked
enum Limit {
    RECORD_LOG,
    HISTORY,
    TOMBSTONES_AND_DELETIONS,
    ENDED_ROLLOUTS,
    READERS_OF_KEYS,
    CONSUL_VERSIONS,
    CONSUL_INDEXES,
    CONSUL_RESULTS,
    REMOVED_MEMBERS;

    boolean isReached(Daemon daemon, RumorClient client, Sample sample, int fills) throws IOException {
        long reads = (long) fills * Churn.READS_PER_FILL;
        return switch (this) {
            case RECORD_LOG -> metric(daemon, "rumor_log_trimmed_bytes_total") > 0;
            case HISTORY ->
                !client.readHistory(HistoryQuery.ofPrefix("ended/0/")).isComplete();
            case TOMBSTONES_AND_DELETIONS ->
                metric(daemon, "rumor_deletions_remembered_seconds")
                        < Duration.ofDays(30).toSeconds();
            case ENDED_ROLLOUTS -> hasDropped(client.rollouts().size(), fills);
            case READERS_OF_KEYS -> hasDropped(sample.count("dev.rumor.usage.UsageTable$Reads"), reads);
            case CONSUL_VERSIONS -> hasDropped(sample.count("dev.rumor.consul.index.ContentVersion"), 2 * reads);
            case CONSUL_INDEXES -> hasDropped(sample.count("dev.rumor.consul.index.IssuedIndexes$Issue"), reads);
            case CONSUL_RESULTS -> hasDropped(sample.count("dev.rumor.consul.query.ResultCache$Entry"), reads);
            // The filter is the last step for a removed member. One instance is the empty constant.
            case REMOVED_MEMBERS -> sample.count("dev.rumor.state.map.ForgottenOrigins") > 1;
        };
    }

    /// Without any object, the class may only have another name.
    private static boolean hasDropped(long kept, long added) {
        return kept > 0 && kept < added * 9 / 10;
    }

    private static double metric(Daemon daemon, String name) throws IOException {
        return daemon.get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
