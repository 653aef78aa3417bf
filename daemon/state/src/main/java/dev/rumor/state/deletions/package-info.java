/// Remembers deleted keys after their tombstones have left the map, in a fixed amount of memory.
///
/// | Class | Task |
/// |---|---|
/// | [Deletion] | the hash of a key, and the place of its deletion among the writes of that key |
/// | [Bucket] | the newest deletions whose hashes begin alike: the unit of storage and transfer |
/// | [Deletions] | all buckets |
/// | [Horizon] | the timestamps up to which deletions can be missing |
/// | [StoredDeletions] | the rows in the store |
///
/// The deletions stay in the heap, so the map needs no disk to decide about an old write, and ephemeral members know
/// as much as durable ones. Only newer deletions displace old ones, so a wrong clock cannot make a node forget any.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.state.deletions;

import org.jspecify.annotations.NullMarked;
