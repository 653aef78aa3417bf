package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.DeliveryChecker;
import dev.rumor.bench.LoadType;
import dev.rumor.bench.Measurement;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Metric;
import dev.rumor.client.Address;
import dev.rumor.commands.RumorCluster;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.net.Sockets;
import dev.rumor.node.TestHost;
import dev.rumor.node.Version;
import dev.rumor.protocol.Settings;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.log.SlowDisk;
import dev.rumor.tcp.TcpHost;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Floods five nodes while a sixth member is stopped (SIGSTOP) and a seventh one has a slow disk. Each of the five must
/// receive each record. Five nodes without such members are measured before and afterwards.
@Command(
        name = "slow-members",
        description = "Measure a flood while one member does not read and another one has a slow disk.")
final class SlowMembersTrial implements Callable<Integer> {
    private static final int NODES = 5;
    private static final int STEP_SECONDS = 10;
    private static final int REFERENCE_STEPS = 3;
    private static final int WARM_UP_CLUSTERS = 2;
    private static final BenchPlan PLAN = new BenchPlan(
            NODES,
            64,
            1,
            Duration.ZERO,
            Duration.ofSeconds(STEP_SECONDS),
            1,
            List.of(LoadType.FLOOD),
            false,
            false,
            false,
            0,
            BenchPlan.SMALL_LOG_BYTES);

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of the flood (${DEFAULT-VALUE}).")
    private int seconds = 600;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("slow-members")) {
            System.out.println(MachineDescription.of(scratch.path()));
            for (int k = 0; k < WARM_UP_CLUSTERS; k++) {
                floodAlone("warm-up");
            }
            double before = floodAlone("before");
            double slow = floodWithSlowMembers(scratch.path());
            double after = floodAlone("after");
            System.out.printf("rate with slow members / without them: %.2f%n", 2 * slow / (before + after));
        }
        return 0;
    }

    private static double floodAlone(String title) throws IOException, InterruptedException {
        DeliveryChecker deliveries = new DeliveryChecker(NODES);
        try (RumorCluster cluster = RumorCluster.start(PLAN, deliveries)) {
            return flood(title, new Measurement(PLAN, cluster, deliveries), REFERENCE_STEPS);
        }
    }

    private double floodWithSlowMembers(Path directory) throws IOException, InterruptedException {
        DeliveryChecker deliveries = new DeliveryChecker(NODES);
        try (RumorCluster cluster = RumorCluster.start(PLAN, deliveries);
                DaemonProcess stopped = new DaemonProcess(
                        directory,
                        "stopped",
                        DaemonProcess.freePorts(1).getFirst(),
                        cluster.addresses().stream().map(Address::port).toList())) {
            TcpHost slow = startWithSlowDisk(directory, cluster.addresses());
            try {
                slow.ready().join();
                stopped.start().awaitReady();
                await("all members").until(() -> stopped.status().connected() == NODES + 1);
                stopped.signal("STOP");
                return flood(
                        "with slow members",
                        new Measurement(PLAN, cluster, deliveries),
                        Math.ceilDiv(seconds, STEP_SECONDS));
            } finally {
                slow.close().join();
            }
        }
    }

    private static TcpHost startWithSlowDisk(Path directory, List<Address> seeds) throws IOException {
        DataDirectory data = DataDirectory.open(directory.resolve("slow"), "slow");
        var options = new TcpHost.Options(
                "slow",
                "default",
                new Address("127.0.0.1", 0),
                null,
                seeds,
                1_024,
                Optional.empty(),
                NodeObserver.NONE,
                (post, loop) -> SlowDisk.store(data, post, loop),
                bound -> new ProtocolNode(
                        Settings.of("slow", "default", List.of(Sockets.text(bound)), false, Version.TEXT),
                        new SplittableRandom()));
        return TestHost.start(PLAN.payload(), options).tcp();
    }

    /// @return the median rate
    private static double flood(String title, Measurement measurement, int steps)
            throws IOException, InterruptedException {
        double[] rates = new double[steps];
        for (int k = 0; k < steps; k++) {
            rates[k] = measurement.run(LoadType.FLOOD).get(Metric.DELIVERIES);
            System.gc();
            long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            long buffers = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT)
                    .metric()
                    .usedDirectMemory();
            System.out.printf(
                    "%s, %d s: %,.0f deliveries/s, heap %d MiB, network buffers %d MiB%n",
                    title, (k + 1) * STEP_SECONDS, rates[k], heap >> 20, buffers >> 20);
        }
        MedianAndRange rate = MedianAndRange.of(rates);
        System.out.println(title + ": " + rate.text("%,.0f") + " deliveries/s");
        return rate.median();
    }
}
