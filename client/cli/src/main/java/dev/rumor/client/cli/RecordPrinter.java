package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.cli.common.Stdio;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/// Prints the events of `tail`, and acknowledges each one after standard output has taken its whole line.
@NullMarked
final class RecordPrinter {

    private static final long STOP_SECONDS = 1;

    private final ReaderOptions reader;
    private final Stdio stdio;

    /// The events whose lines are in the buffer. They leave in one atomic write.
    private final List<ReadEvent> buffered = new ArrayList<>();

    /// Is held while events are taken from the consumer, and not yet acknowledged.
    private final Lock printing = new ReentrantLock();

    private long records;
    private volatile boolean isStopped;
    private volatile boolean isInLongLine;

    RecordPrinter(ReaderOptions reader, Stdio stdio) {
        this.reader = reader;
        this.stdio = stdio;
    }

    /// Prints until the limit, until the consumer is closed, or until [#stop].
    void run(RecordConsumer consumer) {
        while (wantsMore() && consumer.hasNext()) {
            printing.lock();
            try {
                while (wantsMore() && consumer.isReady()) {
                    print(reader.allowsSuffixes() ? consumer.nextWithSuffix() : consumer.next(), consumer);
                }
                flush(consumer);
            } finally {
                printing.unlock();
            }
        }
    }

    private boolean wantsMore() {
        return !isStopped && (reader.limit() == 0 || records < reader.limit());
    }

    private void print(ReadEvent event, RecordConsumer consumer) {
        if (event instanceof ReadEvent.Gap && !reader.printsJson()) {
            flush(consumer);
            reader.print(event, stdio);
            consumer.acknowledge(event);
            return;
        }
        byte[] line = reader.line(event).getBytes(UTF_8);
        if (!stdio.out().hasRoomFor(line)) {
            flush(consumer);
        }
        isInLongLine = !stdio.out().hasRoomFor(line);
        stdio.out().printLine(line);
        buffered.add(event);
        records += event instanceof ReadEvent.Received ? 1 : 0;
        if (isInLongLine) {
            flush(consumer);
            isInLongLine = false;
        }
    }

    private void flush(RecordConsumer consumer) {
        stdio.out().flush();
        buffered.forEach(consumer::acknowledge);
        buffered.clear();
    }

    /// Waits briefly for the buffered lines. Any thread can call this.
    void stop() throws InterruptedException {
        isStopped = true;
        if (printing.tryLock(STOP_SECONDS, TimeUnit.SECONDS)) {
            printing.unlock();
        }
    }

    /// Whether standard output can have only a part of the last line.
    boolean isInLongLine() {
        return isInLongLine;
    }
}
