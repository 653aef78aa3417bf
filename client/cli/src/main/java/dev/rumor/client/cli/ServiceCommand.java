package dev.rumor.client.cli;

import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CommandGroup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import java.util.ArrayList;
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
        List<CommandSpec> commands = new ArrayList<>();
        for (ServiceCommand each : List.of(
                new ServiceAddCommand(stdio),
                new ServiceRemoveCommand(stdio),
                new ServiceListCommand(stdio),
                new ServiceReportCommand(stdio),
                new ServiceMaintenanceCommand(stdio),
                new ServiceSkipTurnsCommand(stdio))) {
            each.spec = each.node.addTo(each.define().flag("--json", "Print JSON.", on -> each.json = on));
            commands.add(each.spec);
        }
        return CommandGroup.of("service", commands, "Register and list services with health checks.");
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
}
