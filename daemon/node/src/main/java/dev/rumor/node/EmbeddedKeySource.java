package dev.rumor.node;

import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NamedWatch;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.consumers.ValueWatch;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// The keys of the node for a watch with a name of the application that contains it.
@NullMarked
final class EmbeddedKeySource implements ValueWatch.KeySource {

    private record Link(NamedWatch watch, StreamLease lease) {}

    private static final long REOPEN_NANOS = 100_000_000;

    private final EmbeddedSession session;
    private final String prefix;
    private final String name;
    private final List<String> declared;
    private final ClientProcess process;
    private volatile Link link;
    private Iterator<KeyEvent> events = Collections.emptyIterator();
    private volatile boolean hasEnded;

    EmbeddedKeySource(
            EmbeddedSession session, String prefix, String name, List<String> declared, ClientProcess process) {
        this.session = session;
        this.prefix = prefix;
        this.name = name;
        this.declared = declared;
        this.process = process;
        this.link = open(false);
    }

    private Link open(boolean resumes) {
        NamedWatch watch = Rumor.await(session.jobs().watch(name, prefix, declared, process, resumes));
        StreamLease lease = new StreamLease();
        lease.keepRenewing(millis -> {
            watch.signal();
            EmbeddedPrograms.renew(session, process, lease, millis);
        });
        return new Link(watch, lease);
    }

    @Override
    public Optional<KeyEvent> next() {
        while (!events.hasNext() && !hasEnded) {
            CompletableFuture<KeyBatch> requested = new CompletableFuture<>();
            link.watch.next(requested::complete);
            KeyBatch batch = requested.join();
            events = batch.events().iterator();
            if (batch.isLast() && !hasEnded) {
                reopen();
            }
        }
        return hasEnded ? Optional.empty() : Optional.of(events.next());
    }

    /// The node ends a stream when it stops, and also if the stream may have lost a change.
    private void reopen() {
        link.lease.end();
        link.watch.close();
        LockSupport.parkNanos(REOPEN_NANOS);
        try {
            if (!session.isStopped()) {
                link = open(true);
                events = List.<KeyEvent>of(new KeyEvent.Reset()).iterator();
                return;
            }
        } catch (RumorException stopped) {
            // The node refuses its own application only when it stops.
        }
        hasEnded = true;
    }

    @Override
    public void acknowledge(String cursor, String refusal, List<String> refusedKeys) {
        link.watch.acknowledge(cursor, refusal, refusedKeys);
    }

    @Override
    public StreamLease lease() {
        return link.lease;
    }

    @Override
    public void close() {
        hasEnded = true;
        link.lease.end();
        link.watch.closedByProgram();
    }
}
