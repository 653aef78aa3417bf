package dev.rumor.workbench;

import dev.rumor.node.TestTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of a run. Names, units and defaults are those of Maelstrom, except the time limit, which is 60 s
/// there.
public final class WorkbenchSettings {

    static final Duration SLOW_HUB_START = Duration.ofSeconds(2);

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, txn-rw-register or kafka "
                    + "(broadcast).")
    TestWorkload workload = TestWorkload.BROADCAST;

    @Option(
            names = {"--nodes", "--node-count"},
            paramLabel = "N",
            description = "Nodes, 1 or more (${DEFAULT-VALUE}).")
    int nodes = 5;

    @Option(
            names = "--rate",
            paramLabel = "HZ",
            description = "Operations per second of all clients (${DEFAULT-VALUE}).")
    double ratePerSecond = 5;

    @Option(
            names = "--time-limit",
            paramLabel = "S",
            description = "Duration of the operations, in s (${DEFAULT-VALUE}).")
    int timeLimitSeconds = 20;

    @Option(
            names = "--latency",
            paramLabel = "MS",
            description = "Mean latency between nodes, in ms (${DEFAULT-VALUE}).")
    int latencyMillis;

    @Option(names = "--latency-dist", paramLabel = "D", description = "constant, uniform or exponential (constant).")
    Network.Latency latencyDist = Network.Latency.CONSTANT;

    @Option(
            names = "--topology",
            paramLabel = "T",
            description = "line, grid, tree, tree2, tree3, tree4 or total (grid).")
    Topology topology = Topology.GRID;

    @Option(
            names = "--nemesis",
            paramLabel = "partition",
            description = "Partition the network and heal it, alternately.")
    NemesisKind nemesis = NemesisKind.NONE;

    @Option(
            names = "--nemesis-interval",
            paramLabel = "S",
            description = "Mean duration of a partition, and mean time until the next one, in s (${DEFAULT-VALUE}).")
    double nemesisIntervalSeconds = 10;

    @Option(
            names = "--partitions",
            paramLabel = "KIND",
            split = ",",
            description = "Use only these partitions: one, minority-third, majority, majorities-ring.")
    List<NetworkPartition.Kind> selectedKinds = new ArrayList<>();

    @Option(
            names = "--slow-hub",
            paramLabel = "S",
            description = "Take the CPU from n0, the hub of rumor, for this time, in s (0). It starts 2 s after the"
                    + " first operation, and ends with the last one at the latest.")
    int slowHubSeconds;

    @Option(
            names = "--hub-cpu",
            paramLabel = "%",
            description = "Share of the time in which the slow hub runs, in %% (${DEFAULT-VALUE}).")
    double hubCpuPercent = 1;

    @Option(
            names = "--loss",
            paramLabel = "%",
            description = "Share of messages between nodes that are lost, in %% (0).")
    double lossPercent;

    @Option(
            names = "--duplication",
            paramLabel = "%",
            description = "Share of messages between nodes that arrive twice, in %% (0).")
    double duplicationPercent;

    @Option(
            names = "--no-blocking",
            negatable = true,
            description = "Deliver each message after its own latency. By default, as in Maelstrom, a node waits for"
                    + " one message at a time, and later ones are delayed.")
    boolean blocking = true;

    @Option(
            names = "--availability",
            paramLabel = "A",
            description = "Minimum share of successful operations; 1 is Maelstrom's 'total' (0).")
    double availability;

    @Option(
            names = "--no-deadlines",
            description = "For tests on slow machines: wait for every reply, run RATE x TIME LIMIT operations"
                    + " regardless of the time, and end as soon as all nodes return the same values.")
    boolean hasNoDeadlines;

    enum NemesisKind {
        NONE,
        PARTITION
    }

    /// Called by picocli.
    public WorkbenchSettings() {}

    /// Parses a command line, for example `--workload broadcast --nodes 25 --rate 100 --latency 100`.
    /// @throws picocli.CommandLine.ParameterException if an option is invalid
    public static WorkbenchSettings of(String options) {
        WorkbenchSettings settings = new WorkbenchSettings();
        CommandLine line = new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObjectLenient(settings));
        withConverters(line)
                .parseArgs(options.isBlank() ? new String[0] : options.strip().split("\\s+"));
        settings.check(line);
        return settings;
    }

    /// Registers the converters for the types of the options.
    public static CommandLine withConverters(CommandLine line) {
        return line.registerConverter(TestWorkload.class, converter(TestWorkload.values()))
                .registerConverter(Network.Latency.class, converter(Network.Latency.values()))
                .registerConverter(Topology.class, converter(Topology.values()))
                .registerConverter(NemesisKind.class, converter(NemesisKind.values()))
                .registerConverter(NetworkPartition.Kind.class, converter(NetworkPartition.Kind.values()));
    }

    Duration initTimeout() {
        return hasNoDeadlines ? TestTimeout.LIMIT : Duration.ofSeconds(10);
    }

    Duration replyTimeout() {
        return hasNoDeadlines ? TestTimeout.LIMIT : Duration.ofSeconds(5);
    }

    /// The kinds of partitions that the nemesis uses; empty without a nemesis.
    List<NetworkPartition.Kind> partitionKinds() {
        if (nemesis == NemesisKind.NONE) {
            return List.of();
        }
        return selectedKinds.isEmpty() ? List.of(NetworkPartition.Kind.values()) : selectedKinds;
    }

    /// @throws picocli.CommandLine.ParameterException if a value is out of range
    public void check(CommandLine line) {
        require(line, nodes >= 1, "--nodes must be 1 or more");
        require(line, ratePerSecond > 0, "--rate must be greater than 0");
        require(line, timeLimitSeconds >= 1, "--time-limit must be 1 s or more");
        require(line, latencyMillis >= 0, "--latency must be 0 ms or more");
        require(line, nemesisIntervalSeconds > 0, "--nemesis-interval must be greater than 0 s");
        require(line, slowHubSeconds >= 0, "--slow-hub must be 0 s or more");
        require(line, hubCpuPercent >= 0 && hubCpuPercent < 100, "--hub-cpu must be 0 to 99 %");
        if (slowHubSeconds > 0) {
            require(line, workload.isSet(), "--slow-hub needs the workload broadcast or g-set");
            require(line, timeLimitSeconds > SLOW_HUB_START.toSeconds(), "--slow-hub needs a --time-limit above 2 s");
            require(line, !hasNoDeadlines, "--slow-hub cannot be combined with --no-deadlines");
        }
        require(line, lossPercent >= 0 && lossPercent < 100, "--loss must be 0 to 99 %");
        require(line, duplicationPercent >= 0 && duplicationPercent <= 100, "--duplication must be 0 to 100 %");
        require(line, availability >= 0 && availability <= 1, "--availability must be 0 to 1");
    }

    private static void require(CommandLine line, boolean isValid, String message) {
        if (!isValid) {
            throw new CommandLine.ParameterException(line, message);
        }
    }

    @Override
    public String toString() {
        StringJoiner options = new StringJoiner(" ")
                .add(optionName(workload) + ", " + nodes + " nodes, " + ratePerSecond + "/s for " + timeLimitSeconds
                        + " s,")
                .add("latency " + latencyMillis + " ms " + optionName(latencyDist));
        if (nemesis != NemesisKind.NONE) {
            options.add(", partition every " + nemesisIntervalSeconds + " s");
        }
        if (slowHubSeconds > 0) {
            options.add(", hub with " + hubCpuPercent + " % of the CPU for " + slowHubSeconds + " s");
        }
        if (lossPercent + duplicationPercent > 0) {
            options.add(", loss " + lossPercent + " %, duplicates " + duplicationPercent + " %");
        }
        return options.add(blocking ? "" : ", no blocking").toString().strip().replace(" ,", ",");
    }

    /// The name of a constant as a command line option.
    static String optionName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> ITypeConverter<E> converter(E[] constants) {
        return text -> {
            List<String> options = new ArrayList<>();
            for (E constant : constants) {
                if (optionName(constant).equals(text)) {
                    return constant;
                }
                options.add(optionName(constant));
            }
            throw new TypeConversionException("must be one of " + String.join(", ", options) + ", not '" + text + "'");
        };
    }
}
