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
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.Acknowledger;
import dev.rumor.client.consumers.ClientProcess;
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
final class EmbeddedConsumer implements RecordConsumer {

    private record Link(ConsumerStream stream, Acknowledger acknowledger) {}

    private final EmbeddedSession session;
    private final ConsumerOptions options;
    private final ClientProcess process;
    private final ContactChanges contact = new ContactChanges();
    private final CursorTracker position = new CursorTracker("");
    private volatile Link link;
    private CompletableFuture<RecordBatch> nextBatch;
    private Iterator<ReadEvent> events = Collections.emptyIterator();
    private volatile boolean isClosed;

    EmbeddedConsumer(EmbeddedSession session, ConsumerOptions options) {
        this.session = session;
        this.options = options;
        this.process = ClientProcess.create("", options.isTemporary());
        this.link = open(false);
        this.nextBatch = request(link.stream);
    }

    private Link open(boolean resumes) {
        long number = ThreadLocalRandom.current().nextLong() | 1;
        ConsumerStream stream =
                Rumor.await(session.consumers().open(options, new ConsumerConnection(process, number, resumes)));
        long owner = process.isTemporary() ? process.id() : 0;
        Acknowledger.Sender sender = (batch, awaitsSave) ->
                session.consumers().acknowledge(options.name(), owner, number, batch, awaitsSave);
        return new Link(stream, new Acknowledger(sender, Runnable::run, stream::close));
    }

    private static CompletableFuture<RecordBatch> request(ConsumerStream stream) {
        CompletableFuture<RecordBatch> batch = new CompletableFuture<>();
        stream.next(batch::complete);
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
            nextBatch = request(link.stream);
            position.update(batch.startCursor());
            events = batch.steps().iterator();
            contact.update(session.outOfContact());
        } else if (link.acknowledger.failure() == null) {
            ended(link.stream.endReason());
        }
    }

    private void ended(NodeException reason) {
        events = Collections.emptyIterator();
        if (isClosed || reason.code() == ErrorCode.STOPPED) {
            isClosed = true;
        } else if (reason.code() == ErrorCode.CONDITION_FAILED) {
            throw Rumor.translate(reason);
        } else {
            link = open(true);
            nextBatch = request(link.stream);
            if (isClosed) {
                link.stream.close();
            }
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
        flush();
        isClosed = true;
        link.stream.close();
    }
}
