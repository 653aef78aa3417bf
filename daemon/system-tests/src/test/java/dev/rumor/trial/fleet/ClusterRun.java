package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/// Runs rows on one cluster, and prints the progress. A failure becomes the outcome of its row.
final class ClusterRun {

    private final Layout layout;
    private final Cluster cluster;
    private final PrintWriter out;

    /// Why the cluster is unusable, or null. Later rows fail at once, instead of waiting for the same recovery.
    private String problem;

    ClusterRun(Layout layout, Cluster cluster, PrintWriter out) {
        this.layout = layout;
        this.cluster = cluster;
        this.out = out;
    }

    Variant variant() {
        return cluster.variant();
    }

    void start(int fleetSize) throws InterruptedException {
        long start = System.nanoTime();
        try {
            layout.start(cluster, fleetSize);
            cluster.recover();
        } catch (IOException failure) {
            problem = "the cluster did not start: " + failure.getMessage();
        }
        report("start", start, problem == null ? Host.membersOf(cluster.hosts()).size() + " members" : problem);
    }

    Outcome measure(Row row, Effort effort) throws InterruptedException {
        long start = System.nanoTime();
        recover();
        Outcome outcome;
        try {
            outcome = problem == null ? row.measurement.run(cluster, effort) : Outcome.wrong(problem);
        } catch (IOException | RuntimeException failure) {
            outcome = Outcome.wrong("failed: " + (failure instanceof IOException ? failure.getMessage() : failure));
        }
        report(row.toString(), start, outcome.text());
        return outcome;
    }

    void kill() throws InterruptedException {
        cluster.kill();
    }

    private void recover() throws InterruptedException {
        try {
            if (problem == null) {
                cluster.recover();
            }
        } catch (IOException failure) {
            problem = "the cluster did not recover: " + failure.getMessage();
        }
    }

    /// The time of day helps to find the row in the logs.
    private void report(String step, long start, String text) {
        out.printf(
                "%s %s, %s, %s (%.0f s): %s%n",
                LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss")),
                layout.title,
                variant().title,
                step,
                Timing.secondsSince(start),
                text);
        out.flush();
    }
}
