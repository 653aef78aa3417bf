package dev.rumor.client.cli.deploy;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class RolloutListCommand extends RolloutCommand {

    RolloutListCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("list", this, "List the open and the recent rollouts, the newest first.");
    }

    @Override
    void run() {
        try (RumorClient client = node.connect()) {
            List<RolloutReport> all = client.rollouts();
            if (json) {
                stdio.out()
                        .println(JsonObject.array(all.stream()
                                .map(each -> RolloutJson.summary(each, hidden()))
                                .toList()));
            } else {
                print(all);
            }
        }
        stdio.out().flush();
    }

    private void print(List<RolloutReport> all) {
        Table table = new Table().row("ID", "STATE", "STAGE", "STARTED", "KEYS", "MESSAGE");
        for (RolloutReport each : all) {
            table.row(
                    each.id(),
                    each.isUndone() ? "undone" : each.state().label(),
                    RolloutText.stage(each, each.stage()),
                    Timestamps.format(each.started()),
                    RolloutText.keys(each, 1),
                    each.message());
        }
        table.print(stdio.out());
    }
}
