package dev.rumor.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Measures Rumor and the program that it is compared with in turn, so that a machine that becomes slower or
/// faster affects both.
public final class Benchmark {

    private final BenchPlan plan;
    private final BenchCluster.Starter rumor;
    private final BenchCluster.Starter netty;
    private final Processes processes;
    private final Consumer<String> progress;
    private Duration remaining;

    /// Null until the first round of the load `http`.
    private HttpComparison http;

    /// @param progress receives a line for the user before each step
    public Benchmark(
            BenchPlan plan,
            BenchCluster.Starter rumor,
            BenchCluster.Starter netty,
            Processes processes,
            Consumer<String> progress) {
        this.plan = plan;
        this.rumor = rumor;
        this.netty = netty;
        this.processes = processes;
        this.progress = progress;
        this.remaining = plan.total();
    }

    /// The figures of one round.
    ///
    /// @param reference the figures of the program that Rumor is compared with, see [LoadType]
    public record Round(Map<Metric, Double> rumor, Map<Metric, Double> reference) {}

    /// @throws IOException with a sentence for the user if a cluster or a process cannot start, or if an
    ///     HTTP response is wrong
    /// @throws DeliveryException if a record was lost, duplicated or delivered out of order
    public List<Round> run() throws IOException, InterruptedException {
        List<Round> rounds = new ArrayList<>();
        round("warm-up");
        for (int k = 1; k <= plan.rounds(); k++) {
            rounds.add(round("round " + k + " of " + plan.rounds()));
        }
        return rounds;
    }

    private Round round(String name) throws IOException, InterruptedException {
        Round round = new Round(new EnumMap<>(Metric.class), new EnumMap<>(Metric.class));
        if (!plan.clusterLoads().isEmpty()) {
            compare(plan, plan.clusterLoads(), round, name);
        }
        if (plan.loads().contains(LoadType.CATCH_UP)) {
            compare(plan.only(LoadType.CATCH_UP), List.of(LoadType.CATCH_UP), round, name);
        }
        if (plan.loads().contains(LoadType.KEYS)) {
            measureKeys(round, name + ": keys, ");
        }
        if (plan.loads().contains(LoadType.IDLE)) {
            progress.accept(name + ": " + LoadType.IDLE.label() + remainingTime());
            Round measured = new IdleDaemon(processes).measure(plan);
            round.rumor().putAll(measured.rumor());
            round.reference().putAll(measured.reference());
            remaining = remaining.minus(plan.duration().multipliedBy(2));
        }
        if (plan.loads().contains(LoadType.HTTP)) {
            measureHttp(round, name + ": ");
        }
        return round;
    }

    private void measureHttp(Round round, String name) throws IOException, InterruptedException {
        if (http == null) {
            progress.accept(name + "start" + remainingTime());
            http = new HttpComparison(plan, processes);
        }
        http.measure(round, step -> {
            progress.accept(name + step + remainingTime());
            remaining = remaining.minus(plan.warmUp()).minus(plan.duration());
        });
    }

    private void compare(BenchPlan part, List<LoadType> loads, Round round, String name)
            throws IOException, InterruptedException {
        String reference = plan.security() ? ": without security, " : ": bare Netty, ";
        round.rumor().putAll(measure(rumor, part, loads, name + ": Rumor, "));
        round.reference().putAll(measure(netty, part, loads, name + reference));
    }

    private Map<Metric, Double> measure(BenchCluster.Starter starter, BenchPlan part, List<LoadType> loads, String name)
            throws IOException, InterruptedException {
        // Otherwise, the garbage of the previous cluster would slow down this one.
        System.gc();
        DeliveryChecker deliveries = new DeliveryChecker(plan.nodes());
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        progress.accept(name + "start" + remainingTime());
        try (BenchCluster cluster = starter.start(part, deliveries)) {
            Measurement measurement = new Measurement(plan, cluster, deliveries);
            for (LoadType load : loads) {
                progress.accept(name + load.option() + remainingTime());
                figures.putAll(measurement.run(load));
                remaining = remaining.minus(plan.warmUp()).minus(plan.duration());
            }
        }
        // A duplicate may have arrived after the last record.
        deliveries.check();
        return figures;
    }

    private void measureKeys(Round round, String name) throws IOException, InterruptedException {
        System.gc();
        DeliveryChecker deliveries = new DeliveryChecker(plan.nodes());
        progress.accept(name + "start" + remainingTime());
        try (BenchCluster cluster = rumor.start(plan, deliveries)) {
            Measurement measurement = new Measurement(plan, cluster, deliveries);
            round.reference().putAll(measurement.measureKeys(cluster::broadcast));
            round.rumor().putAll(measurement.measureKeys(cluster::set));
            remaining = remaining.minus(plan.warmUp().plus(plan.duration()).multipliedBy(2));
        }
        deliveries.check();
    }

    private String remainingTime() {
        return " (about " + remaining.plusMillis(999).toSeconds() + " s left)";
    }
}
