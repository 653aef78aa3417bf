package dev.rumor.commands;

import ch.qos.logback.classic.Level;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.StoppedNode;
import dev.rumor.program.LogLineFormat;
import dev.rumor.program.Logging;
import dev.rumor.program.ProgramSettings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.settings.ConfigSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "data",
        synopsisSubcommandLabel = "COMMAND",
        description = "Repair the data directory of a stopped node.%n")
@NullMarked
final class DataCommand implements Runnable {

    private static final String FINDS_DIRECTORY = "The node must be stopped. The command finds its data directory as "
            + "'rumor daemon' does, also in the environment and in a file. Run it as the user of the daemon.";

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        CommandLine data = new CommandLine(new DataCommand());
        for (Action each : List.of(
                new AcceptLoss(stdio, environment),
                new NewIdentity(stdio, environment),
                new TakeOver(stdio, environment))) {
            data.addSubcommand(SettingOptions.dataDirectoryCommandLine(each));
        }
        return data;
    }

    @Override
    public void run() {
        throw SettingOptions.usageError(spec, "a command is missing: accept-loss, new-identity or take-over");
    }

    /// Opens the directory, and reports errors.
    private abstract static class Action implements Callable<Integer> {

        final Stdio stdio;
        private final Map<String, String> environment;

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it
        CommandSpec spec;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        Action(Stdio stdio, Map<String, String> environment) {
            this.stdio = stdio;
            this.environment = environment;
        }

        abstract ExitCode run(StoppedNode node) throws IOException;

        @Override
        public Integer call() {
            Path directory = findDirectory();
            Logging.start(LogLineFormat.TEXT, Level.WARN);
            try (StoppedNode node = StoppedNode.open(directory)) {
                return run(node).number();
            } catch (IOException failed) {
                stdio.printError(failed.getMessage());
                return ExitCode.FAILED.number();
            }
        }

        private Path findDirectory() {
            try {
                ConfigSources sources =
                        SettingOptions.arguments(spec).addTo(new ConfigSources(ProgramSettings.DAEMON), environment);
                return NodeConfig.dataDir(sources, () -> StoppedNode.defaultPath(sources))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "an ephemeral node has no data directory; use --data-dir"));
            } catch (IllegalArgumentException invalid) {
                throw SettingOptions.usageError(spec, invalid.getMessage());
            }
        }

        static JsonObject result(StoppedNode node, boolean isChanged) {
            return new JsonObject()
                    .put("node", node.name())
                    .put("data_dir", node.path().toString())
                    .put("changed", isChanged);
        }

        ExitCode print(JsonObject result, String text) {
            stdio.out().println(json ? result : TerminalText.escape(text));
            stdio.out().flush();
            return ExitCode.DONE;
        }
    }

    @Command(
            name = "new-identity",
            sortOptions = false,
            description = {
                "Make a cloned data directory that of a new member.",
                "",
                "The command moves the copied records, keys and registrations to a subdirectory. The next start needs "
                        + "--seeds, and fetches the data of the cluster. If the daemon has the setting --name, "
                        + "change it too.",
                "",
                FINDS_DIRECTORY,
                "",
                "With --json, prints an object with the keys node (the former name), data_dir, changed, new_name "
                        + "and former_data.",
                ""
            })
    private static final class NewIdentity extends Action {

        @Parameters(paramLabel = "NEW-NAME", description = "A name that no member has.")
        private String name = "";

        NewIdentity(Stdio stdio, Map<String, String> environment) {
            super(stdio, environment);
        }

        @Override
        ExitCode run(StoppedNode node) throws IOException {
            if (!Origin.isName(name)) {
                throw SettingOptions.usageError(spec, "invalid name: use 1 to 64 letters, digits, '.', '-' or '_'");
            }
            if (name.equals(node.name())) {
                throw SettingOptions.usageError(spec, "the new name must differ from '" + name + "'");
            }
            Path former = node.createIdentity(name);
            return print(
                    result(node, true).put("new_name", name).put("former_data", former.toString()),
                    node.name() + " is now " + name + "; start it with --seeds, and change --name if it is set. Delete "
                            + former + " unless you need writes that only this copy has");
        }
    }

    @Command(
            name = "take-over",
            sortOptions = false,
            description = {
                "Let a node that was refused as a duplicate use its name again.",
                "",
                "After its next start, this node is the member. If another daemon runs with a copy of the data "
                        + "directory, that one becomes the duplicate.",
                "",
                FINDS_DIRECTORY,
                "",
                "With --json, prints an object with the keys node, data_dir and changed.",
                ""
            })
    private static final class TakeOver extends Action {

        TakeOver(Stdio stdio, Map<String, String> environment) {
            super(stdio, environment);
        }

        @Override
        ExitCode run(StoppedNode node) throws IOException {
            node.allowTakeover();
            return print(result(node, true), "this node takes over as " + node.name() + " at its next start");
        }
    }

    @Command(
            name = "accept-loss",
            sortOptions = false,
            description = {
                "Let a node that has lost keys serve the remaining ones.",
                "",
                "A node with a damaged store is not ready until it has copied the keys from another member. Use this "
                        + "command only if no member and no backup has them. Clients then get 'not found' for the lost "
                        + "keys. The command does not change an intact store.",
                "",
                "Asks for confirmation on a terminal. Without a terminal, --yes is required.",
                "",
                FINDS_DIRECTORY,
                "",
                "With --json, prints an object with the keys node, data_dir and changed. After a change, keys is the "
                        + "number of remaining keys.",
                ""
            })
    private static final class AcceptLoss extends Action {

        @Option(names = "--yes", description = "Do not ask for confirmation.")
        private boolean yes;

        AcceptLoss(Stdio stdio, Map<String, String> environment) {
            super(stdio, environment);
        }

        @Override
        ExitCode run(StoppedNode node) throws IOException {
            if (!node.hasLostKeys()) {
                String state = node.hasStore() ? " has lost no keys" : " has the files of an earlier release";
                return print(result(node, false), node.name() + state + "; nothing was changed");
            }
            if (!yes && !stdio.isInteractive()) {
                throw SettingOptions.usageError(spec, "not a terminal; use --yes to confirm");
            }
            if (!yes
                    && !stdio.confirm("The store in " + node.path() + " is damaged. Continue without its lost keys?")) {
                stdio.printError("cancelled: nothing was changed");
                return ExitCode.FAILED;
            }
            long keys = node.acceptLoss();
            return print(
                    result(node, true).put("keys", keys),
                    keys + (keys == 1 ? " key remains; " : " keys remain; ") + node.name()
                            + " serves them after its next start, together with the keys in its record log");
        }
    }
}
