package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.TerminalText;

public final class ListCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print all keys with their values, sorted by key.", "", "Exits with code 0 even if there are no keys.", ""
    };

    // The command aligns and prints this much at a time, so that its memory does not depend on the number of keys.
    static final int MAX_TABLE_ROWS = 10_000;
    static final int MAX_TABLE_CHARACTERS = 8 << 20;

    private final Table table = new Table();
    private int tableRows;
    private int tableCharacters;

    private String prefix = "";
    private boolean json;

    public ListCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("list", this, DESCRIPTION)
                .flag("--json", "Print JSON: one object per line.", on -> json = on)
                .parameter(
                        positional(
                                0, "PREFIX", false, "Print only keys that begin with this text, for example flags/."),
                        text -> prefix = text);
    }

    @Override
    public Integer call() {
        try (RumorClient client = node.connect(node.identity(isForPerson()))) {
            client.forEachKey(prefix, json ? value -> stdio.out().println(JsonFormat.value(value)) : this::addRow);
            table.print(stdio.out());
        } finally {
            stdio.out().flush(); // after a failure, the output must not end within a line
        }
        return ExitCode.DONE.number();
    }

    /// One `rumor list | less` must not make the host a user of all keys, which could then not be deployed.
    private boolean isForPerson() {
        return stdio.printsToTerminal() || (!json || prefix.isEmpty()) && stdio.isInteractive();
    }

    private void addRow(KeyValue value) {
        String text = TerminalText.escape(value.value());
        table.row(value.key(), text);
        tableCharacters += value.key().length() + text.length();
        if (++tableRows == MAX_TABLE_ROWS || tableCharacters >= MAX_TABLE_CHARACTERS) {
            table.print(stdio.out());
            tableRows = 0;
            tableCharacters = 0;
        }
    }
}
