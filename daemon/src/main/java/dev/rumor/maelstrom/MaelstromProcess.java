package dev.rumor.maelstrom;

import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Runs a node on standard input and output. One thread drives the node, and another one reads lines.
public final class MaelstromProcess {

    private final long startedAt = System.nanoTime();
    private final OutputStream out;
    private final MaelstromHost host;

    private MaelstromProcess(
            MaelstromHost.Options options,
            Function<Settings, ProtocolNode> nodeFactory,
            OutputStream out,
            Consumer<String> log) {
        this.out = out;
        this.host = new MaelstromHost(options, System.currentTimeMillis(), nodeFactory, this::writeLine, log);
    }

    /// Returns at the end of the input.
    ///
    /// @param out is flushed after each line
    /// @throws IOException if a line cannot be written
    /// @throws dev.rumor.client.RumorException if the node stops because of an error
    public static void run(
            MaelstromHost.Options options,
            RandomGenerator random,
            InputStream in,
            OutputStream out,
            Consumer<String> log)
            throws IOException, InterruptedException {
        run(options, settings -> new ProtocolNode(settings, random), in, out, log);
    }

    static void run(
            MaelstromHost.Options options,
            Function<Settings, ProtocolNode> nodeFactory,
            InputStream in,
            OutputStream out,
            Consumer<String> log)
            throws IOException, InterruptedException {
        LineQueue lines = new LineQueue(in, log);
        WarmUp.run(options);
        try {
            new MaelstromProcess(options, nodeFactory, out, log).processLines(lines);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private void processLines(LineQueue lines) throws InterruptedException {
        InputDelays delays = new InputDelays(host);
        while (!lines.hasEnded()) {
            LineQueue.Line line = lines.poll(delays.nextTurn() - now(), TimeUnit.NANOSECONDS);
            if (line == null) {
                delays.idle(now());
            } else {
                // The warm-up does not count as a delay, because Maelstrom's clients start after it.
                delays.receive(line.text(), Math.max(0, line.nanos() - startedAt), now());
            }
        }
        host.stop(now());
    }

    private void writeLine(String line) {
        try {
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private long now() {
        return System.nanoTime() - startedAt;
    }
}
