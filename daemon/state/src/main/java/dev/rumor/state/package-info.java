/// The replicated map: the current value of each key, as a deterministic function of the records.
///
/// A [StateRecord] changes one or more keys. Its origin writes it to its log like any other record, and all nodes
/// [apply][StateMap#apply] it to their [StateMap]. Records of one origin arrive in order, records of different
/// origins in any order. Nodes that have applied the same records have the same values.
///
/// **Which write wins.** Each write has a [WriteVersion] with a timestamp that is higher than all timestamps its
/// node had seen. The highest version wins. A node can therefore always replace a value that it has received, even
/// if its own clock is wrong. Each write also contains the [Writes] that its node had received. If a write replaces
/// another one that is not among them, watchers get a [StateEvent.Conflict].
///
/// **Deleted keys** leave a tombstone, because an older write can still arrive. [TombstoneRetention] later replaces it
/// with one of the [dev.rumor.state.deletions.Deletions], which still wins against older writes. Their number is
/// limited, and [DeletionWarnings] reports each write that is older than a forgotten one.
///
/// **Lifetimes** are evaluated by each node, and never change a version. A value that has expired becomes a
/// tombstone, so an older value cannot return.
///
/// **Snapshots** contain the entries and the version vector. A [Snapshot] can be merged into any map. It replaces
/// records that are no longer in the log, and makes two maps equal if they differ for any reason.
///
/// **Formats** can grow, see [Format] and [Attributes].
///
/// **The host** passes events to the [Replica] and performs its effects, so the simulator runs the same code.
///
/// This package is internal and can change in any release.
package dev.rumor.state;
