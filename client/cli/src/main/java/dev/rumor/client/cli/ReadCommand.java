package dev.rumor.client.cli;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import java.util.Iterator;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

public final class ReadCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print the records that a node has stored, one per line, ordered by time.",
        "",
        "The order is the same on every node. Records that were broadcast on the same node always keep their "
                + "order.",
        "",
        "Plain output is the payload. Control characters are escaped (\\n, \\t, \\u001b), and bytes that are not "
                + "valid UTF-8 are printed as \\xff. Backslashes are not escaped, so JSON payloads remain valid "
                + "JSON. To get the exact bytes, use --json.",
        "",
        "With --json, each line is an object with the keys id, node, topic, time, payload (or payload_base64 if it is "
                + "not valid UTF-8) and cursor. To continue after a record, pass its cursor to --after, on the same "
                + "node or another one.",
        "",
        "Records that are no longer available are reported as a gap: on standard error, or with --json as an "
                + "object with the keys gap (the ids from and to) and cursor.",
        ""
    };

    private String after;
    private final ReaderOptions reader = new ReaderOptions();

    public ReadCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("read", this, DESCRIPTION)
                .option(
                        OptionSpec.builder("--after", "--from")
                                .paramLabel("CURSOR")
                                .defaultValue("start")
                                .description("Start after this cursor. Default: start, the oldest record that is "
                                        + "available. " + CursorArgument.HELP),
                        CursorArgument::parse,
                        value -> after = value);
        return reader.addTo(command);
    }

    @Override
    public Integer call() {
        ReadOptions options = reader.toReadOptions(after, spec);
        try (RumorClient client = node.connect();
                Stream<ReadEvent> events =
                        reader.allowsSuffixes() ? client.readWithSuffixes(options) : client.read(options);
                Progress progress = new Progress(stdio, "read", true)) {
            print(events.iterator(), progress);
        }
        return ExitCode.DONE.number();
    }

    private void print(Iterator<ReadEvent> events, Progress progress) {
        try {
            while (events.hasNext()) {
                progress.advance(1, reader.print(events.next(), stdio));
            }
        } finally {
            // Also prints the records that arrived before a failure.
            stdio.out().flush();
        }
    }
}
