package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options that `read` and `tail` share: which records to print, and in which format.
final class ReaderOptions {

    private final OptionSpec topics = CommandBuilder.repeatable(
            "--topic", "TOPIC", "Read only records of this topic. A * at the end matches any rest, as in 'cache.*'.");

    private long limit;
    private boolean json;
    private boolean suffixes;

    /// Adds these options after the command's own options.
    CommandBuilder addTo(CommandBuilder command) {
        return command.option(topics)
                .option(
                        named("--limit", "N", "Stop after N records. Default: no limit."),
                        ReaderOptions::count,
                        value -> limit = value)
                .flag("--json", "Print JSON.", value -> json = value)
                .flag(CursorArgument.SUFFIX_FLAG, CursorArgument.SUFFIX_HELP, value -> suffixes = value);
    }

    static Long count(String text) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < 1) {
            throw new IllegalArgumentException("must be 1 or more, not '" + text + "'");
        }
        return Long.valueOf(text);
    }

    ReadOptions toReadOptions(String cursor, CommandSpec spec) {
        List<String> all = CommandBuilder.values(topics);
        return all.size() == 1 && !all.get(0).contains("*")
                ? ReadOptions.after(cursor).topic(all.get(0)).limit(limit)
                : ReadOptions.after(cursor).topics(patterns(spec)).limit(limit);
    }

    TopicPatterns patterns(CommandSpec spec) {
        List<String> all = CommandBuilder.values(topics);
        try {
            return all.isEmpty() ? TopicPatterns.ALL : new TopicPatterns(all);
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), "--topic: " + invalid.getMessage());
        }
    }

    /// 0 for no limit.
    long limit() {
        return limit;
    }

    /// Prints a record or a gap. Without `--json`, gaps go to standard error, because standard output contains
    /// only payloads.
    ///
    /// @return the size of the payload in bytes
    int print(ReadEvent event, Stdio stdio) {
        if (!json && event instanceof ReadEvent.Gap gap) {
            stdio.out().flush();
            stdio.printError("gap: no longer available: " + gap.records());
        } else {
            stdio.out().println(line(event));
        }
        return event instanceof ReadEvent.Received received ? received.record().payload().length : 0;
    }

    /// @param event without `--json`, only a record has a line
    String line(ReadEvent event) {
        return json
                ? JsonFormat.event(event).toString()
                : TerminalText.escape(((ReadEvent.Received) event).record().payload());
    }

    /// Plain output has no cursors.
    boolean allowsSuffixes() {
        return suffixes || !json;
    }

    boolean printsJson() {
        return json;
    }
}
