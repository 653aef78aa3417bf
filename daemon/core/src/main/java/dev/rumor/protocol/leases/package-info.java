/// Decides between the members who may grant leases, and whose leases have ended. No wait may succeed without a process
/// that holds one. The host runs these classes beside its node; `docs/internals/leases.md` explains why they are safe.
///
/// | Class | Purpose |
/// |---|---|
/// | `Leases` | the terms in which this node grants leases, and the end of those of other members |
/// | `Electorate` | who counts for a majority |
/// | `Silences` | for how long this node has had a majority, and has missed a member |
/// | `Ballot` | asks a majority to confirm the entries of this node |
/// | `ProcessLease` | the lease of one process |
/// | `EntryQuorum` | whether a wait knows all confirmed entries |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.leases;

import org.jspecify.annotations.NullMarked;
