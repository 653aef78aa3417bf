package dev.rumor.client.protocol;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import java.util.List;
import java.util.Map;

/// The events that a node sends to a watcher in one message.
///
/// @param isLast whether no further batch follows
/// @param attributes of the changed values that have any
public record KeyBatch(List<KeyEvent> events, boolean isLast, Map<KeyValue, KeyAttributes> attributes) {

    public KeyBatch(List<KeyEvent> events, boolean isLast) {
        this(events, isLast, Map.of());
    }

    public KeyAttributes attributesOf(KeyValue value) {
        return attributes.isEmpty() ? KeyAttributes.NONE : attributes.getOrDefault(value, KeyAttributes.NONE);
    }
}
