package dev.rumor.trial.fleet;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Writes single keys on one daemon, and measures how long they take.
@NullMarked
final class Writes implements AutoCloseable {

    /// The receipts of the last write must not delay the next one.
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final String prefix = "timed/" + COUNT.incrementAndGet() + "/";
    private final RumorClient client;
    private final List<KeyWatch> watches = new ArrayList<>();
    private int keys;

    /// @param readers the daemons at which [#nanosUntilVisible] waits
    Writes(Daemon writer, List<Daemon> readers) {
        client = writer.connect();
        for (Daemon each : readers) {
            try (RumorClient reader = each.connect()) {
                watches.add(reader.watch(prefix, ""));
            }
        }
    }

    /// The time until a watcher on each reader has the value.
    long nanosUntilVisible() throws IOException, InterruptedException {
        Thread.sleep(PAUSE);
        String key = prefix + ++keys;
        CompletableFuture<?> timeout = CompletableFuture.runAsync(
                () -> watches.forEach(KeyWatch::close),
                CompletableFuture.delayedExecutor(Timing.LIMIT.toSeconds(), TimeUnit.SECONDS));
        try {
            long start = System.nanoTime();
            client.set(key, new byte[1]);
            for (KeyWatch watch : watches) {
                awaitKey(watch, key);
            }
            return System.nanoTime() - start;
        } finally {
            timeout.cancel(false);
        }
    }

    private static void awaitKey(KeyWatch watch, String key) throws IOException {
        while (watch.hasNext()) {
            if (watch.next() instanceof KeyEvent.Changed(var value)
                    && value.key().equals(key)) {
                return;
            }
        }
        throw new IOException("a write has not arrived after " + Timing.LIMIT.toSeconds() + " s");
    }

    /// The time until the writer knows that enough members have stored the value.
    long nanosUntilConfirmed(Wait wait, byte[] value) throws IOException, InterruptedException {
        Thread.sleep(PAUSE);
        long start = System.nanoTime();
        Acknowledgement result = client.write(List.of(KeyChange.set(prefix + ++keys, value)), wait);
        if (!result.reached()) {
            throw new IOException("a write is not confirmed; it is missing at " + result.missing());
        }
        return System.nanoTime() - start;
    }

    long nanosUntilConfirmed(Wait wait) throws IOException, InterruptedException {
        return nanosUntilConfirmed(wait, new byte[1]);
    }

    @Override
    public void close() {
        watches.forEach(KeyWatch::close);
        client.close();
    }
}
