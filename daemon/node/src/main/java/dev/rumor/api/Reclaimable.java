package dev.rumor.api;

import dev.rumor.client.ErrorCode;
import java.lang.ref.SoftReference;

/// A part of a catalogue that waits for a client. Each stalled client can hold other instances that the node has
/// replaced since, so the garbage collector may take them when the heap is short.
public final class Reclaimable<T> {

    private final SoftReference<T> reference;

    public Reclaimable(T value) {
        reference = new SoftReference<>(value);
    }

    /// @throws NodeException if the value is gone
    public T get() {
        T value = reference.get();
        if (value == null) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "the node has no memory to keep this list until the client has read it; try again");
        }
        return value;
    }
}
