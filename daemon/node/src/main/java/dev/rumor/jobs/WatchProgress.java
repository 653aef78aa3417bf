package dev.rumor.jobs;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.keys.watch.KeyWatchers;
import dev.rumor.protocol.log.Hash;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.CursorCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Follows the stream of one watch, to find out when its process has accepted all changes up to some moment. A cursor
/// cannot show this, because a watch gets a new one only when its own keys change. Any thread can use this class.
final class WatchProgress {

    /// A process that is further behind is not current anyway.
    private static final int MAX_UNACKNOWLEDGED = 1_024;

    /// @param state a hash of its cursor
    private record Sent(long number, long state) {}

    private static final class Goal {
        private final CompletableFuture<Void> reached = new CompletableFuture<>();

        /// The number of the first `Live` event that has all changes.
        private long number = Long.MAX_VALUE;
    }

    private final KeyWatchers watchers;
    private final CursorCodec codec;
    private final CursorTracker cursor = new CursorTracker("");
    private final Deque<Sent> unacknowledged = new ArrayDeque<>();
    private long sent;
    private long accepted;
    private long requests;
    private long answers;
    private @Nullable Goal goal;

    WatchProgress(KeyWatchers watchers, String cluster) {
        this.watchers = watchers;
        this.codec = new CursorCodec(cluster);
    }

    /// Returns the same stream.
    Batches<KeyBatch> follow(Batches<KeyBatch> source) {
        return new Batches<>() {
            @Override
            public void next(Consumer<KeyBatch> receiver) {
                source.next(batch -> {
                    answered(batch);
                    receiver.accept(batch);
                });
                requested();
            }

            @Override
            public boolean isPermitted() {
                return source.isPermitted();
            }

            @Override
            public void close() {
                source.close();
            }
        };
    }

    private synchronized void requested() {
        requests++;
        if (goal != null && goal.number > sent) {
            probe(goal);
        }
    }

    private synchronized void answered(KeyBatch batch) {
        answers++;
        if (!batch.events().isEmpty() && batch.events().getLast() instanceof KeyEvent.Live(String next)) {
            cursor.update(next);
            unacknowledged.add(new Sent(++sent, state(cursor.cursor())));
            if (unacknowledged.size() > MAX_UNACKNOWLEDGED) {
                unacknowledged.remove();
            }
        }
    }

    /// The order of the origins in a cursor can differ.
    private long state(String text) {
        try {
            return codec.decode(text).entrySet().stream()
                    .mapToLong(each -> Hash.combine(Hash.of(each.getKey()), each.getValue()))
                    .sum();
        } catch (MalformedException invalid) {
            return -1;
        }
    }

    /// The process uses the values at this cursor.
    synchronized void accepted(String text) {
        if (!unacknowledged.isEmpty()) {
            long state = state(text);
            unacknowledged.stream().filter(each -> each.state() == state).forEach(each -> accepted = each.number());
            unacknowledged.removeIf(each -> each.number() <= accepted);
            check();
        }
    }

    /// See [dev.rumor.broadcasts.consumers.LeaseHolder#catchUp].
    synchronized CompletableFuture<Void> catchUp() {
        cancel();
        Goal next = new Goal();
        goal = next;
        probe(next);
        return next.reached;
    }

    synchronized void cancel() {
        if (goal != null) {
            goal.reached.cancel(false);
            goal = null;
        }
    }

    /// A watcher that leaves a request unanswered has sent everything.
    private void probe(Goal probed) {
        long request = requests;
        watchers.distribute(() -> lower(probed, 1, true), () -> lower(probed, 0, isUnanswered(request)));
    }

    private synchronized boolean isUnanswered(long request) {
        return answers < request && sent > 0;
    }

    private synchronized void lower(Goal probed, int furtherEvents, boolean applies) {
        probed.number = applies ? Math.min(probed.number, sent + furtherEvents) : probed.number;
        check();
    }

    private void check() {
        if (goal != null && accepted >= goal.number) {
            goal.reached.complete(null);
            goal = null;
        }
    }
}
