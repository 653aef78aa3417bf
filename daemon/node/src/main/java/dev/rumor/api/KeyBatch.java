package dev.rumor.api;

import dev.rumor.client.KeyEvent;
import java.util.List;

/// The events that a node sends to a watcher in one message.
///
/// @param isLast whether no further batch follows
/// @param readable the parts of its prefix that the watcher may get; empty if it may get the whole prefix
public record KeyBatch(List<KeyEvent> events, boolean isLast, List<String> readable) {

    public KeyBatch(List<KeyEvent> events, boolean isLast) {
        this(events, isLast, List.of());
    }
}
