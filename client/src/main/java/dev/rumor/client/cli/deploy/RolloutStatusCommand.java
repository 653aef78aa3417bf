package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.RolloutJson;
import dev.rumor.client.text.Timestamps;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class RolloutStatusCommand extends RolloutCommand {

    private String id = "";
    private boolean isNewest = true;
    private boolean follows;

    RolloutStatusCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder define() {
        return new CommandBuilder("status", this, "Show a rollout with its stages and hosts.")
                .flag(
                        "--follow",
                        "Show the progress, and exit with code 0 only if the values have become stable.",
                        on -> follows = on)
                .parameter(positional(0, "ID", false, "Default: the newest rollout."), text -> text, text -> {
                    id = text;
                    isNewest = false;
                });
    }

    @Override
    void run() {
        RolloutStatus status = read();
        if (follows) {
            follow(status);
            return;
        }
        if (json) {
            stdio.out().println(RolloutJson.status(status));
        } else {
            printPlan(status);
            stdio.out().println("");
            printHosts(status);
        }
        stdio.out().flush();
    }

    private RolloutStatus read() {
        try (RumorClient client = node.connect()) {
            if (!isNewest) {
                return client.rollout(id);
            }
            return client.rollouts().stream()
                    .findFirst()
                    .orElseThrow(() -> RumorException.of(ErrorCode.NOT_KNOWN, "this node knows no rollout"));
        }
    }

    private void printPlan(RolloutStatus status) {
        Table table = new Table()
                .row("rollout", status.id())
                .row("state", RolloutText.state(status) + RolloutText.hint(status))
                .row("keys", RolloutText.keys(status, RolloutText.MAX_NAMES))
                .row("author", RolloutText.author(status));
        if (!status.message().isEmpty()) {
            table.row("message", status.message());
        }
        table.row("started", Timestamps.format(status.started()));
        status.ended().ifPresent(time -> table.row("ended", Timestamps.format(time)));
        table.row("soak time", Quantity.format(status.soak()))
                .row("tolerated", Quantity.number(status.tolerated()))
                .row("advanced by", status.advancingMember())
                .print(stdio.out());
    }

    private void printHosts(RolloutStatus status) {
        Table table = new Table().row("STAGE", "STATE", "HOSTS");
        for (int stage = 0; stage < status.stages().size(); stage++) {
            String name = RolloutText.stage(status, stage);
            status.hostsOf(stage).stream()
                    .collect(Collectors.groupingBy(host -> label(status, host), TreeMap::new, Collectors.toList()))
                    .forEach((label, hosts) -> table.row(name, label, RolloutText.names(hosts)));
        }
        table.print(stdio.out());
    }

    private static String label(RolloutStatus status, RolloutStatus.Host host) {
        String label = host.state().label();
        return switch (host.state()) {
            case WAITING -> status.state().hasEnded() ? "not begun" : label;
            case SOAKING -> status.state().hasEnded() ? "no result" : label;
            case HEALTHY -> host.reason().isEmpty() ? label : label + " without a gate";
            case FAILED, SILENT -> label;
        };
    }
}
