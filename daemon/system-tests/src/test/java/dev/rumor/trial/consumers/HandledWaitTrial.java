package dev.rumor.trial.consumers;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.host.NodeObserver;
import dev.rumor.trial.Latencies;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.consul.Rounds;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Sends one broadcast after another, with each kind of wait in turn. The baseline has a topic without consumers, so
/// that the handlers do not slow it down.
@Command(name = "handled-wait", description = "Compare --wait handled with --wait all, with empty handlers in Java.")
public final class HandledWaitTrial implements Callable<Integer> {

    private static final int MAX_RATIO = 3;

    @Option(names = "--members", paramLabel = "N", description = "Size of the cluster (${DEFAULT-VALUE}).")
    private int size = 100;

    @Option(names = "--clients", description = "The handlers connect with TLS and a token, instead of being embedded.")
    private boolean usesClients;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 7;

    @Option(names = "--warm-up", paramLabel = "N", description = "Number of rounds before them (${DEFAULT-VALUE}).")
    private int warmUpRounds = 7;

    @Option(names = "--millis", paramLabel = "MS", description = "Time for each wait in a round (${DEFAULT-VALUE}).")
    private int millis = 3_000;

    @Spec
    private CommandSpec spec;

    /// One kind of wait, with its latencies in each round.
    private record Series(String label, Runnable broadcast, List<Latencies> rounds) {

        Series(String label, Runnable broadcast) {
            this(label, broadcast, new ArrayList<>());
        }

        double run(Duration duration) {
            Latencies latencies = new Latencies();
            long begin = System.nanoTime();
            do {
                long start = System.nanoTime();
                broadcast.run();
                latencies.add(System.nanoTime() - start);
            } while (System.nanoTime() - begin < duration.toNanos());
            rounds.add(latencies);
            return latencies.count();
        }

        double[] quantiles(double share) {
            return rounds.stream()
                    .mapToDouble(each -> each.quantileMillis(share))
                    .toArray();
        }
    }

    @Override
    public Integer call() throws Exception {
        if (size < 1 || rounds < 1 || warmUpRounds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--members and --rounds must be at least 1, and --warm-up 0");
        }
        try (ScratchDirectory scratch = ScratchDirectory.of("handled-wait");
                EmbeddedMembers members = new EmbeddedMembers(scratch.path(), size, NodeObserver.NONE)) {
            out().println(MachineDescription.of(scratch.path()));
            out().printf(
                            "%d members on disk, with a secret; handlers %s; median (range) of the rounds%n",
                            size, usesClients ? "with TLS and a token" : "embedded");
            members.addConsumers(usesClients);
            Series handled = new Series("handled", members::broadcastHandled);
            Series all = new Series("all", () -> members.broadcastToAll("other"));
            Series busy = new Series("all with handlers", () -> members.broadcastToAll(EmbeddedMembers.CONSUMED_TOPIC));
            measure(members, List.of(handled, all, busy));
            boolean isMet = compare(handled, all).median() <= MAX_RATIO;
            compare(handled, busy);
            out().printf(
                            "target of at most %d for the median of handled / all: %s%n",
                            MAX_RATIO, Ratios.verdict(isMet));
            return isMet ? 0 : 1;
        }
    }

    private void measure(EmbeddedMembers members, List<Series> all) throws Exception {
        Rounds.Measurement[] measurements = all.stream()
                .<Rounds.Measurement>map(each -> duration -> {
                    members.broadcastHandled(); // the handlers finish the records of the previous measurement
                    return each.run(duration);
                })
                .toArray(Rounds.Measurement[]::new);
        new Rounds(warmUpRounds, Duration.ofMillis(millis)).alternate(measurements);
        all.forEach(each -> each.rounds().clear());
        double[][] counts = new Rounds(rounds, Duration.ofMillis(millis)).alternate(measurements);
        for (int k = 0; k < all.size(); k++) {
            out().printf(
                            "%s: median %s ms, 90th percentile %s ms, %s broadcasts per round%n",
                            all.get(k).label(),
                            MedianAndRange.of(all.get(k).quantiles(0.5)).text("%.1f"),
                            MedianAndRange.of(all.get(k).quantiles(0.9)).text("%.1f"),
                            MedianAndRange.of(counts[k]).text("%,.0f"));
        }
    }

    /// Returns the ratio of the medians.
    private MedianAndRange compare(Series series, Series baseline) {
        MedianAndRange medians = Ratios.of(series.quantiles(0.5), baseline.quantiles(0.5));
        out().printf(
                        "%s / %s: median %s, 90th percentile %s%n",
                        series.label(),
                        baseline.label(),
                        medians.text("%.2f"),
                        Ratios.of(series.quantiles(0.9), baseline.quantiles(0.9))
                                .text("%.2f"));
        return medians;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
