package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.CheckStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class ServiceReportCommand extends ServiceCommand {

    private static final String[] DESCRIPTION = {
        "Report the status of a TTL check.",
        "",
        "Repeat the command within the time of --check-ttl, at the node of the instance. It prints nothing;"
                + " with --json, it prints an object with the keys check and status.",
        ""
    };

    private String id = "";
    private String check = "";
    private CheckStatus status = CheckStatus.PASSING;
    private String output = "";

    ServiceReportCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("report", this, DESCRIPTION)
                .parameter(positional(0, "ID", false, "The id of an instance that has one check."), text -> id = text)
                .option(named("--check", "CHECK", "The id of any TTL check, instead of ID."), text -> check = text)
                .option(
                        named("--status", "STATUS", "passing, warning or critical. Default: passing."),
                        CheckStatus::parse,
                        value -> status = value)
                .option(named("--output", "TEXT", "A short explanation."), text -> output = text);
    }

    @Override
    void run() {
        if (id.isEmpty() == check.isEmpty()) {
            throw usageError("report needs either ID or --check");
        }
        String checkId = check.isEmpty() ? "service:" + id : check;
        try (RumorClient client = node.connect()) {
            client.updateCheck(checkId, status, output);
        }
        if (json) {
            stdio.out().println(new JsonObject().put("check", checkId).put("status", status.label()));
        }
    }
}
