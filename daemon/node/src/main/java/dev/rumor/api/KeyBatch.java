package dev.rumor.api;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import java.util.List;
import java.util.Map;

/// The events that a node sends to a watcher in one message.
///
/// @param isLast whether no further batch follows
/// @param attributes of the changed values that have any
public record KeyBatch(List<KeyEvent> events, boolean isLast, Map<KeyValue, KeyAttributes> attributes, Scope scope) {
    /// The keys of a watcher that may get only some parts of its prefix. See `WatchReply` in client.proto.
    ///
    /// @param readable empty if the watcher may get the whole prefix
    /// @param hasGrown whether the batch begins with a reset only because the watcher has new rights
    public record Scope(List<String> readable, boolean hasGrown) {
        public static final Scope WHOLE = new Scope(List.of(), false);
    }

    public KeyBatch(List<KeyEvent> events, boolean isLast, Map<KeyValue, KeyAttributes> attributes) {
        this(events, isLast, attributes, Scope.WHOLE);
    }

    public KeyBatch(List<KeyEvent> events, boolean isLast) {
        this(events, isLast, Map.of());
    }

    public KeyAttributes attributesOf(KeyValue value) {
        return attributes.isEmpty() ? KeyAttributes.NONE : attributes.getOrDefault(value, KeyAttributes.NONE);
    }
}
