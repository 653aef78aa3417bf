/// The rules that depend on the other members: the first synchronisation, the clock, presence and memory.
///
/// | Class | Task |
/// |---|---|
/// | [Contact] | decides when a new node may answer questions about keys |
/// | [CatchUp] | decides when to copy or compare a map |
/// | [ClusterClock] | measures the clocks of the peers, for timestamps and lifetimes |
/// | [Members], [ReturningValues], [Retirement] | end and restore the values of members, and forget old origins |
/// | [MemoryShortage], [TrimHandover] | the rules for a member that is too small for the keys |
/// | [TombstoneRetention] | decides when a tombstone leaves the map |
/// | [AnnouncedRemoval], [UnwrittenKeys] | the same before the cluster version 0.5; a first reading can skip them |
/// | [DeletionWarnings] | reports forgotten deletions, and the writes that may have restored a key |
///
/// This package is internal and can change in any release.
package dev.rumor.state.cluster;
