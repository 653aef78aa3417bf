package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options of `tail` that say where it starts, and whether the daemon remembers its position.
final class TailSource {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final ReaderOptions reader;
    private final NodeOptions node;
    private String from;
    private String name;
    private Duration expiry;
    private boolean isTemporary;
    private boolean stopsAfterProgram;

    /// Empty unless a consumer runs commands.
    private Optional<Sidecar> sidecar = Optional.empty();

    TailSource(ReaderOptions reader, NodeOptions node) {
        this.reader = reader;
        this.node = node;
    }

    CommandBuilder addTo(CommandBuilder command) {
        return command.option(
                        OptionSpec.builder("--from", "--after")
                                .paramLabel("CURSOR")
                                .defaultValue("now")
                                .description(
                                        "Where to start: now, start (the oldest record that is available), or after a "
                                                + "cursor. Default: ${DEFAULT-VALUE}. " + CursorArgument.HELP),
                        CursorArgument::parse,
                        value -> from = value)
                .option(
                        named(
                                "--consumer",
                                "NAME",
                                "Let the daemon remember the position under this name. --from applies only to a new "
                                        + "consumer."),
                        ConsumerOptions::checkName,
                        value -> name = value)
                .option(
                        named(
                                "--expire",
                                "DURATION",
                                "Remove the consumer when it has been stopped for this time. Default: never."),
                        Quantity::parseTtl,
                        value -> expiry = value)
                .flag(
                        "--temporary",
                        "End the consumer with this process. Many processes can then use its name at once.",
                        on -> isTemporary = on)
                .flag(Sidecar.STOPS_AFTER_PROGRAM, Sidecar.STOPS_AFTER_PROGRAM_HELP, on -> stopsAfterProgram = on);
    }

    boolean isNamed() {
        return name != null;
    }

    /// Checks the options, and connects. A new node is not ready until it has met its cluster, so this method waits.
    ///
    /// @param ofHandler empty unless the reader runs commands
    RecordConsumer open(CommandSpec spec, Stdio stdio, Optional<TrustedOrigins> ofHandler) throws InterruptedException {
        if (stopsAfterProgram && !(isTemporary && ofHandler.isPresent())) {
            throw new ParameterException(
                    spec.commandLine(), Sidecar.STOPS_AFTER_PROGRAM + " needs --temporary and --exec");
        }
        sidecar = Optional.of(node)
                .filter(any -> isNamed() && ofHandler.isPresent())
                .map(each -> isTemporary ? Sidecar.temporary(each, spec, stopsAfterProgram) : Sidecar.durable(each));
        TrustedOrigins origins = ofHandler.orElse(TrustedOrigins.ANY);
        Supplier<RecordConsumer> connect =
                isNamed() ? consumer(spec, origins, stdio::printError) : subscription(spec, origins, stdio);
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return connect.get();
            } catch (RumorException e) {
                if (e.code() != ErrorCode.NOT_READY) {
                    throw e;
                } else if (isFirst) {
                    stdio.printError(e.getMessage() + "; trying again");
                }
                Thread.sleep(RETRY_PAUSE.toMillis());
            }
        }
    }

    private Supplier<RecordConsumer> subscription(CommandSpec spec, TrustedOrigins origins, Stdio stdio) {
        if (expiry != null || isTemporary) {
            throw new ParameterException(
                    spec.commandLine(), (isTemporary ? "--temporary" : "--expire") + " needs --consumer");
        }
        ReadOptions options = reader.toReadOptions(from, spec);
        return () -> new UnnamedConsumer(node.whenListening(
                () -> ACCESS.subscribe(options, origins, node.addresses(), node.options(), stdio::printError)));
    }

    private Supplier<RecordConsumer> consumer(CommandSpec spec, TrustedOrigins origins, Consumer<String> log) {
        if (node.namesSeveral()) {
            throw new ParameterException(
                    spec.commandLine(), "a consumer belongs to one daemon, so --node or RUMOR_NODE must name only one");
        } else if (isTemporary && expiry != null) {
            throw new ParameterException(spec.commandLine(), "--temporary and --expire cannot be combined");
        }
        ConsumerOptions options;
        try {
            ConsumerOptions plain =
                    ConsumerOptions.of(name, reader.patterns(spec)).from(from);
            options = expiry == null ? plain : plain.expiry(expiry);
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), "--expire: " + invalid.getMessage());
        }
        return () -> {
            try (RumorClient client = node.connect()) {
                ConsumerOptions chosen = isTemporary ? options.temporary() : options;
                return sidecar.map(each -> ACCESS.consume(client, chosen, each.process(), origins, log))
                        .orElseGet(() -> client.consume(chosen, log));
            }
        };
    }

    /// Empty unless an open consumer runs commands.
    Optional<Sidecar> sidecar() {
        return sidecar;
    }
}
