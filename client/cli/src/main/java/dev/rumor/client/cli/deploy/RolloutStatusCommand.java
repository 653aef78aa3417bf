package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import java.util.List;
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
    CommandBuilder defineOwn() {
        return new CommandBuilder("status", this, "Show a rollout with its stages and hosts.")
                .flag(
                        "--follow",
                        "Show the progress, and exit with code 0 only if the values have become stable.",
                        on -> follows = on)
                .parameter(positional(0, "ID", false, "Default: the newest rollout."), text -> {
                    id = text;
                    isNewest = false;
                });
    }

    @Override
    void run() {
        RolloutReport report = read();
        if (follows) {
            follow(report, false);
            return;
        }
        if (json) {
            stdio.out().println(RolloutJson.status(report, hidden()));
        } else {
            printPlan(report);
            stdio.out().println("");
            printHosts(report);
        }
        stdio.out().flush();
    }

    private RolloutReport read() {
        try (RumorClient client = node.connect()) {
            if (!isNewest) {
                return client.rollout(id);
            }
            return client.rollouts().stream()
                    .findFirst()
                    .orElseThrow(() -> RumorException.of(ErrorCode.NOT_KNOWN, "this node knows no rollout"));
        }
    }

    private void printPlan(RolloutReport report) {
        Table table = new Table()
                .row("rollout", report.id())
                .row(
                        "state",
                        RolloutText.state(report, hidden())
                                + (report.isUndone() ? ", and then undone" : "")
                                + RolloutText.hint(report))
                .row("keys", RolloutText.keys(report, RolloutText.MAX_NAMES))
                .row("author", RolloutText.author(report));
        if (!report.message().isEmpty()) {
            table.row("message", report.message());
        }
        table.row("started", Timestamps.format(report.started()));
        for (RolloutAction action : report.actions()) {
            String author = action.author().map(each -> " by " + each).orElse("");
            table.row(title(action.kind()), Timestamps.format(action.time()) + author);
        }
        report.ended().ifPresent(time -> table.row("ended", Timestamps.format(time)));
        table.row("soak time", Quantity.format(report.soak()))
                .row("tolerated", Quantity.number(report.tolerated()))
                .row("advanced by", report.advancingMember());
        addTests(report, table);
        addOutlook(report, table);
        table.print(stdio.out());
    }

    private static String title(RolloutAction.Kind kind) {
        return switch (kind) {
            case APPROVE -> "approved";
            case PROMOTE -> "promoted";
            case ABORT -> "aborted";
            case RESUME -> "resumed";
            case UNDO -> "undone";
        };
    }

    private static void addTests(RolloutReport report, Table table) {
        addList(table, "services", report.services());
        for (RolloutReport.Coverage coverage : RolloutReport.Coverage.values()) {
            addList(table, RolloutText.coverage(coverage), report.keys(coverage));
        }
    }

    private static void addOutlook(RolloutReport report, Table table) {
        report.deployment().ifPresent(deployment -> {
            addList(
                    table,
                    "approvals",
                    deployment.approvals().stream()
                            .map(stage -> "after stage " + stage)
                            .toList());
            table.row("deadline", Timestamps.format(deployment.deadline()));
        });
        if (!report.waitingFor().isEmpty()) {
            table.row("waiting for", report.waitingFor())
                    .row("remaining", "at least " + Quantity.format(report.remaining()));
        }
    }

    private static void addList(Table table, String title, List<String> names) {
        if (!names.isEmpty()) {
            table.row(title, RolloutText.list(names));
        }
    }

    private void printHosts(RolloutReport report) {
        Table table = new Table().row("STAGE", "STATE", "HOSTS");
        for (int stage = 0; stage < report.stages().size(); stage++) {
            String name = RolloutText.stage(report, stage);
            report.hostsOf(stage).stream()
                    .collect(Collectors.groupingBy(host -> label(report, host), TreeMap::new, Collectors.toList()))
                    .forEach((label, hosts) -> table.row(name, label, RolloutText.names(hosts)));
        }
        table.print(stdio.out());
    }

    private static String label(RolloutReport report, RolloutReport.Host host) {
        String role = RolloutText.role(host.role());
        if (!RolloutText.takesPart(host.role())) {
            return role;
        }
        return state(report, host) + (role.isEmpty() ? "" : " (" + role + ")");
    }

    private static String state(RolloutReport report, RolloutReport.Host host) {
        String label = host.state().label();
        return switch (host.state()) {
            case WAITING -> report.state().hasEnded() ? "not begun" : label;
            case SOAKING -> report.state().hasEnded() ? "no result" : label;
            case HEALTHY -> host.reason().isEmpty() ? label : label + " without a gate";
            case FAILED, SILENT -> label;
        };
    }
}
