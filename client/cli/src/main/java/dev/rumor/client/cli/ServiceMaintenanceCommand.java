package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class ServiceMaintenanceCommand extends ServiceCommand {

    private static final String[] DESCRIPTION = {
        "Begin or end the maintenance of an instance.",
        "",
        "During maintenance, the instance is critical, also after a restart. With --json, prints an object "
                + "with the keys id (empty with --all) and maintenance.",
        ""
    };

    private String id = "";
    private boolean all;
    private boolean ends;
    private String reason = "";

    ServiceMaintenanceCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("maintenance", this, DESCRIPTION)
                .parameter(positional(0, "ID", false, "The id of the instance."), text -> id = text)
                .flag("--all", "The node itself, and so all its instances, instead of ID.", on -> all = on)
                .flag("--end", "End the maintenance.", on -> ends = on)
                .option(named("--reason", "TEXT", "Shown in lists."), ServiceLimits::notes, text -> reason = text);
    }

    @Override
    void run() {
        // An empty shell variable must not take the whole node out of service.
        if (id.isEmpty() != all) {
            throw usageError("maintenance needs either ID or --all");
        } else if (ends && !reason.isEmpty()) {
            throw usageError("--reason cannot be combined with --end");
        }
        try (RumorClient client = node.connect()) {
            client.maintenance(id, !ends, reason);
        }
        print(
                new JsonObject().put("id", id).put("maintenance", !ends),
                "the maintenance of " + (all ? "the node" : id) + (ends ? " has ended" : " has begun"));
    }
}
