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
/// | [DeletionWarnings] | reports forgotten deletions, and the writes that may have restored a key |
///
/// A member that is too small never replaces its saved keys with a part of them. It trims records that it has not
/// applied only after another member has saved their changes, and `--when-full trim` acts as `majority` on it. A member
/// with a data directory does not count an ephemeral one for this, because those keys end with the process. After such
/// a trim and a restart, it is not ready until it has copied the keys. Deletions of unknown keys have a reserve of 1/32
/// of the memory that a member can hold.
///
/// This package is internal and can change in any release.
package dev.rumor.state.cluster;
