package dev.rumor.client.cli;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.TerminalText;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

/// The options that `read` and `tail` share: which records to print, and in which format.
final class ReaderOptions {

    private String topic;
    private long limit;
    private boolean json;
    private boolean suffixes;

    /// Adds these options after the command's own options.
    CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                        OptionSpec.builder("--topic")
                                .paramLabel("TOPIC")
                                .description("Print only records of this topic."),
                        text -> text,
                        value -> topic = value)
                .option(
                        OptionSpec.builder("--limit")
                                .paramLabel("N")
                                .description("Stop after N records. Default: no limit."),
                        ReaderOptions::count,
                        value -> limit = value)
                .flag("--json", "Print JSON.", value -> json = value)
                .flag(CursorArgument.SUFFIX_FLAG, CursorArgument.SUFFIX_HELP, value -> suffixes = value);
    }

    private static Long count(String text) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < 1) {
            throw new IllegalArgumentException("must be 1 or more, not '" + text + "'");
        }
        return Long.valueOf(text);
    }

    ReadOptions toReadOptions(String cursor) {
        return new ReadOptions(cursor, Optional.ofNullable(topic), limit);
    }

    /// Prints a record or a gap. Without `--json`, gaps go to standard error, because standard output contains
    /// only payloads.
    ///
    /// @return the size of the payload in bytes
    int print(ReadEvent event, Stdio stdio) {
        byte[] payload =
                event instanceof ReadEvent.Received received ? received.record().payload() : new byte[0];
        if (json) {
            stdio.out().println(JsonFormat.event(event));
        } else if (event instanceof ReadEvent.Gap gap) {
            stdio.out().flush();
            stdio.printError("gap: no longer available: " + gap.records());
        } else {
            stdio.out().println(TerminalText.escape(payload));
        }
        return payload.length;
    }

    /// Plain output has no cursors.
    boolean allowsSuffixes() {
        return suffixes || !json;
    }

    boolean printsJson() {
        return json;
    }
}
