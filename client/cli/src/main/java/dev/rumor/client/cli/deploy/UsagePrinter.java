package dev.rumor.client.cli.deploy;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Describes the users of keys for people.
@NullMarked
final class UsagePrinter {

    private UsagePrinter() {}

    static void print(KeyUsage usage, Output out) {
        List<String> lines = new ArrayList<>();
        if (usage.hosts().stream().allMatch(host -> host.clients().isEmpty())) {
            lines.add((usage.isComplete() ? "no client uses " : "no client is known to use ")
                    + pattern(usage.key(), usage.isPrefix()));
        } else {
            table(usage).print(out);
        }
        Map<String, List<String>> gaps = new TreeMap<>();
        for (KeyUsage.Host host : usage.hosts()) {
            lines.addAll(failures(host));
            String gap = host.isTruncated()
                    ? "the answer of the member was too long"
                    : host.state().reason();
            if (!gap.isEmpty()) {
                gaps.computeIfAbsent(gap, reason -> new ArrayList<>()).add(host.name());
            }
        }
        gaps.forEach(
                (reason, names) -> lines.add("clients can be missing for " + RolloutText.list(names) + ": " + reason));
        lines.forEach(line -> out.println(TerminalText.escape(line)));
    }

    private static Table table(KeyUsage usage) {
        Table table = new Table().row("HOST", "CLIENT", "KEYS", "USE", "LAST READ", "RECEIVED", "WRITE", "COMMAND");
        for (KeyUsage.Host host : usage.hosts()) {
            for (KeyUsage.Client client : host.clients()) {
                table.row(
                        host.name(),
                        client.name(),
                        pattern(client.key(), client.isPrefix()),
                        client.kind().label(),
                        Timestamps.format(client.lastRead()),
                        client.received().label(),
                        client.write().isEmpty() ? "-" : client.write(),
                        client.command()
                                .map(command -> command.program() + ": "
                                        + command.state().label())
                                .orElse(""));
            }
        }
        return table;
    }

    private static String pattern(String key, boolean isPrefix) {
        return isPrefix ? key + "*" : key;
    }

    /// The caller escapes the lines. Output has a margin, so that it cannot imitate a line of Rumor.
    static List<String> failures(KeyUsage.Host host) {
        List<String> lines = new ArrayList<>();
        Set<KeyUsage.Command> printed = new HashSet<>(); // a job has a row for each source
        for (KeyUsage.Client client : host.clients()) {
            client.command()
                    .filter(command -> !command.reason().isEmpty() && printed.add(command))
                    .ifPresent(command -> {
                        lines.add("last failure of " + command.program() + " on " + host.name() + ": "
                                + command.reason());
                        command.output().lines().forEach(line -> lines.add("  | " + line));
                        if (command.isOutputHidden()) {
                            lines.add("  the output needs the right admin, or a watcher with --share-output"
                                    + " and the right get "
                                    + pattern(client.key(), client.isPrefix()));
                        }
                    });
        }
        return lines;
    }
}
