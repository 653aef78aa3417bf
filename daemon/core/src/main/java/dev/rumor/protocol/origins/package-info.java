/// What this node knows about the log of each origin. The host stores the records themselves. Start with [Logs].
///
/// | Class | Task |
/// |---|---|
/// | `Logs` | adds and removes runs, and limits the space of all logs |
/// | `OriginLog` | the positions, gaps and damaged ranges of one log |
/// | `CommitState` | how far all members, or a majority, have stored one log |
/// | `ReceiptDemand` | which receipts for one log are awaited |
/// | `MemberGaps` | the records that members have skipped, which do not count as stored |
/// | `Directory` | identifies the data directory, and gives it a new origin if it has lost records |
/// | `NumberSeal` | proves such a loss for runs from before the cluster version 0.5 |
/// | `HybridClock` | the timestamps of new records |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.origins;
