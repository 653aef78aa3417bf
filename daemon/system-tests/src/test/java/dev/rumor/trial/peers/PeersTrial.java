package dev.rumor.trial.peers;

import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.DeliveryChecker;
import dev.rumor.bench.LoadType;
import dev.rumor.bench.Measurement;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Metric;
import dev.rumor.bench.NettyCluster;
import dev.rumor.commands.RumorCluster;
import dev.rumor.trial.MachineDescription;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Measures all systems in turn, so that a change in the speed of the machine affects all of them. Prints the tables of
/// docs/reference/performance.md.
@Command(name = "peers", description = "Compare Rumor with JGroups, NATS and bare Netty.")
public final class PeersTrial implements Callable<Integer> {
    private static final int RATE = 100;

    /// For the first size of the cluster. The others need only one round.
    private static final int WARM_UP_ROUNDS = 2;

    /// At the normal rate, the JVM would need minutes to compile the code for single records.
    private static final int WARM_UP_RATE = 1_000;

    private static final Load SMALL_FLOOD = new Load(
            LoadType.FLOOD, 64, List.of(Metric.DELIVERIES, Metric.CPU_PER_DELIVERY, Metric.ALLOCATED, Metric.SENT));
    private static final Load LARGE_FLOOD = new Load(LoadType.FLOOD, 1024, SMALL_FLOOD.metrics);
    private static final Load PACED = new Load(LoadType.PACED, 64, List.of(Metric.P50, Metric.P99, Metric.CPU));

    private record Load(LoadType type, int payload, List<Metric> metrics) {}

    private enum Peer {
        RUMOR,
        JGROUPS,
        JGROUPS_NODELAY,
        RUMOR_COPY,
        BASELINE_COPY,
        NETTY,
        NATS,
        RUMOR_DISK,
        RUMOR_FULL_LOG,
        DISK,
        RUMOR_SECRET,
        NATS_TLS;

        /// The others would drop records or fill the heap without a window.
        boolean slowsDownSenders() {
            return this == BASELINE_COPY || name().startsWith("RUMOR");
        }
    }

