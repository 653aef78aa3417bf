package dev.rumor.client.cli.common;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Prints the results of the consumers for one record, or those of the jobs for one change.
@NullMarked
public final class HandlingPrinter {

    private HandlingPrinter() {}

    /// Prints the result of a wait for a stored record.
    public static ExitCode report(Handling handling, boolean json, Stdio stdio) {
        try {
            if (json) {
                stdio.out().println(ConsumerJson.handling(handling));
            } else if (!handling.consumers().isEmpty()) {
                print(handling.consumers(), stdio.out());
            }
            stdio.out().flush();
        } catch (Output.PipeClosedException closed) {
            // `head` must not turn a record that is not handled into a success.
        }
        if (handling.consumers().isEmpty()) {
            stdio.printError("not handled: no consumer reads this topic; the record is stored");
        }
        return handling.isHandled() ? ExitCode.DONE : ExitCode.TIMED_OUT;
    }

    public static void print(List<ConsumerResult> results, Output out) {
        out.println("handled on " + Quantity.number(Handling.handledHosts(results)) + " of "
                + Quantity.number(Handling.hosts(results))
                + (Handling.unhandled(results).stream()
                                .anyMatch(each -> each.host().isEmpty())
                        ? " known hosts"
                        : " hosts")
                + describeProcesses(results));
        Table unhandled = new Table();
        for (ConsumerResult each : Handling.unhandled(results)) {
            if (each.host().isEmpty()) {
                out.println("  " + TerminalText.escape(each.description()));
            } else {
                unhandled.row("", each.host(), each.name(), each.description());
            }
        }
        unhandled.print(out);
        if (results.stream().anyMatch(each -> each.reply().isPresent())) {
            out.println("replies:");
            Table replies = new Table();
            results.forEach(each -> each.reply().ifPresent(text -> addReply(replies, each, text)));
            replies.print(out);
        }
    }

    /// Only if a name has several processes on a host, because the number of hosts says the same otherwise.
    private static String describeProcesses(List<ConsumerResult> results) {
        long names = results.stream()
                .filter(each -> each.state() == ConsumerResult.State.HANDLED)
                .map(each -> List.of(each.host(), each.name()))
                .distinct()
                .count();
        int processes = Handling.handledProcesses(results);
        return processes > names ? " (" + Quantity.number(processes) + " processes)" : "";
    }

    /// Each line names its consumer, so that `grep` keeps the host, and no reply can pose as that of another host.
    private static void addReply(Table table, ConsumerResult result, String reply) {
        for (String line : reply.split("\r?\n", -1)) {
            table.row("", result.host(), result.name(), line);
        }
    }
}
