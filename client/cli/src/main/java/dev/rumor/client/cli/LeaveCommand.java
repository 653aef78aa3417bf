package dev.rumor.client.cli;

import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import picocli.CommandLine.Model.OptionSpec;

public final class LeaveCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Remove a node from the cluster permanently and stop it.",
        "",
        "The node stops when the active members that it is connected to have stored all its records. If this "
                + "takes longer than --within, or if it is connected to no active member, it remains in the "
                + "cluster, and the command exits with code 1.",
        "",
        "If the daemon is started again with the same data directory, it joins as a new member and keeps its "
                + "records. To stop a daemon for a while, send it SIGTERM instead.",
        "",
        "With --json, prints an object with the key left (the name).",
        ""
    };

    private Duration within;
    private boolean json;

    public LeaveCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("leave", this, DESCRIPTION)
                .option(
                        OptionSpec.builder("--within")
                                .paramLabel("DURATION")
                                .defaultValue("30s")
                                .description("Time limit for the other members to store the records: 1ms to 24h. "
                                        + "Default: ${DEFAULT-VALUE}."),
                        Quantity::parseTimeout,
                        value -> within = value)
                .flag("--json", "Print JSON.", value -> json = value);
    }

    @Override
    public Integer call() {
        node.endWithin(within);
        try (RumorClient client = node.connect()) {
            String name = client.leave(within);
            stdio.out().println(json ? new JsonObject().put("left", name) : name + " has left the cluster");
            stdio.out().flush();
            return ExitCode.DONE.number();
        }
    }
}