    @Option(names = "--nodes", split = ",", paramLabel = "N", description = "Sizes of the clusters (5,25).")
    private List<Integer> sizes = List.of(5, 25);

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Any of ${COMPLETION-CANDIDATES} (all).")
    private List<Peer> peers = List.of(Peer.values());

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "The rumor.jar of another release, for BASELINE_COPY.")
    private Path baselineJar;

    @Option(
            names = "--payload",
            split = ",",
            paramLabel = "BYTES",
            description = "The floods: 64, 1024, or both (both).")
    private List<Integer> payloads = List.of(SMALL_FLOOD.payload, LARGE_FLOOD.payload);

    private OtherRelease baseline;

    @Option(names = "--load", split = ",", paramLabel = "NAME", description = "FLOOD, PACED, or both (both).")
    private List<LoadType> loadTypes = List.of(LoadType.FLOOD, LoadType.PACED);

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Duration of each flood; the paced load takes twice as long (${DEFAULT-VALUE}).")
    private int seconds = 2;

    @Option(names = "--warm-up", paramLabel = "S", description = "Load before each measurement (half its duration).")
    private Optional<Integer> warmUpSeconds = Optional.empty();

    @Option(names = "--log", paramLabel = "MIB", description = "Size of each log in memory (${DEFAULT-VALUE}).")
    private long logMebibytes = BenchPlan.SMALL_LOG_BYTES >> 20;

    @Option(
            names = "--no-window",
            description = "Only the back pressure of Rumor limits a flood. Not for the other systems.")
    private boolean hasNoWindow;

    @Option(names = "--nats-server", paramLabel = "FILE", description = "The program of NATS (${DEFAULT-VALUE}).")
    private Path natsServer = Path.of("/usr/sbin/nats-server");

    @Spec
    private CommandSpec spec;

    /// For each row of the table and each system, the figures of all rounds.
    private final Map<String, Map<Peer, List<Double>>> rows = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        selectSystems();
        if (!List.of(LoadType.FLOOD, LoadType.PACED).containsAll(loadTypes)) {
            throw new ParameterException(spec.commandLine(), "--load must be FLOOD or PACED, not " + loadTypes);
        }
        List<Load> floods = Stream.of(SMALL_FLOOD, LARGE_FLOOD)
                .filter(each -> payloads.contains(each.payload))
                .toList();
        if (floods.size() != payloads.size()) {
            throw new ParameterException(spec.commandLine(), "--payload must be 64 or 1024, not " + payloads);
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(MachineDescription.of(Path.of(System.getProperty("java.io.tmpdir"))));
        out.printf(
                "%d rounds after the warm-up; floods of %d s%s; median, and all rounds in brackets%n",
                rounds, seconds, hasNoWindow ? " without a window" : "");
        for (int nodes : sizes) {
            rows.clear();
            // The paced load has its own rounds, because the JVM compiles the code again after a flood.
            for (LoadType type : loadTypes) {
                measureRounds(nodes, type == LoadType.FLOOD ? floods : List.of(PACED));
            }
            print(nodes, out);
        }
        return 0;
    }

    private void selectSystems() throws IOException {
        if (!spec.commandLine().getParseResult().hasMatchedOption("--systems")) {
            peers = peers.stream()
                    .filter(each -> each != Peer.BASELINE_COPY || baselineJar != null)
                    .filter(each -> each.slowsDownSenders() || !hasNoWindow)
                    .toList();
        }
        if (hasNoWindow && !peers.stream().allMatch(Peer::slowsDownSenders)) {
            throw new ParameterException(spec.commandLine(), "--no-window supports only Rumor, not all of " + peers);
        }
        if ((peers.contains(Peer.NATS) || peers.contains(Peer.NATS_TLS)) && !Files.isExecutable(natsServer)) {
            throw new ParameterException(
                    spec.commandLine(),
                    natsServer + " not found; install the package nats-server, or use --nats-server");
        }
        if (peers.contains(Peer.BASELINE_COPY)) {
            if (baselineJar == null || !Files.isRegularFile(baselineJar)) {
                throw new ParameterException(spec.commandLine(), "BASELINE_COPY needs --baseline with a rumor.jar");
            }
            baseline = new OtherRelease(baselineJar);
        }
    }

    private void measureRounds(int nodes, List<Load> loads) throws IOException, InterruptedException {
        for (int round = nodes == sizes.getFirst() ? 1 - WARM_UP_ROUNDS : 0; round <= rounds; round++) {
            String step = round > 0 ? "round " + round + " of " + rounds : "warm-up";
            spec.commandLine()
                    .getErr()
                    .printf("%d members, %s: %s%n", nodes, loads.getFirst().type.label(), step);
            for (Peer peer : shuffledPeers(round)) {
                if (peer == Peer.RUMOR_FULL_LOG && loads.contains(PACED)) {
                    continue; // only a flood reuses the files of the log
                }
                if (peer != Peer.DISK) {
                    measure(peer, nodes, loads, round <= 0);
                } else if (round > 0) {
                    measureDisk(nodes, loads);
                }
            }
        }
    }

    /// A measurement can disturb the next one, for example while the system deletes its files.
    private List<Peer> shuffledPeers(int round) {
        List<Peer> shuffled = new ArrayList<>(peers);
        Collections.shuffle(shuffled, new SplittableRandom(round));
        return shuffled;
    }

    private void measure(Peer peer, int nodes, List<Load> loads, boolean isWarmUp)
            throws IOException, InterruptedException {
        System.gc();
        DeliveryChecker deliveries = new DeliveryChecker(nodes);
        try (BenchCluster cluster = start(peer, plan(peer, nodes, loads.getFirst(), isWarmUp), deliveries)) {
            if (peer == Peer.RUMOR_FULL_LOG) {
                fillLogs(plan(peer, nodes, LARGE_FLOOD, false), cluster, deliveries);
            }
            for (Load load : loads) {
                Measurement measurement = new Measurement(plan(peer, nodes, load, isWarmUp), cluster, deliveries);
                if (hasNoWindow) {
                    measurement.removeWindow();
                }
                Map<Metric, Double> figures = measurement.run(load.type);
                if (!isWarmUp) {
                    load.metrics.forEach(metric -> add(peer, load, metric, figures.get(metric)));
                }
                if (!isWarmUp && hasNoWindow) {
                    add(peer, load, "skipped since the start, %", deliveries.skippedPercent());
                }
            }
        }
    }

    /// Floods the cluster until its nodes trim old records, as they do in any long flood.
    private static void fillLogs(BenchPlan plan, BenchCluster cluster, DeliveryChecker deliveries)
            throws IOException, InterruptedException {
        while (cluster.sentBytes() / (plan.nodes() - 1) < plan.retainBytes()) {
            new Measurement(plan, cluster, deliveries).run(LoadType.FLOOD);
        }
    }

    private void measureDisk(int nodes, List<Load> loads) throws IOException, InterruptedException {
        for (Load load : loads) {
            BareDisk.measure(plan(Peer.DISK, nodes, load, false))
                    .forEach((metric, figure) -> add(Peer.DISK, load, metric, figure));
        }
    }

    private BenchPlan plan(Peer peer, int nodes, Load load, boolean isWarmUp) {
        Duration duration = Duration.ofSeconds(load.type == LoadType.PACED ? 2L * seconds : seconds);
        return new BenchPlan(
                nodes,
                load.payload,
                isWarmUp ? WARM_UP_RATE : RATE,
                isWarmUp ? duration : warmUpSeconds.map(Duration::ofSeconds).orElse(duration.dividedBy(2)),
                duration,
                rounds,
                List.of(load.type),
                peer == Peer.RUMOR_DISK || peer == Peer.RUMOR_FULL_LOG,
                false,
                false,
                0,
                logMebibytes << 20);
    }

    private BenchCluster start(Peer peer, BenchPlan plan, DeliveryChecker deliveries)
            throws IOException, InterruptedException {
        return switch (peer) {
            case RUMOR, RUMOR_DISK, RUMOR_FULL_LOG -> RumorCluster.start(plan, deliveries);
            case RUMOR_SECRET -> RumorCluster.startSecured(plan, deliveries);
            case RUMOR_COPY -> RumorCluster.startCopying(plan, deliveries);
            case DISK -> throw new IllegalArgumentException("the disk is not a cluster");
            case NETTY -> NettyCluster.start(plan, deliveries);
            case JGROUPS, JGROUPS_NODELAY -> JGroupsCluster.start(plan, deliveries, peer == Peer.JGROUPS_NODELAY);
            case BASELINE_COPY -> baseline.startCopying(plan, deliveries);
            case NATS -> NatsCluster.start(natsServer, plan, deliveries);
            case NATS_TLS -> NatsCluster.startWithTls(natsServer, plan, deliveries);
        };
    }

    private void add(Peer peer, Load load, Metric metric, double figure) {
        add(peer, load, metric.label, figure / metric.divisor);
    }

    private void add(Peer peer, Load load, String label, double figure) {
        rows.computeIfAbsent(load.type.label() + " " + load.payload + " B: " + label, any -> new LinkedHashMap<>())
                .computeIfAbsent(peer, any -> new ArrayList<>())
                .add(figure);
    }

    private void print(int nodes, PrintWriter out) {
        out.println();
        out.println(row(nodes + " members", peers.stream().map(Peer::name)));
        out.println(row("---", peers.stream().map(any -> "---")));
        rows.forEach((title, cells) ->
                out.println(row(title, peers.stream().map(cells::get).map(PeersTrial::cell))));
    }

    private static String row(String title, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + title + " | ", " |"));
    }

    private static String cell(List<Double> figures) {
        if (figures == null || figures.getFirst().isNaN()) {
            return "";
        }
        double median = MedianAndRange.of(
                        figures.stream().mapToDouble(each -> each).toArray())
                .median();
        return figures.stream()
                .map(PeersTrial::format)
                .collect(Collectors.joining(" ", "**" + format(median) + "** (", ")"));
    }

    private static String format(double figure) {
        return String.format(Locale.ROOT, figure < 10 ? "%.2f" : figure < 100 ? "%.1f" : "%.0f", figure);
    }
}
