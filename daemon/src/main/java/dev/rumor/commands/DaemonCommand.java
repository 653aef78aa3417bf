package dev.rumor.commands;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.daemon.DaemonRun;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.SettingArguments;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = DaemonCommand.NAME,
        sortOptions = false,
        description = {
            "Run a node. To stop it, press Ctrl-C or send it SIGTERM. SIGHUP reloads its credentials.",
            "",
            "Prints a line on standard output when the node is ready, and its log on standard error.",
            "",
            "Each option can also be set in the environment (--gossip-interval as RUMOR_GOSSIP_INTERVAL) or in a file "
                    + "(gossip-interval). The command line has priority over the environment, and the environment over "
                    + "the file.",
            ""
        })
final class DaemonCommand implements Callable<Integer> {

    static final String NAME = "daemon";

    private final Stdio stdio;
    private final Map<String, String> environment;

    @Spec
    private CommandSpec spec;

    private DaemonCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
    }

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return SettingOptions.configurableCommandLine(new DaemonCommand(stdio, environment), ProgramSettings.DAEMON);
    }

    static Optional<SettingArguments> parse(String[] arguments) {
        return SettingArguments.parse(arguments, NAME, ProgramSettings.DAEMON);
    }

    /// Returns the exit code, or does nothing if picocli must read the command line.
    ///
    /// @param arguments the command line of the program
    static OptionalInt runWithoutPicocli(String[] arguments, Stdio stdio, Map<String, String> environment)
            throws InterruptedException {
        Optional<SettingArguments> parsed = parse(arguments);
        return parsed.isPresent() ? OptionalInt.of(run(parsed.get(), stdio, environment)) : OptionalInt.empty();
    }

    @Override
    public Integer call() throws InterruptedException {
        return run(SettingOptions.arguments(spec), stdio, environment);
    }

    private static int run(SettingArguments arguments, Stdio stdio, Map<String, String> environment)
            throws InterruptedException {
        DaemonRun daemon;
        try {
            daemon = new DaemonRun(arguments, stdio, environment);
        } catch (IllegalArgumentException invalid) {
            return stdio.printUsageError("rumor " + NAME, invalid.getMessage());
        }
        return daemon.run();
    }
}
