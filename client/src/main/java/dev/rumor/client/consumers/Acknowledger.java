package dev.rumor.client.consumers;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.wire.CursorTracker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Checks the order of the acknowledgements of one connection, and sends them in batches. One request is unanswered at
/// a time. Any thread can use it.
@NullMarked
public final class Acknowledger {

    public interface Sender {

        /// The result is whether the position is on the disk.
        CompletableFuture<Boolean> send(List<ConsumerAck> batch, boolean awaitsSave);
    }

    /// Consecutive records with the same outcome.
    private static final class Unsent {

        private final RecordId first;
        private final Outcome outcome;
        private long last;

        Unsent(RecordId first, long last, Outcome outcome) {
            this.first = first;
            this.last = last;
            this.outcome = outcome;
        }

        boolean isContinuedBy(RecordId id, Outcome next) {
            return last + 1 == id.number()
                    && (outcome == next || outcome.equals(next))
                    && first.origin().equals(id.origin());
        }

        ConsumerAck toAck() {
            return new ConsumerAck(new RecordRange(first, last), outcome);
        }
    }

    /// A single acknowledgement leaves at once. Without this pause, those of a flood would cost as much as the records.
    private static final long PAUSE_MILLIS = 2;

    private static final Duration CLOSE_TIME = Duration.ofSeconds(2);

    private final Sender sender;
    private final Executor afterPause;
    private final Runnable interrupt;
    /// The first id of each event. Another connection delivers an equal id as another object.
    private final Deque<RecordId> unacknowledged = new ArrayDeque<>();
    private final Deque<Unsent> unsent = new ArrayDeque<>();

    /// Null unless a thread waits for the unsent acknowledgements.
    private @Nullable CompletableFuture<Boolean> flush;

    private boolean isSending;
    private volatile @Nullable Throwable failure;

    /// @param executor runs the sender
    /// @param interrupt ends the wait for the next event after a [#failure]
    public Acknowledger(Sender sender, Executor executor, Runnable interrupt) {
        this.sender = sender;
        this.afterPause = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor);
        this.interrupt = interrupt;
    }

    /// Call this before the application gets the event.
    public synchronized ReadEvent delivered(ReadEvent event) {
        unacknowledged.add(records(event).first());
        return event;
    }

    /// The records that an acknowledgement of this event covers.
    public static RecordRange records(ReadEvent event) {
        return event instanceof ReadEvent.Received received
                ? new RecordRange(
                        received.record().id(),
                        received.record().id().number(),
                        received.record().originKey())
                : ((ReadEvent.Gap) event).records();
    }

    /// Ignores an event that is acknowledged already, or that an earlier connection has delivered.
    public void acknowledge(ReadEvent event, Outcome outcome) {
        RecordRange records = records(Objects.requireNonNull(event, "event"));
        if (add(records.first(), records.last(), Objects.requireNonNull(outcome, "outcome"))) {
            sendNext();
        }
    }

    /// Returns whether the caller has to start sending.
    private synchronized boolean add(RecordId id, long last, Outcome outcome) {
        RecordId expected = unacknowledged.peek();
        if (id != expected) {
            if (unacknowledged.stream().anyMatch(each -> each == id)) {
                throw new IllegalStateException("acknowledge " + expected + " before " + id);
            }
            return false;
        }
        if (outcome.kind() != Outcome.Kind.RETRYING) {
            unacknowledged.remove();
        }
        Unsent previous = unsent.peekLast();
        if (previous != null && previous.isContinuedBy(id, outcome)) {
            previous.last = last;
        } else {
            unsent.add(new Unsent(id, last, outcome));
        }
        return startSending();
    }

    private boolean startSending() {
        boolean starts = !isSending;
        isSending = true;
        return starts;
    }

    /// See [RecordConsumer#flush].
    public boolean flush() {
        CompletableFuture<Boolean> result;
        boolean starts;
        synchronized (this) {
            if (failure != null) {
                return false;
            }
            result = flush == null ? new CompletableFuture<>() : flush;
            flush = result;
            starts = startSending();
        }
        if (starts) {
            sendNext();
        }
        return result.join();
    }

    /// Like [#flush], but does not keep a closing program waiting for a node that hangs.
    public void flushBriefly() {
        DaemonThreads.tryFor(CLOSE_TIME, "rumor-flush", this::flush);
    }

    private void sendNext() {
        List<ConsumerAck> batch = new ArrayList<>();
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            if (unsent.isEmpty() && flush == null) {
                isSending = false;
                return;
            }
            while (!unsent.isEmpty() && batch.size() < ConsumerAck.MAX_PER_REQUEST) {
                batch.add(unsent.remove().toAck());
            }
            waiting = unsent.isEmpty() ? flush : null;
            flush = unsent.isEmpty() ? null : flush;
        }
        sender.send(batch, waiting != null).whenComplete((isSaved, problem) -> {
            if (problem == null) {
                afterPause.execute(this::sendNext);
            } else {
                fail(problem);
            }
            if (waiting != null) {
                waiting.complete(problem == null && isSaved);
            }
        });
    }

    /// Nothing is sent afterwards, because the node would refuse acknowledgements that follow a lost one.
    private void fail(Throwable problem) {
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            failure =
                    problem instanceof CompletionException && problem.getCause() != null ? problem.getCause() : problem;
            waiting = flush;
        }
        if (waiting != null) {
            waiting.complete(false);
        }
        interrupt.run();
    }

    /// Null while all requests have succeeded.
    public @Nullable Throwable failure() {
        return failure;
    }

    /// Returns the cursor before the unacknowledged events.
    ///
    /// @param cursor the cursor after all delivered events
    public synchronized String rewind(String cursor) {
        CursorTracker position = new CursorTracker(cursor);
        unacknowledged
                .descendingIterator()
                .forEachRemaining(
                        each -> position.update(CursorTracker.STEP + new RecordId(each.origin(), each.number() - 1)));
        return position.cursor();
    }
}
