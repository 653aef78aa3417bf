package dev.rumor.state.entry;

/// Something that watchers of the map want to know.
public sealed interface StateEvent {

    /// The visible value of a key has changed.
    ///
    /// @param before null if the key did not exist
    /// @param after not [visible][KeyEntry#isVisible] if the key does not exist any more
    record Changed(KeyEntry before, KeyEntry after) implements StateEvent {}

    /// The map cannot name all changes that its watchers may lack, so they need a reset and all values.
    record Reset() implements StateEvent {}

    /// Two nodes have written a key without knowing about the write of the other. One value was lost.
    ///
    /// A lost value is always reported. A lost delete is reported only while its tombstone exists.
    record Conflict(KeyEntry lost, KeyEntry winner) implements StateEvent {}
}
