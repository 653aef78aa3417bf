package dev.rumor.commands;

import dev.rumor.backup.BackupFiles;
import dev.rumor.client.cli.RestoreCommand;
import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.jobs.JobProgram;
import dev.rumor.node.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The program `rumor` with all its commands.
@Command(
        name = "rumor",
        sortOptions = false,
        versionProvider = RumorCommand.Release.class,
        synopsisSubcommandLabel = "COMMAND",
        description =
                "Broadcast records and set keys on all nodes of a cluster. A record is a message that each node stores "
                        + "on disk.%n")
public final class RumorCommand implements Runnable {

    private static final Set<String> NEED_ALL_COMMANDS = Set.of("completion", "help");

    @Spec
    private CommandSpec spec;

    @Option(names = "--version", versionHelp = true, description = "Show the version and exit.")
    private boolean version;

    /// Runs the command that the arguments name, and returns its exit code.
    public static int execute(String[] arguments) throws InterruptedException {
        Stdio stdio = Stdio.system();
        Map<String, String> environment = System.getenv();
        OptionalInt code = MaelstromCommand.runWithoutPicocli(arguments, stdio, environment);
        if (code.isEmpty() && arguments.length > 0 && arguments[0].equals(DaemonCommand.NAME)) {
            code = DaemonCommand.runWithoutPicocli(arguments, stdio, environment);
        }
        return code.orElseGet(() -> commandLine(stdio, environment, arguments).execute(arguments));
    }

    /// The command line with all commands.
    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return commandLine(commands(stdio, environment), stdio);
    }

    /// The command line for these arguments. If the first argument is a command, it contains only this command,
    /// because picocli needs several milliseconds to build each command.
    static CommandLine commandLine(Stdio stdio, Map<String, String> environment, String... arguments) {
        Map<String, Supplier<Object>> commands = commands(stdio, environment);
        if (arguments.length > 0 && !NEED_ALL_COMMANDS.contains(arguments[0]) && commands.containsKey(arguments[0])) {
            commands.keySet().retainAll(Set.of(arguments[0]));
        }
        return commandLine(commands, stdio);
    }

    private static CommandLine commandLine(Map<String, Supplier<Object>> commands, Stdio stdio) {
        CommandLine rumor = new CommandLine(new RumorCommand());
        commands.forEach((name, command) -> rumor.addSubcommand(name, command.get()));
        CommandGroups.install(rumor);
        return CommandLineSetup.configure(rumor, stdio);
    }

    /// All commands by name.
    private static Map<String, Supplier<Object>> commands(Stdio stdio, Map<String, String> environment) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put(DaemonCommand.NAME, () -> DaemonCommand.commandLine(stdio, environment));
        commands.put("cluster", () -> ClusterCommand.commandLine(stdio, environment));
        commands.put(MaelstromCommand.NAME, () -> MaelstromCommand.commandLine(stdio, environment));
        commands.put("simulate", () -> SimulateCommand.commandLine(stdio));
        commands.put("bench", () -> BenchCommand.commandLine(new BenchCommand(stdio)));
        commands.putAll(JobProgram.commands(stdio));
        commands.put(
                "restore",
                () -> RestoreCommand.spec(stdio, new BackupFiles(RumorCommand::defaultNodeName, stdio.in())));
        commands.put("authority", () -> new AuthorityCommand(stdio, environment));
        commands.put("data", () -> DataCommand.commandLine(stdio, environment));
        commands.put("consul", () -> ConsulCommand.commandLine(stdio, environment));
        commands.put("warm-up", () -> new WarmUpCommand());
        commands.put("completion", () -> new CompletionCommand(stdio));
        commands.put("version", () -> new VersionCommand());
        commands.put("help", () -> new HelpCommand());
        return commands;
    }

    /// The name of a daemon that is started with `--data-dir`, and without `--name`.
    private static String defaultNodeName() {
        return dev.rumor.node.NodeConfig.of(Map.of("data-dir", ".")).name();
    }

    @Override
    public void run() {
        throw SettingOptions.usageError(spec, "a command is missing");
    }

    static final class Release implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"rumor " + Version.TEXT};
        }
    }

    @Command(
            name = "completion",
            description = "Print a script that completes commands and options in bash and zsh. Load it with: "
                    + "source <(rumor completion)")
    static final class CompletionCommand implements Callable<Integer> {

        private final Stdio stdio;

        @Spec
        private CommandSpec spec;

        private CompletionCommand(Stdio stdio) {
            this.stdio = stdio;
        }

        @Override
        public Integer call() {
            CommandLine rumor = spec.root().commandLine();
            stdio.out().println(AutoComplete.bash(rumor.getCommandName(), rumor).strip());
            stdio.out().flush();
            return 0;
        }
    }

    @Command(name = "version", description = "Show the version and exit.")
    static final class VersionCommand implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Override
        public Integer call() {
            spec.parent().commandLine().printVersionHelp(spec.commandLine().getOut());
            return 0;
        }
    }
}
