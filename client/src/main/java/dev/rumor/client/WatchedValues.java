package dev.rumor.client;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The current values of a prefix in memory, see [RumorClient#watchValues]. Their names are the keys without the
/// prefix. Any thread can use this object, and no method makes a request.
@NullMarked
public interface WatchedValues extends AutoCloseable {

    /// The values of one moment. The map never changes.
    Map<String, KeyValue> values();

    /// Empty if the key does not exist.
    ///
    /// @throws IllegalStateException if the value is no text; [#values] has its bytes
    default Optional<String> get(String name) {
        return Optional.ofNullable(values().get(name))
                .map(value -> value.text()
                        .orElseThrow(() -> new IllegalStateException("the value of '" + value.key()
                                + "' is not valid UTF-8; use values() to get its bytes")));
    }

    /// Whether the process has a lease, so that no wait can have succeeded without it. Otherwise, the values can be
    /// outdated.
    boolean isConnected();

    /// Ends the watch. The last values remain. Call this before the program exits, or waits count the process until
    /// its lease has expired.
    @Override
    void close();
}
