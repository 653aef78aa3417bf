package dev.rumor.client.cli.common;

import static dev.rumor.client.cli.common.CommandBuilder.named;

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

    /// A job runs its commands, and can have a pause between two changes.
    private static final Duration DEFAULT_TIMEOUT_OF_JOBS = Duration.ofMinutes(1);

    /// For whom `--wait handled` waits.
    public enum Handlers {
        NONE(""),
        CONSUMERS("Or handled, to wait for the consumers of the topic. "),
        JOBS("Or handled, to wait until all jobs that use the keys have applied them. ");

        private final String help;

        Handlers(String help) {
            this.help = help;
        }
    }

    private final Handlers handlers;
    private String quorum;
    private Duration within;

    public WaitOptions() {
        this(Handlers.NONE);
    }

    public WaitOptions(Handlers handlers) {
        this.handlers = handlers;
    }

    public CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                        OptionSpec.builder("--wait")
                                .paramLabel("MEMBERS")
                                .defaultValue("local")
                                .description("Which members must have stored a record: local (only the node that "
                                        + "receives it), majority, all, or a number of active members, including that "
                                        + "node. "
                                        + handlers.help
                                        + "Default: ${DEFAULT-VALUE}."),
                        value -> quorum = value)
                .option(
                        within("Time limit of --wait for each record: 1ms to 24h. Default: 5s"
                                + (handlers == Handlers.JOBS ? ", and 1m for handled." : ".")),
                        Quantity::parseTimeout,
                        value -> within = value);
    }

    /// For a command whose writes cannot wait for members.
    public CommandBuilder addHandledTo(CommandBuilder command) {
        return command.option(
                        OptionSpec.builder("--wait")
                                .paramLabel(HANDLED)
                                .description((handlers == Handlers.CONSUMERS
                                                ? "Wait until all consumers or jobs have handled the record."
                                                : "Wait until all jobs that use the keys have applied them.")
                                        + " Otherwise, exit with code 4."),
                        WaitOptions::requireHandled,
                        value -> quorum = value)
                .option(
                        within("Time limit of --wait: 1ms to 24h. Default: "
                                + (handlers == Handlers.CONSUMERS ? "5s." : "1m, and longer while jobs take turns.")),
                        Quantity::parseTimeout,
                        value -> within = value);
    }

    private static OptionSpec.Builder within(String description) {
        return named("--within", "DURATION", description);
    }

    private static String requireHandled(String text) {
        if (!text.equals(HANDLED)) {
            throw new IllegalArgumentException("must be handled, not '" + text + "'");
        }
        return text;
    }

    /// For the options of [#addHandledTo].
    public void checkHandled(CommandSpec spec) {
        if (within != null && quorum == null) {
            throw new ParameterException(spec.commandLine(), "--within needs --wait handled");
        }
    }

    /// The time limit of `--wait handled`; empty with another `--wait`.
    public Optional<Duration> handledWithin() {
        Duration usual = handlers == Handlers.JOBS ? DEFAULT_TIMEOUT_OF_JOBS : DEFAULT_TIMEOUT;
        return HANDLED.equals(quorum) ? Optional.of(within == null ? usual : within) : Optional.empty();
    }

    boolean hasWithin() {
        return within != null;
    }

    public Wait toWait(CommandSpec spec) {
        boolean allowsHandled = handlers != Handlers.NONE;
        if (quorum.equals(HANDLED)) {
            if (allowsHandled) {
                return Wait.local();
            }
            throw new ParameterException(
                    spec.commandLine(), "--wait handled applies only to broadcasts and to changes of keys");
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
