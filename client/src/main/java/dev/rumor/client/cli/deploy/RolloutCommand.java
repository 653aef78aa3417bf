package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RolloutStatus;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The common part of the subcommands of `rumor rollout`.
@NullMarked
public abstract class RolloutCommand implements Callable<Integer> {

    final Stdio stdio;
    final NodeOptions node = new NodeOptions();
    boolean json;

    RolloutCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    public static CommandSpec spec(Stdio stdio) {
        CommandSpec parent = new Group().spec;
        List<RolloutCommand> commands = new ArrayList<>(List.of(
                new RolloutStartCommand(stdio), new RolloutStatusCommand(stdio), new RolloutListCommand(stdio)));
        for (RolloutControlCommand.Action action : RolloutControlCommand.Action.values()) {
            commands.add(new RolloutControlCommand(stdio, action));
        }
        for (RolloutCommand each : commands) {
            CommandSpec spec = each.node.addTo(each.define().flag("--json", "Print JSON.", on -> each.json = on));
            parent.addSubcommand(spec.name(), spec);
        }
        return parent;
    }

    /// Defines the command with its own options.
    abstract CommandBuilder define();

    abstract void run() throws IOException;

    @Override
    public Integer call() throws IOException {
        run();
        return ExitCode.DONE.number();
    }

    /// Shows the progress until the end.
    ///
    /// @throws RumorException unless the values have become stable
    void follow(RolloutStatus status) {
        new RolloutFollower(node, stdio, new RolloutPrinter(stdio, json)).follow(status);
    }

    static CommandBuilder addTolerate(CommandBuilder command, Consumer<Integer> field) {
        return command.option(
                named("--tolerate", "N", "Do not pause if at most N hosts do not report."),
                RolloutCommand::parseCount,
                field);
    }

    private static Integer parseCount(String text) {
        if (!text.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException("must be a number of hosts from 0 to 999999, not '" + text + "'");
        }
        return Integer.valueOf(text);
    }

    private static final class Group implements Callable<Integer> {

        private final CommandSpec spec =
                new CommandBuilder("rollout", this, "Change keys in stages, and stop if a host fails.").spec();

        @Override
        public Integer call() {
            throw new ParameterException(
                    spec.commandLine(), "rollout needs a command: start, status, list, abort, resume or promote");
        }
    }
}
