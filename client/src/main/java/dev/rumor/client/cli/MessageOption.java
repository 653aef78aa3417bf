package dev.rumor.client.cli;

import org.jspecify.annotations.NullMarked;

/// The option of the commands that change keys.
@NullMarked
final class MessageOption {

    private String text = "";

    CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                CommandBuilder.named(
                        "--message",
                        "TEXT",
                        "The reason for the change, at most 1,024 bytes. 'rumor history' shows it."),
                value -> value,
                value -> text = value);
    }

    /// Empty without the option.
    String text() {
        return text;
    }
}
