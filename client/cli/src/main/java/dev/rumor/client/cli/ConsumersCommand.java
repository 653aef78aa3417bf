package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import java.util.List;

public final class ConsumersCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "List consumers and jobs, remove one, or dismiss its failures.",
        "",
        "'rumor tail --consumer NAME' creates a consumer. STATE is running, stuck or behind (a record has waited for a "
                + "minute), failing, stopped, or unknown (its host has not answered). LAG is the number of "
                + "records and gaps that it has not acknowledged.",
        "",
        "For each job of 'rumor apply', INSTALLED is the newest change in its files. Equal hosts share a line.",
        "",
        "'rumor consumers remove NAME' removes a consumer, and ends its program. The name job:NAME removes a stopped "
                + "job. The command exits with code 1 if no host had that name.",
        "",
        "'rumor doctor' reports a failed or lost record for a day. 'rumor consumers dismiss NAME' ends this finding.",
        "",
        "With --json, prints an object with the key consumers: an array of objects with host, name, client, topics, "
                + "state, description, needs_attention, temporary and, if known, lag, expiry_ms, last_failure, "
                + "processes and processes_in_state. The key jobs has objects with host, name, directory, "
                + "state, description, needs_attention and, if known, installed. After remove, the key is removed_on, "
                + "and after dismiss, dismissed_on.",
        ""
    };

    /// Null for the list.
    private String action;

    private String name;
    private String host;
    private boolean json;

    public ConsumersCommand(Stdio stdio) {
        super(stdio);
    }

    /// `remove` is no subcommand, because a subcommand would ignore `--node` and `--host` before its name.
    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("consumers", this, DESCRIPTION)
                .parameter(
                        positional(0, "ACTION", false, "The word remove or dismiss."),
                        ConsumersCommand::parseAction,
                        value -> action = value)
                .parameter(
                        positional(1, "NAME", false, "The consumer, or job:NAME."),
                        ConsumerMessages::checkRemovedName,
                        value -> name = value)
                .option(
                        named(
                                "--host",
                                "NAME",
                                "A member, or '*' for all. Default: all for the list, and the member of --node for an "
                                        + "ACTION."),
                        value -> host = value)
                .flag("--json", "Print JSON.", value -> json = value);
    }

    private static String parseAction(String word) {
        if (!word.equals("remove") && !word.equals("dismiss")) {
            throw new IllegalArgumentException(
                    "must be remove or dismiss, not '" + word + "'; without it, the command lists all");
        }
        return word;
    }

    @Override
    public Integer call() {
        if (action != null && name == null) {
            throw usageError(action + " needs NAME");
        } else if (action != null && host == null && node.namesSeveral()) {
            throw usageError("with a list of nodes, " + action + " needs --host");
        }
        try (RumorClient client = node.connect()) {
            if (action == null) {
                list(client, host == null ? "*" : host);
            } else if (action.equals("remove")) {
                remove(client);
            } else {
                dismiss(client);
            }
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private void remove(RumorClient client) {
        List<String> hosts = client.removeConsumer(name, host == null ? "" : host);
        if (hosts.isEmpty()) {
            throw RumorException.failed("there is no consumer " + name + " on " + place());
        }
        stdio.out().println(json ? ConsumerJson.removed(hosts) : "removed " + name + " on " + String.join(", ", hosts));
    }

    private void dismiss(RumorClient client) {
        List<String> hosts = client.dismissFailures(name, host == null ? "" : host);
        if (hosts.isEmpty()) {
            throw RumorException.failed("there are no failures of " + name + " on " + place());
        }
        stdio.out()
                .println(
                        json
                                ? ConsumerJson.dismissed(hosts)
                                : "dismissed the failures of " + name + " on " + String.join(", ", hosts));
    }

    private String place() {
        return host == null || host.isEmpty()
                ? "this node; --host selects another member"
                : host.equals("*") ? "any host" : host;
    }

    private void list(RumorClient client, String hosts) {
        List<JobStatus> jobs = client.jobs(hosts);
        List<ConsumerStatus> consumers = client.consumers(hosts);
        if (json) {
            stdio.out().println(ConsumerJson.withJobs(ConsumerJson.consumers(consumers), jobs));
            return;
        }
        JobPrinter.print(jobs, stdio.out());
        if (!jobs.isEmpty() && !consumers.isEmpty()) {
            stdio.out().println("");
        }
        if (jobs.isEmpty() || !consumers.isEmpty()) {
            print(consumers);
        }
    }

    private void print(List<ConsumerStatus> consumers) {
        Table table = new Table().row("HOST", "NAME", "TOPICS", "STATE", "LAG", "LAST FAILURE");
        for (ConsumerStatus each : consumers) {
            table.row(
                    each.host(),
                    each.name(),
                    String.join(
                            ",",
                            each.topics().stream()
                                    .map(topic -> topic.isEmpty() ? "''" : topic)
                                    .toList()),
                    // The description of a failing consumer would repeat the last column.
                    each.state() == ConsumerStatus.State.FAILING ? each.state().label() : each.description(),
                    each.lag().isPresent() ? Quantity.number(each.lag().getAsLong()) : "unknown",
                    each.lastFailure()
                            .map(failure -> Timestamps.format(failure.time()) + " " + failure.reason())
                            .orElse(""));
        }
        table.print(stdio.out());
    }
}
