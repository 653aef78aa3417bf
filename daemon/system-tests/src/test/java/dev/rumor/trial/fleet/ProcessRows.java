package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;

/// Interruptions of a daemon whose host keeps running.
final class ProcessRows {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration BETWEEN = Duration.ofSeconds(1);

    /// A suspicion can expire after its cause has ended.
    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    private ProcessRows() {}

    static Outcome pauses(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (Daemon daemon : cluster.daemons()) {
            daemon.signal("STOP");
            Thread.sleep(PAUSE);
            daemon.signal("CONT");
            Thread.sleep(BETWEEN);
        }
        Thread.sleep(AFTERWARDS);
        return cluster.lossesSince(start, cluster.hosts());
    }

    static Outcome restarts(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        double longest = 0;
        for (Daemon daemon : cluster.daemons()) {
            long stopped = System.nanoTime();
            daemon.restart();
            longest = Math.max(longest, Timing.secondsSince(stopped));
            Thread.sleep(BETWEEN);
        }
        Thread.sleep(AFTERWARDS);
        return cluster.lossesSince(start, cluster.hosts())
                .and(Outcome.correct("longest restart " + Timing.text(longest)));
    }
}
