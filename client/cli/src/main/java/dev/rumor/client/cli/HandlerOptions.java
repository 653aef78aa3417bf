package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.watch.Handler;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options of `tail` that run a command for each record instead of printing it.
final class HandlerOptions {

    private static final List<String> NEED_COMMAND =
            List.of("--exec-timeout", "--attempts", "--on-gap", "--max-age", "--origin", "--reply");

    private String command;
    private String gapCommand;
    private Duration timeout;
    private long attempts;
    private Duration maxAge;
    private boolean replies;

    private final OptionSpec origins = CommandBuilder.repeatable(
            "--origin",
            "KEY|NAME",
            "Skip the records of other senders. 'rumor members NAME' prints the KEY of a sender. A cluster with a "
                    + "secret refuses a NAME. A * at the end matches any rest of a name.");

    CommandBuilder addTo(CommandBuilder builder) {
        return builder.option(
                        named("--exec", "COMMAND", "Run this shell command for each record, instead of printing it."),
                        text -> command = text)
                .option(
                        named(
                                "--exec-timeout",
                                "DURATION",
                                "Stop a command and its children after this time, and treat the attempt as failed. "
                                        + "Default: no limit, and a warning after 30s."),
                        Quantity::parseTimeout,
                        time -> timeout = time)
                .option(
                        named(
                                "--attempts",
                                "N",
                                "After N failed attempts, the record has failed, and the next one follows. Default: "
                                        + "no limit."),
                        ReaderOptions::count,
                        count -> attempts = count)
                .option(
                        named(
                                "--on-gap",
                                "COMMAND",
                                "Run this shell command for records that are no longer available, with their ids in "
                                        + "$RUMOR_GAP. Default: only report them."),
                        text -> gapCommand = text)
                .option(
                        named("--max-age", "DURATION", "Skip a record that is older than this before an attempt."),
                        Quantity::parseTtl,
                        time -> maxAge = time)
                .option(origins)
                .flag(
                        "--reply",
                        "Return the standard output of the command to the sender, up to 1,024 bytes. Needs --consumer.",
                        on -> replies = on);
    }

    /// Empty without `--exec`.
    Optional<Handler> toHandler(NodeOptions node, CommandSpec spec) {
        if (command == null) {
            for (String each : NEED_COMMAND) {
                if (spec.commandLine().getParseResult().hasMatchedOption(each)) {
                    throw new ParameterException(spec.commandLine(), each + " needs --exec");
                }
            }
            return Optional.empty();
        }
        // An unset variable in a script must not make each record count as handled.
        if (command.isBlank() || (gapCommand != null && gapCommand.isBlank())) {
            throw new ParameterException(
                    spec.commandLine(), (command.isBlank() ? "--exec" : "--on-gap") + ": the command is empty");
        }
        try {
            return Optional.of(new Handler(
                    command,
                    Optional.ofNullable(gapCommand),
                    node.environment(),
                    Optional.ofNullable(timeout),
                    attempts,
                    Optional.ofNullable(maxAge),
                    new TrustedOrigins(CommandBuilder.values(origins)),
                    replies));
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), "--origin: " + invalid.getMessage());
        }
    }

    boolean replies() {
        return replies;
    }
}
