package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.host.NodeObserver;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.experiment.Experiment;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentResult;
import dev.rumor.simulation.experiment.TrafficKind;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Runs the same load on nodes with real sockets and in the simulator. The model covers the
/// number and size of messages and the network latency, but not the processing time.
@Command(name = "compare", description = "Compare a cluster on this machine with the same cluster in the simulator.")
final class ModelComparison implements Callable<Integer> {

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 2 to 64 (${DEFAULT-VALUE}).")
    private int nodes = 25;

    @Option(names = "--rate", paramLabel = "N", description = "Records per second (${DEFAULT-VALUE}).")
    private int rate = 100;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of the load (${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Option(names = "--payload", paramLabel = "BYTES", description = "Bytes of each record (${DEFAULT-VALUE}).")
    private int payload = 100;

    @Option(
            names = "--latency",
            paramLabel = "MICROS",
            description = "One-way latency of the simulated network (${DEFAULT-VALUE}).")
    private int latencyMicros = 50;

    @Spec
    private CommandSpec spec;

    /// Totals of all nodes.
    private final AtomicLong copies = new AtomicLong();

    private final AtomicLong deliveries = new AtomicLong();
    private final AtomicLong pushedBytes = new AtomicLong();
    private final AtomicInteger storedNodes = new AtomicInteger();
    private volatile long lastStoredAt;

    private final class Counter implements NodeObserver {
        @Override
        public void observe(Event event, List<Effect> effects) {
            long now = System.nanoTime();
            for (Effect effect : effects) {
                if (effect instanceof Effect.Append append) {
                    deliveries.addAndGet(append.run().count());
                    lastStoredAt = now;
                    storedNodes.addAndGet(append.run().count());
                }
            }
        }

        @Override
        public void messageReceived(Message message, int bytes) {
            if (message instanceof Message.Runs runs) {
                copies.addAndGet(runs.runs().stream().mapToInt(Run::count).sum());
                pushedBytes.addAndGet(bytes);
            }
        }
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        out.println(MachineDescription.of(Path.of("").toAbsolutePath()));
        out.printf(
                "%d nodes in one process, in memory; %d records/s of %d bytes, for %d s%n%n",
                nodes, rate, payload, seconds);
        Latencies measured = measure();
        long records = measured.count();
        ExperimentResult model = Experiment.run(
                new ExperimentPlan(
                        nodes,
                        Settings.Gossip.DEFAULT,
                        Settings.Tree.DEFAULT,
                        rate,
                        payload,
                        Quorum.ONE,
                        0,
                        Delay.constant(Duration.ofNanos(1_000L * latencyMicros)),
                        Delay.NONE,
                        List.of(),
                        0,
                        Duration.ofSeconds(seconds),
                        1,
                        true,
                        false,
                        Zones.NONE,
                        Optional.empty()),
                new Experiment.ProgressListener() {});
        double modelBytes = model.traffic().stream()
                        .filter(each -> each.kind() == TrafficKind.PUSH || each.kind() == TrafficKind.REPAIR)
                        .mapToDouble(ExperimentResult.Traffic::bytes)
                        .sum()
                * nodes
                * seconds
                / model.records();
        out.printf("%-34s %10s %10s %8s%n", "", "sockets", "model", "ratio");
        printRow(
                out,
                "median ms until all nodes have it",
                measured.quantileMillis(0.5),
                model.timeToReach().all().medianNanos() / 1e6);
        printRow(out, "copies per delivery", (double) copies.get() / deliveries.get(), model.copiesPerDelivery());
        printRow(out, "bytes per record", (double) pushedBytes.get() / records, modelBytes);
        out.printf(
                "%nThe model does not include the time to encode, send and receive each record %d times.%n", nodes - 1);
        return 0;
    }

    private static void printRow(PrintWriter out, String title, double measured, double model) {
        out.printf("%-34s %10.3f %10.3f %8.2f%n", title, measured, model, measured / model);
    }

    /// @return for each record, the time from the call until the last node has stored it
    private Latencies measure() throws IOException {
        List<Rumor> cluster = new ArrayList<>();
        try {
            for (int k = 1; k <= nodes; k++) {
                String seeds = k == 1 ? "" : cluster.getFirst().address().toString();
                cluster.add(Rumor.start(
                        Config.of(
                                Map.of("name", "n" + k, "listen", "127.0.0.1:0", "seeds", seeds, "ephemeral", "true")),
                        new Counter()));
            }
            await("links").until(() -> isLinked(cluster));
            // Warms up the JVM.
            load(cluster, 3);
            copies.set(0);
            deliveries.set(0);
            pushedBytes.set(0);
            return load(cluster, seconds);
        } finally {
            cluster.forEach(Rumor::close);
        }
    }

    private boolean isLinked(List<Rumor> cluster) {
        byte[] probe = new byte[1];
        storedNodes.set(0);
        cluster.getFirst().broadcast("", probe).join();
        LockSupport.parkNanos(100_000_000);
        return storedNodes.get() == nodes - 1;
    }

    /// Sends one record at a time, so that each arrival belongs to a known record.
    private Latencies load(List<Rumor> cluster, int duration) {
        SplittableRandom random = new SplittableRandom(1);
        Latencies latencies = new Latencies();
        byte[] record = new byte[payload];
        long nextTime = System.nanoTime();
        for (int k = 0; k < rate * duration; k++) {
            nextTime += (long) (1e9 / rate);
            while (System.nanoTime() < nextTime) {
                LockSupport.parkNanos(nextTime - System.nanoTime());
            }
            storedNodes.set(0);
            long startedAt = System.nanoTime();
            cluster.get(random.nextInt(nodes)).broadcast("", record);
            long deadline = startedAt + TestTimeout.LIMIT.toNanos();
            while (storedNodes.get() < nodes - 1 && System.nanoTime() < deadline) {
                LockSupport.parkNanos(20_000);
            }
            latencies.add(lastStoredAt - startedAt);
        }
        return latencies;
    }
}
