package dev.rumor.client.cli.common;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.text.Quantity;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Prints the results of the consumers for one record, or those of the jobs for one change.
@NullMarked
public final class HandlingPrinter {

    private HandlingPrinter() {}

    public static void print(List<ConsumerResult> results, Output out) {
        out.println("handled on " + Quantity.number(Handling.handledHosts(results)) + " of "
                + Quantity.number(Handling.hosts(results)) + " hosts");
        Table unhandled = new Table();
        Handling.unhandled(results).forEach(each -> unhandled.row("", each.host(), each.name(), each.description()));
        unhandled.print(out);
        if (results.stream().anyMatch(each -> each.reply().isPresent())) {
            out.println("replies:");
            Table replies = new Table();
            results.forEach(each -> each.reply().ifPresent(text -> addReply(replies, each, text)));
            replies.print(out);
        }
    }

    /// Each line names its consumer, so that `grep` keeps the host, and no reply can pose as that of another host.
    private static void addReply(Table table, ConsumerResult result, String reply) {
        for (String line : reply.split("\r?\n", -1)) {
            table.row("", result.host(), result.name(), line);
        }
    }
}
