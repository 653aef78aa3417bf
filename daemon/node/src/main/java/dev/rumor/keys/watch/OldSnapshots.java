package dev.rumor.keys.watch;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.state.entry.StateEvent;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Limits the memory of values that the map has replaced, but that slow readers still hold in their snapshots. The
/// oldest readers lose their snapshots.
///
/// Snapshots together hold at most their sizes, and at most what the map has replaced since the oldest one.
///
/// Any thread can call all methods.
@NullMarked
public final class OldSnapshots {

    /// The tree nodes that a change replaces, on average over many changes.
    private static final int NODE_BYTES = 256;

    /// @param memory that of the map
    /// @param replaced see [OldSnapshots#replaced]
    private record Start(long memory, long replaced) {}

    /// The references are weak, because a front end does not close the iterator of a client that has disconnected.
    private final SequencedMap<Reference<?>, Start> readers = new LinkedHashMap<>();

    private final ReferenceQueue<Object> abandoned = new ReferenceQueue<>();
    private long maxMemory = Long.MAX_VALUE;
    private long mapMemory;
    private long readersMemory;

    /// The memory of all entries that the map has ever replaced.
    private long replaced;

    public synchronized void start(long currentMemory, long limit) {
        mapMemory = currentMemory;
        maxMemory = limit;
    }

    /// @param values an iterator over the current map
    /// @return an iterator whose methods throw a [NodeException] after it has lost its snapshot
    public synchronized <T> Iterator<T> limit(Iterator<T> values) {
        for (Reference<?> each = abandoned.poll(); each != null; each = abandoned.poll()) {
            remove(each);
        }
        Reader<T> reader = new Reader<>(values);
        readers.put(reader.reference, new Start(mapMemory, replaced));
        readersMemory += mapMemory;
        return reader;
    }

    private synchronized void remove(Reference<?> reader) {
        Start start = readers.remove(reader);
        readersMemory -= start == null ? 0 : start.memory();
    }

    public synchronized void changed(List<StateEvent> events, long currentMemory) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                replaced += NODE_BYTES
                        + (changed.before() == null ? 0 : changed.before().memory());
            }
        }
        mapMemory = currentMemory;
        releaseOldest();
    }

    /// The map has lost all entries.
    public synchronized void cleared() {
        replaced += mapMemory;
        mapMemory = 0;
    }

    private void releaseOldest() {
        while (!readers.isEmpty()) {
            var oldest = readers.firstEntry();
            long held = Math.min(readersMemory, replaced - oldest.getValue().replaced());
            // Snapshots have a little room even if the map has reached its limit.
            if (held <= Math.max(maxMemory - mapMemory, maxMemory / 16)) {
                return;
            }
            remove(oldest.getKey());
            if (oldest.getKey().get() instanceof Reader<?> reader) {
                reader.values = null;
            }
        }
    }

    private final class Reader<T> implements Iterator<T> {

        private final Reference<Object> reference = new WeakReference<>(this, abandoned);
        private volatile @Nullable Iterator<T> values;
        private boolean hasEnded;

        Reader(Iterator<T> values) {
            this.values = values;
        }

        @Override
        public boolean hasNext() {
            if (!hasEnded && !values().hasNext()) {
                hasEnded = true;
                OldSnapshots.this.remove(reference);
                values = Collections.emptyIterator();
            }
            return !hasEnded;
        }

        @Override
        public T next() {
            return values().next();
        }

        private Iterator<T> values() {
            Iterator<T> current = values;
            if (current == null) {
                throw new NodeException(
                        ErrorCode.OVERLOADED,
                        "the keys have changed faster than this client has read them, and the node has no memory for"
                                + " their old values; try again");
            }
            return current;
        }
    }
}
