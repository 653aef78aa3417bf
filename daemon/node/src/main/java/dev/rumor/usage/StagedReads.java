package dev.rumor.usage;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.host.KeyMapper;
import dev.rumor.state.map.StagedValues;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// When a program has first received each staged value. Any thread can use this class.
///
/// A reader passes the staged values of its own snapshot, so a read that races with the staging does not count.
public final class StagedReads {

    /// More than a rollout can name as its services.
    private static final int MAX_READERS = 64;

    private static final class FirstRead {
        final Set<String> readers = ConcurrentHashMap.newKeySet();
        final RecordId id;
        volatile OptionalLong nanos = OptionalLong.empty();

        FirstRead(RecordId id) {
            this.id = id;
        }

        synchronized boolean setOnce() {
            boolean isFirst = nanos.isEmpty();
            if (isFirst) {
                nanos = OptionalLong.of(System.nanoTime());
            }
            return isFirst;
        }
    }

    private final Runnable listener;
    private volatile Map<String, FirstRead> reads = Map.of();

    /// @param listener follows the first read of each staged value, and must not block
    public StagedReads(Runnable listener) {
        this.listener = listener;
    }

    /// Call this before any reader can see the values.
    /// Call this before any reader can see the values.
    public void setStaged(StagedValues staged) {
        Map<String, FirstRead> next = new HashMap<>();
        staged.byKey().forEach((key, entry) -> {
            RecordId id = KeyMapper.value(entry).id();
            FirstRead known = reads.get(key);
            next.put(key, known != null && known.id.equals(id) ? known : new FirstRead(id));
        });
        reads = next;
    }

    /// The [System#nanoTime] at which a program has first received the value or deletion that is staged now.
    public OptionalLong first(String key) {
        FirstRead read = reads.get(key);
        return read == null ? OptionalLong.empty() : read.nanos;
    }

    /// See [dev.rumor.state.rollout.RolloutHost#hasOtherReader].
    public boolean hasOtherReader(String key, List<String> names) {
        FirstRead read = reads.get(key);
        return read != null
                && read.readers.stream().anyMatch(each -> names.stream().noneMatch(each::equalsIgnoreCase));
    }

    public void received(KeyValue value, String reader) {
        FirstRead read = reads.get(value.key());
        if (read == null || !read.id.equals(value.id())) {
            return;
        }
        if (read.readers.size() < MAX_READERS) {
            read.readers.add(reader.toLowerCase(Locale.ROOT));
        }
        if (read.setOnce()) {
            listener.run();
        }
    }
}
