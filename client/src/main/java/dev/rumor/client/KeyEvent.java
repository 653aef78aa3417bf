package dev.rumor.client;

/// An event that a watcher of keys receives.
public sealed interface KeyEvent {

    /// The key has this value now, or was deleted. If a key changes often, a watcher receives only some of the
    /// values, but always the newest one.
    record Changed(KeyValue value) implements KeyEvent {}

    /// Two nodes have written the key without knowing the write of the other one, and one update was lost.
    ///
    /// @param winner has replaced `lost`; a later write may have replaced it in the meantime
    record Conflict(KeyValue lost, KeyValue winner) implements KeyEvent {}

    /// The following events contain all current values, because the cursor was too old, the client has new rights,
    /// or the cluster was restored. Discard all other values, but see [KeyWatch#readablePrefixes].
    record Reset() implements KeyEvent {}

    /// The watcher has received all changes up to this cursor.
    ///
    /// @param cursor valid on every node, see [RumorClient#watch]
    record Live(String cursor) implements KeyEvent {}
}
