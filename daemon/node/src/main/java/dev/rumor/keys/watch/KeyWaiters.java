package dev.rumor.keys.watch;

import dev.rumor.api.NodeException;
import dev.rumor.client.KeyValue;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Completes futures at the next change of a key or a prefix. The event loop of the node completes them itself,
/// because a waiter gets no values, and another thread would add latency.
@NullMarked
public final class KeyWaiters {

    private record Waiter(String key, boolean isPrefix, CompletableFuture<Boolean> change) {

        Iterator<KeyValue> entries(ShownKeys map) {
            return (isPrefix ? map.stream(key) : map.get(key).stream()).iterator();
        }

        void wake() {
            change.complete(true);
        }

        private static boolean isSame(KeyValue one, KeyValue other) {
            return one.equals(other) && one.attributes().equals(other.attributes());
        }

        void wakeIfDifferent(ShownKeys before, ShownKeys after) {
            Iterator<KeyValue> old = entries(before);
            Iterator<KeyValue> current = entries(after);
            while (!change.isDone() && (old.hasNext() || current.hasNext())) {
                if (old.hasNext() != current.hasNext() || !isSame(old.next(), current.next())) {
                    wake();
                }
            }
        }
    }

    private final Supplier<ShownKeys> published;
    private final Executor executor;
    private final PrefixIndex<Waiter> index = new PrefixIndex<>();
    private boolean isClosed;

    /// @param published contains each change before [#changed] gets it
    KeyWaiters(Supplier<ShownKeys> published, Executor executor) {
        this.published = published;
        this.executor = executor;
    }

    /// See [dev.rumor.api.KeyView#awaitChange]. Any thread can call this method.
    public synchronized CompletableFuture<Boolean> await(ShownKeys since, String key, boolean isPrefix) {
        if (isClosed) {
            return CompletableFuture.failedFuture(NodeException.stopped());
        }
        Waiter waiter = new Waiter(key, isPrefix, new CompletableFuture<>());
        index.add(key, waiter);
        waiter.change().whenComplete((result, failure) -> remove(waiter));
        // Waking at once would make the caller read again and again while other keys change.
        if (published.get().visibleHash() != since.visibleHash()) {
            executor.execute(() -> waiter.wakeIfDifferent(since, published.get()));
        }
        return waiter.change();
    }

    private synchronized void remove(Waiter waiter) {
        index.remove(waiter.key(), waiter);
    }

    synchronized void changed(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                wake(changed.after().key());
            } else if (event instanceof StateEvent.Reset) {
                wakeAll();
            }
        }
    }

    synchronized void wake(String key) {
        if (index.hasMatch(key) && !SystemKeys.contains(key)) {
            List<Waiter> matches = new ArrayList<>(); // waking changes the index
            index.forEachMatch(key, matches::add);
            matches.removeIf(each -> !each.isPrefix() && !each.key().equals(key));
            matches.forEach(Waiter::wake);
        }
    }

    synchronized void wakeAll() {
        index.all().forEach(Waiter::wake);
    }

    synchronized void close() {
        isClosed = true;
        index.all().forEach(each -> each.change().completeExceptionally(NodeException.stopped()));
    }
}
