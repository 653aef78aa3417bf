package dev.rumor.client.cli;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

public final class GetCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print the value of a key.",
        "",
        "The node answers from its own memory, even if it is disconnected from all other nodes. If the key does not "
                + "exist, the command prints nothing and exits with code 5.",
        "",
        "The value is printed without changes. On a terminal, control characters are escaped, and a line break "
                + "follows.",
        "",
        "With --history, prints the latest writes of the key, the newest first: time, id and value. At most one "
                + "write of "
                + "each node is available, and only while its record exists.",
        ""
    };

    private String key;
    private String after;
    private boolean history;
    private boolean stable;
    private boolean json;

    public GetCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("get", this, DESCRIPTION)
                .flag("--history", "Print the latest writes.", on -> history = on)
                .flag("--stable", "Ignore a value that a rollout has staged on this node.", on -> stable = on)
                .option(
                        OptionSpec.builder("--after")
                                .paramLabel("CURSOR")
                                .defaultValue("")
                                .description("First wait until the node has all changes up to this cursor of watch, or "
                                        + "up to this id of a write. " + CursorArgument.HELP),
                        CursorArgument::parse,
                        text -> after = text)
                .flag("--json", "Print JSON. A staged value has the keys staged and rollout.", on -> json = on)
                .parameter(PositionalParamSpec.builder().required(true).paramLabel("KEY"), text -> key = text);
    }

    @Override
    public Integer call() {
        boolean isTerminal = stdio.printsToTerminal();
        try (RumorClient client = history ? node.connect() : node.connect(node.identity(isTerminal))) {
            Optional<KeyValue> value =
                    stable ? client.getStable(key, after, node.timeout()) : client.get(key, after, node.timeout());
            if (history) {
                printHistory(client.history(key));
            } else {
                value.ifPresent(found -> print(found, isTerminal));
            }
            stdio.out().flush();
            return (value.isPresent() || history ? ExitCode.DONE : ExitCode.NOT_FOUND).number();
        }
    }

    private void print(KeyValue value, boolean isTerminal) {
        if (json) {
            stdio.out().println(RolloutJson.value(value));
        } else if (isTerminal) {
            stdio.out().println(TerminalText.escape(value.value()));
        } else {
            stdio.out().print(value.value());
        }
    }

    private void printHistory(List<KeyValue> writes) {
        if (json) {
            writes.forEach(write -> stdio.out().println(JsonFormat.value(write)));
            return;
        }
        Table table = new Table();
        for (KeyValue write : writes) {
            table.row(
                    Timestamps.format(write.time()),
                    write.id().toString(),
                    write.isDeleted() ? "(deleted)" : TerminalText.escape(write.value()));
        }
        table.print(stdio.out());
    }
}
