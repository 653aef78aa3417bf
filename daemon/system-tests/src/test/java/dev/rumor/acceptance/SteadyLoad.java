package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Writes lines to the standard input of one `rumor broadcast` at a constant rate.
final class SteadyLoad implements AutoCloseable {

    private static final int TICKS_PER_SECOND = 50;

    private final String origin;
    private final int linesPerTick;
    private final Program broadcast;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());
    private int lines;

    SteadyLoad(DaemonProcess daemon, int linesPerSecond) {
        origin = daemon.name();
        linesPerTick = linesPerSecond / TICKS_PER_SECOND;
        broadcast = daemon.startCommand("broadcast");
        scheduler.scheduleAtFixedRate(this::sendLines, 0, 1_000 / TICKS_PER_SECOND, TimeUnit.MILLISECONDS);
    }

    private void sendLines() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < linesPerTick; i++) {
            text.append(line(lines++)).append('\n');
        }
        try {
            OutputStream input = broadcast.input();
            input.write(text.toString().getBytes(UTF_8));
            input.flush();
        } catch (IOException e) {
            // The command has ended with its daemon. The exception stops the executor.
            throw new UncheckedIOException(e);
        }
    }

    private String line(int number) {
        return origin + " line " + number + " " + "x".repeat(300);
    }

    /// Stops the load and waits until the command has printed all acknowledgements and ended.
    int exitCode() {
        scheduler.shutdownNow();
        try {
            scheduler.awaitTermination(10, TimeUnit.SECONDS);
            broadcast.input().close();
        } catch (IOException e) {
            // The command has ended with its daemon. Its exit code reports the error.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return broadcast.exitCode();
    }

    boolean hasAcknowledgedRecords() {
        return !broadcast.outputLines().isEmpty();
    }

    List<String> errorLines() {
        return broadcast.errorLines();
    }

    /// Adds the acknowledged records.
    void addTo(Records records) {
        List<String> ids = broadcast.outputLines();
        for (int i = 0; i < ids.size(); i++) {
            records.add(ids.get(i), line(i));
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        broadcast.close();
    }
}
