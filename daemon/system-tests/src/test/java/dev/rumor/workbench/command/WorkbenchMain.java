package dev.rumor.workbench.command;

import dev.rumor.maelstrom.InProcessNode;
import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The command line of the workbench. `daemon/system-tests/workbench` starts it.
@Command(
        name = "workbench",
        sortOptions = false,
        usageHelpWidth = 100,
        customSynopsis = "workbench [options] [-- arguments for the node]",
        description = {
            "Runs nodes that use the Maelstrom protocol on standard input and output, and checks them like"
                    + " Maelstrom.",
            "",
            "  workbench --nodes 25 --rate 100 --latency 100 -- --delivery-budget 600ms",
            "",
            "starts 25 nodes of rumor, and clients that broadcast and read. Like in Maelstrom, the latencies include"
                    + " the time that messages wait for each other; --no-blocking excludes this time."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:all runs were valid, and with --table within the limits", "1:a run was invalid", "2:usage"})
public final class WorkbenchMain implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private WorkbenchSettings settings = new WorkbenchSettings();

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of runs; each has the next seed (${DEFAULT-VALUE}).")
    private int runs = 1;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the first run (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--bin",
            paramLabel = "FILE",
            description = "The program that runs a node (default: rumor maelstrom).")
    private Path program;

    @Option(
            names = "--virtual",
            description = "Run the nodes of rumor in this process and in virtual time: a minute takes about a second,"
                    + " and a seed repeats a run. The cost of processes is not included.")
    private boolean virtual;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "Directory for the standard error of the nodes (default: a new one in /tmp).")
    private Path logs;

    @Option(
            names = "--table",
            description = "Print a table of all workloads, with three runs of each, and twenty "
                    + "with network partitions. This takes about an hour. "
                    + "--runs sets another number of runs.")
    private boolean table;

    @Parameters(paramLabel = "arguments", arity = "0..*", hidden = true)
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this.")
    private boolean help;

    private WorkbenchMain() {}

    public static void main(String[] args) {
        // Ctrl-C also stops the nodes.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        System.exit(line().execute(args));
    }

    static CommandLine line() {
        return WorkbenchSettings.withConverters(new CommandLine(new WorkbenchMain()))
                .setParameterExceptionHandler((invalid, options) -> {
                    invalid.getCommandLine().getErr().println("workbench: " + invalid.getMessage() + " (see --help)");
                    return CommandLine.ExitCode.USAGE;
                });
    }

    @Override
    public Integer call() throws IOException {
        settings.check(spec.commandLine());
        if (runs < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--runs must be 1 or more");
        }
        if (logs == null) {
            logs = Files.createTempDirectory("workbench-");
        }
        Files.createDirectories(logs);
        MeasurementTable.Runner runner = virtual ? this::runVirtually : runner(command());
        PrintWriter out = spec.commandLine().getOut();
        if (table) {
            int runsPerRow = spec.commandLine().getParseResult().hasMatchedOption("--runs") ? runs : 0;
            return new MeasurementTable(out, seed, runsPerRow, runner).print() ? 0 : 1;
        }
        boolean isValid = true;
        for (int k = 0; k < runs; k++) {
            RunResult result = runner.run(settings, seed + k, List.of());
            out.println(result);
            out.flush();
            isValid &= result.isValid();
        }
        return isValid ? 0 : 1;
    }

    private List<String> command() throws IOException {
        Path executable = program != null ? program : Path.of(System.getProperty("workbench.rumor", "rumor"));
        if (!Files.isExecutable(executable)) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--bin: no such program: " + executable.toAbsolutePath());
        }
        List<String> command = new ArrayList<>(List.of(executable.toRealPath().toString()));
        if (program == null) {
            command.add("maelstrom");
        }
        command.addAll(arguments);
        return command;
    }

    private MeasurementTable.Runner runner(List<String> command) {
        warmUp();
        return (options, runSeed, nodeArguments) -> {
            List<String> allArguments = new ArrayList<>(command);
            allArguments.addAll(nodeArguments);
            return Workbench.run(
                    options,
                    runSeed,
                    Scheduler.real(),
                    name -> new ProcessNode(name, allArguments, logs.resolve(name + ".log")));
        };
    }

    /// Otherwise the first run would measure how long the JVM takes to compile the workbench.
    private static void warmUp() {
        WorkbenchSettings broadcast = WorkbenchSettings.of("--nodes 25 --rate 100");
        Workbench.run(broadcast, 1, Scheduler.virtual(), InProcessNode.nodes(List.of(), 1));
    }

    private RunResult runVirtually(WorkbenchSettings options, long runSeed, List<String> nodeArguments) {
        List<String> allArguments = new ArrayList<>(arguments);
        allArguments.addAll(nodeArguments);
        return Workbench.run(options, runSeed, Scheduler.virtual(), InProcessNode.nodes(allArguments, runSeed));
    }
}
