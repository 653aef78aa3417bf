package dev.rumor.node;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RumorException;
import dev.rumor.client.caches.CacheNode;
import dev.rumor.client.consumers.Acknowledger;
import dev.rumor.client.consumers.CallbackConsumer;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.wire.ContactChanges;
import dev.rumor.client.wire.CursorTracker;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A consumer of the application that contains the node. The node prepares one batch while the application handles the
/// previous one.
@NullMarked
final class EmbeddedConsumer implements CallbackConsumer.RecordSource, CacheNode.Link {

    private record Link(ConsumerStream stream, Acknowledger acknowledger, StreamLease lease) {

        void close() {
            lease.end();
            stream.close();
        }
    }

    private final EmbeddedSession session;
    private final ConsumerOptions options;
    private final ClientProcess process;
    private final Runnable afterClose;
    private final ContactChanges contact = new ContactChanges();
    private final CursorTracker position = new CursorTracker("");
    private volatile Link link;
    private CompletableFuture<RecordBatch> nextBatch;
    private Iterator<ReadEvent> events = Collections.emptyIterator();
    private volatile boolean isClosed;
    private boolean reopens = true;

    EmbeddedConsumer(EmbeddedSession session, ConsumerOptions options, ClientProcess process, Runnable afterClose) {
        this.session = session;
        this.options = options;
        this.process = process;
        this.afterClose = afterClose;
        this.link = open(false);
        this.nextBatch = request(link);
    }

    private Link open(boolean resumes) {
        long number = ThreadLocalRandom.current().nextLong() | 1;
        ConsumerStream stream =
                Rumor.await(session.consumers().open(options, new ConsumerConnection(process, number, resumes)));
        long owner = process.isTemporary() ? process.id() : 0;
        Acknowledger.Sender sender = (batch, awaitsSave) ->
                session.consumers().acknowledge(options.name(), owner, number, batch, awaitsSave);
        StreamLease lease = new StreamLease();
        if (process.lease() != ClientProcess.Lease.NONE) {
            lease.keepRenewing(millis -> EmbeddedPrograms.renew(session, process, lease, millis));
        }
        return new Link(stream, new Acknowledger(sender, Runnable::run, stream::close), lease);
    }

    private static CompletableFuture<RecordBatch> request(Link source) {
        CompletableFuture<RecordBatch> batch = new CompletableFuture<>();
        source.stream.next(next -> {
            if (next.isLast()) {
                source.lease.end();
            }
            batch.complete(next);
        });
        return batch;
    }

    @Override
    public boolean hasNext() {
        while (!isClosed && !isReady()) {
            Throwable failure = link.acknowledger.failure();
            if (failure == null) {
                receive(awaitBatch());
            } else {
                ended(NodeException.of(failure));
            }
        }
        return !isClosed;
    }

    private RecordBatch awaitBatch() {
        try {
            return nextBatch.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for a record");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void receive(RecordBatch batch) {
        if (!batch.isLast()) {
            nextBatch = request(link);
            position.update(batch.startCursor());
            events = batch.steps().iterator();
            contact.update(session.outOfContact());
        } else if (link.acknowledger.failure() == null) {
            ended(link.stream.endReason());
        }
    }

    private void ended(NodeException reason) {
        link.lease.end();
        events = Collections.emptyIterator();
        if (isClosed || reason.code() == ErrorCode.STOPPED) {
            isClosed = true;
        } else if (reason.code() == ErrorCode.CONDITION_FAILED || !reopens) {
            throw Rumor.translate(reason);
        } else {
            link = open(true);
            nextBatch = request(link);
            if (isClosed) {
                link.close();
            }
        }
    }

    @Override
    public void forEach(Consumer<ReadEvent> handler) {
        reopens = false;
        while (hasNext()) {
            ReadEvent event = nextWithSuffix();
            handler.accept(event);
            acknowledge(event);
        }
    }

    @Override
    public ReadEvent next() {
        return next(false);
    }

    @Override
    public ReadEvent nextWithSuffix() {
        return next(true);
    }

    private ReadEvent next(boolean allowsSuffix) {
        if (!events.hasNext() && !hasNext()) {
            throw new NoSuchElementException();
        }
        return link.acknowledger.delivered(ReadEvents.pass(position, events.next(), allowsSuffix));
    }

    @Override
    public boolean isReady() {
        return !isClosed && link.acknowledger.failure() == null && events.hasNext();
    }

    @Override
    public boolean isConnected() {
        Throwable failure = link.acknowledger.failure();
        if (failure instanceof NodeException known && known.code() == ErrorCode.CONDITION_FAILED) {
            throw Rumor.translate(known);
        }
        return failure == null && !isClosed;
    }

    @Override
    public StreamLease lease() {
        return link.lease;
    }

    @Override
    public void acknowledge(ReadEvent event, Outcome outcome) {
        link.acknowledger.acknowledge(event, outcome);
    }

    @Override
    public boolean flush() {
        return link.acknowledger.flush();
    }

    @Override
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        contact.setListener(Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void close() {
        link.acknowledger.flushBriefly();
        isClosed = true;
        link.close();
        afterClose.run();
    }
}
