package dev.rumor.client.cli;

import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The common part of the subcommands of `rumor service`.
@NullMarked
abstract class ServiceCommand implements Callable<Integer> {

    final Stdio stdio;
    final NodeOptions node = new NodeOptions();
    boolean json;
    private CommandSpec spec = CommandSpec.create();

    ServiceCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    static CommandSpec spec(Stdio stdio) {
        ServiceCommand group = new Group(stdio);
        CommandSpec parent = group.define().spec();
        group.spec = parent;
        for (ServiceCommand each : List.of(
                new ServiceAddCommand(stdio),
                new ServiceRemoveCommand(stdio),
                new ServiceListCommand(stdio),
                new ServiceReportCommand(stdio),
                new ServiceMaintenanceCommand(stdio))) {
            each.spec = each.node.addTo(each.define().flag("--json", "Print JSON.", on -> each.json = on));
            parent.addSubcommand(each.spec.name(), each.spec);
        }
        return parent;
    }

    /// Defines the command with its own options.
    abstract CommandBuilder define();

    abstract void run();

    @Override
    public Integer call() {
        run();
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    ParameterException usageError(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    void print(JsonObject object, String text) {
        stdio.out().println(json ? object : TerminalText.escape(text));
    }

    private static final class Group extends ServiceCommand {

        Group(Stdio stdio) {
            super(stdio);
        }

        @Override
        CommandBuilder define() {
            return new CommandBuilder("service", this, "Register and list services with health checks.");
        }

        @Override
        void run() {
            throw usageError("service needs a command: add, remove, list, report or maintenance");
        }
    }
}
