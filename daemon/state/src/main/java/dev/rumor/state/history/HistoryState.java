package dev.rumor.state.history;

import dev.rumor.state.map.Snapshot;

/// The map at one moment, and the part of its history that no earlier commit contains. It never changes.
///
/// @param horizon the last time at which the node may have missed a write, in milliseconds since 1970
public record HistoryState(Snapshot map, HistoryBatch unsaved, Purges purges, long horizon, long nowMillis) {}
