package dev.rumor.client.cli.watch;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RumorException;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.cli.files.AccessOptions;
import dev.rumor.client.cli.files.ChangeTarget;
import dev.rumor.client.cli.files.FileWrites;
import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.cli.watch.CommandGate.Failure;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options of `watch` that apply changes on this host instead of printing them.
final class ApplyOptions {

    private Path directory;
    private String command;
    private Duration spread;
    private int maxFailures;
    private boolean sharesOutput;
    private final AccessOptions access = new AccessOptions();
    private final ApplyStatus status = new ApplyStatus(System::nanoTime);
    private volatile KeyStateReader reader;

    // The systemd unit passes the next two options before the user's arguments. So they can be repeated, and need no
    // other option.

    private final OptionSpec timeouts = OptionSpec.builder("--exec-timeout")
            .paramLabel("DURATION")
            .type(List.class)
            .auxiliaryTypes(Duration.class)
            .converters(new CommandBuilder.Converter<>(Quantity::parseTimeout))
            .description("Stop the command of --exec and its children after this time, and treat the change as "
                    + "failed. Default: no limit, and a warning after 30s.")
            .build();

    private final OptionSpec retry = OptionSpec.builder("--retry")
            .type(boolean[].class)
            .arity("0")
            .description("Repeat a failed change of --write or --exec, with pauses that grow from 1s to 5m.")
            .build();

    /// Adds these options after the command's own options.
    CommandBuilder addTo(CommandBuilder builder) {
        builder.option(
                named(
                        "--write",
                        "DIR",
                        "Keep a file with the value of each key in this directory. The path of "
                                + "the file is the key without PREFIX."),
                text -> UserText.path(text).toAbsolutePath(),
                path -> directory = path);
        return access.addTo(builder)
                .option(
                        named(
                                "--exec",
                                "COMMAND",
                                "Run this shell command after each change. If it fails, restore the "
                                        + "previous files, and end the rollout of the change."),
                        text -> command = text)
                .flag(
                        "--share-output",
                        "Show the last lines of a failed command in 'rumor usage' to each client that may get all "
                                + "keys of PREFIX. Default: only to admins.",
                        on -> sharesOutput = on)
                .option(timeouts)
                .option(retry)
                .option(
                        named(
                                "--spread",
                                "DURATION",
                                "Wait for a random time up to this limit before each change, for example "
                                        + "30s, so that not all hosts change at the same time."),
                        Quantity::parseTimeout,
                        time -> spread = time)
                .option(
                        named("--halt-on-failure", "N", "Do not apply a change that has failed on N other hosts."),
                        ApplyOptions::parseCount,
                        count -> maxFailures = count);
    }

    private static Integer parseCount(String text) {
        if (!text.matches("[0-9]{1,6}") || Integer.parseInt(text) < 1) {
            throw new IllegalArgumentException("must be from 1 to 999999, not '" + text + "'");
        }
        return Integer.valueOf(text);
    }

    /// Whether to apply changes.
    boolean areUsed() {
        return directory != null || command != null;
    }

    boolean sharesOutput() {
        return sharesOutput;
    }

    /// @param subject the keys or the service
    WatchReporter reporter(String subject) {
        String target = directory == null ? gateName().orElse("") : directory.toString();
        WatchReporter reporter = new WatchReporter(subject + " (" + target + ")", status::problem);
        status.setListener(reporter::reportNow);
        return reporter;
    }

    /// Empty without a command.
    Optional<String> gateName() {
        return Optional.ofNullable(command).map(CommandGate::name);
    }

    /// @param printsEvents whether the user has chosen an option that concerns the printed events
    void check(String prefix, boolean printsEvents, CommandSpec spec) {
        String problem = "";
        if (areUsed() && printsEvents) {
            problem = "--from and --json cannot be combined with --write and --exec";
        } else if (!areUsed() && (spread != null || maxFailures > 0)) {
            problem = "--spread and --halt-on-failure need --write or --exec";
        } else if (sharesOutput && command == null) {
            problem = "--share-output needs --exec";
        } else if (directory == null && access.areUsed()) {
            problem = "--mode and --owner need --write";
        } else if (maxFailures > 0 && (HostResults.KEYS.startsWith(prefix) || prefix.startsWith(HostResults.KEYS))) {
            problem = "--halt-on-failure needs a PREFIX that does not include the keys " + HostResults.KEYS;
        }
        if (!problem.isEmpty()) {
            throw new ParameterException(spec.commandLine(), problem);
        } else if (command != null) {
            ShellCommand.requireShell();
        }
    }

    /// Applies all changes until the watch ends.
    ///
    /// @param start receives the cursor of the existing files, or an empty string
    void run(String prefix, NodeOptions node, Function<String, KeyStateReader> start, Stdio stdio) {
        run(prefix, node, start, (state, failure) -> {}, stdio);
    }

    /// @param gate see [ChangeApplier#run]
    void run(
            String prefix,
            NodeOptions node,
            Function<String, KeyStateReader> start,
            BiConsumer<KeyState, Optional<Failure>> gate,
            Stdio stdio) {
        WorkGate work = new WorkGate();
        GracefulStop.atExit(work::close, stdio::printError);
        try (HostResults results = maxFailures == 0
                ? null
                : new HostResults(
                        prefix, maxFailures, node.timeout(), node::connect, ApplyOptions::sleep, stdio::printError)) {
            while (true) {
                try (KeyFiles files =
                        directory == null ? null : KeyFiles.open(directory, prefix, access, stdio::printError)) {
                    if (reader == null) {
                        reader = start.apply(files == null ? "" : files.cursor());
                    }
                    ChangeApplier applier = new ChangeApplier(
                            files == null ? new ChangeTarget.Memory() : files,
                            Optional.ofNullable(command).map(text -> command(text, prefix, node)),
                            Optional.ofNullable(results),
                            RevertedKeys.withHistory(node::connect, stdio::printError),
                            stdio);
                    if (!applier.run(reader, this::awaitTurn, retry.getValue() != null, status, work, gate)) {
                        return;
                    }
                }
                stdio.printError(directory + " has become another directory; continuing there");
            }
        } catch (CancellationException stopped) {
            // The next start undoes the change.
        } catch (IOException e) {
            throw RumorException.failed(FileWrites.message(e));
        }
    }

    private ChangeCommand command(String text, String prefix, NodeOptions node) {
        List<Duration> all = timeouts.getValue();
        Duration timeout = all == null ? null : all.get(all.size() - 1);
        return new ChangeCommand(text, prefix, node.environment(), ChangeCommand.FIRST_WARNING, timeout);
    }

    /// Applies the current state again, which restores the files. Can be called on any thread.
    void repeat() {
        if (reader != null) {
            reader.repeat();
        }
    }

    private void awaitTurn() {
        if (spread != null) {
            sleep(Duration.ofMillis(ThreadLocalRandom.current().nextLong(spread.toMillis() + 1)));
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting");
        }
    }
}
