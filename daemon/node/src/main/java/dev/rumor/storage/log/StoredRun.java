package dev.rumor.storage.log;

import dev.rumor.protocol.log.Position;

/// Where to find a run.
///
/// @param previous end of the run or gap before this one
/// @param location see [Segment#location]
record StoredRun(Position previous, Position end, long location) {}
