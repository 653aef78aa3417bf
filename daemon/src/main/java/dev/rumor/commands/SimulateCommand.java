package dev.rumor.commands;

import dev.rumor.client.RolloutStage;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import dev.rumor.node.NodeSettings;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import dev.rumor.simulate.SimulationProgress;
import dev.rumor.simulate.SimulationReport;
import dev.rumor.simulate.SimulationSummary;
import dev.rumor.simulation.experiment.Experiment;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentPlan.Span;
import dev.rumor.simulation.experiment.ExperimentResult;
import dev.rumor.simulation.experiment.ExperimentRollout;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.time.Delay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "simulate",
        sortOptions = false,
        description = {
            "Simulate a cluster with a slow or faulty network, slow disks and crashes, in virtual time.",
            "",
            "The simulated nodes run the same protocol code as a daemon. Invariants are checked after every event. At "
                    + "the end, all nodes must have all records that were confirmed; otherwise the command exits with "
                    + "code 1.",
            "",
            "The same options always give the same run, on every machine.",
            ""
        })
final class SimulateCommand implements Callable<Integer> {

    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,9}([.][0-9]{1,6})?");
    private static final Pattern RANGE = Pattern.compile("([^.]+)[.][.]([^.]+)");

    /// A longer delay would use up most of [Experiment#SETTLING_LIMIT].
    private static final Duration MAX_DETECTION = Duration.ofSeconds(30);

    private static final String DETECTION_RANGE = "0ms to 30s";

    // --- options that influence the simulation

    private static final SettingGroup SIMULATION = new SettingGroup("Simulation");

    private static final Setting<Integer> NODES =
            SIMULATION.add(Setting.number("nodes", 1, 20_000, 100, "Number of nodes."));

    static {
        SIMULATION.add(NodeSettings.FANOUT);
        SIMULATION.add(NodeSettings.GOSSIP_INTERVAL);
    }

    private static final Setting<Double> RATE = SIMULATION.add(Setting.of(
                    "rate",
                    "NUMBER",
                    "0 to 100000",
                    text -> parseDecimal(text, 100_000).orElseThrow(() -> Setting.outOfRange(text, "0 to 100000")),
                    "Records per second in the whole cluster, each broadcast by a random node.")
            .withDefault("10"));

    private static final Setting<Long> PAYLOAD =
            SIMULATION.add(Setting.size("payload", "1B", "1MiB", "100B", "Size of each record."));

    private static final Setting<Double> LOSS = SIMULATION.add(percentage(
            "loss",
            90,
            "Share of the packets that the network loses. TCP sends them again after 200 ms or a multiple of that;"
                    + " with --no-links, the messages are lost."));

    private static final Setting<Delay> DELAY = SIMULATION.add(delay("delay", "Latency of the network."));

    private static final Setting<Delay> DISK = SIMULATION.add(delay("disk", "Time to write to a disk."));

    private static final Setting<List<Span>> PARTITIONS = SIMULATION.add(Setting.of(
                    "partition",
                    "FROM..TO[,FROM..TO...]",
                    "",
                    text -> Setting.split(text).map(SimulateCommand::parseSpan).toList(),
                    "Time in which two random halves of the cluster are disconnected, for example 30s..60s.")
            .withDefault(""));

    private static final Setting<Double> CRASH = SIMULATION.add(percentage(
            "crash", 100, "Share of the nodes that crash once, at a random time, and restart 2 to 10 s later."));

    private static final Setting<Duration> DURATION = SIMULATION.add(
            Setting.duration("duration", "1s", "24h", "30s", "Virtual time in which records are broadcast."));

    private static final Setting<Long> SEED =
            SIMULATION.add(Setting.of("seed", "NUMBER", "", SimulateCommand::parseSeed, "Seed of all random numbers.")
                    .withDefault("1"));

    private static final Setting<Boolean> NO_LINKS = SIMULATION.add(
            Setting.flag("no-links", "Send messages without connections, so that they can be lost or reordered."));

    private static final Setting<Boolean> JOIN = SIMULATION.add(Setting.flag(
            "join", "Start the nodes one after the other. Otherwise they know each other from the start."));

    private static final Setting<Duration> DETECT_AFTER = SIMULATION.add(Setting.of(
            "detect-after",
            "DURATION",
            DETECTION_RANGE,
            text -> parseTime(text.toLowerCase(Locale.ROOT))
                    .filter(time -> time.compareTo(MAX_DETECTION) <= 0)
                    .orElseThrow(() -> Setting.outOfRange(text, DETECTION_RANGE)),
            "Do not simulate the failure detector, which is slow with many nodes. The nodes learn of each crash,"
                    + " restart, partition and its end after this time, for example 2s."));

    // --- options for a rollout

    private static final SettingGroup ROLLOUT = new SettingGroup("Rollout");

    private static final Setting<List<String>> STAGES = ROLLOUT.add(Setting.of(
            "rollout",
            "STAGES",
            "",
            SimulateCommand::parseStages,
            "Roll out a value of the size --payload in these stages, for example 1,10%,all."));

    private static final Setting<Duration> SOAK = ROLLOUT.add(
            Setting.duration("soak", "1s", "1h", "5s", "Time for which each node of a stage must stay healthy."));

    private static final Setting<Integer> TOLERATE =
            ROLLOUT.add(Setting.number("tolerate", 0, 20_000, 0, "Number of selected nodes that may be silent."));

    // --- options for the output

    private static final SettingGroup OUTPUT = new SettingGroup("Output");

    private static final Setting<Boolean> JSON =
            OUTPUT.add(Setting.flag("json", "Print a JSON object. Keys that start with wall_ refer to real time."));

    private static final Setting<Boolean> VERSIONS =
            OUTPUT.add(Setting.flag("versions", "Print a line for each record when all nodes have stored it."));

    private static final Setting<Path> REPORT =
            OUTPUT.add(Setting.of("report", "FILE", "", Path::of, "Write an HTML report to this file."));

    static final List<SettingGroup> GROUPS = List.of(SIMULATION, ZoneOptions.GROUP, ROLLOUT, OUTPUT);

    private final Stdio stdio;

    @Spec
    private CommandSpec spec;

    private SimulateCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    static CommandLine commandLine(Stdio stdio) {
        return SettingOptions.commandLine(new SimulateCommand(stdio), SettingGroup.join(GROUPS));
    }

    private static Optional<Double> parseDecimal(String text, double max) {
        return DECIMAL.matcher(text).matches()
                ? Optional.of(Double.valueOf(text)).filter(value -> value <= max)
                : Optional.empty();
    }

    /// A percentage, read as a number from 0 to 1.
    private static Setting<Double> percentage(String name, int maxPercent, String description) {
        String range = "0% to " + maxPercent + "%";
        return Setting.of(
                        name,
                        "PERCENT",
                        range,
                        text -> Optional.of(text)
                                .filter(each -> each.endsWith("%"))
                                .flatMap(each -> parseDecimal(each.substring(0, each.length() - 1), maxPercent))
                                .map(percent -> percent / 100)
                                .orElseThrow(() -> Setting.outOfRange(text, range)),
                        description)
                .withDefault("0%");
    }

    private static Setting<Delay> delay(String name, String description) {
        String range = "0ms to 10s, or a range such as 10ms..30ms";
        return Setting.of(
                        name,
                        "DURATION",
                        range,
                        text -> parseDelay(text.toLowerCase(Locale.ROOT))
                                .orElseThrow(() -> Setting.outOfRange(text, range)),
                        description)
                .withDefault("1ms");
    }

    static Optional<Delay> parseDelay(String text) {
        Duration max = Duration.ofSeconds(10);
        Matcher range = RANGE.matcher(text);
        return range.matches()
                ? parseSpan(range, max).map(span -> Delay.uniform(span.from(), span.to()))
                : parseTime(text).filter(time -> time.compareTo(max) <= 0).map(Delay::constant);
    }

    private static Span parseSpan(String text) {
        Matcher range = RANGE.matcher(text);
        return Optional.of(range)
                .filter(Matcher::matches)
                .flatMap(each -> parseSpan(each, Duration.ofHours(24)))
                .filter(span -> !span.from().equals(span.to()))
                .orElseThrow(() -> Setting.outOfRange(text, "a time range such as 30s..60s"));
    }

    private static Optional<Span> parseSpan(Matcher range, Duration max) {
        return parseTime(range.group(1))
                .flatMap(from -> parseTime(range.group(2))
                        .filter(to -> from.compareTo(to) <= 0 && to.compareTo(max) <= 0)
                        .map(to -> new Span(from, to)));
    }

    private static Optional<Duration> parseTime(String text) {
        return text.equals("0") ? Optional.of(Duration.ZERO) : Quantity.parseDuration(text);
    }

    private static List<String> parseStages(String text) {
        List<RolloutStage> stages = RolloutStage.parseList(text);
        if (stages.stream().anyMatch(stage -> stage.kind() == RolloutStage.Kind.TAG)) {
            throw new IllegalArgumentException("a simulation cannot select by tag; use numbers, percentages or all");
        }
        return stages.stream().map(RolloutStage::toString).toList();
    }

    private static long parseSeed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException invalid) {
            throw Setting.outOfRange(text, "a whole number");
        }
    }

    @Override
    public Integer call() {
        ConfigSources options = SettingOptions.sources(spec);
        ExperimentPlan plan;
        Optional<ExperimentRollout.Plan> rollout;
        Optional<Path> report;
        try {
            plan = plan(options);
            rollout = rollout(options);
            report = options.find(REPORT);
            report.ifPresent(SimulateCommand::checkWritable);
            if (options.get(JSON) && options.get(VERSIONS)) {
                throw new IllegalArgumentException("--json and --versions cannot be combined");
            }
        } catch (IllegalArgumentException invalid) {
            throw SettingOptions.usageError(spec, invalid.getMessage());
        }
        SimulationProgress progress = new SimulationProgress(stdio, plan, options.get(VERSIONS), System::nanoTime);
        ExperimentResult result;
        try {
            result = Experiment.run(plan, rollout, progress);
        } catch (ExperimentRollout.RefusedException refused) {
            progress.erase();
            throw SettingOptions.usageError(spec, "--rollout: " + refused.getMessage());
        } catch (Violation violation) {
            progress.erase();
            stdio.printError("invariant violated: " + violation.getMessage() + "; the same options reproduce it");
            return ExitCode.FAILED.number();
        }
        progress.erase();
        SimulationSummary summary = new SimulationSummary(plan, result, progress.elapsed());
        boolean written =
                report.isEmpty() || write(new SimulationReport(commandText(options), plan, result), report.get());
        if (options.get(JSON)) {
            stdio.out().println(summary.json().toString());
        } else {
            summary.print(stdio.out());
        }
        stdio.out().flush();
        if (!result.isComplete()) {
            stdio.printError(Quantity.format(Experiment.SETTLING_LIMIT)
                    + " after the last fault and broadcast, some nodes still lack confirmed records");
            return ExitCode.FAILED.number();
        }
        return (written ? ExitCode.DONE : ExitCode.FAILED).number();
    }

    private static ExperimentPlan plan(ConfigSources options) {
        ExperimentPlan plan = new ExperimentPlan(
                options.get(NODES),
                new Settings.Gossip(options.get(NodeSettings.GOSSIP_INTERVAL), options.get(NodeSettings.FANOUT), true),
                Settings.Tree.DEFAULT,
                options.get(RATE),
                Math.toIntExact(options.get(PAYLOAD)),
                Quorum.ALL,
                options.get(LOSS),
                options.get(DELAY),
                options.get(DISK),
                options.get(PARTITIONS),
                options.get(CRASH),
                options.get(DURATION),
                options.get(SEED),
                !options.get(NO_LINKS),
                options.get(JOIN),
                ZoneOptions.read(options),
                options.find(DETECT_AFTER));
        plan.validationError().ifPresent(reason -> {
            throw new IllegalArgumentException(reason);
        });
        return plan;
    }

    private static Optional<ExperimentRollout.Plan> rollout(ConfigSources options) {
        Duration soak = options.get(SOAK);
        int tolerated = options.get(TOLERATE);
        Optional<List<String>> stages = options.find(STAGES);
        if (stages.isPresent() && options.get(NO_LINKS)) {
            throw new IllegalArgumentException("--rollout and --no-links cannot be combined");
        }
        return stages.map(each -> new ExperimentRollout.Plan(each, soak, tolerated));
    }

    /// Checks the file before the simulation, which can take long.
    private static void checkWritable(Path report) {
        Path directory = report.toAbsolutePath().getParent();
        if (directory == null || Files.isDirectory(report)) {
            throw new IllegalArgumentException("--report: " + report + " is a directory");
        }
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException("--report: the directory " + directory + " does not exist");
        }
        if (!Files.isWritable(Files.exists(report) ? report : directory)) {
            throw new IllegalArgumentException("--report: " + report + " is not writable");
        }
    }

    /// The command with all options that influence the simulation, including those with their default value.
    private static String commandText(ConfigSources options) {
        return Stream.of(SIMULATION, ZoneOptions.GROUP, ROLLOUT)
                .filter(group -> group != ROLLOUT || options.find(STAGES).isPresent())
                .flatMap(group -> group.settings().stream())
                .flatMap(each -> arguments(each, options.text(each)))
                .collect(Collectors.joining(" ", "rumor simulate ", ""));
    }

    private static Stream<String> arguments(Setting<?> setting, String value) {
        if (setting.isFlag()) {
            return value.equals("true") ? Stream.of(setting.option()) : Stream.empty();
        }
        return value.isEmpty() ? Stream.empty() : Stream.of(setting.option(), value);
    }

    private boolean write(SimulationReport report, Path file) {
        try {
            Files.writeString(file, report.html());
            return true;
        } catch (IOException failed) {
            stdio.printError("cannot write the report to " + file + ": " + failed.getMessage());
            return false;
        }
    }
}
