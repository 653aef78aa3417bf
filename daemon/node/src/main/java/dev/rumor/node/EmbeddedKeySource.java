package dev.rumor.node;

import dev.rumor.api.Callbacks;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NamedWatch;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ValueWatch;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The keys of the node for a watch with a name of the application that contains it.
@NullMarked
final class EmbeddedKeySource implements ValueWatch.KeySource {

    private static final int SIGNAL_SECONDS = 5;
    private static final long REOPEN_NANOS = 100_000_000;

    private final EmbeddedSession session;
    private final Supplier<NamedWatch> opener;
    private volatile NamedWatch watch;
    private Iterator<KeyEvent> events = Collections.emptyIterator();
    private volatile boolean hasEnded;

    EmbeddedKeySource(EmbeddedSession session, String prefix, String name) {
        ClientProcess process = ClientProcess.create("", true);
        this.session = session;
        this.opener = () -> Rumor.await(session.jobs().watch(name, prefix, process, true));
        this.watch = Rumor.await(session.jobs().watch(name, prefix, process, false));
        signalLater();
    }

    /// The application is alive also while its function runs.
    private void signalLater() {
        CompletableFuture.delayedExecutor(SIGNAL_SECONDS, TimeUnit.SECONDS, Callbacks::startThread)
                .execute(() -> {
                    if (!hasEnded) {
                        watch.signal();
                        signalLater();
                    }
                });
    }

    @Override
    public Optional<KeyEvent> next() {
        while (!events.hasNext() && !hasEnded) {
            CompletableFuture<KeyBatch> requested = new CompletableFuture<>();
            watch.next(requested::complete);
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
        watch.close();
        LockSupport.parkNanos(REOPEN_NANOS);
        try {
            if (!session.isStopped()) {
                watch = opener.get();
                events = List.<KeyEvent>of(new KeyEvent.Reset()).iterator();
                return;
            }
        } catch (RumorException stopped) {
            // The node refuses its own application only when it stops.
        }
        hasEnded = true;
    }

    @Override
    public void acknowledge(String cursor, String refusal) {
        watch.acknowledge(cursor, refusal);
    }

    @Override
    public boolean isConnected() {
        return !hasEnded && !session.isStopped() && session.outOfContact().isEmpty();
    }

    @Override
    public void close() {
        hasEnded = true;
        watch.closedByProgram();
    }
}
