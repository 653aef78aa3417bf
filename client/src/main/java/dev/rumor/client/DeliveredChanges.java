package dev.rumor.client;

import java.util.LinkedHashMap;
import java.util.Map;

/// The last change of each key that a [KeyWatch] has returned. After a lost connection, the next node sends some of
/// them again: values with a lifetime, and repaired values.
final class DeliveredChanges {

    private static final int MAX_KEYS = 100_000;

    private record Change(RecordId id, boolean isDeleted, boolean isStaged) {

        /// A value that expires or is hidden keeps its id. After a staged value, an older one can return.
        boolean includes(Change other) {
            boolean isOrdered = !isStaged && !other.isStaged && id.origin().equals(other.id.origin());
            return equals(other) || isOrdered && id.number() > other.id.number();
        }
    }

    /// The oldest change comes first.
    private final Map<String, Change> changes = new LinkedHashMap<>();

    /// Returns false if the watch has returned this change before, or a later change by the same node.
    boolean add(KeyEvent event) {
        if (event instanceof KeyEvent.Reset) {
            changes.clear();
        }
        return !(event instanceof KeyEvent.Changed changed) || add(changed.value());
    }

    private boolean add(KeyValue value) {
        Change change =
                new Change(value.id(), value.isDeleted(), value.attributes().isStaged());
        Change last = changes.get(value.key());
        // A node that has copied a map reports a deleted key with the id of the last value that it knew.
        boolean isNewlyDeleted = last != null && change.isDeleted && !last.isDeleted;
        if (last != null && last.includes(change) && !isNewlyDeleted) {
            return false;
        }
        changes.remove(value.key());
        changes.put(value.key(), change);
        if (changes.size() > MAX_KEYS) {
            changes.remove(changes.keySet().iterator().next());
        }
        return true;
    }
}
