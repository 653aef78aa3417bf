package dev.rumor.maelstrom;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Reads lines on a thread of its own, so that the caller can wait for a line with a timeout.
final class LineQueue {

    /// @param nanos the time when the line was read, by [System#nanoTime]
    record Line(String text, long nanos) {}

    static final int MAX_LINE_BYTES = 16 << 20;

    /// The time of a line shows its delay only if the reader did not wait for room. So the queue takes the lines of
    /// several seconds.
    static final int MAX_QUEUED_LINES = 1024;

    private static final int MAX_QUEUED_CHARS = 2 * MAX_LINE_BYTES;
    private static final int CHUNK_BYTES = 1 << 16;

    private final InputStream in;
    private final Consumer<String> log;

    /// An empty element marks the end of the input.
    private final BlockingQueue<Optional<Line>> queue = new LinkedBlockingQueue<>();

    private final Semaphore room = new Semaphore(MAX_QUEUED_CHARS);

    private boolean ended;

    /// @param log receives messages on the reader thread
    LineQueue(InputStream in, Consumer<String> log) {
        this.in = in;
        this.log = log;
        Thread.ofPlatform().daemon().name("rumor-input").start(this::read);
    }

    /// Whether the input has ended. The result is valid after [#poll] has returned null.
    boolean hasEnded() {
        return ended;
    }

    /// Returns null on timeout and at the end of the input.
    Line poll(long timeout, TimeUnit unit) throws InterruptedException {
        Optional<Line> next = queue.poll(timeout, unit);
        ended = next != null && next.isEmpty();
        if (next == null || ended) {
            return null;
        }
        room.release(cost(next.get().text()));
        return next.get();
    }

    private static int cost(String text) {
        return Math.max(text.length(), MAX_QUEUED_CHARS / MAX_QUEUED_LINES);
    }

    private void read() {
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                split(chunk, length, line);
            }
            if (line.size() > 0) {
                endLine(line);
            }
        } catch (IOException failed) {
            log.accept("cannot read standard input: " + failed.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        queue.add(Optional.empty());
    }

    private void split(byte[] chunk, int length, ByteArrayOutputStream line) throws InterruptedException {
        int from = 0;
        for (int k = 0; k < length; k++) {
            if (chunk[k] == '\n') {
                append(line, chunk, from, k);
                endLine(line);
                from = k + 1;
            }
        }
        append(line, chunk, from, length);
    }

    /// Discards the rest of a line that is too long. The line then exceeds the limit by up to one chunk, so that
    /// [#endLine] can ignore it.
    private static void append(ByteArrayOutputStream line, byte[] chunk, int from, int to) {
        if (line.size() <= MAX_LINE_BYTES) {
            line.write(chunk, from, to - from);
        }
    }

    private void endLine(ByteArrayOutputStream line) throws InterruptedException {
        if (line.size() <= MAX_LINE_BYTES) {
            String text = line.toString(StandardCharsets.UTF_8);
            room.acquire(cost(text));
            queue.add(Optional.of(new Line(text, System.nanoTime())));
        } else {
            log.accept("ignored a line that is longer than " + MAX_LINE_BYTES + " bytes");
        }
        line.reset();
    }
}
