package dev.rumor.client.cli.common;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import org.jspecify.annotations.NullMarked;

/// The option of the commands that change keys.
@NullMarked
public final class MessageOption {

    private String text = "";

    public CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                named("--message", "TEXT", "The reason for the change, at most 1,024 bytes. 'rumor history' shows it."),
                value -> text = value);
    }

    /// Empty without the option.
    public String text() {
        return text;
    }
}
