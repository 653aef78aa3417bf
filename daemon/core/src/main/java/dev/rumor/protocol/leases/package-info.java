/// Decides between the members who may grant leases, and whose leases have ended. No wait may succeed without a process
/// that holds one. The host runs these classes beside its node; `docs/internals/leases.md` explains why they are safe.
///
/// | Class | Purpose |
/// |---|---|
/// | `Leases` | the terms in which this node grants leases; the host calls only this class for the next seven |
/// | `Electorate` | who counts for a majority |
/// | `Silences` | for how long this node has had a majority, and has missed a member |
/// | `Pauses` | whether this node was frozen, or is too slow |
/// | `EndedLeases` | the entries whose leases have certainly ended |
/// | `Canvass` | asks the members to confirm the entries of this node, and for what it has missed |
/// | `Ballot` | the votes for some entries |
/// | `Votes` | when this node becomes a voter, and its answers |
/// | `ProcessLease` | the lease of one process |
/// | `EntryQuorum` | whether a wait knows all confirmed entries |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.leases;

import org.jspecify.annotations.NullMarked;
