package dev.rumor.storage.log;

import dev.rumor.storage.log.LogWriter.WriteRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Limits the changes of the member list that wait for the disk. A fault can last for weeks, and the list changes all
/// the time. Above the limit, only the newest change of each entry remains.
@NullMarked
final class EntryWrites {

    static final int MAX_QUEUED = 4_096;

    private final Consumer<WriteRequest> writer;
    private final Map<String, StateChange> held = new LinkedHashMap<>();
    private int queued;

    EntryWrites(Consumer<WriteRequest> writer) {
        this.writer = writer;
    }

    synchronized void add(String key, StateChange change) {
        held.put(key, change);
        if (queued < MAX_QUEUED) {
            flush();
        }
    }

    /// Call this before a write that must follow the earlier changes. The thread that closes the store calls it too.
    synchronized void flush() {
        if (!held.isEmpty()) {
            queued++;
            writer.accept(new WriteRequest.UpdateState(List.copyOf(held.values()), List.of(), this::written));
            held.clear();
        }
    }

    private synchronized void written() {
        queued--;
        flush();
    }
}
