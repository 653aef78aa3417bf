package dev.rumor.client.cli;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.deploy.DeployCommand;
import dev.rumor.client.cli.deploy.RolloutCommand;
import dev.rumor.client.cli.deploy.SchemaCommands;
import dev.rumor.client.cli.deploy.UsageCommand;
import dev.rumor.client.cli.watch.WatchCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The commands that need only a connection to a daemon. The module of the jobs adds `apply`.
public final class ClientCommands {

    /// Returns the commands by name. Each command is created only when it is needed.
    public static Map<String, Supplier<Object>> of(Stdio stdio) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("broadcast", () -> new BroadcastCommand(stdio).spec());
        commands.put("purge", () -> new PurgeCommand(stdio).spec());
        commands.put("read", () -> new ReadCommand(stdio).spec());
        commands.put("tail", () -> new TailCommand(stdio).spec());
        commands.put("consumers", () -> new ConsumersCommand(stdio).spec());
        commands.put("set", () -> new SetCommand(stdio).spec());
        commands.put("get", () -> new GetCommand(stdio).spec());
        commands.put("delete", () -> new DeleteCommand(stdio).spec());
        commands.put("list", () -> new ListCommand(stdio).spec());
        commands.put("watch", () -> new WatchCommand(stdio).spec());
        commands.put("history", () -> new HistoryCommand(stdio).spec());
        commands.put("revert", () -> new RevertCommand(stdio).spec());
        commands.put("export", () -> new ExportCommand(stdio).spec());
        commands.put("import", () -> new ImportCommand(stdio).spec());
        commands.put("backup", () -> new BackupCommand(stdio).spec());
        commands.put("rollout", () -> RolloutCommand.spec(stdio));
        commands.put("deploy", () -> new DeployCommand(stdio).spec());
        commands.put("usage", () -> new UsageCommand(stdio).spec());
        commands.put("schema", () -> SchemaCommands.spec(stdio));
        commands.put("service", () -> ServiceCommand.spec(stdio));
        commands.put("members", () -> new MembersCommand(stdio).spec());
        commands.put("status", () -> new StatusCommand(stdio).spec());
        commands.put("doctor", () -> new DoctorCommand(stdio).spec());
        commands.put("leave", () -> new LeaveCommand(stdio).spec());
        commands.put("evict", () -> new EvictCommand(stdio).spec());
        commands.put("access", () -> AccessCommands.spec(stdio));
        commands.put("init", () -> new InitCommand(stdio).spec());
        commands.put("secret", () -> new SecretCommand(stdio).spec());
        commands.put("token", () -> new TokenCommand(stdio, System.getenv()).spec());
        return commands;
    }

    private ClientCommands() {}
}
