package dev.rumor.client.cli;

import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CommandGroup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/// The common part of the subcommands of `rumor service`.
@NullMarked
abstract class ServiceCommand extends ClientCommand {

    boolean json;

    ServiceCommand(Stdio stdio) {
        super(stdio);
    }

    static CommandSpec spec(Stdio stdio) {
        List<CommandSpec> commands = Stream.of(
                        new ServiceAddCommand(stdio),
                        new ServiceRemoveCommand(stdio),
                        new ServiceListCommand(stdio),
                        new ServiceReportCommand(stdio),
                        new ServiceMaintenanceCommand(stdio),
                        new ServiceSkipTurnsCommand(stdio))
                .map(each -> each.spec())
                .toList();
        return CommandGroup.of("service", commands, "Register and list services with health checks.");
    }

    @Override
    protected CommandBuilder define() {
        return defineOwn().flag("--json", "Print JSON.", on -> json = on);
    }

    /// Defines the command with its own options.
    abstract CommandBuilder defineOwn();

    abstract void run();

    @Override
    public Integer call() {
        run();
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    void print(JsonObject object, String text) {
        stdio.out().println(json ? object : TerminalText.escape(text));
    }
}
