package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.FakeKeys;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.cli.files.AccessOptions;
import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateBuilder;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.internal.Contents;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;

/// Applies states of keys with real files and a real command.
///
/// A state is a list of writes such as `a=1@1`: the key, the value and the time. `*` marks a staged value, `!` a
/// revert, and an empty value is a deletion. The command refuses the value `invalid`. It accepts `crash`, but fails
/// from then on. After `only`, a state can name the one key that the watcher may get.
abstract class WatchScenario {

    static final String PREFIX = "app/";
    private static final String COMMAND =
            "echo $(cd files; grep -rH '' * 2>/dev/null) >>runs; echo $RUMOR_CHANGED >keys;"
                    + " [ ! -e down ] && ! grep -qs invalid files/* && { ! grep -qs crash files/* || : >down; }";

    final List<Optional<String>> failures = new ArrayList<>();
    private Optional<HostResults> results = Optional.empty();
    int delays;
    final ApplyStatus status = new ApplyStatus(() -> 0);

    @TempDir
    Path home;

    Path file(String path) {
        return home.resolve("files").resolve(path);
    }

    /// The files that each run of the command has found.
    List<String> runs() throws IOException {
        return Files.readAllLines(home.resolve("runs"));
    }

    KeyFiles open() throws IOException {
        return KeyFiles.open(file(""), PREFIX, new AccessOptions(), message -> {});
    }

    /// @param restarts whether a new watcher applies each state
    void watch(boolean restarts, String... states) throws IOException {
        if (!restarts) {
            apply(List.of(states));
            return;
        }
        for (String state : states) {
            apply(List.of(state));
        }
    }

    /// Uses `--halt-on-failure 1`. The first state has failed on another host.
    void watchAfterFailureElsewhere(String reason, String... states) throws IOException {
        List<KeyState> failed = new ArrayList<>();
        send(states[0], true, new KeyStateBuilder("", conflict -> {}, failed::add));
        try (FakeDaemon daemon = FakeDaemon.start()) {
            new FakeKeys(daemon)
                    .onList(FakeKeys.value("rumor-watch/app/n2", failed.get(0).id() + " failed: " + reason));
            results = Optional.of(new HostResults(
                    PREFIX,
                    1,
                    Duration.ofSeconds(10),
                    () -> RumorClient.connect(daemon.address(), Duration.ofMinutes(5)),
                    t -> {},
                    l -> {}));
            watch(true, states);
        }
    }

    /// The watcher skips the states before a `|`.
    private void apply(List<String> steps) throws IOException {
        Semaphore applied = new Semaphore(0);
        Consumer<Consumer<KeyState>> source = publish -> {
            List<KeyState> states = new ArrayList<>();
            KeyStateBuilder builder = new KeyStateBuilder("", conflict -> {}, states::add);
            for (String step : steps) {
                for (String state : step.split(" \\| ")) {
                    send(state, states.isEmpty(), builder);
                }
                publish.accept(states.get(states.size() - 1));
                applied.acquireUninterruptibly();
            }
        };
        ChangeCommand command =
                new ChangeCommand("cd '" + home + "'; " + COMMAND, PREFIX, Map.of(), ChangeCommand.FIRST_WARNING, null);
        Stdio stdio = Stdio.of(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        try (KeyFiles files = open()) {
            new ChangeApplier(files, Optional.of(command), results, RevertedKeys.RECEIVED, stdio)
                    .run(
                            KeyStateReader.start(source),
                            () -> delays++,
                            false,
                            status,
                            new WorkGate(),
                            (state, failure) -> {
                                failures.add(failure.map(CommandGate.Failure::reason));
                                applied.release();
                            });
        }
    }

    static void send(String state, boolean isFirst, KeyStateBuilder builder) {
        String[] halves = state.split(" only ");
        builder.setReadable(List.of(PREFIX + (halves.length > 1 ? halves[1] : "")));
        for (String write : halves[0].split(" ")) {
            String[] parts = write.split("[=@*!]");
            int time = Integer.parseInt(parts[2]);
            KeyValue value = new Contents.OfKeyValue(
                            PREFIX + parts[0],
                            parts[1].isEmpty() ? null : parts[1].getBytes(UTF_8),
                            new RecordId(FakeDaemon.ORIGIN, time),
                            Instant.ofEpochSecond(time),
                            Optional.empty(),
                            false,
                            KeyAttributes.NONE
                                    .withRollout(write.endsWith("*") ? "r" : "")
                                    .withRevert(write.endsWith("!")))
                    .result();
            if (!isFirst || !value.isDeleted()) {
                builder.handle(new KeyEvent.Changed(value));
            }
        }
        builder.handle(FakeKeys.LIVE);
    }
}
