package dev.rumor.node;

import dev.rumor.api.Batches;
import dev.rumor.api.Callbacks;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.RecordViews;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordRange;
import dev.rumor.client.RecordView;
import dev.rumor.client.wire.ContactChanges;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Calls a listener for each event: each record that the node receives, or each change of a key or a service.
/// There is one call at a time, on a virtual thread, so the listener may block.
///
/// Records that the listener has not received yet remain in the log of the node. If the log is almost full, the
/// node deletes them, and the listener receives a gap. Of the changes of a key, a slow listener receives only the
/// newest one.
///
/// If the listener throws an exception, the subscription ends, and the exception goes to the uncaught exception
/// handler.
public final class ListenerSubscription implements AutoCloseable {

    /// Requests the next batch: a task that passes it to the listener, and whether it is the last one.
    private interface Source {
        void next(BiConsumer<Runnable, Boolean> callback);
    }

    private record Batch(Runnable deliver, Runnable requestNext) {}

    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();

    /// The number of batches that the listener has not handled completely: at most two.
    private final AtomicInteger unfinished = new AtomicInteger();

    private final Runnable closeReader;
    private final Executor callbacks;
    private volatile boolean closed;
    private EmbeddedSession session;

    private ListenerSubscription(Runnable closeReader, Executor callbacks) {
        this.callbacks = callbacks;
        this.closeReader = closeReader;
    }

    static ListenerSubscription ofRecords(
            Batches<RecordBatch> reader, Executor callbacks, Consumer<ReadEvent> listener) {
        ListenerSubscription subscription = new ListenerSubscription(reader::close, callbacks);
        subscription.follow(reader, batch -> batch.events().forEach(subscription.untilClosed(listener)));
        return subscription;
    }

    /// Computes no cursors, which cost more than the records.
    static ListenerSubscription ofViews(
            Batches<RecordBatch> reader,
            Executor callbacks,
            Consumer<RecordView> listener,
            Consumer<RecordRange> gaps) {
        ListenerSubscription subscription = new ListenerSubscription(reader::close, callbacks);
        subscription.follow(reader, batch -> {
            RecordViews.of(batch).forEachView(subscription.untilClosed(listener));
            batch.gap().ifPresent(gaps);
        });
        return subscription;
    }

    static ListenerSubscription ofKeys(Batches<KeyBatch> watcher, Executor callbacks, Consumer<KeyEvent> listener) {
        ListenerSubscription subscription = new ListenerSubscription(watcher::close, callbacks);
        subscription.requestBatch(callback -> watcher.next(batch ->
                callback.accept(() -> batch.events().forEach(subscription.untilClosed(listener)), batch.isLast())));
        return subscription;
    }

    static ListenerSubscription ofService(ServiceFollower watch, Executor callbacks) {
        ListenerSubscription subscription = new ListenerSubscription(watch::close, callbacks);
        subscription.received(new Batch(watch, () -> {}));
        return subscription;
    }

    private void follow(Batches<RecordBatch> log, Consumer<RecordBatch> listener) {
        requestBatch(callback -> log.next(batch -> callback.accept(() -> listener.accept(batch), batch.isLast())));
    }

    private <E> Consumer<E> untilClosed(Consumer<E> listener) {
        return event -> {
            if (!closed) {
                listener.accept(event);
            }
        };
    }

    private void requestBatch(Source source) {
        source.next((deliver, isLast) -> received(new Batch(deliver, () -> {
            if (!closed && !isLast) {
                requestBatch(source);
            }
        })));
    }

    /// Requests the next batch before the listener has handled this one. A listener that is fast enough
    /// therefore never has to wake the event loop.
    private void received(Batch batch) {
        batches.add(batch);
        if (unfinished.getAndIncrement() == 0) {
            callbacks.execute(this::deliverBatches);
            batch.requestNext.run();
        }
    }

    private void deliverBatches() {
        deliver(batches.remove());
        while (unfinished.decrementAndGet() > 0) {
            Batch next = batches.remove();
            next.requestNext.run();
            deliver(next);
        }
    }

    private void deliver(Batch batch) {
        try {
            batch.deliver.run();
        } catch (RuntimeException | Error thrown) {
            close();
            throw thrown;
        }
    }

    ListenerSubscription of(EmbeddedSession owner) {
        session = owner;
        return this;
    }

    /// Calls the listener when the node has no connection to another member, with the time since its last one, and with
    /// an empty value when it has one again. The calls occur on another virtual thread, within about a second.
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        ContactChanges contact = new ContactChanges();
        contact.setListener(Objects.requireNonNull(listener, "listener"));
        checkContact(contact);
    }

    private void checkContact(ContactChanges contact) {
        Executor later = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Callbacks::startThread);
        later.execute(() -> {
            if (!closed && !session.isStopped()) {
                contact.update(session.outOfContact());
                checkContact(contact);
            }
        });
    }

    public boolean isClosed() {
        return closed;
    }

    /// Ends the subscription. Does not wait for a running call of the listener.
    @Override
    public void close() {
        closed = true;
        closeReader.run();
    }
}
