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
/// @param readable the parts of its prefix that the watcher may get; empty if it may get the whole prefix
public record KeyBatch(
        List<KeyEvent> events, boolean isLast, Map<KeyValue, KeyAttributes> attributes, List<String> readable) {

    public KeyBatch(List<KeyEvent> events, boolean isLast, Map<KeyValue, KeyAttributes> attributes) {
        this(events, isLast, attributes, List.of());
    }

    public KeyBatch(List<KeyEvent> events, boolean isLast) {
        this(events, isLast, Map.of());
    }

    public KeyAttributes attributesOf(KeyValue value) {
        return attributes.isEmpty() ? KeyAttributes.NONE : attributes.getOrDefault(value, KeyAttributes.NONE);
    }
}
