package dev.rumor.tcp;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.storage.log.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A store that delays the confirmation of stored records until the test calls [#stopDelaying].
final class SlowStore implements Store {

    private final Consumer<Event> post;
    private final List<Event> delayed = new ArrayList<>();
    private final MemoryStore memory = new MemoryStore(this::handleEvent);
    private long backlogBytes;
    private boolean confirmsAtOnce;

    SlowStore(Consumer<Event> post) {
        this.post = post;
    }

    private void handleEvent(Event event) {
        if (event instanceof Event.Stored && !confirmsAtOnce) {
            delayed.add(event);
        } else {
            post.accept(event);
        }
    }

    /// Confirms all stored records, and from now on each record at once.
    void stopDelaying() {
        confirmsAtOnce = true;
        backlogBytes = 0;
        delayed.forEach(post);
        delayed.clear();
    }

    /// Confirms the oldest write every two seconds, so the disk never counts as hanging. The backlog remains.
    void keepProgressing(Executor loop) {
        if (!delayed.isEmpty()) {
            post.accept(delayed.removeFirst());
        }
        if (!confirmsAtOnce) {
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, loop).execute(() -> keepProgressing(loop));
        }
    }

    void startDelaying() {
        confirmsAtOnce = false;
    }

    void fail(String reason) {
        post.accept(new Event.StoreFailed(reason));
    }

    @Override
    public void append(Run run) {
        backlogBytes += confirmsAtOnce ? 0 : run.cost();
        memory.append(run);
    }

    @Override
    public long backlogBytes() {
        return backlogBytes;
    }

    @Override
    public Event.Started open(long wallMillis) {
        return memory.open(wallMillis);
    }

    @Override
    public void openOrigin(Origin origin) {
        memory.openOrigin(origin);
    }

    @Override
    public void skip(Origin origin, Gap gap) {
        memory.skip(origin, gap);
    }

    @Override
    public void trim(List<Effect.Removable> removable, long maxBytes, long maxAgeMillis) {
        memory.trim(removable, maxBytes, maxAgeMillis);
    }

    @Override
    public void moveRecords(Origin from, Position after, Origin to) {
        memory.moveRecords(from, after, to);
    }

    @Override
    public void forget(Origin origin) {
        memory.forget(origin);
    }

    @Override
    public void saveEntry(Entry entry) {
        memory.saveEntry(entry);
    }

    @Override
    public void deleteEntry(Entry entry) {
        memory.deleteEntry(entry);
    }

    @Override
    public long recordCount() {
        return memory.recordCount();
    }

    @Override
    public void read(Origin origin, long after, long upTo, int maxBytes, Consumer<List<Run>> callback) {
        memory.read(origin, after, upTo, maxBytes, callback);
    }

    @Override
    public long nextReadable(Origin origin, long after, long upTo) {
        return memory.nextReadable(origin, after, upTo);
    }

    @Override
    public void close() {
        memory.close();
    }
}
