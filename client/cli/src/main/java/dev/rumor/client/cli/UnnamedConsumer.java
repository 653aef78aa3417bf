package dev.rumor.client.cli;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.Subscription;
import dev.rumor.client.wire.CursorTracker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A subscription whose position advances only with acknowledgements. The daemon does not know that position, so it is
/// useful only as a [#cursor].
@NullMarked
final class UnnamedConsumer implements RecordConsumer {

    private final Subscription subscription;
    private final CursorTracker position;
    private long unacknowledged;

    UnnamedConsumer(Subscription subscription) {
        this.subscription = subscription;
        this.position = new CursorTracker(subscription.cursor());
    }

    @Override
    public boolean hasNext() {
        boolean hasNext = subscription.hasNext();
        if (!hasNext) {
            passOtherTopics();
        }
        return hasNext;
    }

    private synchronized void passOtherTopics() {
        if (unacknowledged == 0) {
            position.update(subscription.cursor());
        }
    }

    @Override
    public ReadEvent next() {
        return count(subscription.next());
    }

    @Override
    public ReadEvent nextWithSuffix() {
        return count(subscription.nextWithSuffix());
    }

    private synchronized ReadEvent count(ReadEvent event) {
        unacknowledged++;
        return event;
    }

    @Override
    public boolean isReady() {
        return subscription.isReady();
    }

    @Override
    public synchronized void acknowledge(ReadEvent event, Outcome outcome) {
        if (outcome.kind() != Outcome.Kind.RETRYING) {
            position.update(event.cursor());
            unacknowledged--;
        }
    }

    /// The position after the acknowledged events.
    synchronized String cursor() {
        return position.cursor();
    }

    /// A subscription repeats no event after a lost connection.
    @Override
    public boolean flush() {
        return true;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        subscription.onContactChange(listener);
    }

    @Override
    public void close() {
        subscription.close();
    }
}
