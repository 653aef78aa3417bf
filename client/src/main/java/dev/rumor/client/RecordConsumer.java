package dev.rumor.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A reader with a name, which its daemon remembers. It continues after its last acknowledged record, so it returns
/// each record at least once, or a gap. The records of one origin keep their order.
///
/// ```java
/// try (RecordConsumer purge = client.consume(ConsumerOptions.of("purge", "cache.*"))) {
///     while (purge.hasNext()) {
///         ReadEvent event = purge.next();
///         if (event instanceof ReadEvent.Received received) {
///             cache.remove(received.record().text().orElse(""));
///         } else {
///             cache.clear(); // a gap
///         }
///         purge.acknowledge(event);
///     }
/// }
/// ```
///
/// Read on one thread. Any thread can acknowledge, flush and close. The daemon pauses while 65,536 records are not
/// acknowledged.
@NullMarked
public interface RecordConsumer extends Iterator<ReadEvent>, AutoCloseable {

    /// Waits for the next event, and returns false when this object was closed. After a lost connection, it waits for
    /// the daemon, and repeats the events whose acknowledgement has not arrived there. If the daemon does not have
    /// the consumer any more by then, this object creates it again at its own position.
    ///
    /// @throws RumorException with [ErrorCode#CONDITION_FAILED] if a newer connection has taken over, or if the
    ///     consumer was removed
    @Override
    boolean hasNext();

    /// See [Subscription#nextWithSuffix].
    ReadEvent nextWithSuffix();

    /// Whether [#next] returns without waiting.
    boolean isReady();

    /// Reports that the record is handled, or that the program has dealt with the gap.
    default void acknowledge(ReadEvent event) {
        acknowledge(event, Outcome.HANDLED);
    }

    /// Does not wait: the daemon gets the acknowledgements in batches. Pass the object that [#next] has returned.
    ///
    /// @throws IllegalStateException if an earlier event is not acknowledged
    void acknowledge(ReadEvent event, Outcome outcome);

    /// Waits for the daemon, and returns whether it has saved all acknowledgements of the current connection.
    boolean flush();

    /// Returns false when the connection is known to be lost. Stop repeating the current event then, and call
    /// [#hasNext].
    ///
    /// @throws RumorException as [#hasNext], if the consumer is known to be taken over or removed
    boolean isConnected();

    /// See [Subscription#onContactChange].
    void onContactChange(Consumer<Optional<Duration>> listener);

    /// Flushes for at most two seconds, and disconnects. The daemon keeps a durable consumer, and its new records. A
    /// temporary one ends.
    @Override
    void close();
}
