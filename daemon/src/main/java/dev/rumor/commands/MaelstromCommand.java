package dev.rumor.commands;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.maelstrom.MaelstromHost;
import dev.rumor.maelstrom.MaelstromProcess;
import dev.rumor.maelstrom.Workload;
import dev.rumor.node.NodeSettings;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.SettingArguments;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = MaelstromCommand.NAME,
        sortOptions = false,
        description = {
            "Run a node for a test with Maelstrom, until the end of standard input.",
            "",
            "Reads and writes one JSON message per line, and writes its log to standard error. Supports the workloads "
                    + "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, txn-rw-register and kafka.",
            ""
        })
final class MaelstromCommand implements Callable<Integer> {

    static final String NAME = "maelstrom";

    private static final List<Setting<?>> SETTINGS = List.of(
            NodeSettings.DELIVERY_BUDGET, NodeSettings.GOSSIP_INTERVAL, NodeSettings.FANOUT, ProgramSettings.WORKLOAD);

    private final Stdio stdio;
    private final Map<String, String> environment;

    @Spec
    private CommandSpec spec;

    private MaelstromCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
    }

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return SettingOptions.configurableCommandLine(new MaelstromCommand(stdio, environment), SETTINGS);
    }

    /// Runs this command without picocli if the command line is valid, because picocli is slow to load.
    /// Otherwise does nothing, so that picocli reports the error.
    ///
    /// @param arguments the command line of the program
    static OptionalInt runWithoutPicocli(String[] arguments, Stdio stdio, Map<String, String> environment)
            throws InterruptedException {
        Optional<MaelstromHost.Options> options = parseArguments(arguments, environment);
        return options.isPresent() ? OptionalInt.of(run(options.get(), stdio)) : OptionalInt.empty();
    }

    /// Empty if picocli must handle the command: for help, for errors, and if there is a configuration file.
    private static Optional<MaelstromHost.Options> parseArguments(String[] arguments, Map<String, String> environment) {
        if (environment.containsKey(ConfigSources.FILE_VARIABLE)) {
            return Optional.empty();
        }
        try {
            return SettingArguments.parse(arguments, NAME, SETTINGS)
                    .filter(parsed -> parsed.file().isEmpty())
                    .map(parsed -> options(parsed.addTo(new ConfigSources(ProgramSettings.ALL), environment)));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        MaelstromHost.Options options;
        try {
            options =
                    options(SettingOptions.arguments(spec).addTo(new ConfigSources(ProgramSettings.ALL), environment));
        } catch (IllegalArgumentException invalid) {
            throw SettingOptions.usageError(spec, invalid.getMessage());
        }
        return run(options, stdio);
    }

    private static MaelstromHost.Options options(ConfigSources sources) {
        return new MaelstromHost.Options(
                sources.find(ProgramSettings.WORKLOAD).or(MaelstromCommand::workloadOfMaelstrom),
                sources.get(NodeSettings.DELIVERY_BUDGET),
                sources.get(NodeSettings.GOSSIP_INTERVAL),
                sources.get(NodeSettings.FANOUT));
    }

    /// Maelstrom's messages do not name the workload, so a read before the first write does not show whether the
    /// client expects a set or a counter. The command line of Maelstrom, which is the parent process, names it.
    private static Optional<Workload> workloadOfMaelstrom() {
        return ProcessHandle.current()
                .parent()
                .flatMap(parent -> parent.info().arguments())
                .flatMap(Workload::requestedBy);
    }

    private static int run(MaelstromHost.Options options, Stdio stdio) throws InterruptedException {
        try {
            MaelstromProcess.run(options, new SplittableRandom(), stdio.in(), stdio.rawOut(), stdio::printError);
            return ExitCode.DONE.number();
        } catch (IOException | RumorException failed) {
            stdio.printError(failed.getMessage());
            return ExitCode.FAILED.number();
        }
    }
}
