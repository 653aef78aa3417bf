package dev.rumor.commands;

import ch.qos.logback.classic.Level;
import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.BenchReport;
import dev.rumor.bench.Benchmark;
import dev.rumor.bench.Benchmark.Round;
import dev.rumor.bench.DeliveryException;
import dev.rumor.bench.LoadType;
import dev.rumor.bench.NettyCluster;
import dev.rumor.bench.Processes;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import dev.rumor.node.Version;
import dev.rumor.program.LogLineFormat;
import dev.rumor.program.Logging;
import dev.rumor.program.TemporaryDirectory;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "bench",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Measure how fast Rumor delivers records on this machine, and how much memory an idle daemon needs.",
            "",
            "The loads 'paced', 'quiet' and 'flood' run on several nodes in this process, connected over loopback. "
                    + "'paced' broadcasts records at a fixed rate and reports the time until other nodes receive them. "
                    + "'quiet' reports the CPU time of a cluster without new records. "
                    + "'flood' broadcasts as fast as the nodes deliver and reports the rate and the cost of each "
                    + "delivery. The same load on bare Netty, without a protocol and without storage, shows the limit "
                    + "for programs in Java that use TCP.",
            "",
            "'catch-up' adds a member to a cluster with many records. It reports the time until this member has"
                    + " all " + "records, and how much it delays new records between the others.",
            "",
            "'keys' sets keys at the rate of 'paced', and reports the time until the other nodes have the new values. "
                    + "Broadcasts in the same cluster show the share of the replicated map.",
            "",
            "'idle' starts a daemon with the default settings. It reports the memory of the daemon, and the response "
                    + "time of commands. An empty Java program shows the share of the JVM.",
            "",
            "'http' reads and writes keys over HTTP on one daemon of a cluster. A bare Netty server that sends the "
                    + "same bytes shows the limit. This load is not part of 'all'.",
            "",
            "'security' runs 'paced', 'flood' and 'catch-up' on nodes with and without a secret. "
                    + "'idle-security' does the same for 'idle'. These two are not part of 'all'.",
            "",
            "Rumor and the program that it is compared with run alternately. Run nothing else at the same time.",
            ""
        })
final class BenchCommand implements Callable<Integer> {

    private static final String ALL = "all";
    private static final String SECURITY = "security";
    private static final String IDLE_SECURITY = "idle-security";
    private static final Set<LoadType> SECURITY_LOADS = Set.of(LoadType.PACED, LoadType.FLOOD, LoadType.CATCH_UP);

    /// The script `rumor` sets this property to its own path.
    private static final String LAUNCHER = "rumor.launcher";

    private static final String ERASE_LINE = "\r\033[K";

    private static final SettingGroup OPTIONS = new SettingGroup("Benchmark");

    private static final Setting<Integer> NODES = OPTIONS.add(Setting.number("nodes", 2, 64, 5, "Number of nodes."));

    private static final Setting<Long> PAYLOAD = OPTIONS.add(
            Setting.size("payload", BenchPlan.MIN_PAYLOAD + "B", "1MiB", "100B", "Size of each record or value."));

    private static final Setting<String> LOAD = OPTIONS.add(Setting.choice(
            "load",
            "LOAD",
            List.of("paced", "quiet", "flood", "catch-up", "keys", "idle", "http", SECURITY, IDLE_SECURITY, ALL),
            ALL,
            "Loads to measure."));

    private static final Setting<Integer> RATE = OPTIONS.add(
            Setting.number("rate", 1, 100_000, 100, "Records per second of the paced load, each from a random node."));

    private static final Setting<Boolean> DISK = OPTIONS.add(
            Setting.flag("disk", "Store the records on disk, in a temporary directory, and not in memory."));

    private static final Setting<Boolean> PROCESSES =
            OPTIONS.add(Setting.flag("processes", "Run each node as a daemon, and use it through the Java client."));
    private static final Setting<Long> BACKLOG =
            OPTIONS.add(Setting.size("backlog", "1KiB", "1GiB", "96MiB", "Total size of the records for 'catch-up'."));
    private static final Setting<Duration> DURATION =
            OPTIONS.add(Setting.duration("duration", "100ms", "1m", "4s", "Length of each measurement."));

    private static final Setting<Duration> WARM_UP = OPTIONS.add(Setting.duration(
            "warm-up", "100ms", "10m", "1s", "How long the load runs before each measurement in a cluster."));

    private static final Setting<Integer> ROUNDS = OPTIONS.add(Setting.number(
            "rounds", 1, 100, 3, "Number of measurements of each load. One more comes first, for warming up."));

    private static final Setting<Boolean> JSON = OPTIONS.add(Setting.flag("json", "Print one JSON object."));

    @Spec
    private CommandSpec spec;

