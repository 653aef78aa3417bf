package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStatus;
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
        RolloutDetails details = read();
        if (follows) {
            follow(details, false);
            return;
        }
        if (json) {
            stdio.out().println(hide.values().filter(RolloutJson.status(details)));
        } else {
            printPlan(details);
            stdio.out().println("");
            printHosts(details.report());
        }
        stdio.out().flush();
    }

    private RolloutDetails read() {
        try (RumorClient client = node.connect()) {
            if (!isNewest) {
                return client.rolloutDetails(id);
            }
            return client.rolloutDetails().stream()
                    .findFirst()
                    .orElseThrow(() -> RumorException.of(ErrorCode.NOT_KNOWN, "this node knows no rollout"));
        }
    }

    private void printPlan(RolloutDetails details) {
        RolloutReport report = details.report();
        RolloutStatus status = report.status();
        Table table = new Table()
                .row("rollout", status.id())
                .row("state", hide.values().filter(RolloutText.state(details)) + RolloutText.hint(report))
                .row("keys", RolloutText.keys(status, RolloutText.MAX_NAMES))
                .row("author", RolloutText.author(status));
        if (!status.message().isEmpty()) {
            table.row("message", status.message());
        }
        table.row("started", Timestamps.format(status.started()));
        for (RolloutAction action : details.actions()) {
            String author = action.author().map(each -> " by " + each).orElse("");
            table.row(title(action.kind()), Timestamps.format(action.time()) + author);
        }
        status.ended().ifPresent(time -> table.row("ended", Timestamps.format(time)));
        table.row("soak time", Quantity.format(status.soak()))
                .row("tolerated", Quantity.number(status.tolerated()))
                .row("advanced by", status.advancingMember());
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
        RolloutStatus status = report.status();
        Table table = new Table().row("STAGE", "STATE", "HOSTS");
        for (int stage = 0; stage < status.stages().size(); stage++) {
            String name = RolloutText.stage(status, stage);
            status.hostsOf(stage).stream()
                    .collect(Collectors.groupingBy(host -> label(report, host), TreeMap::new, Collectors.toList()))
                    .forEach((label, hosts) -> table.row(name, label, RolloutText.names(hosts)));
        }
        table.print(stdio.out());
    }

    private static String label(RolloutReport report, RolloutStatus.Host host) {
        String role = RolloutText.role(report, host);
        if (!RolloutText.takesPart(report.roleOf(host))) {
            return role;
        }
        return state(report.status(), host) + (role.isEmpty() ? "" : " (" + role + ")");
    }

    private static String state(RolloutStatus status, RolloutStatus.Host host) {
        String label = host.state().label();
        return switch (host.state()) {
            case WAITING -> status.state().hasEnded() ? "not begun" : label;
            case SOAKING -> status.state().hasEnded() ? "no result" : label;
            case HEALTHY -> host.reason().isEmpty() ? label : label + " without a gate";
            case FAILED, SILENT -> label;
        };
    }
}
