package dev.rumor.client.cli;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.json.DoctorJson;
import dev.rumor.client.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

/// Follows the conventions of Nagios plugins: the first line is the summary, and the exit code is the status.
@NullMarked
final class DoctorCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Check all members, and list each problem with its remedy.",
        "",
        "The kinds of findings are " + String.join(", ", Finding.KINDS) + ".",
        "",
        "With --json, prints an object with the keys status, members, answered and findings (an array of objects "
                + "with severity, kind, member, message and remedy).",
        ""
    };

    private final OptionSpec ignored = CommandBuilder.repeatable(
            "--ignore", "KIND", "Leave out this kind, for example broken_link if hosts are behind NAT.");
    private boolean json;

    DoctorCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("doctor", this, DESCRIPTION)
                .option(ignored)
                .flag("--json", "Print JSON.", value -> json = value);
        command.spec()
                .usageMessage()
                .exitCodeList(new TreeMap<>(Map.of(
                        " 0",
                        "no findings",
                        " 1",
                        "only warnings",
                        " 2",
                        "a critical finding, or an invalid command line",
                        " 3",
                        "unknown: a member or the node itself has not answered")));
        return command;
    }

    @Override
    public Integer call() {
        List<String> kinds = CommandBuilder.values(ignored);
        for (String each : kinds) {
            if (!Finding.KINDS.contains(each)) {
                throw usageError(
                        "--ignore: '" + each + "' is not a kind; use one of " + String.join(", ", Finding.KINDS));
            }
        }
        DoctorReport report = ask(kinds);
        int code = switch (report.status()) {
            case OK -> 0;
            case WARNING -> 1;
            case CRITICAL -> 2;
            case UNKNOWN -> 3;
        };
        try {
            print(report);
        } catch (Output.PipeClosedException closed) {
            // Other commands then succeed, but here that would mean a healthy cluster.
        }
        return code;
    }

    private DoctorReport ask(List<String> ignoredKinds) {
        try (RumorClient client = node.connect()) {
            DoctorReport all = client.doctor();
            List<Finding> kept = all.findings().stream()
                    .filter(each -> !ignoredKinds.contains(each.kind()))
                    .toList();
            return DiagnosisResults.report(kept, all.members(), all.answered());
        } catch (RumorException failed) {
            Finding finding = DiagnosisResults.finding(
                    Severity.UNKNOWN,
                    "unknown",
                    "",
                    String.valueOf(failed.getMessage()),
                    "check this daemon, or ask another one with --node");
            return DiagnosisResults.report(List.of(finding), 0, 0);
        }
    }

    private void print(DoctorReport report) {
        if (json) {
            stdio.out().println(DoctorJson.format(report));
        } else {
            stdio.out().println(report.status().label() + ": " + summary(report));
            Table table = new Table();
            for (Finding each : report.findings()) {
                table.row(each.severity().label(), each.kind(), each.member(), each.message() + "; " + each.remedy());
            }
            table.print(stdio.out());
        }
        stdio.out().flush();
    }

    private static String summary(DoctorReport report) {
        int count = report.findings().size();
        return report.answered() == 0
                ? "no member was checked"
                : (count == 0 ? "no" : Quantity.number(count)) + (count == 1 ? " finding, " : " findings, ")
                        + Quantity.number(report.answered()) + " of " + Quantity.number(report.members())
                        + " members answered";
    }
}