    private final Stdio stdio;
    private final BenchCluster.Starter netty;
    private final List<String> rumor;

    BenchCommand(Stdio stdio) {
        this(stdio, NettyCluster::start, List.of(System.getProperty(LAUNCHER, "rumor")));
    }

    /// @param netty starts the cluster that Rumor is compared with
    /// @param rumor starts Rumor in a new process
    BenchCommand(Stdio stdio, BenchCluster.Starter netty, List<String> rumor) {
        this.stdio = stdio;
        this.netty = netty;
        this.rumor = rumor;
    }

    static CommandLine commandLine(BenchCommand command) {
        return SettingOptions.commandLine(command, OPTIONS.settings());
    }

    @Override
    public Integer call() throws InterruptedException {
        ConfigSources options = SettingOptions.sources(spec);
        BenchPlan plan;
        boolean json;
        try {
            plan = plan(options);
            json = options.get(JSON);
        } catch (IllegalArgumentException invalid) {
            throw SettingOptions.usageError(spec, invalid.getMessage());
        }
        Logging.start(LogLineFormat.TEXT, Level.WARN);
        BenchReport report = new BenchReport(Version.TEXT, plan);
        if (!json) {
            report.printSettings(stdio.out());
        }
        try {
            List<Round> measured = measure(plan);
            if (json) {
                stdio.out().println(report.json(measured));
            } else {
                report.printResults(measured, stdio.out());
            }
            stdio.out().flush();
            return ExitCode.DONE.number();
        } catch (IOException | DeliveryException failed) {
            stdio.printError(failed.getMessage());
            return ExitCode.FAILED.number();
        }
    }

    private List<Round> measure(BenchPlan plan) throws IOException, InterruptedException {
        TemporaryDirectory directory = new TemporaryDirectory();
        Processes processes = new Processes(rumor, directory.path());
        Thread shutdownHook = new Thread(() -> stop(processes, directory), "rumor-bench-stop-processes");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        boolean showsProgress = stdio.showsProgress(false);
        try {
            Consumer<String> progress = showsProgress ? step -> stdio.writeError(ERASE_LINE + step) : step -> {};
            BenchCluster.Starter measured = starter(plan, processes, plan.security());
            BenchCluster.Starter reference = plan.security() ? starter(plan, processes, false) : netty;
            return new Benchmark(plan, measured, reference, processes, progress).run();
        } finally {
            if (showsProgress) {
                stdio.writeError(ERASE_LINE);
            }
            stop(processes, directory);
        }
    }

    private static BenchCluster.Starter starter(BenchPlan plan, Processes processes, boolean isSecured) {
        if (plan.processes()) {
            return DaemonCluster.starter(processes, isSecured);
        }
        return isSecured ? RumorCluster::startSecured : RumorCluster::start;
    }

    private static void stop(Processes processes, TemporaryDirectory directory) {
        processes.close();
        directory.close();
    }

    private static BenchPlan plan(ConfigSources options) {
        String load = options.get(LOAD);
        boolean security = load.equals(SECURITY) || load.equals(IDLE_SECURITY);
        List<LoadType> loads = Stream.of(LoadType.values())
                .filter(each -> switch (load) {
                    case ALL -> each != LoadType.HTTP;
                    case SECURITY -> SECURITY_LOADS.contains(each);
                    case IDLE_SECURITY -> each == LoadType.IDLE;
                    default -> load.equals(each.option());
                })
                .filter(each -> each != LoadType.KEYS || !options.get(PROCESSES))
                .toList();
        if (loads.isEmpty()) {
            throw new IllegalArgumentException("--load keys cannot be combined with --processes");
        }
        if (loads.contains(LoadType.CATCH_UP) && !options.get(DISK) && !options.get(PROCESSES)) {
            checkHeap(options);
        }
        return new BenchPlan(
                options.get(NODES),
                Math.toIntExact(options.get(PAYLOAD)),
                options.get(RATE),
                options.get(WARM_UP),
                options.get(DURATION),
                options.get(ROUNDS),
                loads,
                options.get(DISK),
                security,
                options.get(PROCESSES) || loads.contains(LoadType.HTTP),
                (int) Math.ceilDiv(options.get(BACKLOG), options.get(PAYLOAD)),
                BenchPlan.SMALL_LOG_BYTES);
    }

    private static void checkHeap(ConfigSources options) {
        long needed = (options.get(NODES) + 1) * options.get(BACKLOG) * 3 / 2;
        long heap = Runtime.getRuntime().maxMemory();
        if (needed > heap) {
            throw new IllegalArgumentException("the load 'catch-up' needs a heap of " + Quantity.bytes(needed)
                    + ", and the limit is " + Quantity.bytes(heap) + "; reduce --backlog, or use --disk");
        }
    }
}
