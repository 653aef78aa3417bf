package dev.rumor.services;

import dev.rumor.keys.replica.OwnedEntries.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The changed entries that wait to be decoded. The map can apply changes faster than that, so only the newest value
/// of each entry waits. The map counts the memory of that value.
final class PendingEntries {

    private final Consumer<Runnable> post;
    private final Consumer<Value> apply;

    /// The batch whose task has not started, by member and path.
    private @Nullable SequencedMap<List<String>, Value> open;

    PendingEntries(Consumer<Runnable> post, Consumer<Value> apply) {
        this.post = post;
        this.apply = apply;
    }

    synchronized void add(List<Value> entries) {
        SequencedMap<List<String>, Value> batch = open == null ? new LinkedHashMap<>() : open;
        entries.forEach(each ->
                batch.putLast(List.of(each.isExternal() ? "" : each.writer().name(), each.path()), each));
        if (open == null) {
            post.accept(() -> drain(batch));
            open = batch;
        }
    }

    /// Later entries get a new task, so they cannot overtake a task that is posted now.
    synchronized void endBatch() {
        open = null;
    }

    private void drain(SequencedMap<List<String>, Value> batch) {
        endBatch();
        while (!batch.isEmpty()) {
            apply.accept(batch.pollFirstEntry().getValue());
        }
    }
}
