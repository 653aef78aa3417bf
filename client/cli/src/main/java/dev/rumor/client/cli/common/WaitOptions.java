package dev.rumor.client.cli.common;

import dev.rumor.client.Wait;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options of commands that can wait until other members have stored a record.
public final class WaitOptions {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final String HANDLED = "handled";

    private final boolean allowsHandled;
    private String quorum;
    private Duration within;

    public WaitOptions() {
        this(false);
    }

    /// @param allowsHandled whether the command can wait for consumers
    public WaitOptions(boolean allowsHandled) {
        this.allowsHandled = allowsHandled;
    }

    public CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                        OptionSpec.builder("--wait")
                                .paramLabel("MEMBERS")
                                .defaultValue("local")
                                .description("Which members must have stored a record: local (only the node that "
                                        + "receives it), majority, all, or a number of active members, including that "
                                        + "node. "
                                        + (allowsHandled ? "Or handled, to wait for the consumers of the topic. " : "")
                                        + "Default: ${DEFAULT-VALUE}."),
                        text -> text,
                        value -> quorum = value)
                .option(
                        OptionSpec.builder("--within")
                                .paramLabel("DURATION")
                                .description("Time limit of --wait for each record: 1ms to 24h. Default: 5s."),
                        Quantity::parseTimeout,
                        value -> within = value);
    }

    /// The time limit of `--wait handled`; empty with another `--wait`.
    public Optional<Duration> handledWithin() {
        return quorum.equals(HANDLED) ? Optional.of(within == null ? DEFAULT_TIMEOUT : within) : Optional.empty();
    }

    public Wait toWait(CommandSpec spec) {
        if (quorum.equals(HANDLED)) {
            if (allowsHandled) {
                return Wait.local();
            }
            throw new ParameterException(spec.commandLine(), "--wait handled applies only to broadcast");
        }
        if (allowsHandled && !quorum.matches("local|majority|all|[0-9]{1,9}")) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--wait: '" + quorum + "' is not valid: use local, majority, all, handled or a number of members");
        }
        Wait wait;
        try {
            wait = Wait.parse(quorum, within == null ? DEFAULT_TIMEOUT : within);
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), "--wait: " + invalid.getMessage());
        }
        if (within != null && wait.isLocal()) {
            throw new ParameterException(
                    spec.commandLine(), "--within needs --wait with majority, all or a number of members");
        }
        return wait;
    }
}
