package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A client command that runs on a thread of the test.
final class RunningCommand implements AutoCloseable {

    record Result(int code, String out, String err) {}

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final Thread thread;

    RunningCommand(Rumor node, byte[] input, String... arguments) {
        this(node, new ByteArrayInputStream(input), arguments);
    }

    RunningCommand(Rumor node, InputStream input, String... arguments) {
        Stdio stdio = Stdio.of(input, out, err);
        String[] all = Stream.concat(Stream.of(arguments), Stream.of("--timeout=2m", "--node=" + node.address()))
                .toArray(String[]::new);
        thread = Thread.ofPlatform()
                .daemon()
                .start(() -> code.complete(
                        RumorCommand.commandLine(stdio, Map.of(), all).execute(all)));
    }

    /// @param words are separated by spaces
    /// @param more can contain spaces
    static RunningCommand start(Rumor node, String words, String... more) {
        return new RunningCommand(
                node,
                new byte[0],
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    static Result run(Rumor node, String words, String... more) {
        return start(node, words, more).result();
    }

    Result result() {
        return new Result(code.join(), out(), err.toString(UTF_8));
    }

    String out() {
        return out.toString(UTF_8);
    }

    void awaitOut(String text) {
        await().untilAsserted(() -> assertThat(out()).contains(text));
    }

    void awaitErr(String text) {
        await().untilAsserted(() -> assertThat(err.toString(UTF_8)).contains(text));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
