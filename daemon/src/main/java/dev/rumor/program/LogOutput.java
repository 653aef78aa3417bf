package dev.rumor.program;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import dev.rumor.storage.keys.KeyStorage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Writes log lines on a thread of its own, because the output can be a file on a disk that hangs.
///
/// Unlike with Logback's `AsyncAppender`, the caller waits for its line while the output works. A crash then loses no
/// line, and the lines keep their order with other output.
@NullMarked
final class LogOutput extends UnsynchronizedAppenderBase<ILoggingEvent> {

    static final int MAX_QUEUED_BYTES = 1 << 20;
    private static final long MAX_WAIT_MILLIS = 200;

    private final Encoder<ILoggingEvent> encoder;
    private final Consumer<byte[]> output;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("rumor-output").factory());
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();

    /// Whether a line has taken too long, and the queue has not been empty since.
    private volatile boolean isStalled;

    LogOutput(Encoder<ILoggingEvent> encoder, Consumer<byte[]> output) {
        this.encoder = encoder;
        this.output = output;
    }

    @Override
    protected void append(ILoggingEvent event) {
        byte[] line = encoder.encode(event);
        if (event.getThreadName().equals(KeyStorage.THREAD_NAME)) {
            output.accept(line); // this thread may wait for a disk, and its log of the changes must be complete
        } else if (queuedBytes.get() > MAX_QUEUED_BYTES) {
            dropped.incrementAndGet();
        } else {
            if (queuedBytes.getAndAdd(line.length) == 0) {
                isStalled = false;
            }
            Future<?> written = thread.submit(() -> write(line));
            if (!isStalled) {
                await(written);
            }
        }
    }

    private void await(Future<?> written) {
        try {
            written.get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            isStalled = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(byte[] line) {
        output.accept(line);
        if (queuedBytes.addAndGet(-line.length) == 0 && dropped.get() > 0) {
            String text = "dropped " + dropped.getAndSet(0) + " log lines, because the output was blocked";
            output.accept(encoder.encode(new LoggingEvent(
                    "", ((LoggerContext) getContext()).getLogger("rumor"), Level.WARN, text, null, null)));
        }
    }

    @Override
    public void stop() {
        super.stop();
        thread.shutdown();
    }
}
