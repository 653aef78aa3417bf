package dev.rumor.client.cli.deploy;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CommandGroup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandledKeys;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/// The common part of `rumor deploy` and the subcommands of `rumor rollout`.
@NullMarked
public abstract class RolloutCommand extends ClientCommand {

    boolean json;

    /// A subclass adds the options if it changes stable values.
    final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.JOBS);

    private int exitCode = ExitCode.DONE.number();

    RolloutCommand(Stdio stdio) {
        super(stdio);
    }

    public static CommandSpec spec(Stdio stdio) {
        List<RolloutCommand> commands = new ArrayList<>(List.of(
                new RolloutStartCommand(stdio), new RolloutStatusCommand(stdio), new RolloutListCommand(stdio)));
        for (RolloutControlCommand.Action action : RolloutControlCommand.Action.values()) {
            commands.add(new RolloutControlCommand(stdio, action));
        }
        return CommandGroup.of(
                "rollout",
                commands.stream().map(each -> each.spec()).toList(),
                "Change keys in stages, and stop if a host fails.");
    }

    @Override
    protected CommandBuilder define() {
        return defineOwn().option(ShowValues.option()).flag("--json", "Print JSON.", on -> json = on);
    }

    /// Defines the command with its own options.
    abstract CommandBuilder defineOwn();

    abstract void run() throws IOException;

    @Override
    public Integer call() throws IOException {
        waitOptions.checkHandled(spec);
        run();
        return exitCode;
    }

    /// See [HandledKeys#connect].
    ReconnectingClient connectForWait() {
        return new HandledKeys(waitOptions, json, stdio).connect(node);
    }

    /// Waits for the jobs if the options ask for it.
    ///
    /// @param request gets the time limit
    void awaitJobs(Function<Duration, List<ConsumerResult>> request) {
        exitCode = new HandledKeys(waitOptions, json, stdio).await(request);
    }

    /// Sends the request that starts a rollout.
    <T> T start(Supplier<T> request) {
        try {
            return request.get();
        } catch (RumorException e) {
            if (e.code() == ErrorCode.OUTCOME_UNKNOWN && e.kind() != RumorException.Kind.FAILED) {
                stdio.printError("the rollout may have started; see 'rumor rollout list'");
            }
            throw e;
        }
    }

    /// Shows the progress until the end.
    ///
    /// @param isOwn whether this command has started the rollout
    /// @throws RumorException unless the rollout has succeeded
    void follow(RolloutReport first, boolean isOwn) {
        RolloutReport end =
                new RolloutFollower(node, stdio, new RolloutPrinter(stdio, json, hidden())).follow(first, isOwn);
        new RolloutOutcome(node, stdio, json, hidden()).report(first, end);
    }
}
